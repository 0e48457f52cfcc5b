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
 * Injects faults into a PostgreSQL node by signaling its agent and its server.
 *
 * @param agent supplies the PID of the agent, if it is running
 * @param data the data directory
 */
public record DatabaseNode(Supplier<Optional<Long>> agent, Path data) {

    /** Kills all processes of the node, to simulate a power loss. */
    public void crash() throws IOException, InterruptedException {
        signalAll("KILL");
    }

    /** Kills only the postmaster. Its child processes then exit. */
    public void killPostmaster() throws IOException, InterruptedException {
        RunningQuickstart.signal("KILL", postmaster().orElseThrow().pid());
    }

    /** Kills the postmaster and its child processes, including frozen ones. The agent keeps running. */
    public void killServer() throws IOException, InterruptedException {
        signal("KILL", serverProcesses());
    }

    /** Freezes only the WAL senders. The server keeps committing, but the standbys receive no WAL. */
    public void freezeWalSenders() throws IOException, InterruptedException {
        signalChildren("walsender", "STOP");
    }

    /** Sends a signal to the server processes whose title contains {@code role}, such as {@code archiver}. */
    public void signalChildren(String role, String signal) throws IOException, InterruptedException {
        for (ProcessHandle process : postmaster().orElseThrow().children().toList()) {
            try {
                if (Files.readString(Path.of("/proc", Long.toString(process.pid()), "cmdline"))
                        .contains(role)) {
                    RunningQuickstart.signal(signal, process.pid());
                }
            } catch (IOException e) {
                // A session may end at any time.
                if (process.isAlive()) {
                    throw e;
                }
            }
        }
    }

    /** Freezes all processes of the node, to simulate a hung machine. */
    public void freeze() throws IOException, InterruptedException {
        signalAll("STOP");
    }

    public void thaw() throws IOException, InterruptedException {
        signalAll("CONT");
    }

    /** Signals the agent, all server processes, and any other process that uses the data directory. */
    private void signalAll(String signal) throws IOException, InterruptedException {
        List<Long> pids = new ArrayList<>(processesUsingDataDirectory());
        agent.get().ifPresent(pids::add);
        pids.addAll(serverProcesses());
        signal(signal, pids);
    }

    private List<Long> serverProcesses() {
        return postmaster().stream()
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                .map(ProcessHandle::pid)
                .toList();
    }

    private static void signal(String signal, List<Long> pids) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("sh", "-c", "kill \"$@\"", "sh", "-s", signal));
        pids.stream().distinct().map(String::valueOf).forEach(command::add);
        // One call signals all processes. Errors about processes that have already exited are ignored.
        new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    /** Finds mainly the watchdog of the primary's lease, which outlives the agent. */
    private List<Long> processesUsingDataDirectory() {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().arguments().stream()
                        .flatMap(Arrays::stream)
                        .anyMatch(data.toString()::equals))
                .map(ProcessHandle::pid)
                .toList();
    }

    /** Returns the PID of the postmaster, or empty if it is not running. */
    public Optional<Long> postmasterPid() {
        return postmaster().filter(ProcessHandle::isAlive).map(ProcessHandle::pid);
    }

    /** Returns whether the postmaster is running with a different PID. */
    public boolean hasRestarted(long previousPid) {
        return postmasterPid().filter(now -> now != previousPid).isPresent();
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
