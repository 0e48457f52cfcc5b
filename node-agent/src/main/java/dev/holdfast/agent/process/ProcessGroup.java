package dev.holdfast.agent.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A process that was started in its own session, and the descendants that remain in its group. It can be persisted and
 * found again by PID and start time; the start time is needed because PIDs are reused.
 *
 * @param boot the boot ID of the machine
 * @param leader the PID of the main process, which is also the group ID
 * @param started the start time, in ticks since boot
 */
public record ProcessGroup(String boot, long leader, long started) {

    /**
     * Returns the group of a process that is being started with {@code setsid}.
     *
     * @throws IOException if {@code /proc} has no entry for the process, because it has already exited
     */
    public static ProcessGroup ledBy(Process process, String boot) throws IOException {
        return ProcessStat.of(process.pid())
                .map(stat -> new ProcessGroup(boot, process.pid(), stat.started()))
                .orElseThrow(() -> new IOException("process " + process.pid() + " exited immediately"));
    }

    /** Returns all running processes by group ID, for inspecting many groups at once. */
    public static Map<Long, List<ProcessHandle>> membersByGroup() {
        Map<Long, List<ProcessHandle>> all = new HashMap<>();
        ProcessHandle.allProcesses()
                .forEach(process -> ProcessStat.of(process.pid())
                        .filter(ProcessStat::isAlive)
                        .ifPresent(stat -> all.computeIfAbsent(stat.group(), group -> new ArrayList<>())
                                .add(process)));
        return all;
    }

    /** Returns whether the main process is running. */
    public boolean hasLiveLeader() {
        return ProcessStat.of(leader)
                .filter(stat -> stat.started() == started && stat.isAlive())
                .isPresent();
    }

    /**
     * Returns the running members. The main process, which may not lead the group yet, comes first, because it could
     * respawn the others. The group ID cannot be reused while a member is running, so the result is correct for a
     * caller that has monitored the group continuously. Other callers use {@link #hasSurvivors}.
     */
    public List<ProcessHandle> members() {
        if (ProcessStat.of(leader).filter(stat -> stat.started() != started).isPresent()) {
            return List.of();
        }
        return ProcessHandle.allProcesses()
                .filter(process -> ProcessStat.of(process.pid())
                        .filter(stat -> process.pid() == leader || stat.group() == leader)
                        .filter(ProcessStat::isAlive)
                        .isPresent())
                .sorted(Comparator.comparing(process -> process.pid() != leader))
                .toList();
    }

    /**
     * Returns whether any member is still running after an unmonitored period. If the main process is gone, its PID may
     * have been reused by another group that has also lost its leader, but that group does not write to {@code output}.
     *
     * @param currentBootId the current boot ID
     */
    public boolean hasSurvivors(String currentBootId, Path output) {
        return boot.equals(currentBootId)
                && (hasLiveLeader() || members().stream().anyMatch(process -> writesTo(process.pid(), output)));
    }

    private static boolean writesTo(long process, Path output) {
        try {
            return Files.isSameFile(Path.of("/proc", Long.toString(process), "fd", "1"), output);
        } catch (IOException e) {
            return false; // It has exited, belongs to another user, or has no standard output.
        }
    }
}
