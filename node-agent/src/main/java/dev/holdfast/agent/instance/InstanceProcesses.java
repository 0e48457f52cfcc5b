package dev.holdfast.agent.instance;

import dev.holdfast.agent.instance.InstanceDecider.AttemptState;
import dev.holdfast.agent.process.ProcessGroup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The processes of an instance since its last start. Times are monotonic clock readings in nanoseconds. */
final class InstanceProcesses {

    private final ProcessGroup group;
    private final Optional<Process> mainProcess;
    private final long startedAt;
    private Optional<Long> sigtermSentAt = Optional.empty();

    /**
     * Tracks a process group.
     *
     * @param mainProcess empty if an earlier agent process started it, in which case its exit status is unavailable
     * @param startedAt when it was started or rediscovered
     */
    InstanceProcesses(ProcessGroup group, Optional<Process> mainProcess, long startedAt) {
        this.group = group;
        this.mainProcess = mainProcess;
        this.startedAt = startedAt;
    }

    AttemptState state() {
        if (mainProcess.map(Process::isAlive).orElseGet(group::hasLiveLeader)) {
            return AttemptState.RUNNING;
        }
        return group.members().isEmpty() ? AttemptState.FAILED : AttemptState.ORPHANS_REMAIN;
    }

    boolean hasRunFor(Duration duration, long now) {
        return now - startedAt >= duration.toNanos();
    }

    /** Sends SIGTERM to all processes. One that is forked at the same moment is missed, and is killed later. */
    void terminate(long now) {
        sigtermSentAt = Optional.of(now);
        group.members().forEach(ProcessHandle::destroy);
    }

    /** Returns the time since SIGTERM was sent, or empty if it was not sent. */
    Optional<Duration> timeSinceSigterm(long now) {
        return sigtermSentAt.map(sentAt -> Duration.ofNanos(now - sentAt));
    }

    /**
     * Returns the total CPU time of the processes, or empty if the main process is not running.
     *
     * @param all see {@link ProcessGroup#membersByGroup}
     */
    Optional<Duration> cpuTime(Map<Long, List<ProcessHandle>> all) {
        if (!group.hasLiveLeader()) {
            return Optional.empty();
        }
        return all.getOrDefault(group.leader(), List.of()).stream()
                .flatMap(member -> member.info().totalCpuDuration().stream())
                .reduce(Duration::plus);
    }

    /** Returns the members of the process group, and the descendants that have left it. */
    List<ProcessHandle> withDescendants() {
        Stream<ProcessHandle> descendants = group.hasLiveLeader()
                ? ProcessHandle.of(group.leader()).stream().flatMap(ProcessHandle::descendants)
                : Stream.empty();
        return Stream.concat(group.members().stream(), descendants).distinct().toList();
    }

    void kill() {
        group.members().forEach(ProcessHandle::destroyForcibly);
    }

    /** Returns the exit status of the main process, if it is known. */
    Optional<Integer> exitStatus() {
        return mainProcess.filter(process -> !process.isAlive()).map(Process::exitValue);
    }
}
