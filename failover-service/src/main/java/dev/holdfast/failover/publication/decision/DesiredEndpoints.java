package dev.holdfast.failover.publication.decision;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The endpoints to publish for a cluster.
 *
 * @param version the version of the state that they were derived from
 * @param primary the address of the primary; empty for a cluster without one
 * @param others the serving standbys, or all serving nodes if there is no primary, ordered by ID
 * @param rotationPool all serving nodes, if some are periodically omitted to reduce their regions' traffic; otherwise empty
 */
public record DesiredEndpoints(
        PublishedVersion version, Optional<Endpoint> primary, List<Endpoint> others, Set<Endpoint> rotationPool) {

    public DesiredEndpoints {
        others = List.copyOf(others);
        rotationPool = Set.copyOf(rotationPool);
    }

    /** Creates endpoints without rotation. */
    public DesiredEndpoints(PublishedVersion version, Optional<Endpoint> primary, List<Endpoint> others) {
        this(version, primary, others, Set.of());
    }

    public DesiredEndpoints(PublishedVersion version, Endpoint primary, List<Endpoint> standbys) {
        this(version, Optional.of(primary), standbys);
    }

    /**
     * Returns the current endpoints of a cluster without a primary. Empty if no node is serving; the published
     * endpoints are then retained, because one of them may still respond.
     */
    public static Optional<DesiredEndpoints> ofNodes(
            ClusterSnapshot snapshot, Revision revision, Map<RegionId, Integer> shares, Instant now) {
        List<Node> serving =
                snapshot.nodes().stream().filter(snapshot::takesTraffic).toList();
        Duration ttl = snapshot.cluster()
                .spec()
                .publish()
                .flatMap(Publication::dns)
                .map(Publication.Dns::ttl)
                .orElse(Duration.ofSeconds(1));
        RegionRotation rotation = RegionRotation.of(snapshot, serving, shares);
        Set<RegionId> included = rotation.includedRegions(now, ttl);
        List<Endpoint> others = serving.stream()
                .filter(node -> included.contains(node.region()))
                .map(Node::address)
                .toList();
        Set<Endpoint> rotationPool = rotation.isRotating()
                ? serving.stream().map(Node::address).collect(Collectors.toUnmodifiableSet())
                : Set.of();
        return Optional.of(new DesiredEndpoints(
                        new PublishedVersion(0, revision.value()), Optional.empty(), others, rotationPool))
                .filter(known -> !known.others().isEmpty());
    }

    /**
     * Returns the endpoints of a cluster from its stored state. Empty while there is no confirmed primary: before
     * bootstrap and while the primary is being replaced. The published endpoints are then retained, because resolvers
     * would cache an empty response for longer than the replacement takes.
     */
    public static Optional<DesiredEndpoints> of(ClusterSnapshot snapshot, Revision revision) {
        if (snapshot.primary().isEmpty()) {
            return Optional.empty();
        }
        PrimaryRecord record = snapshot.primary().get().record();
        boolean beingReplaced = record.phase() == FailoverPhase.FENCING || record.phase() == FailoverPhase.PROMOTING;
        if (beingReplaced || !record.primaryState().confirmed()) {
            return Optional.empty();
        }
        List<Endpoint> standbys = snapshot.nodes().stream()
                .filter(node -> !isPrimary(node, record)
                        && !record.pendingReinit().contains(node.id())
                        && snapshot.takesTraffic(node))
                .map(Node::address)
                .toList();
        return snapshot.nodes().stream()
                .filter(node -> isPrimary(node, record))
                .findFirst()
                .map(node -> new DesiredEndpoints(
                        new PublishedVersion(record.fencingToken().epoch(), revision.value()),
                        node.address(),
                        standbys));
    }

    private static boolean isPrimary(Node node, PrimaryRecord record) {
        return node.id().equals(record.primaryState().primary());
    }
}
