package dev.holdfast.agent.instance;

import dev.holdfast.agent.artifact.ArtifactException;
import dev.holdfast.agent.instance.InstanceDecider.AttemptState;
import dev.holdfast.agent.instance.InstanceDecider.Input;
import dev.holdfast.agent.instance.InstanceDirectory.StartRecord;
import dev.holdfast.agent.process.ProcessGroup;
import dev.holdfast.api.host.InstanceReport;
import dev.holdfast.api.host.InstanceReport.State;
import dev.holdfast.api.host.InstanceSpec;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.BindException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Supervises one instance. Each reconciliation takes one step toward the desired state. Thread-safe. */
final class SupervisedInstance {

    private static final Logger log = LoggerFactory.getLogger(SupervisedInstance.class);

    /** A process that has run this long did not fail like its predecessors, so the backoff is reset. */
    private static final Duration BACKOFF_RESET_AFTER = Duration.ofMinutes(1);

    private static final int MAX_QUOTED_LENGTH = 200;

    private final InstanceDirectory directory;
    private final InstanceContext context;
    private final Optional<InstanceSpec> spec;

    private final Optional<PortMonitor> port;
    private Optional<Instant> terminationRequestedAt;
    private boolean detached;
    private Optional<Future<Path>> download = Optional.empty();
    private Optional<InstanceProcesses> processes;
    private int starts;
    private int restarts;
    private int failures;
    private long backoffUntil;
    private InstanceReport report;

    /** Restores the state from the directory, and adopts processes that are still running. */
    SupervisedInstance(InstanceDirectory directory, InstanceContext context) throws IOException {
        long now = context.nanoClock().getAsLong();
        Optional<StartRecord> last = directory.lastStart();
        Optional<StartRecord> running =
                last.filter(start -> start.processes().hasSurvivors(context.bootId(), directory.outputFile()));
        this.directory = directory;
        this.context = context;
        this.spec = directory.spec();
        this.port = spec.map(known -> new PortMonitor(known.port()));
        this.terminationRequestedAt = directory.terminationRequestedAt();
        this.processes = running.map(start -> new InstanceProcesses(start.processes(), Optional.empty(), now));
        this.starts = last.map(StartRecord::number).orElse(0);
        // The last process has exited unexpectedly unless it is still running or was asked to stop.
        this.restarts = running.isPresent() || terminationRequestedAt.isPresent() ? Math.max(0, starts - 1) : starts;
        this.backoffUntil = now;
        this.report = new InstanceReport(
                directory.id(),
                terminationRequestedAt
                        .map(_ -> State.TERMINATING)
                        .orElse(running.isPresent() ? State.RUNNING : State.FETCHING),
                terminationRequestedAt.or(() -> running.map(StartRecord::at)).orElseGet(context.clock()::instant),
                restarts,
                Optional.empty());
    }

    /** Starts the next step, if there is one, without waiting for it to complete. */
    synchronized InstanceReport reconcile() {
        if (detached || report.state() == State.TERMINATED) {
            return report;
        }
        long now = context.nanoClock().getAsLong();
        Optional<Path> artifact = spec.map(InstanceSpec::artifact).flatMap(context.artifacts()::find);
        Input input = new Input(
                terminationRequestedAt.isEmpty(),
                attemptState(),
                artifact.isPresent(),
                now - backoffUntil >= 0,
                processes.flatMap(running -> running.timeSinceSigterm(now)),
                spec.map(InstanceSpec::stopTimeout).orElse(Duration.ZERO));
        switch (InstanceDecider.decide(input)) {
            case NOTHING -> {}
            case FETCH -> startDownload();
            case START -> start(artifact.orElseThrow());
            case BACK_OFF -> backOffAfterFailure(now);
            case TERMINATE -> processes.ifPresent(running -> running.terminate(now));
            case KILL -> processes.ifPresent(InstanceProcesses::kill);
            case MARK_TERMINATED -> {
                download.ifPresent(unfinished -> unfinished.cancel(true));
                transitionTo(State.TERMINATED, Optional.empty());
            }
        }
        return report;
    }

    /** Rejects the spec if the instance was terminated or runs with a different one. */
    synchronized void requireSpec(InstanceSpec requested) {
        if (terminationRequestedAt.isPresent()) {
            throw new ProblemException(
                    ProblemCode.STALE_COMMAND,
                    "Instance " + directory.id() + " was terminated and cannot be started again.");
        }
        if (!spec.equals(Optional.of(requested))) {
            throw new ProblemException(
                    ProblemCode.INSTANCE_SPEC_CONFLICT,
                    "Instance " + directory.id() + " runs with a different spec. Terminate it, and use a new ID.");
        }
    }

    /** Requests termination, which later reconciliations perform. On failure, the instance may remain active. */
    synchronized void terminate() throws IOException {
        if (terminationRequestedAt.isEmpty()) {
            directory.markTerminated();
            terminationRequestedAt = Optional.of(context.clock().instant());
            transitionTo(State.TERMINATING, Optional.empty());
        }
    }

    /** Asks a running process to stop, unless it has been restarted since. Later reconciliations start it again. */
    synchronized void restart(int expectedRestarts) {
        long now = context.nanoClock().getAsLong();
        if (report.state() == State.RUNNING && restarts == expectedRestarts) {
            processes.filter(running -> running.timeSinceSigterm(now).isEmpty()).ifPresent(running -> {
                log.info("Instance {}: restarting on request", directory.id());
                running.terminate(now);
            });
        }
    }

    /** Returns who holds its port, or empty if it has no spec. */
    synchronized Optional<InstanceReport.Port> inspectPort(ListeningSockets sockets) {
        Optional<InstanceProcesses> current = report.state() != State.TERMINATED ? processes : Optional.empty();
        return port.map(
                monitor -> monitor.inspect(sockets, current, context.nanoClock().getAsLong()));
    }

    /** Stops supervising. The processes keep running, and the next agent process adopts them. */
    synchronized void detach() {
        detached = true;
        download.ifPresent(unfinished -> unfinished.cancel(true));
    }

    /** Returns the CPU time of its processes, or empty if none is running. */
    synchronized Optional<Duration> cpuTime(Map<Long, List<ProcessHandle>> all) {
        return processes.flatMap(running -> running.cpuTime(all));
    }

    synchronized void sendSigterm() {
        processes.ifPresent(running -> running.terminate(context.nanoClock().getAsLong()));
    }

    synchronized boolean hasProcesses() {
        return processes
                .filter(running -> running.state() != AttemptState.FAILED)
                .isPresent();
    }

    synchronized void kill() {
        processes.ifPresent(InstanceProcesses::kill);
    }

    synchronized InstanceReport report() {
        return report;
    }

    InstanceDirectory directory() {
        return directory;
    }

    /** Returns whether it has terminated, and termination was requested before the given time. */
    synchronized boolean wasTerminatedBefore(Instant time) {
        return report.state() == State.TERMINATED
                && terminationRequestedAt
                        .filter(requestedAt -> requestedAt.isBefore(time))
                        .isPresent();
    }

    /** Returns whether it may need the artifact with this digest. */
    boolean usesArtifact(String sha256) {
        return spec.filter(known -> known.artifact().sha256().equals(sha256)).isPresent();
    }

    private AttemptState attemptState() {
        return processes
                .map(InstanceProcesses::state)
                .or(() -> download.map(SupervisedInstance::downloadState))
                .orElse(AttemptState.NONE);
    }

    private static AttemptState downloadState(Future<Path> download) {
        return switch (download.state()) {
            case RUNNING -> AttemptState.FETCHING;
            case SUCCESS -> AttemptState.NONE;
            case FAILED, CANCELLED -> AttemptState.FAILED;
        };
    }

    private void startDownload() {
        FutureTask<Path> task = new FutureTask<>(
                () -> context.artifacts().fetch(spec.orElseThrow().artifact()));
        download = Optional.of(task);
        Thread.ofVirtual().name("download-" + directory.id()).start(task);
        transitionTo(State.FETCHING, report.detail());
    }

    private void start(Path artifact) {
        if (download.isPresent()) {
            download = Optional.empty();
            failures = 0; // These were download failures.
        }
        try {
            Process process = context.launcher().startSuspended(directory, spec.orElseThrow(), artifact);
            // The process executes the command when it reads the line, which is sent only after its PID is persisted.
            try (OutputStream input = process.getOutputStream()) {
                ProcessGroup group = ProcessGroup.ledBy(process, context.bootId());
                directory.save(new StartRecord(starts + 1, context.clock().instant(), group));
                input.write('\n');
                processes = Optional.of(new InstanceProcesses(
                        group, Optional.of(process), context.nanoClock().getAsLong()));
            }
            if (starts > 0) {
                context.restarts().increment();
            }
            starts++;
            port.orElseThrow().recordStart();
            transitionTo(State.RUNNING, Optional.empty());
        } catch (IOException e) {
            if (e.getCause() instanceof BindException) {
                port.orElseThrow().recordBindFailure(context.nanoClock().getAsLong());
            }
            backOff(State.RESTARTING, InstanceReport.LAUNCH_FAILURE + e.getMessage());
        }
    }

    private void backOffAfterFailure(long now) {
        if (processes.isPresent()) {
            failures = processes.get().hasRunFor(BACKOFF_RESET_AFTER, now) ? 0 : failures;
            String exit = describeExit(processes.get());
            restarts += hasLostPort(processes.get()) ? 0 : 1;
            processes = Optional.empty();
            backOff(State.RESTARTING, exit);
        } else {
            String reason = download.map(this::describeFailure).orElse("");
            download = Optional.empty();
            backOff(State.FETCHING, reason);
        }
    }

    /**
     * Returns whether the process failed because another one took its port first. A process that exits with status 0
     * has more likely left a daemon behind, which is a fault of the release.
     */
    private boolean hasLostPort(InstanceProcesses exited) {
        return !exited.exitStatus().equals(Optional.of(0))
                && port.filter(PortMonitor::hasOtherListener).isPresent();
    }

    private String describeExit(InstanceProcesses exited) {
        String status = exited.exitStatus().map(code -> " with status " + code).orElse("");
        try {
            List<String> last = directory.lastLines(1);
            return "process exited" + status + (last.isEmpty() ? "" : "; last output: " + truncate(last.getFirst()));
        } catch (IOException e) {
            return "process exited" + status + "; cannot read its output: " + e.getMessage();
        }
    }

    private static String truncate(String line) {
        return line.length() <= MAX_QUOTED_LENGTH ? line : line.substring(0, MAX_QUOTED_LENGTH) + "…";
    }

    private String describeFailure(Future<Path> failed) {
        Throwable failure = failed.exceptionNow();
        if (!(failure instanceof ArtifactException)) {
            log.error("Unexpected error while downloading the artifact of instance {}", directory.id(), failure);
        }
        return String.valueOf(failure.getMessage());
    }

    private void backOff(State state, String reason) {
        failures++;
        Duration backoff = InstanceDecider.backoffAfter(failures);
        backoffUntil = context.nanoClock().getAsLong() + backoff.toNanos();
        log.info("Instance {}: {}; retrying in {} s", directory.id(), reason, backoff.toSeconds());
        transitionTo(state, Optional.of(reason));
    }

    private void transitionTo(State state, Optional<String> detail) {
        Instant since =
                report.state() == state ? report.since() : context.clock().instant();
        report = new InstanceReport(directory.id(), state, since, restarts, detail);
    }
}
