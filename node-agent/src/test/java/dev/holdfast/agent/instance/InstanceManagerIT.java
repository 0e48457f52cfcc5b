package dev.holdfast.agent.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.agent.artifact.ArtifactStore;
import dev.holdfast.agent.artifact.FileServer;
import dev.holdfast.agent.artifact.HttpDownloader;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.instance.InstanceDirectory.StartRecord;
import dev.holdfast.agent.lease.BootClock;
import dev.holdfast.agent.process.ProcessGroup;
import dev.holdfast.agent.process.ProcessStat;
import dev.holdfast.agent.process.UnprivilegedUser;
import dev.holdfast.api.host.InstanceReport;
import dev.holdfast.api.host.InstanceReport.Port;
import dev.holdfast.api.host.InstanceReport.State;
import dev.holdfast.api.host.InstanceSpec;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.deployment.PortState;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests with real processes (shell scripts) and a simulated clock. */
class InstanceManagerIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    private static final NodeId ID = new NodeId("shop-1");

    /** Prints its PID and runs until it is terminated. */
    private static final String SERVER = "echo $$\nexec sleep 1000\n";

    /** Listens on the port, prints its PID and runs until it is terminated. Fails if the port is in use. */
    private static final String LISTEN = """
        perl -MIO::Socket::INET -e '$| = 1;
          $socket = IO::Socket::INET->new(LocalPort => $ENV{PORT}, Listen => 1, ReuseAddr => 1) or die;
          print "$$\\n"; sleep 1000'""";

    private static final String AWAIT_SIGNAL_FILE = "echo $$; until [ -e go ]; do sleep 0.05; done; ";

    @TempDir
    private Path directory;

    private final int port = FreePort.find();

    private Optional<String> runAs = Optional.empty();

    private boolean stopWithAgent;

    private volatile Duration elapsed = Duration.ZERO;

    private FileServer files;

    private InstanceManager agent;

    @BeforeEach
    void start() throws IOException {
        files = new FileServer();
        agent = startAgent();
    }

    /** Starts a new agent without closing the previous one, as after {@code kill -9}. */
    private InstanceManager startAgent() throws IOException {
        return new InstanceManager(
                directory.resolve("instances"),
                new InstanceContext(
                        new ArtifactStore(directory.resolve("artifacts"), new HttpDownloader(1 << 20, TIMEOUT)),
                        new InstanceLauncher(runAs),
                        () -> Instant.now().plus(elapsed),
                        () -> elapsed.toNanos(),
                        new BootClock().bootId(),
                        new LongAdder()),
                stopWithAgent);
    }

    @AfterEach
    void stop() {
        agent.reports().forEach(report -> agent.terminate(report.id()));
        advanceClock(STOP_TIMEOUT);
        await(
                "all instances have terminated",
                () -> agent.reports().stream().allMatch(report -> report.state() == State.TERMINATED));
        files.close();
    }

    private void advanceClock(Duration time) {
        elapsed = elapsed.plus(time);
    }

    private void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).atMost(TIMEOUT).until(() -> {
            agent.reconcile();
            return condition.call();
        });
    }

    private InstanceReport await(Predicate<InstanceReport> condition) {
        await("the instance reaches the expected state", () -> condition.test(report()));
        return report();
    }

    private InstanceReport await(State state) {
        return await(report -> report.state() == state);
    }

    private InstanceReport report() {
        return agent.reports().getFirst();
    }

    private InstanceSpec spec(String script) {
        return spec(files.serve("/" + Integer.toHexString(script.hashCode()), script), List.of("sh", "{artifact}"));
    }

    private InstanceSpec spec(Artifact artifact, List<String> command) {
        return new InstanceSpec(
                artifact,
                command,
                Map.of("GREETING", Secret.of("hello")),
                port,
                new RegionId("eu"),
                Optional.empty(),
                Optional.empty(),
                STOP_TIMEOUT);
    }

    /** Waits until the instance has printed this many lines, and returns its output. */
    private List<String> output(int lines) {
        await(lines + " lines", () -> agent.tailOutput(ID, 100).size() >= lines);
        return agent.tailOutput(ID, 100);
    }

    /** Returns the process whose PID the instance printed on this zero-based line. */
    private ProcessHandle process(int line) {
        return ProcessHandle.of(Long.parseLong(output(line + 1).get(line))).orElseThrow();
    }

    /** Accepts a zombie, because its new parent may not have reaped it yet. */
    private static void awaitExit(ProcessHandle process) {
        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> ProcessStat.of(process.pid())
                        .filter(ProcessStat::isAlive)
                        .isEmpty());
    }

    private void assertRejected(ProblemCode code, Callable<?> request) {
        assertThatThrownBy(request::call)
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        problem -> assertThat(problem.code()).isEqualTo(code));
    }

    @Test
    void runsInstanceInOwnDirectoryUntilTerminated() {
        InstanceSpec spec = spec(
                files.serve(
                        "/shop.sh",
                        "echo $* $PORT $GREETING; [ $HOME = $(pwd) ] && touch mine && echo $$; exec sleep 1000"),
                List.of("sh", "{artifact}", "{node}", "{region}:{port}", "{else}"));

        assertThat(agent.run(ID, spec).state()).isEqualTo(State.FETCHING);

        ProcessHandle process = process(1);
        assertThat(output(2).getFirst()).isEqualTo("shop-1 eu:" + port + " {else} " + port + " hello");
        assertThat(report().cpu()).isPresent();
        assertThat(report().withCpu(Optional.empty()).withPort(Optional.empty()))
                .isEqualTo(new InstanceReport(ID, State.RUNNING, report().since(), 0, Optional.empty()));
        assertThat(agent.tailOutput(ID, 1)).containsExactly(Long.toString(process.pid()));

        assertThat(agent.terminate(ID).state()).isEqualTo(State.TERMINATING);
        await(State.TERMINATED);
        assertThat(process.isAlive()).isFalse();
    }

    @Test
    void restartsExitedProcessWithBackoff() {
        agent.run(ID, spec("echo trouble\nexit 3\n"));

        InstanceReport first = await(State.RESTARTING);
        assertThat(first.detail()).contains("process exited with status 3; last output: trouble");
        assertThat(first.restarts()).isEqualTo(1);
        agent.reconcile();
        assertThat(report()).isEqualTo(first);

        advanceClock(Duration.ofSeconds(1));
        assertThat(await(report -> report.state() == State.RESTARTING && report.restarts() == 2)
                        .detail())
                .isEqualTo(first.detail());

        advanceClock(Duration.ofSeconds(1));
        agent.reconcile();
        assertThat(report().state()).isEqualTo(State.RESTARTING);
        assertThat(report().restarts()).isEqualTo(2);
        advanceClock(Duration.ofSeconds(1));
        await(report -> report.restarts() == 3);
    }

    @Test
    void resetsBackoffAfterStableRun() {
        agent.run(ID, spec("echo $$\n[ -e twice ] && exec sleep 1000\n[ -e once ] && touch twice\ntouch once\n"));
        await(State.RESTARTING);
        advanceClock(Duration.ofSeconds(1));
        await(report -> report.state() == State.RESTARTING && report.restarts() == 2);
        advanceClock(Duration.ofSeconds(2));
        ProcessHandle steady = process(2);

        advanceClock(Duration.ofMinutes(1));
        steady.destroyForcibly();

        await(State.RESTARTING);
        advanceClock(Duration.ofSeconds(1));
        assertThat(await(State.RUNNING).restarts()).isEqualTo(3);
    }

    @Test
    void killsOrphansBeforeRestart() {
        agent.run(ID, spec("sleep 1000 &\necho $!\necho $$\nwait\n"));
        ProcessHandle child = process(0);

        process(1).destroyForcibly();

        assertThat(await(State.RESTARTING).detail())
                .hasValueSatisfying(detail -> assertThat(detail).contains("status 137"));
        awaitExit(child);
        advanceClock(Duration.ofSeconds(1));
        assertThat(process(3).isAlive()).isTrue();
    }

    @Test
    void killsProcessGroupAfterStopTimeout() {
        agent.run(ID, spec("trap '' TERM\nsleep 1000 &\necho $!\necho $$\nwhile :; do wait; done\n"));
        List<ProcessHandle> processes = List.of(process(0), process(1));

        agent.terminate(ID);
        advanceClock(STOP_TIMEOUT.minusMillis(1));
        agent.reconcile();
        assertThat(report().state()).isEqualTo(State.TERMINATING);
        assertThat(processes).allMatch(ProcessHandle::isAlive);

        advanceClock(Duration.ofMillis(1));
        await(State.TERMINATED);
        processes.forEach(InstanceManagerIT::awaitExit);
    }

    @Test
    void restartedAgentAdoptsRunningAndStartsMissingInstances() throws Exception {
        agent.run(ID, spec(SERVER));
        ProcessHandle process = process(0);

        agent = startAgent();

        assertThat(report().state()).isEqualTo(State.RUNNING);
        agent.reconcile();
        assertThat(process.isAlive()).isTrue();
        assertThat(agent.tailOutput(ID, 100)).hasSize(1);

        process.destroyForcibly();
        await(State.RESTARTING);
        advanceClock(Duration.ofSeconds(1));
        ProcessHandle second = process(1);
        second.destroyForcibly();
        awaitExit(second);

        agent = startAgent();

        assertThat(process(2).isAlive()).isTrue();
        assertThat(report().restarts()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "inaccessible", "damaged"})
    void deletesNothingIfTheSpecOfARunningInstanceCannotBeRead(String fault) throws Exception {
        agent.run(ID, spec(SERVER));
        ProcessHandle process = process(0);
        Path instance = directory.resolve("instances").resolve(ID.value());
        Path spec = instance.resolve("spec.json");
        Files.delete(spec);
        switch (fault) {
            // Unlike a permission, a loop also stops root.
            case "inaccessible" -> Files.createSymbolicLink(spec, spec);
            case "damaged" -> Files.writeString(spec, "{");
            default -> {}
        }

        assertThatThrownBy(this::startAgent).isInstanceOf(IOException.class).hasMessageContaining("spec.json");

        assertThat(instance.resolve("home")).isDirectory();
        assertThat(directory.resolve("artifacts")).isNotEmptyDirectory();
        assertThat(process.isAlive()).isTrue();
    }

    @Test
    void restartsInstanceThatStoppedWithAgent() throws Exception {
        stopWithAgent = true;
        agent = startAgent();
        agent.run(ID, spec(SERVER));
        ProcessHandle process = process(0);

        agent.close();
        awaitExit(process);
        agent = startAgent();

        assertThat(process(1).isAlive()).isTrue();
    }

    @Test
    void restartedAgentCompletesTermination() throws Exception {
        agent.run(ID, spec("trap '' TERM\necho $$\nwhile :; do sleep 1; done\n"));
        ProcessHandle process = process(0);
        agent.terminate(ID);

        agent = startAgent();

        assertThat(report().state()).isEqualTo(State.TERMINATING);
        agent.reconcile();
        advanceClock(STOP_TIMEOUT);
        await(State.TERMINATED);
        awaitExit(process);
    }

    @Test
    void restartedAgentKillsOrphans() throws Exception {
        agent.run(ID, spec("sleep 1000 &\necho $!\necho $$\nwait\n"));
        ProcessHandle child = process(0);
        ProcessHandle first = process(1);
        first.destroyForcibly();
        awaitExit(first);

        agent = startAgent();

        await(State.RESTARTING);
        awaitExit(child);
    }

    @Test
    void ignoresUnrelatedProcessWithReusedPid() throws Exception {
        Process other = new ProcessBuilder("setsid", "sleep", "1000").start();
        try {
            InstanceDirectory instanceDirectory = new InstanceDirectory(directory.resolve("instances/shop-1"));
            String boot = new BootClock().bootId();
            ProcessGroup group = ProcessGroup.ledBy(other, boot);
            instanceDirectory.save(spec(SERVER));
            instanceDirectory.save(
                    new StartRecord(1, Instant.now(), new ProcessGroup(boot, group.leader(), group.started() - 1)));

            agent = startAgent();

            assertThat(report().state()).isEqualTo(State.FETCHING);
            assertThat(process(0).pid()).isNotEqualTo(other.pid());
            agent.terminate(ID);
            await(State.TERMINATED);
            assertThat(other.isAlive()).isTrue();
        } finally {
            other.destroyForcibly();
        }
    }

    @Test
    void doesNotStartUnlessPidIsPersisted() throws Exception {
        agent.run(ID, spec(SERVER));
        Path obstacle = directory.resolve("instances/shop-1/start.json");
        Files.createDirectories(obstacle.resolve("not empty"));

        assertThat(await(State.RESTARTING).detail())
                .hasValueSatisfying(reason -> assertThat(reason).startsWith("cannot start the process: "));
        assertThat(agent.tailOutput(ID, 100)).isEmpty();

        FileTree.delete(obstacle);
        advanceClock(Duration.ofSeconds(1));
        assertThat(process(0).isAlive()).isTrue();
    }

    @Test
    void waitsForBusyPort() throws Exception {
        try (ServerSocket _ = new ServerSocket(port)) {
            agent.run(ID, spec(SERVER));
            assertThat(await(State.RESTARTING).detail())
                    .hasValueSatisfying(reason -> assertThat(reason).contains("cannot bind port " + port));
        }

        advanceClock(Duration.ofSeconds(1));
        assertThat(await(State.RUNNING).restarts()).isZero();
    }

    private InstanceReport await(PortState state) {
        AtomicReference<InstanceReport> last = new AtomicReference<>(report());
        await(
                "the port is " + state,
                () -> last.updateAndGet(_ -> report()).port().equals(Optional.of(new Port(port, state))));
        return Objects.requireNonNull(last.get());
    }

    @ParameterizedTest
    @ValueSource(strings = {"exec ", "", "setsid "})
    void recognizesListenerOfProcessOrDescendant(String launcher) throws IOException {
        agent.run(ID, spec(launcher + LISTEN + "\nexit 1\n"));
        ProcessHandle listener = process(0);
        try {
            assertThat(report().port()).contains(new Port(port, PortState.LISTENING));

            agent = startAgent();
            assertThat(report().port()).contains(new Port(port, PortState.LISTENING));
        } finally {
            listener.destroyForcibly();
        }
        await(PortState.NOT_LISTENING);
        assertThat(await(State.RESTARTING).restarts()).isEqualTo(1);
    }

    @Test
    void reportsOccupiedPortUntilItIsFreeEvenAfterTermination() throws IOException {
        try (ServerSocket _ = new ServerSocket(port)) {
            agent.run(ID, spec(LISTEN));
            await(State.RESTARTING);
            assertThat(await(PortState.OCCUPIED).restarts()).isZero();

            agent.terminate(ID);
            advanceClock(Duration.ofHours(1));
            assertThat(await(PortState.OCCUPIED).state()).isEqualTo(State.TERMINATED);
        }
        await(PortState.NOT_LISTENING);
    }

    @Test
    void reportsPortThatIsHeldWithoutListening() throws IOException {
        try (Socket client = new Socket()) {
            client.setReuseAddress(false);
            client.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            agent.run(ID, spec(LISTEN));
            await(PortState.OCCUPIED);
        }
        advanceClock(Duration.ofSeconds(1));
        await(PortState.LISTENING);
    }

    @Test
    void detectsServerThatTakesThePortDuringStartup() throws IOException {
        agent.run(ID, spec(AWAIT_SIGNAL_FILE + LISTEN));
        process(0);
        assertThat(report().port()).contains(new Port(port, PortState.NOT_LISTENING));

        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(await(PortState.OCCUPIED).state()).isEqualTo(State.RUNNING);

            Files.createFile(directory.resolve("instances/shop-1/home/go"));
            assertThat(await(State.RESTARTING).restarts()).isZero();
        }
    }

    @Test
    void detectsServerThatTakesThePortDuringBackoff() throws IOException {
        agent.run(ID, spec("exec " + LISTEN));
        await(PortState.LISTENING);
        process(0).destroyForcibly();
        await(State.RESTARTING);

        try (ServerSocket _ = new ServerSocket(port)) {
            assertThat(await(PortState.OCCUPIED).restarts()).isEqualTo(1);
        }
    }

    @Test
    void restartsHungProcessOncePerRequest() {
        agent.run(ID, spec("trap '' TERM\n" + SERVER));
        ProcessHandle hung = process(0);

        agent.restart(ID, 0);
        advanceClock(STOP_TIMEOUT.minusMillis(1));
        agent.restart(ID, 0);
        agent.reconcile();
        assertThat(hung.isAlive()).isTrue();
        advanceClock(Duration.ofMillis(1));
        assertThat(await(State.RESTARTING).restarts()).isEqualTo(1);

        advanceClock(Duration.ofSeconds(1));
        ProcessHandle next = process(1);
        agent.restart(ID, 0);
        advanceClock(STOP_TIMEOUT);
        agent.reconcile();
        assertThat(report().state()).isEqualTo(State.RUNNING);
        assertThat(next.isAlive()).isTrue();
    }

    @Test
    void reportsMissingExecutable() {
        agent.run(ID, spec(files.serve("/shop.sh", ""), List.of("/no-such-program", "{artifact}")));

        assertThat(await(State.RESTARTING).detail())
                .hasValueSatisfying(reason -> assertThat(reason).contains("status 127", "no-such-program"));
    }

    @Test
    void reportsAndRetriesFailedDownload() {
        Artifact served = files.serve("/shop.sh", SERVER);
        agent.run(ID, spec(new Artifact(served.url(), "0".repeat(64)), List.of("sh", "{artifact}")));

        assertThat(await(report -> report.detail().isPresent()))
                .satisfies(report -> assertThat(report.state()).isEqualTo(State.FETCHING))
                .satisfies(report -> assertThat(report.detail().orElseThrow()).contains("SHA-256"));
        advanceClock(Duration.ofSeconds(1));
        await("another attempt", () -> files.requests() == 2);
    }

    @Test
    void terminationDuringDownloadLeavesNoFiles() {
        agent.run(ID, spec(files.serveNoResponse("/silent"), List.of("sh", "{artifact}")));
        await("a download", () -> files.requests() == 1);

        assertThat(agent.terminate(ID).state()).isEqualTo(State.TERMINATED);

        await("the temporary file is deleted", () -> FileTree.isAbsentOrEmpty(directory.resolve("artifacts")));
    }

    @Test
    void terminationDuringBackoffPreventsRestart() {
        agent.run(ID, spec("echo once\n"));
        await(State.RESTARTING);

        assertThat(agent.terminate(ID).state()).isEqualTo(State.TERMINATED);

        advanceClock(Duration.ofMinutes(1));
        agent.reconcile();
        assertThat(agent.tailOutput(ID, 100)).containsExactly("once");
    }

    @Test
    void concurrentRequestsStartOneProcess() throws Exception {
        InstanceSpec spec = spec(SERVER);
        Callable<InstanceReport> run = () -> agent.run(ID, spec);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<InstanceReport> response : threads.invokeAll(Collections.nCopies(20, run))) {
                assertThat(response.get().state()).isIn(State.FETCHING, State.RUNNING);
            }
            await(State.RUNNING);
            threads.invokeAll(Collections.nCopies(20, run));
        }

        assertThat(process(0).isAlive()).isTrue();
        assertThat(agent.tailOutput(ID, 100)).hasSize(1);
        assertRejected(ProblemCode.INSTANCE_SPEC_CONFLICT, () -> agent.run(ID, spec("echo other")));
    }

    @Test
    void rejectsDelayedRunRequestsForOneDay() throws Exception {
        InstanceSpec spec = spec(SERVER);
        NodeId unknown = new NodeId("shop-2");
        agent.run(ID, spec);
        await(State.RUNNING);
        agent.terminate(ID);
        await(State.TERMINATED);
        assertThat(agent.terminate(unknown).state()).isEqualTo(State.TERMINATED);

        agent = startAgent();
        agent.purge();
        assertRejected(ProblemCode.STALE_COMMAND, () -> agent.run(ID, spec));
        assertRejected(ProblemCode.STALE_COMMAND, () -> agent.run(unknown, spec));
        assertThat(directory.resolve("artifacts")).isNotEmptyDirectory();
        agent.reconcile();

        advanceClock(Duration.ofDays(1).plusMinutes(1));
        agent.purge();

        assertThat(agent.reports()).isEmpty();
        assertThat(directory.resolve("artifacts")).isEmptyDirectory();
        assertThat(directory.resolve("instances")).isEmptyDirectory();
        assertRejected(ProblemCode.NODE_NOT_FOUND, () -> agent.tailOutput(ID, 1));
    }

    @Test
    void rootAgentRunsInstancesAsConfiguredUser() throws Exception {
        assumeTrue(UnprivilegedUser.isAgentRoot(), "only root can run processes as another user");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        runAs = Optional.of("daemon");
        agent = startAgent();

        agent.run(ID, spec("id -un\ntouch mine && echo it may write\nexec " + LISTEN + " >/dev/null"));

        assertThat(output(2)).containsExactly("daemon", "it may write");
        await(PortState.LISTENING);
        runAs = Optional.of("nobody-of-that-name");
        assertThatThrownBy(this::startAgent)
                .hasMessageContaining("must name an existing user (got nobody-of-that-name)");
    }
}
