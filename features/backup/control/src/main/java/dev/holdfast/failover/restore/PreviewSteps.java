package dev.holdfast.failover.restore;

import dev.holdfast.api.backup.JobAction;
import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.failover.job.JobClient;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.recovery.ClusterHistory;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.operation.Operations;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.operation.polling.PolledStep;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationStep;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The steps with which a restore pauses before its cutover. One job on the agent serves the copy. Polling it starts it
 * again after the agent has restarted. Each call blocks, is idempotent, and returns empty to be called again.
 *
 * @param location the source's repository; empty if it is no longer declared
 */
record PreviewSteps(
        JobClient jobs, Operation operation, Cluster cluster, Node node, Optional<BackupLocation> location) {

    static final String OPEN = "open-preview";
    static final String AWAIT_APPROVAL = "await-approval";
    static final String CLOSE = "close-preview";

    /** Stops the server if the control plane cannot. The step's own timeout comes first. */
    private static final Duration JOB_TIMEOUT = RestoreApproval.TIMEOUT.plusHours(1);

    /** Returns the steps, of which the first depends on the given one. */
    static List<OperationStep> after(String step) {
        return List.of(
                BackupOperations.step(OPEN, Optional.empty(), step),
                BackupOperations.step(AWAIT_APPROVAL, Optional.empty(), OPEN)
                        .withMergedParameters(Map.of(
                                Operations.APPROVAL_PATH,
                                RestoresController.PATH + "/{id}/approve",
                                Operations.APPROVAL_COMMAND,
                                "`holdfast approve {id}`")),
                BackupOperations.step(CLOSE, Optional.empty(), AWAIT_APPROVAL));
    }

    /** Returns the ID of the job that staged the copy. */
    static UUID recoveryJob(Operation operation) {
        return operation.steps().stream()
                .filter(candidate -> candidate.id().equals(RestoreOperations.RECOVER))
                .map(found -> JobClient.jobId(operation.id(), found))
                .findFirst()
                .orElseThrow();
    }

    /** Makes the step wait for an approval. The copy outlasts its agent, so an unreachable one does not end the wait. */
    static PolledStep approval(PolledStep keepOpen) {
        return keepOpen.withRequiresApproval(true)
                .withUnreachableLimit(keepOpen.timeout())
                .withTimeoutResult(PolledStep.failed("The restore was not approved within "
                        + keepOpen.timeout().toHours() + " hours."));
    }

    /** Succeeds once the server accepts connections. */
    Optional<StepResult> open() {
        return keepOpen()
                .or(() -> jobs.agentOf(node)
                        .preview(recoveryJob())
                        .port()
                        .flatMap(port -> PolledStep.succeeded(
                                "Started a read-only server on " + node.id() + ", port " + port + ".")));
    }

    /** Fails if the server has stopped for good, and otherwise has no result. */
    Optional<StepResult> keepOpen() {
        // Not the ID of a step's attempt, because two steps poll the job.
        UUID job = OperationId.derivedFrom(operation.id() + "/preview").value();
        return run(job, new JobAction.OpenPreview(recoveryJob(), parameters()))
                .flatMap(result -> PolledStep.failed(result.detail()));
    }

    /** Later restores find the writes before the cutover on the timeline that the source has reached by now. */
    Optional<StepResult> close(OperationStep step, Optional<ClusterSnapshot> source) {
        Optional<Integer> timeline = source.flatMap(BackupOperations::history).map(ClusterHistory::timeline);
        return run(
                JobClient.jobId(operation.id(), step),
                new JobAction.ClosePreview(recoveryJob(), parameters(), timeline));
    }

    private Optional<StepResult> run(UUID job, JobAction action) {
        if (location.isEmpty()) {
            return PolledStep.failed("backup was removed during the restore.");
        }
        return JobClient.toResult(node, jobs.run(node, job, location.get(), action, JOB_TIMEOUT));
    }

    private UUID recoveryJob() {
        return recoveryJob(operation);
    }

    private Map<String, String> parameters() {
        return cluster.spec().as(PostgresClusterSpec.class).orElseThrow().parameters();
    }
}
