package dev.holdfast.failover.storecluster.decision;

import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.policy.Site;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses a node for the store's primary in a zone without the primary of any cluster. The loss of one zone then costs
 * one failover instead of two in sequence. See ADR 82.
 */
public final class StorePlacementDecider {

    /** Primaries often move again soon after a move, as in a rolling restart. */
    static final Duration SETTLE_TIME = Duration.ofSeconds(30);

    /** How long the result of a request stands. An operator may have moved the primary to work on its host. */
    static final Duration REQUEST_HOLD = Duration.ofMinutes(10);

    private StorePlacementDecider() {}

    /**
     * Returns the target of a switchover; empty if the store's primary should stay.
     *
     * @param service the actor of the store's events that no request has caused
     */
    public static Optional<NodeId> decide(
            StoreRecord store, List<Member> members, ClusterState state, String service, Instant now) {
        boolean wasRequested = store.events().stream()
                .anyMatch(event -> !event.actor().equals(service)
                        && now.isBefore(event.at().plus(REQUEST_HOLD)));
        if (wasRequested || state.globalPause().isPresent() || !isSettled(store.primary(), now)) {
            return Optional.empty();
        }
        Set<Site> zonesOfPrimaries = new HashSet<>();
        // A region without databases is a witness, from which every transaction would be slow.
        Set<RegionId> regions = new HashSet<>();
        for (ClusterSnapshot cluster : state.clusters().values()) {
            Optional<PrimaryRecord> record = cluster.primary().map(ClusterPrimary::record);
            if (record.isEmpty()) {
                continue;
            }
            // A write lease is renewed only with the store, so a move that stalls would stop an async primary.
            if (record.get().primaryState().lease().isPresent()
                    || (record.get().phase() != FailoverPhase.BLOCKED && !isSettled(record.get(), now))) {
                return Optional.empty();
            }
            for (Node node : cluster.nodes()) {
                regions.add(node.region());
                if (node.id().equals(record.get().primaryState().primary())) {
                    zonesOfPrimaries.add(Site.of(node.region(), node.zone()));
                }
            }
        }
        List<Member> apart = members.stream()
                .filter(member -> zonesOfPrimaries.stream().noneMatch(member::isIn))
                .toList();
        NodeId current = store.primary().primaryState().primary();
        return apart.stream().anyMatch(member -> member.id().equals(current))
                ? Optional.empty()
                : apart.stream()
                        .filter(member -> regions.contains(member.region()))
                        .map(Member::id)
                        .findFirst();
    }

    private static boolean isSettled(PrimaryRecord record, Instant now) {
        return record.phase() == FailoverPhase.STEADY
                && !now.isBefore(record.since().plus(SETTLE_TIME));
    }
}
