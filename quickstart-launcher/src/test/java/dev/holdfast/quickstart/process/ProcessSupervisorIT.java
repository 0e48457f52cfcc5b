package dev.holdfast.quickstart.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.quickstart.data.QuickstartDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessSupervisorIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final String LONG_RUNNING = "echo begun; exec sleep 600";

    @TempDir
    private Path directory;

    private final List<String> messages = new CopyOnWriteArrayList<>();
    private QuickstartDirectory data;
    private ProcessSupervisor supervisor;

    @BeforeEach
    void open() throws IOException {
        data = QuickstartDirectory.open(directory.resolve("data"));
        supervisor = new ProcessSupervisor(data, messages::add, System::nanoTime);
    }

    @AfterEach
    void close() throws IOException, InterruptedException {
        supervisor.stopAll(List.of());
        supervisor.close();
        data.close();
    }

    @Test
    void listsAndStopsRunningProcesses() throws Exception {
        startAndAwait("a", LONG_RUNNING, true);
        startAndAwait("b", LONG_RUNNING, false);
        long pid = supervisor.pid("a").orElseThrow();
        assertThat(processList())
                .contains("\"name\" : \"a\"", "\"pid\" : " + pid, "\"port\" : 1234", "\"name\" : \"b\"");
        supervisor.stopAll(List.of(List.of("b"), List.of("a")));
        assertThat(ProcessHandle.of(pid).filter(ProcessHandle::isAlive)).isEmpty();
        assertThat(processList().strip()).isEqualTo("[ ]");
    }

    @Test
    void restartsFailedProcess() throws Exception {
        startAndAwait("a", LONG_RUNNING, true);
        long first = supervisor.pid("a").orElseThrow();
        kill(first);
        await().atMost(TIMEOUT)
                .until(() -> supervisor.pid("a").filter(pid -> pid != first).isPresent());
        assertThat(processList()).contains("\"pid\" : " + supervisor.pid("a").orElseThrow());
        await().atMost(TIMEOUT).until(() -> messages.contains("a has recovered"));
        assertThat(messages.getFirst()).contains("a (process " + first + ") exited with signal 9");
    }

    @Test
    void runsOneShotProcessToCompletion() throws Exception {
        supervisor.runToCompletion(oneShot("echo done > passed"), TIMEOUT);
        assertThat(data.root().resolve("passed")).exists();
        assertThat(supervisor.names()).isEmpty();
    }

    @Test
    void updatesProcessListBeforeOneShotRunReturns() throws Exception {
        for (int run = 0; run < 50; run++) {
            supervisor.runToCompletion(oneShot("sleep 0.02"), TIMEOUT);
            assertThat(processList().strip()).isEqualTo("[ ]");
        }
    }

    @Test
    void reportsFailedOneShotProcess() {
        assertThatThrownBy(() -> supervisor.runToCompletion(oneShot("echo disk full; exit 3"), TIMEOUT))
                .isInstanceOf(ProcessFailedException.class)
                .hasMessageContainingAll("a exited with code 3", "disk full");
        assertThat(supervisor.names()).isEmpty();
    }

    @Test
    void stopsOneShotProcessOnTimeout() {
        assertThatThrownBy(() ->
                        supervisor.runToCompletion(oneShot("echo $$ > pid; exec sleep 600"), Duration.ofSeconds(1)))
                .isInstanceOf(ProcessFailedException.class)
                .hasMessageContaining("a did not finish within 1 s");
        assertThat(data.root().resolve("pid"))
                .content()
                .satisfies(pid -> assertThat(
                                ProcessHandle.of(Long.parseLong(pid.strip())).filter(ProcessHandle::isAlive))
                        .isEmpty());
    }

    @Test
    void doesNotRestartWithoutAutoRestart() throws Exception {
        startAndAwait("a", LONG_RUNNING, false);
        kill(supervisor.pid("a").orElseThrow());
        await().atMost(TIMEOUT).until(() -> !messages.isEmpty());
        assertThat(messages).singleElement().asString().contains("continues without it");
        assertThat(processList().strip()).isEqualTo("[ ]");
        supervisor.restart("a", TIMEOUT);
        assertThat(supervisor.pid("a")).isPresent();
    }

    @Test
    void doesNotRestartStoppedProcess() throws Exception {
        startAndAwait("a", LONG_RUNNING, true);
        supervisor.stop("a");
        assertThat(supervisor.pid("a")).isEmpty();
        supervisor.restart("a", TIMEOUT);
        assertThat(supervisor.pid("a")).isPresent();
        assertThat(messages).isEmpty();
    }

    @Test
    void reportsExitDuringStartup() throws Exception {
        supervisor.start(definition("a", "echo the port is gone; exit 3", true, "TERM"));
        assertThatThrownBy(() -> supervisor.awaitReady("a", TIMEOUT))
                .isInstanceOf(ProcessFailedException.class)
                .hasMessageContaining("a did not start: it exited with code 3")
                .hasMessageContaining("the port is gone")
                .hasMessageContaining(data.logFile("a").toString());
    }

    @Test
    void resumesSuspendedProcessToStopIt() throws Exception {
        startAndAwait("a", LONG_RUNNING, true);
        signal("STOP", supervisor.pid("a").orElseThrow());
        supervisor.stopAll(List.of());
        assertThat(supervisor.pid("a")).isEmpty();
        assertThat(messages).isEmpty();
    }

    @Test
    void killsProcessThatIgnoresSigterm() throws Exception {
        startAndAwait("a", "trap '' TERM; echo begun; while :; do sleep 1; done", true);
        supervisor.stopAll(List.of());
        assertThat(supervisor.pid("a")).isEmpty();
        assertThat(messages).singleElement().asString().contains("killing it");
    }

    @Test
    void stopsOrphansOfEarlierLauncher() throws Exception {
        Process orphan = new ProcessBuilder("sleep", "600").start();
        Process unrelated = new ProcessBuilder("sleep", "600").start();
        try {
            long startedAt = orphan.info().startInstant().orElseThrow().toEpochMilli();
            Files.writeString(data.file("process-start-times.json"), """
                    [{"name": "left", "pid": %d, "startedAtMillis": %d},
                     {"name": "reused", "pid": %d, "startedAtMillis": %d}]""".formatted(
                            orphan.pid(), startedAt, unrelated.pid(), startedAt - 3_600_000));
            OrphanedProcesses.stop(data, messages::add);
            assertThat(orphan.isAlive()).isFalse();
            assertThat(unrelated.isAlive()).isTrue();
            assertThat(messages).singleElement().asString().endsWith("left");
        } finally {
            orphan.destroyForcibly();
            unrelated.destroyForcibly();
        }
    }

    @Test
    void backoffGrowsWithConsecutiveFailures() {
        assertThat(ProcessSupervisor.backoff(1)).isEqualTo(Duration.ofMillis(500));
        assertThat(ProcessSupervisor.backoff(3)).isEqualTo(Duration.ofSeconds(2));
        assertThat(ProcessSupervisor.backoff(100)).isEqualTo(Duration.ofSeconds(30));
    }

    private void startAndAwait(String name, String script, boolean autoRestart) throws Exception {
        supervisor.start(definition(name, script, autoRestart, "TERM"));
        supervisor.awaitReady(name, TIMEOUT);
    }

    private ProcessDefinition definition(String name, String script, boolean autoRestart, String signal) {
        Path log = data.logFile(name);
        return new ProcessDefinition(
                name,
                1234,
                List.of("/bin/sh", "-c", script),
                Map.of(),
                log,
                () -> contains(log, "begun"),
                autoRestart,
                signal,
                Duration.ofSeconds(2));
    }

    private static boolean contains(Path log, String text) {
        try {
            return Files.exists(log) && Files.readString(log).contains(text);
        } catch (IOException e) {
            return false;
        }
    }

    private String processList() throws IOException {
        return Files.readString(data.file("processes.json"));
    }

    private static void kill(long pid) throws IOException, InterruptedException {
        signal("KILL", pid);
    }

    private static void signal(String signal, long pid) throws IOException, InterruptedException {
        new ProcessBuilder("sh", "-c", "kill \"$@\"", "sh", "-s", signal, Long.toString(pid))
                .start()
                .waitFor();
    }

    private ProcessDefinition oneShot(String script) throws IOException {
        return ProcessDefinition.oneShot("a", List.of("/bin/sh", "-c", script), Map.of(), data.logFile("a"));
    }
}
