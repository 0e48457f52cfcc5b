package dev.holdfast.failover.storecluster.decision;

import dev.holdfast.failover.promotion.BootstrapDecision;
import dev.holdfast.failover.promotion.model.FailoverSnapshot;
import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.replication.PrimaryRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What one replica knows about the store's nodes. The observers need the store to vote, so the standbys take their
 * place: each reports whether it still streams from the primary.
 *
 * @param reports the latest report of each agent that has responded recently
 * @param hung the nodes whose server has not responded to its own agent for several seconds
 */
public record StoreObservation(
        Instant now, List<Member> members, Map<NodeId, NodeObservation> reports, Set<NodeId> hung) {

    /** The flapping limit clears by itself, because no other cluster can fail over while the store waits. */
    public static final FailoverPolicy POLICY =
            FailoverPolicy.DEFAULT.withFlapping(new FailoverPolicy.Flapping(5, Duration.ofMinutes(1)));

    /** These timeouts detect a partition. Each side requests a reply after half of its timeout. */
    public static final Map<String, String> PARAMETERS =
            Map.of("wal_receiver_timeout", "2s", "wal_sender_timeout", "5s");

    public StoreObservation {
        members = List.copyOf(members);
        reports = Map.copyOf(reports);
        hung = Set.copyOf(hung);
    }

    /** Returns the node's report, unless its agent has stopped responding. */
    public Optional<NodeObservation> currentReport(NodeId node) {
        return Optional.ofNullable(reports.get(node))
                .filter(report -> !report.freshness().overdue());
    }

    /**
     * Returns whether this replica reaches enough agents to decide: that of the primary, or a majority. The last node
     * suffices during a failover, which must end before an operator can force another.
     */
    public boolean canDecide(PrimaryRecord record) {
        long reachable = members.stream()
                .flatMap(member -> currentReport(member.id()).stream())
                .count();
        return isMajority(reachable)
                || currentReport(record.primaryState().primary()).isPresent()
                || (reachable > 0
                        && record.activeFailover().isPresent()
                        && record.blocked().isEmpty());
    }

    /**
     * Returns the verdict on a primary. It is unhealthy if it hangs, or if it has lost a standby and no other streams from
     * it. While its agent reports it as running, a majority of the nodes must have lost it.
     */
    public HealthStatus verdictOn(NodeId primary) {
        if (hung.contains(primary)) {
            return HealthStatus.UNHEALTHY;
        }
        List<NodeObservation> standbys = members.stream()
                .filter(member -> !member.id().equals(primary))
                .flatMap(member -> currentReport(member.id()).stream())
                .filter(NodeObservation::isConsistentStandby)
                .toList();
        if (standbys.stream().anyMatch(standby -> standby.upstream().equals(Optional.of(primary)))) {
            return HealthStatus.HEALTHY;
        }
        if (isRunningPrimary(primary)) {
            return isMajority(standbys.size()) ? HealthStatus.UNHEALTHY : HealthStatus.HEALTHY;
        }
        return standbys.isEmpty() ? HealthStatus.UNKNOWN : HealthStatus.UNHEALTHY;
    }

    /** Decides the first primary. Standbys have no say, because they may not have been told to follow it yet. */
    public BootstrapDecision decideBootstrap() {
        Map<NodeId, HealthStatus> verdicts = members.stream()
                .map(Member::id)
                .filter(this::isRunningPrimary)
                .collect(Collectors.toMap(node -> node, _ -> HealthStatus.HEALTHY));
        return BootstrapDecision.decide(now, POLICY, members, reports, verdicts);
    }

    /** Returns the decider's input, without a request or the result of a test write. */
    public FailoverSnapshot toSnapshot(PrimaryRecord record) {
        return new FailoverSnapshot(
                now,
                POLICY,
                record,
                members,
                reports,
                verdictOn(record.primaryState().primary()),
                false,
                Optional.empty(),
                Optional.empty(),
                PARAMETERS,
                Optional.empty(),
                true,
                Optional.empty(),
                List.of(),
                false,
                Optional.empty());
    }

    private boolean isRunningPrimary(NodeId node) {
        return currentReport(node).filter(NodeObservation::isPrimary).isPresent();
    }

    private boolean isMajority(long nodes) {
        return nodes * 2 > members.size();
    }
}
