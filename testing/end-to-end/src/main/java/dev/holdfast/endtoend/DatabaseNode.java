package dev.holdfast.endtoend;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A PostgreSQL node, and the signals to hurt its agent and its server with.
 *
 * @param agent the process id of its agent, when that runs
 * @param data its data directory
 */
public record DatabaseNode(Supplier<Optional<Long>> agent, Path data) {

    /** Everything of the node, as a machine that loses its power. */
    public void crash() throws IOException, InterruptedException {
        signalAll("KILL");
    }

    /** The server's first process alone; the others end with it. */
    public void killPostmaster() throws IOException, InterruptedException {
        RunningQuickstart.signal("KILL", postmaster().orElseThrow().pid());
    }

    /** The processes that send the log to standbys, alone: the server goes on, and nobody gets what it writes. */
    public void holdBackLog() throws IOException, InterruptedException {
        for (ProcessHandle process : postmaster().orElseThrow().children().toList()) {
            String title = Files.readString(Path.of("/proc", Long.toString(process.pid()), "cmdline"));
            if (title.contains("walsender")) {
                RunningQuickstart.signal("STOP", process.pid());
            }
        }
    }

    /** Everything of the node, as a machine that hangs. */
    public void freeze() throws IOException, InterruptedException {
        signalAll("STOP");
    }

    public void thaw() throws IOException, InterruptedException {
        signalAll("CONT");
    }

    /** To the agent, every process of the server, and whatever else works on its data. */
    private void signalAll(String signal) throws IOException, InterruptedException {
        List<Long> pids = new ArrayList<>(startedForData());
        agent.get().ifPresent(pids::add);
        postmaster().stream()
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                .forEach(process -> pids.add(process.pid()));
        List<String> command = new ArrayList<>(List.of("sh", "-c", "kill \"$@\"", "sh", "-s", signal));
        pids.stream().distinct().map(String::valueOf).forEach(command::add);
        // One call for all. Some may end meanwhile, which kill reports and nobody minds.
        new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    /** Above all the watchdog of a primary's lease, which outlives the agent. */
    private List<Long> startedForData() {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().arguments().stream()
                        .flatMap(Arrays::stream)
                        .anyMatch(data.toString()::equals))
                .map(ProcessHandle::pid)
                .toList();
    }

    /** The process id of the server; empty when none runs. */
    public Optional<Long> serverProcess() {
        return postmaster().filter(ProcessHandle::isAlive).map(ProcessHandle::pid);
    }

    /** Whether a server runs, and not the one of that process id. */
    public boolean isStartedAnew(long before) {
        return serverProcess().filter(now -> now != before).isPresent();
    }

    private Optional<ProcessHandle> postmaster() {
        try {
            return Files.readAllLines(data.resolve("postmaster.pid")).stream()
                    .findFirst()
                    .map(String::strip)
                    .map(Long::valueOf)
                    .flatMap(ProcessHandle::of);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
