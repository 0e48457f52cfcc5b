package dev.holdfast.failover.publication.plan;

import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.RegionId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Where clients are to be led.
 *
 * @param stamp of the state that says so
 * @param primary where the primary answers; empty for a cluster that has none
 * @param others that take traffic, by the order of their ids: the standbys, or all nodes where there is no primary
 * @param inTurns all that take traffic, while some of them are left out for a part of the time, as their regions are to get less; empty when
 *     none ever is
 */
public record Endpoints(Stamp stamp, Optional<Endpoint> primary, List<Endpoint> others, Set<Endpoint> inTurns) {

    public Endpoints {
        others = List.copyOf(others);
        inTurns = Set.copyOf(inTurns);
    }

    /** Without any turns. */
    public Endpoints(Stamp stamp, Optional<Endpoint> primary, List<Endpoint> others) {
        this(stamp, primary, others, Set.of());
    }

    public Endpoints(Stamp stamp, Endpoint primary, List<Endpoint> standbys) {
        this(stamp, Optional.of(primary), standbys);
    }

    /**
     * The endpoints of a cluster without a primary, as they stand for this moment; empty when no node takes traffic: what is published
     * stays as it is then, because one of them may answer all the same.
     */
    public static Optional<Endpoints> ofNodes(
            ClusterState.Members members, Revision revision, Map<RegionId, Integer> shares, Instant now) {
        List<Node> serving =
                members.nodes().stream().filter(members::takesTraffic).toList();
        Duration ttl = members.cluster()
                .settings()
                .publish()
                .flatMap(Publication::dns)
                .map(Publication.Dns::ttl)
                .orElse(Duration.ofSeconds(1));
        RegionRotation rotation = RegionRotation.of(members, serving, shares);
        Set<RegionId> present = rotation.present(now, ttl);
        List<Endpoint> others = serving.stream()
                .filter(node -> present.contains(node.region()))
                .map(Node::address)
                .toList();
        Set<Endpoint> inTurns = rotation.turns()
                ? serving.stream().map(Node::address).collect(Collectors.toUnmodifiableSet())
                : Set.of();
        return Optional.of(new Endpoints(new Stamp(0, revision.value()), Optional.empty(), others, inTurns))
                .filter(known -> !known.others().isEmpty());
    }

    /**
     * The endpoints of a cluster as its stored state has them; empty while no primary is known for certain: before the first
     * one, and while one is being replaced. What is published stays as it is then, because a name that led nowhere would be
     * remembered by resolvers for longer than the replacement takes.
     */
    public static Optional<Endpoints> of(ClusterState.Members members, Revision revision) {
        return members.primary().flatMap(primary -> of(members, primary.record(), revision));
    }

    private static Optional<Endpoints> of(ClusterState.Members members, PrimaryRecord record, Revision revision) {
        boolean replaced = record.phase() == FailoverPhase.FENCING || record.phase() == FailoverPhase.PROMOTING;
        if (replaced || !record.reign().confirmed()) {
            return Optional.empty();
        }
        List<Endpoint> standbys = members.nodes().stream()
                .filter(node -> !isPrimary(node, record)
                        && !record.doubtful().contains(node.id())
                        && members.takesTraffic(node))
                .map(Node::address)
                .toList();
        return members.nodes().stream()
                .filter(node -> isPrimary(node, record))
                .findFirst()
                .map(node ->
                        new Endpoints(new Stamp(record.number().epoch(), revision.value()), node.address(), standbys));
    }

    private static boolean isPrimary(Node node, PrimaryRecord record) {
        return node.id().equals(record.reign().primary());
    }
}
