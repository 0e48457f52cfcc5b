package dev.holdfast.failover.primary;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.report.ConsistencyCheckResult;
import dev.holdfast.api.report.ConsistencyFindings;
import dev.holdfast.api.report.MemberState;
import dev.holdfast.failover.consistency.ConsistencyChecker;
import dev.holdfast.failover.consistency.ConsistencyChecker.CheckTarget;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the consistency of a PostgreSQL cluster once in each epoch in which a failover finishes, and journals the
 * findings. Only the completion of the failover waits for the check, and only for a limited time. The journal shows
 * whether a check is still due, so another replica runs it if this one fails. Not thread-safe.
 */
final class ConsistencyReconciler implements AutoCloseable {

    /** An epoch normally has one event of each type, and a few more if its primary failed and recovered. */
    private static final int MAX_EVENTS = 20;

    private final ClusterStateStore store;
    private final DeferrableWork deferrable;
    private final ConsistencyChecker checker;
    private final FailoverMetrics metrics;
    private long dueEpoch;
    private long completedEpoch;

    ConsistencyReconciler(
            ClusterStateStore store, ConsistencyChecker checker, DeferrableWork deferrable, FailoverMetrics metrics) {
        this.store = store;
        this.deferrable = deferrable;
        this.checker = checker;
        this.metrics = metrics;
    }

    /** Returns whether the findings for the epoch have been journaled, or none are due. */
    boolean hasCheckedInEpoch(long epoch) {
        return completedEpoch == epoch;
    }

    /**
     * Starts or completes the check. Call it only after every agent has been polled. Store exceptions propagate, and
     * the next call retries.
     */
    void reconcile(ClusterPrimary stored, PrimaryDecisionInput input, ReconcileContext context) {
        long epoch = stored.record().fencingToken().epoch();
        FailoverPhase phase = stored.record().phase();
        // After a takeover, the failover of a lost primary must not wait for the lookup.
        boolean responds = Optional.ofNullable(
                        input.reports().get(stored.record().primaryState().primary()))
                .filter(report -> !report.freshness().overdue())
                .isPresent();
        boolean acceptsWrites = phase == FailoverPhase.RECOVERING || (phase == FailoverPhase.STEADY && responds);
        if (!acceptsWrites
                || epoch == completedEpoch
                || !input.cluster().cluster().spec().hasAgents()) {
            return;
        }
        if (epoch != dueEpoch && phase == FailoverPhase.STEADY) {
            deferrable.runOrDefer(stored.cluster(), context.waker(), () -> lookUpCheck(stored.cluster(), epoch));
        } else if (epoch != dueEpoch) {
            lookUpCheck(stored.cluster(), epoch);
        }
        if (epoch != dueEpoch) {
            return;
        }
        List<MemberState> members = memberStates(stored, input);
        boolean doneWaiting = phase == FailoverPhase.STEADY || haveAllNodesRejoined(stored, members);
        Optional<List<ConsistencyCheckResult>> results = checkResults(stored, input, members, doneWaiting);
        if (results.isEmpty()) {
            return;
        }
        ConsistencyFindings findings = new ConsistencyFindings(members, results.get());
        // Wait for rejoining nodes, unless the findings already need attention.
        if (doneWaiting || findings.needsAttention()) {
            recordFindings(stored, findings, context);
            completedEpoch = epoch;
        }
    }

    private void lookUpCheck(ClusterId cluster, long epoch) {
        if (store.<Boolean>read(view -> isCheckDue(view, cluster, epoch))) {
            dueEpoch = epoch;
        } else {
            completedEpoch = epoch;
        }
    }

    /** Returns whether every reachable node is the primary or follows it. */
    private static boolean haveAllNodesRejoined(ClusterPrimary stored, List<MemberState> members) {
        NodeId primary = stored.record().primaryState().primary();
        return members.stream()
                .allMatch(member -> member.following()
                        || member.postgres().isEmpty()
                        || member.node().equals(primary));
    }

    private static boolean isCheckDue(StateView view, ClusterId cluster, long epoch) {
        Set<EventType> types = Set.of(
                EventType.FAILOVER_RECOVERING, EventType.CONSISTENCY_CHECKED, EventType.CONSISTENCY_CHECK_FAILED);
        JournalFilter filter = JournalFilter.of(types, Optional.of(cluster));
        List<EventType> epochEvents = view.journal(filter, Optional.empty(), MAX_EVENTS).stream()
                .filter(event -> Long.toString(epoch)
                        .equals(String.valueOf(event.entry().evidence().get("epoch"))))
                .map(event -> event.entry().type())
                .distinct()
                .toList();
        return epochEvents.equals(List.of(EventType.FAILOVER_RECOVERING));
    }

    private static List<MemberState> memberStates(ClusterPrimary stored, PrimaryDecisionInput input) {
        NodeId primary = stored.record().primaryState().primary();
        return input.cluster().nodes().stream()
                .map(Node::id)
                .map(node -> stateOf(
                        node,
                        input.healthVerdict(node),
                        Optional.ofNullable(input.reports().get(node))
                                .filter(report -> report.age()
                                                .compareTo(
                                                        input.policy().timing().freshness())
                                        <= 0),
                        primary))
                .toList();
    }

    /** Returns the check results, or empty while they are pending. Waits for a standby until {@code doneWaiting}. */
    private Optional<List<ConsistencyCheckResult>> checkResults(
            ClusterPrimary stored, PrimaryDecisionInput input, List<MemberState> members, boolean doneWaiting) {
        FailoverPolicy.Verification declared = input.policy().verification();
        if (declared.checks().isEmpty()) {
            return Optional.of(List.of());
        }
        long epoch = stored.record().fencingToken().epoch();
        if (!checker.hasStartedInEpoch(epoch)) {
            Optional<CheckTarget> primary =
                    checkTarget(input, stored.record().primaryState().primary());
            Optional<CheckTarget> standby = members.stream()
                    .filter(MemberState::following)
                    .findFirst()
                    .flatMap(member -> checkTarget(input, member.node()));
            if (primary.isEmpty() || standby.isEmpty()) {
                return doneWaiting ? Optional.of(ConsistencyChecker.noStandbyResults(declared)) : Optional.empty();
            }
            checker.start(epoch, declared, primary.get(), standby.get());
        }
        return checker.results(epoch);
    }

    private static Optional<CheckTarget> checkTarget(PrimaryDecisionInput input, NodeId id) {
        return input.cluster().nodes().stream()
                .filter(node -> node.id().equals(id))
                .filter(node -> node.failover().agent().isPresent())
                .map(node -> new CheckTarget(id, new AgentAddress.OfNode(node)))
                .findFirst();
    }

    private void recordFindings(ClusterPrimary stored, ConsistencyFindings findings, ReconcileContext context) {
        long epoch = stored.record().fencingToken().epoch();
        boolean recorded = context.changeStore(change -> {
            boolean due = change.primary(stored.cluster())
                            .filter(current -> current.record().fencingToken().epoch() == epoch)
                            .isPresent()
                    && isCheckDue(change, stored.cluster(), epoch);
            if (due) {
                PrimaryJournal.recordConsistencyFindings(change, stored, findings);
            }
            return due;
        });
        if (recorded) {
            findings.checks().forEach(check -> metrics.recordConsistencyCheck(stored.cluster(), check));
        }
    }

    @Override
    public void close() {
        checker.close();
    }

    /** Derives the state of a node. The report must be fresh, or else empty. */
    private static MemberState stateOf(
            NodeId node, HealthStatus health, Optional<NodeObservation> report, NodeId primary) {
        return new MemberState(
                node,
                health,
                report.map(NodeObservation::postgres),
                report.map(NodeObservation::role),
                report.map(NodeObservation::position).filter(position -> position.timeline() > 0),
                report.filter(status -> status.postgres() == ServerState.RUNNING && status.role() == ServerRole.STANDBY)
                        .flatMap(NodeObservation::upstream)
                        .filter(primary::equals)
                        .isPresent());
    }
}
