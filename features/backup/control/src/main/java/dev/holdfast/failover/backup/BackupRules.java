package dev.holdfast.failover.backup;

import dev.holdfast.api.backup.JobAction;
import dev.holdfast.api.backup.JobStatus;
import dev.holdfast.failover.job.JobClient;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.model.recovery.VerificationReport;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.operation.OperationRules;
import dev.holdfast.platform.operation.StepGraph;
import dev.holdfast.platform.operation.StepHandler;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.operation.polling.PolledStep;
import dev.holdfast.platform.operation.polling.StepCall;
import dev.holdfast.platform.operation.polling.StepCalls;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** The steps of backups, verifications and deletions. Each runs one job on an agent. */
final class BackupRules implements OperationRules<StepCall> {

    /** Bounds a job that hangs, and is still enough for tens of terabytes. */
    static final Duration JOB_TIMEOUT = Duration.ofDays(2);

    /** A backup fails when its primary does, and is then repeated on the new one. */
    private static final int PRIMARY_ATTEMPTS = 3;

    private static final String CANCEL = "cancel-job";

    private final ClusterStateStore store;
    private final JobClient jobs;
    private final StepGraph graph;
    private final StepCalls calls;
    private final ClusterId id;
    private final RepositoryName repository;
    private final Optional<ClusterSnapshot> cluster;
    private final boolean isBeingRestored;
    private final Instant now;

    BackupRules(ClusterStateStore store, JobClient jobs, StateView view, StepGraph graph, StepCalls calls) {
        this.store = store;
        this.jobs = jobs;
        this.graph = graph;
        this.calls = calls;
        this.id = graph.operation().subject().cluster().orElseThrow();
        this.repository = BackupOperations.repositoryOf(graph.operation());
        this.cluster = view.clusterSnapshot(id);
        this.now = view.now();
        this.isBeingRestored = BackupOperations.isBeingRestored(view, id);
    }

    @Override
    public StepHandler<StepCall> handler(OperationStep step) {
        return switch (step.kind()) {
            case BackupOperations.TAKE_BACKUP -> onPrimary(step, "Taking a backup.", BackupOperations.actionOf(graph));
            case BackupOperations.RELEASE_SNAPSHOT ->
                onPrimary(step, "Removing the snapshot's name.", BackupOperations.actionOf(graph));
            case BackupOperations.APPLY_RETENTION -> applyRetention(step);
            case BackupOperations.DELETE_BACKUPS -> deleteBackups(step);
            case BackupOperations.VERIFY ->
                job(
                        step,
                        "Restoring into a scratch instance.",
                        (snapshot, location) -> verify(step, snapshot, location));
            case CANCEL ->
                PolledStep.of(
                                graph,
                                step,
                                calls,
                                "Canceling the job.",
                                Duration.ofMinutes(2),
                                () -> jobs.cancel(
                                        cluster.map(ClusterSnapshot::nodes).orElse(List.of()),
                                        jobId(graph.step(step.dependsOn().getFirst())
                                                .orElseThrow())))
                        .withOptional(true);
            default -> throw new IllegalArgumentException("Unknown step " + step.kind());
        };
    }

    @Override
    public String describeSuccess() {
        return graph.steps().stream().map(OperationStep::detail).collect(Collectors.joining(" "));
    }

    /** Retention first reads a whole backup, so a restore can start long after this step. */
    private PolledStep applyRetention(OperationStep step) {
        PolledStep retention = onPrimary(step, "Deleting expired backups and WAL.", new JobAction.ApplyRetention(now));
        if (!isBeingRestored) {
            return retention;
        }
        String reason = "A restore is reading the repository.";
        List<Node> nodes = cluster.map(ClusterSnapshot::nodes).orElse(List.of());
        return retention
                .withSkipReason(Optional.of(reason))
                .withCall(() -> jobs.cancel(nodes, jobId(step)).map(_ -> new StepResult(StepState.SKIPPED, reason)));
    }

    /** Like retention, a deletion first reads a whole backup. */
    private PolledStep deleteBackups(OperationStep step) {
        PolledStep deletion = onPrimary(step, "Deleting backups.", BackupOperations.actionOf(graph));
        List<Node> nodes = cluster.map(ClusterSnapshot::nodes).orElse(List.of());
        return isBeingRestored
                ? deletion.withCall(() -> jobs.cancel(nodes, jobId(step))
                        .flatMap(_ ->
                                PolledStep.failed("A restore is reading the repository. Try again when it has ended.")))
                : deletion;
    }

    private PolledStep onPrimary(OperationStep step, String detail, JobAction action) {
        return job(
                        step,
                        detail,
                        (snapshot, location) -> BackupOperations.primaryNode(snapshot)
                                .flatMap(node -> JobClient.toResult(
                                        node, jobs.run(node, jobId(step), location, action, JOB_TIMEOUT))))
                .withMaxAttempts(PRIMARY_ATTEMPTS);
    }

    private PolledStep job(
            OperationStep step, String detail, BiFunction<ClusterSnapshot, BackupLocation, Optional<StepResult>> call) {
        Optional<BackupLocation> location = cluster.map(ClusterSnapshot::cluster)
                .flatMap(BackupOperations::location)
                .flatMap(declared -> declared.select(Optional.of(repository)));
        return PolledStep.of(
                        graph,
                        step,
                        calls,
                        detail,
                        JOB_TIMEOUT,
                        () -> location.isPresent()
                                ? call.apply(cluster.orElseThrow(), location.get())
                                : PolledStep.failed("The cluster or its repository was removed."))
                .withCompensation(
                        step.state() != StepState.SUCCEEDED
                                ? Optional.of(BackupOperations.step(CANCEL, Optional.empty()))
                                : Optional.empty());
    }

    private Optional<StepResult> verify(OperationStep step, ClusterSnapshot snapshot, BackupLocation location) {
        Optional<Node> node = snapshot.nodes().stream()
                .filter(member -> step.node().equals(Optional.of(member.id())))
                .findFirst();
        if (node.isEmpty()) {
            return PolledStep.failed("The node was removed from the cluster.");
        }
        PostgresClusterSpec settings =
                snapshot.cluster().spec().as(PostgresClusterSpec.class).orElseThrow();
        RecoveryTarget target = BackupOperations.parameters(graph, RecoveryTarget.class);
        JobAction action = new JobAction.VerifyBackup(
                target,
                settings.failover().verification().checks(),
                settings.parameters(),
                BackupOperations.history(snapshot));
        JobStatus status = jobs.run(node.get(), jobId(step), location, action, JOB_TIMEOUT);
        if (status.state() != JobStatus.State.CANCELED) {
            status.verification()
                    .map(report -> target.replaysAllWal() && target.timeline().isEmpty()
                            ? addIdleTime(report, snapshot)
                            : report)
                    .ifPresent(report -> store.change(change -> storeReport(change, report, status.detail())));
        }
        return JobClient.toResult(node.get(), status);
    }

    /** A database that had no commit between the last archived one and the verification has lost nothing. */
    private VerificationReport addIdleTime(VerificationReport report, ClusterSnapshot snapshot) {
        return report.reachedLsn()
                .flatMap(end ->
                        BackupOperations.primaryNode(snapshot).flatMap(primary -> jobs.completeUntil(primary, end)))
                .map(until -> until.isAfter(report.startedAt()) ? report.startedAt() : until)
                .filter(until -> report.archivedUntil().filter(until::isAfter).isPresent())
                .map(until -> report.withArchivedUntil(Optional.of(until)))
                .orElse(report);
    }

    private BackupState storeReport(StateChange change, VerificationReport report, String detail) {
        BackupState state = BackupState.of(change, id);
        boolean isCurrent =
                change.cluster(id).flatMap(BackupOperations::location).isPresent()
                        && change.operation(graph.operation().id())
                                .filter(operation -> !operation.state().isFinal())
                                .isPresent();
        if (!isCurrent
                || state.lastVerificationOf(repository)
                        .map(last -> last.withArchivedUntil(report.archivedUntil()))
                        .equals(Optional.of(report))) {
            return state;
        }
        BackupEvent type =
                report.problems().isEmpty() ? BackupEvent.BACKUP_VERIFIED : BackupEvent.BACKUP_VERIFICATION_FAILED;
        change.record(JournalEntry.of(type, BackupReconciler.ACTOR, detail)
                .about(id)
                .with(BackupOperations.toParameters(report)));
        return change.put(BackupState.TYPE, state.withVerification(repository, report));
    }

    private UUID jobId(OperationStep step) {
        return JobClient.jobId(graph.operation().id(), step);
    }
}
