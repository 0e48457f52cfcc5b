package dev.holdfast.failover.restore;

import dev.holdfast.api.backup.JobStatus;
import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.failover.job.JobClient;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/**
 * Deletes the copies of restores that ended while their agent was unreachable. The agent deletes a copy only if it was
 * staged by that restore, so every replica may ask at any time.
 */
@Component
final class LeftoverCopyReconciler implements Reconciler<String> {

    private static final Logger log = LoggerFactory.getLogger(LeftoverCopyReconciler.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final int RECENT_RESTORES = 100;

    private final ClusterStateStore store;
    private final JobClient jobs;
    private final Set<OperationId> deleted = new HashSet<>();

    LeftoverCopyReconciler(ClusterStateStore store, JobClient jobs) {
        this.store = store;
        this.jobs = jobs;
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions("restore-copies", 1, Duration.ofSeconds(15), Duration.ofSeconds(5));
    }

    @Override
    public Set<String> keys() {
        return Set.of("copies");
    }

    @Override
    public Optional<String> leaseName(String key) {
        return Optional.empty();
    }

    @Override
    public Duration reconcile(String key, ReconcileContext context) {
        List<Operation> restores = store.read(view ->
                view.operationsOfType(BackupOperations.RESTORE, Optional.empty(), Optional.empty(), RECENT_RESTORES));
        deleted.retainAll(restores.stream().map(Operation::id).toList());
        for (Operation restore : restores) {
            if (mayHaveLeftCopy(restore) && !deleted.contains(restore.id())) {
                NodeId node = BackupOperations.parameters(restore, RestoreParameters.class)
                        .node();
                store.read(view -> view.node(node))
                        .filter(found -> found.failover().agent().isPresent())
                        .ifPresent(found -> discard(restore, found));
            }
        }
        return INTERVAL;
    }

    private static boolean mayHaveLeftCopy(Operation restore) {
        return (restore.state() == OperationState.FAILED || restore.state() == OperationState.CANCELLED)
                && restore.steps().stream()
                        .noneMatch(
                                step -> step.id().equals(RestoreRules.DISCARD) && step.state() == StepState.SUCCEEDED);
    }

    private void discard(Operation restore, Node node) {
        try {
            JobStatus status = jobs.agentOf(node).cancelJob(PreviewSteps.recoveryJob(restore));
            if (status.state() == JobStatus.State.CANCELED) {
                deleted.add(restore.id());
            } else if (status.state() == JobStatus.State.FAILED) {
                log.warn("Cannot delete the copy of restore {} on {}: {}", restore.id(), node.id(), status.detail());
            }
        } catch (RestClientException e) {
            log.debug("Cannot delete the copy of restore {} on {}", restore.id(), node.id(), e);
        }
    }
}
