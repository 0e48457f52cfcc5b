package dev.holdfast.failover.storecluster;

import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.primary.api.FailoverCommands.RequestTemplate;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.storecluster.decision.StorePlacementDecider;
import dev.holdfast.failover.storecluster.decision.StoreRecord;
import dev.holdfast.failover.storecluster.decision.StoreStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.Preconditions;
import dev.holdfast.platform.web.WriteRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the store's primary as {@link StorePlacementDecider} decides. The writes of applications do not depend on the
 * store, so they continue.
 *
 * @param knowsZones whether the zones of the store's nodes are set; otherwise nothing is moved
 */
public record StorePlacementReconciler(
        StoreReconciler store, ClusterStateStore state, ClusterStateReplica replica, boolean knowsZones)
        implements Reconciler<ClusterId> {

    private static final Logger log = LoggerFactory.getLogger(StorePlacementReconciler.class);

    /** Counts as an operator, so that a switchover that fails is not repeated soon. */
    private static final String ACTOR = StoreReconciler.ACTOR + " (placement)";

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    @Override
    public ControllerOptions options() {
        return new ControllerOptions("store-placement", 1, INTERVAL.multipliedBy(3), INTERVAL);
    }

    @Override
    public Set<ClusterId> keys() {
        return knowsZones ? Set.of(StoreAgents.CLUSTER) : Set.of();
    }

    @Override
    public Duration reconcile(ClusterId cluster, ReconcileContext context) {
        StoreStatus status = store.status();
        if (status.record().isEmpty() || !replica.isConnected()) {
            return INTERVAL;
        }
        StoreRecord record = status.record().get();
        Optional<NodeId> target = StorePlacementDecider.decide(
                record, status.observation().members(), replica.state(), StoreReconciler.ACTOR, context.now());
        if (target.isEmpty()
                || !status.problems().isEmpty()
                // An operation such as a rolling restart is about to move primaries.
                || !state.read(StateView::activeOperations).isEmpty()) {
            return INTERVAL;
        }
        try {
            store.submit(
                    new RequestTemplate(
                            Optional.of(record.primary().fencingToken().epoch()),
                            epoch -> new OperatorRequest.Switchover(
                                    epoch, ACTOR, target, "its zone also has the primary of a cluster")),
                    new WriteRequest(Optional.empty(), ACTOR, Preconditions.NONE, false));
            return INTERVAL;
        } catch (ProblemException e) {
            log.warn("Cannot move the store's primary to {}: {}", target.get(), e.getMessage());
            return context.backOff();
        }
    }
}
