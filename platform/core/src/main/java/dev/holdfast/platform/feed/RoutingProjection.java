package dev.holdfast.platform.feed;

import dev.holdfast.api.feed.ClusterRouting;
import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.FeedNode;
import dev.holdfast.api.feed.FeedRegion;
import dev.holdfast.api.feed.HttpRouting;
import dev.holdfast.api.feed.PostgresPrimary;
import dev.holdfast.api.feed.PostgresPrimary.PrimaryAvailability;
import dev.holdfast.api.feed.PostgresRouting;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.api.feed.SpareRouting;
import dev.holdfast.api.gateway.PauseStatus;
import dev.holdfast.api.gateway.PrimaryStatus;
import dev.holdfast.api.gateway.SparesStatus;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.replication.BlockedFailoverRemedies;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.PendingDataLossCheck;
import dev.holdfast.model.replication.PendingSpareWork.Takeover;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.model.traffic.NodeTls;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Maps the stored state to the records of the routing feed. It calls only canonical constructors, so that the compiler
 * reports a field that is not mapped.
 */
public final class RoutingProjection {

    private RoutingProjection() {}

    /** Returns the routing state with all clusters of {@code state}. */
    public static RoutingState of(ClusterState state) {
        return of(state, state.clusters().values());
    }

    /** Returns the routing state with only these clusters. */
    static RoutingState of(ClusterState state, Collection<ClusterSnapshot> clusters) {
        return new RoutingState(
                state.revision(),
                state.regions().stream()
                        .map(region -> new FeedRegion(
                                region.id(),
                                region.displayName(),
                                region.zones(),
                                state.off().regions().contains(region.id())))
                        .toList(),
                state.off().shares(),
                clusters.stream()
                        .collect(Collectors.toMap(stored -> stored.cluster().id(), RoutingProjection::of)),
                state.globalPause().map(RoutingProjection::pause));
    }

    /** Returns the cluster as gateways receive it. */
    public static FeedCluster of(ClusterSnapshot stored) {
        ClusterSpec settings = stored.cluster().spec();
        return new FeedCluster(
                stored.cluster().id(),
                routing(stored),
                stored.nodes().stream().map(node -> node(stored, node)).toList(),
                stored.off(),
                spareRouting(stored),
                new FeedCluster.Status(
                        stored.lacksServingNode(),
                        stored.unavailable(),
                        settings.check().dependsOn(),
                        stored.primary().map(primary -> primaryStatus(primary, settings)),
                        sparesStatus(stored),
                        settings.labels()));
    }

    private static ClusterRouting routing(ClusterSnapshot stored) {
        return switch (stored.cluster().spec()) {
            case PostgresClusterSpec spec ->
                new PostgresRouting(
                        spec.listeners(),
                        stored.primary().map(primary -> postgresPrimary(primary.record())),
                        stored.primary()
                                .flatMap(ClusterPrimary::redirect)
                                .map(redirect -> new PostgresRouting.Redirect(redirect.to(), redirect.heldSince())));
            case RoutedClusterSpec spec ->
                new HttpRouting(
                        spec.routes(),
                        spec.protocol(),
                        spec.tls().orElse(NodeTls.DEFAULT),
                        spec.balancing(),
                        spec.retries(),
                        spec.ejection(),
                        spec.limits(),
                        check(spec.check()),
                        spec.cache(),
                        stored.cachePurge().orElse(Revision.NONE),
                        spec.mirror());
        };
    }

    /** Omits the query of the path, which may hold a key. */
    private static HttpRouting.Check check(HealthCheck check) {
        return new HttpRouting.Check(check.requestPath().split("\\?", 2)[0], check.timeout(), check.maxDetectionTime());
    }

    private static PostgresPrimary postgresPrimary(PrimaryRecord record) {
        PrimaryAvailability known =
                record.primaryState().confirmed() ? PrimaryAvailability.CONFIRMED : PrimaryAvailability.UNCONFIRMED;
        PrimaryAvailability availability = switch (record.phase()) {
            // PgBouncer would count a held connection as a failed login when it is paused.
            case FENCING -> record.awaitsPoolers() ? known : PrimaryAvailability.UNCONFIRMED;
            case PROMOTING -> PrimaryAvailability.PROMOTING;
            case STEADY, SUSPECTED, REPOINTING, VERIFYING, RECOVERING, BLOCKED -> known;
        };
        return new PostgresPrimary(
                record.fencingToken(), record.primaryState().primary(), availability, record.pendingReinit());
    }

    private static FeedNode node(ClusterSnapshot cluster, Node node) {
        Optional<NodeHealth> health = cluster.healthOf(node.id());
        return new FeedNode(
                node.id(),
                node.cluster(),
                node.region(),
                node.zone(),
                node.address(),
                node.failover().agent(),
                node.labels(),
                node.failover().tier(),
                health.filter(NodeHealth::routable).isPresent(),
                traffic(cluster, node),
                node.weight() == 0 ? Optional.of(traffic(cluster, node.withWeight(1))) : Optional.empty(),
                new FeedNode.Status(
                        node.weight(),
                        cluster.roleOf(node.id()),
                        node.adminState(),
                        node.phase(cluster.cluster().spec(), health),
                        health.map(verdict -> new FeedNode.Verdict(
                                verdict.status(), verdict.degraded(), verdict.since(), verdict.reason()))));
    }

    private static FeedNode.Traffic traffic(ClusterSnapshot cluster, Node node) {
        return new FeedNode.Traffic(
                cluster.isInService(node),
                cluster.takesTraffic(node),
                cluster.couldTakeTraffic(node),
                cluster.effectiveWeight(node),
                cluster.isInactiveSpare(node) ? 0 : node.weight() * ClusterSnapshot.FULL_SHARE);
    }

    private static PrimaryStatus primaryStatus(ClusterPrimary stored, ClusterSpec settings) {
        PrimaryRecord record = stored.record();
        return new PrimaryStatus(
                record.phase(),
                record.since(),
                record.phase().description(),
                record.fencingToken().epoch(),
                record.primaryState().primary(),
                settings.as(PostgresClusterSpec.class)
                        .map(_ -> record.primaryState().guaranteed()),
                record.blocked().map(RoutingProjection::blocked),
                stored.paused().map(RoutingProjection::pause),
                stored.scheduled(),
                record.possibleDataLosses().stream()
                        .map(PendingDataLossCheck::formerPrimary)
                        .toList(),
                record.drift().durabilityRisks(),
                stored.servedBy(),
                stored.holds());
    }

    /** Omits the reason of a failed verification, which quotes the response of the hook or the agent. */
    private static PrimaryStatus.Blocked blocked(Rejection rejection) {
        String reason = rejection.code() == Rejection.Code.VERIFICATION_FAILED
                ? "the new primary could not be verified; see the journal for details"
                : rejection.reason();
        return new PrimaryStatus.Blocked(rejection.code(), reason, BlockedFailoverRemedies.forCode(rejection.code()));
    }

    private static Optional<SpareRouting> spareRouting(ClusterSnapshot stored) {
        ClusterSpec settings = stored.cluster().spec();
        if (settings.redundancy() != Redundancy.N_PLUS_ONE) {
            return Optional.empty();
        }
        ClusterSpares spares =
                stored.spares().orElse(ClusterSpares.none(stored.cluster().id()));
        List<NodeId> ready = stored.nodes().stream()
                .filter(stored::isFallbackSpare)
                .sorted(Comparator.comparing((Node node) -> spares.isFailing(node.id()))
                        .thenComparing(node -> node.failover().priority(), Comparator.reverseOrder())
                        .thenComparing(Node::id))
                .map(Node::id)
                .toList();
        return Optional.of(new SpareRouting(
                spares.active().stream().map(ClusterSpares.Activation::spare).collect(Collectors.toSet()),
                ready,
                spares.failing().stream().map(ClusterSpares.FailingNode::node).collect(Collectors.toSet())));
    }

    private static Optional<SparesStatus> sparesStatus(ClusterSnapshot stored) {
        if (stored.cluster().spec().redundancy() != Redundancy.N_PLUS_ONE) {
            return Optional.empty();
        }
        ClusterSpares spares =
                stored.spares().orElse(ClusterSpares.none(stored.cluster().id()));
        return Optional.of(new SparesStatus(
                spares.epoch(),
                spares.shortfall(),
                spares.active().stream()
                        .map(active -> new SparesStatus.Active(active.spare(), active.replacedNode(), active.since()))
                        .toList(),
                spares.pendingWork().takeovers().stream()
                        .map(RoutingProjection::activating)
                        .toList(),
                spares.paused().map(RoutingProjection::pause)));
    }

    /** Omits the reason why the takeover is blocked, which quotes the response of the hook. */
    private static SparesStatus.Activating activating(Takeover takeover) {
        return new SparesStatus.Activating(
                takeover.spare(),
                takeover.replacedNode(),
                takeover.blocked().map(_ -> "the webhook has not succeeded; see the journal for details"));
    }

    private static PauseStatus pause(ClusterPrimary.Pause pause) {
        return new PauseStatus(pause.by(), pause.reason(), pause.since());
    }
}
