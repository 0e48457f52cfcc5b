package dev.holdfast.failover.primary.api;

import dev.holdfast.failover.agent.ClusterAgentClient;
import dev.holdfast.failover.primary.PrimaryDecisionInput;
import dev.holdfast.failover.primary.PrimaryJournal;
import dev.holdfast.failover.promotion.BootstrapDecision;
import dev.holdfast.failover.promotion.CutoverPlanner;
import dev.holdfast.failover.promotion.FailoverDecider;
import dev.holdfast.failover.promotion.FailoverDecision;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import java.util.Map;
import java.util.Optional;

/**
 * How a feature replaces the data or the primary record of a cluster. The {@link FailoverDecider} still makes every
 * change of the record. Reports come from {@link ClusterAgentClient#toDecisionReports}.
 */
public final class DataReplacement {

    /** The actor of the requests that replace data. */
    public static final String ACTOR = PrimaryJournal.SERVICE_ACTOR;

    private DataReplacement() {}

    /** Stores the decision on a request to begin, complete or cancel a cutover, or returns why it is rejected. */
    public static Optional<Rejection> submit(
            StateChange change, ClusterPrimary stored, Map<NodeId, NodeObservation> reports, OperatorRequest request) {
        ClusterSnapshot current = change.clusterSnapshot(stored.cluster()).orElseThrow();
        FailoverDecision decision = new FailoverDecider()
                .decide(PrimaryDecisionInput.of(change, current, reports)
                        .withRequest(request)
                        .toSnapshot(stored));
        if (decision.rejection().isEmpty()) {
            PrimaryJournal.store(change, stored, decision, ACTOR);
        }
        return decision.rejection();
    }

    /** Returns the token with which the cutover stops the servers; empty unless it has blocked the record. */
    public static Optional<FencingToken> fenceToken(PrimaryRecord record, String cutover) {
        return CutoverPlanner.fenceToken(record, cutover);
    }

    /** Returns the token with which the cutover installs the data; empty unless it has blocked the record. */
    public static Optional<FencingToken> installToken(PrimaryRecord record, String cutover) {
        return CutoverPlanner.installToken(record, cutover);
    }

    /** Returns a token that all agents of a cluster without a primary record accept. */
    public static FencingToken bootstrapToken(Map<NodeId, NodeObservation> reports) {
        return BootstrapDecision.highestToken(reports.values());
    }

    /** Returns the quorum with which the node must start as the cluster's new primary. */
    public static SyncQuorum initialQuorum(StateView view, ClusterSnapshot cluster, NodeId primary) {
        return PrimaryDecisionInput.of(view, cluster, Map.of()).initialQuorum(primary);
    }

    /** Returns whether the primary runs, and every standby that responds follows it. The cluster must have a record. */
    public static boolean isFullyRecovered(
            StateView view, ClusterSnapshot cluster, Map<NodeId, NodeObservation> reports) {
        return new FailoverDecider()
                .isFullyRecovered(PrimaryDecisionInput.of(view, cluster, reports)
                        .toSnapshot(cluster.primary().orElseThrow()));
    }

    /** Stores the first record of an imported cluster, which is blocked until an operator adopts its primary. */
    public static void blockImported(
            StateChange change,
            ClusterId cluster,
            NodeId lastKnownPrimary,
            Optional<ClusterPrimary.Pause> pause,
            String actor) {
        PrimaryRecord record = new FailoverDecider().decideImport(cluster, lastKnownPrimary, change.now());
        PrimaryJournal.storeFirst(change, cluster, record, pause, actor);
    }
}
