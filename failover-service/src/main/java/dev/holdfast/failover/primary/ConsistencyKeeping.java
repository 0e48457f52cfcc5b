package dev.holdfast.failover.primary;

import dev.holdfast.failover.consistency.CheckResult;
import dev.holdfast.failover.consistency.ConsistencyChecks;
import dev.holdfast.failover.consistency.ConsistencyChecks.Side;
import dev.holdfast.failover.consistency.Findings;
import dev.holdfast.failover.consistency.MemberState;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FailoverPolicy;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Has a cluster of PostgreSQL nodes looked through once in each epoch in which a failover has come to its end, and journals
 * what was found. Only that end waits for it, and not for long. That it is still to be done stands in the journal, so that
 * another replica does it when this one dies. Used by one thread.
 */
final class ConsistencyKeeping implements AutoCloseable {

    private static final JournalFilter ALL = JournalFilter.ALL;

    /** An epoch has one of each; a few more when its primary was lost and found again. */
    private static final int MOST_EVENTS = 20;

    private final ClusterStateStore store;
    private final ConsistencyChecks checks;
    private final FailoverMetrics metrics;
    private long owedIn;
    private long settledIn;

    ConsistencyKeeping(ClusterStateStore store, ConsistencyChecks checks, FailoverMetrics metrics) {
        this.store = store;
        this.checks = checks;
        this.metrics = metrics;
    }

    /** Whether what there is to be found out in that epoch has been journaled. */
    boolean hasLookedIn(long epoch) {
        return settledIn == epoch;
    }

    /** Throws as the store does. What could not be stored is, the next time. Every agent has been asked. */
    void tick(ClusterPrimary stored, PrimaryFacts facts, Lease lease) {
        long epoch = stored.record().number().epoch();
        FailoverPhase phase = stored.record().phase();
        boolean works = phase == FailoverPhase.RECOVERING || phase == FailoverPhase.STEADY;
        if (!works
                || epoch == settledIn
                || facts.cluster().cluster().settings().postgresql().isEmpty()) {
            return;
        }
        if (epoch != owedIn && !store.<Boolean>read(view -> isOwed(view, stored.cluster(), epoch))) {
            settledIn = epoch;
            return;
        }
        owedIn = epoch;
        List<MemberState> members = members(stored, facts);
        boolean isTime = phase == FailoverPhase.STEADY || isJoined(stored, members);
        Optional<List<CheckResult>> results = results(stored, facts, members, isTime);
        if (results.isEmpty()) {
            return;
        }
        Findings found = new Findings(members, results.get());
        // Nodes that are on their way are waited for, but for what should be looked at.
        if (isTime || found.callForALook()) {
            store(stored, found, lease);
            settledIn = epoch;
        }
    }

    /** Whether every node that answers has found its place. */
    private static boolean isJoined(ClusterPrimary stored, List<MemberState> members) {
        NodeId primary = stored.record().reign().primary();
        return members.stream()
                .allMatch(member -> member.follows()
                        || member.postgres().isEmpty()
                        || member.node().equals(primary));
    }

    private static boolean isOwed(StateView view, ClusterId cluster, long epoch) {
        Set<EventType> types = Set.of(
                EventType.FAILOVER_RECOVERING, EventType.CONSISTENCY_CHECKED, EventType.CONSISTENCY_CHECK_FAILED);
        JournalFilter filter = new JournalFilter(
                types, ALL.region(), Optional.of(cluster), ALL.node(), ALL.actor(), ALL.from(), ALL.to());
        List<EventType> ofEpoch = view.journal(filter, Optional.empty(), MOST_EVENTS).stream()
                .filter(event -> Long.toString(epoch)
                        .equals(String.valueOf(event.entry().evidence().get("epoch"))))
                .map(event -> event.entry().type())
                .distinct()
                .toList();
        return ofEpoch.equals(List.of(EventType.FAILOVER_RECOVERING));
    }

    private static List<MemberState> members(ClusterPrimary stored, PrimaryFacts facts) {
        NodeId primary = stored.record().reign().primary();
        return facts.cluster().nodes().stream()
                .map(Node::id)
                .map(node -> MemberState.of(
                        node,
                        facts.verdict(node),
                        Optional.ofNullable(facts.reports().get(node))
                                .filter(report -> report.age()
                                                .compareTo(
                                                        facts.policy().timing().freshness())
                                        <= 0),
                        primary))
                .toList();
    }

    /**
     * Empty while they are not known.
     *
     * @param isTime whether no standby is waited for
     */
    private Optional<List<CheckResult>> results(
            ClusterPrimary stored, PrimaryFacts facts, List<MemberState> members, boolean isTime) {
        FailoverPolicy.Verification declared = facts.policy().verification();
        if (declared.checks().isEmpty()) {
            return Optional.of(List.of());
        }
        long epoch = stored.record().number().epoch();
        if (!checks.haveBegunIn(epoch)) {
            Optional<Side> primary = side(facts, stored.record().reign().primary());
            Optional<Side> standby = members.stream()
                    .filter(MemberState::follows)
                    .findFirst()
                    .flatMap(member -> side(facts, member.node()));
            if (primary.isEmpty() || standby.isEmpty()) {
                return isTime ? Optional.of(ConsistencyChecks.withoutStandby(declared)) : Optional.empty();
            }
            checks.begin(epoch, declared, primary.get(), standby.get());
        }
        return checks.results(epoch);
    }

    private static Optional<Side> side(PrimaryFacts facts, NodeId id) {
        return facts.cluster().nodes().stream()
                .filter(node -> node.id().equals(id))
                .flatMap(node -> node.failover().agent().stream())
                .map(agent -> new Side(id, agent))
                .findFirst();
    }

    private void store(ClusterPrimary stored, Findings found, Lease lease) {
        long epoch = stored.record().number().epoch();
        boolean isFirst = store.change(change -> {
            boolean owed = change.primary(stored.cluster())
                            .filter(current -> current.record().number().epoch() == epoch)
                            .isPresent()
                    && isOwed(change, stored.cluster(), epoch);
            if (owed) {
                change.requireLease(lease);
                PrimaryJournal.looked(change, stored, found);
            }
            return owed;
        });
        if (isFirst) {
            found.checks().forEach(check -> metrics.checked(stored.cluster(), check));
        }
    }

    @Override
    public void close() {
        checks.close();
    }
}
