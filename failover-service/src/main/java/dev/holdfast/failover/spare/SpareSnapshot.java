package dev.holdfast.failover.spare;

import dev.holdfast.failover.webhook.WebhookAction;
import dev.holdfast.failover.webhook.WebhookClient.Response;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.PendingSpareWork;
import dev.holdfast.model.replication.PendingSpareWork.Rejoin;
import dev.holdfast.model.replication.PendingSpareWork.Step;
import dev.holdfast.model.replication.PendingSpareWork.Takeover;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodePhase;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.model.topology.SpareSettings;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All inputs of a decision on a cluster's spares.
 *
 * @param now the time by the store's clock
 * @param required the number of nodes that must serve traffic
 * @param stabilization how long a recovered node must be healthy before its spare is released
 * @param paused whether automatic activation is paused, for this cluster or globally
 * @param service the state of the service that webhooks control
 * @param requests the recent requests to each node; a node without an entry is unknown
 */
@RecordBuilder
record SpareSnapshot(
        Instant now,
        int required,
        Duration stabilization,
        List<Member> members,
        ClusterSpares stored,
        boolean paused,
        ManagedService service,
        Map<NodeId, RequestHistory> requests)
        implements SpareSnapshotBuilder.With {

    /** A deleted node is redeclared within days, if at all, because replacing a machine can take that long. */
    private static final Duration MAX_ABSENCE = Duration.ofDays(7);

    SpareSnapshot {
        members = List.copyOf(members);
        requests = Map.copyOf(requests);
    }

    /**
     * The state of a node that is relevant to spare decisions.
     *
     * @param priority spares with a higher priority are activated first
     * @param inService whether no operator took it out of service; a region that is off does not count, because
     *     Holdfast also turns regions off
     * @param unhealthy whether the last quorum verdict is unhealthy, or the node was unhealthy and has not rejoined
     */
    record Member(
            NodeId id,
            int priority,
            boolean spare,
            State state,
            Optional<Instant> healthySince,
            boolean inService,
            boolean unhealthy) {

        boolean isServing() {
            return state == State.SERVING;
        }

        private Member asUnavailable() {
            return new Member(id, priority, spare, State.UNAVAILABLE, healthySince, inService, unhealthy);
        }

        /** Returns whether the node is serving and has been healthy for the given period. */
        boolean isStable(Instant now, Duration stabilization) {
            return isServing()
                    && healthySince
                            .filter(since -> !since.plus(stabilization).isAfter(now))
                            .isPresent();
        }
    }

    /**
     * The state of the service that is notified of which nodes are active.
     *
     * @param webhook empty if no webhooks are configured
     * @param drainTimeout how long a released spare has to finish its in-flight requests
     * @param responses the latest responses to this replica's requests
     */
    record ManagedService(
            Optional<WebhookSettings> webhook, Duration drainTimeout, Map<PendingRequest, Response> responses) {

        static final ManagedService NONE = new ManagedService(Optional.empty(), Duration.ZERO, Map.of());

        ManagedService {
            responses = Map.copyOf(responses);
        }

        Optional<Response> response(PendingRequest request) {
            return Optional.ofNullable(responses.get(request));
        }

        /** Returns whether the action has a hook that has not reported completion. */
        private boolean isPending(PendingRequest request) {
            return webhook.flatMap(request.action()::url).isPresent()
                    && response(request).filter(Response::done).isEmpty();
        }
    }

    /** An action that the service must perform on a node, for the takeover or release in the given epoch. */
    record PendingRequest(NodeId node, WebhookAction action, long epoch) {

        static PendingRequest of(Rejoin rejoin) {
            return new PendingRequest(rejoin.node(), WebhookAction.REJOIN, rejoin.epoch());
        }
    }

    /** The availability of a node, regardless of whether it is needed. */
    enum State {
        /** The node can serve traffic. */
        SERVING,
        /** The node is enabled, was never unhealthy and has not joined yet, so it needs no replacement. */
        JOINING,
        /**
         * The last quorum verdict is unhealthy, the node was unhealthy and has not rejoined (which may never happen),
         * or the node or its region was taken out of service.
         */
        UNAVAILABLE
    }

    static SpareSnapshot of(Instant now, ClusterSnapshot cluster, boolean globallyPaused) {
        ClusterSpec settings = cluster.cluster().spec();
        SpareSettings spares = settings.as(RoutedClusterSpec.class)
                .flatMap(RoutedClusterSpec::spares)
                .orElseThrow();
        int regular = (int) cluster.nodes().stream()
                .filter(node -> !node.failover().spare())
                .count();
        ClusterSpares stored = cluster.spares().orElseGet(() -> initialState(cluster.cluster()));
        return new SpareSnapshot(
                now,
                spares.required().orElse(regular),
                spares.stabilization(),
                cluster.nodes().stream().map(node -> member(node, cluster)).toList(),
                stored,
                globallyPaused || stored.paused().isPresent(),
                new ManagedService(settings.webhooks(), settings.drainTimeout(), Map.of()),
                Map.of());
    }

    /** Returns the initial state, whose epoch exceeds any epoch of a deleted cluster with the same ID. */
    private static ClusterSpares initialState(Cluster cluster) {
        return ClusterSpares.none(cluster.id()).withEpoch(cluster.version().value());
    }

    SpareSnapshot withResponses(Map<PendingRequest, Response> responses) {
        return withService(new ManagedService(service.webhook(), service.drainTimeout(), responses));
    }

    /** Returns a copy in which the nodes that are stored as failing are unavailable. */
    SpareSnapshot withFailingNodesUnavailable() {
        return withMembers(members.stream()
                .map(member -> stored.isFailing(member.id()) ? member.asUnavailable() : member)
                .toList());
    }

    Optional<Member> member(NodeId id) {
        return members.stream().filter(member -> member.id().equals(id)).findFirst();
    }

    /** Returns the requests to send to the service now. */
    List<PendingRequest> pendingRequests() {
        PendingSpareWork pendingWork = stored.pendingWork();
        return Stream.concat(
                        pendingWork.takeovers().stream().map(this::pendingRequest),
                        pendingWork.rejoining().stream().filter(this::isDue).map(this::pendingRequest))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns the request that must complete to finish the takeover's current step, or empty if there is none. */
    Optional<PendingRequest> pendingRequest(Takeover takeover) {
        long epoch = takeover.epoch();
        Optional<PendingRequest> request = switch (takeover.step()) {
            case FENCING ->
                takeover.replacedNode()
                        .filter(replacedNode ->
                                member(replacedNode).filter(this::needsFencing).isPresent())
                        .map(replacedNode -> new PendingRequest(replacedNode, WebhookAction.FENCE, epoch));
            case PROMOTING -> Optional.of(new PendingRequest(takeover.spare(), WebhookAction.PROMOTE, epoch));
            case VERIFYING -> Optional.of(new PendingRequest(takeover.spare(), WebhookAction.VERIFY, epoch));
        };
        return request.filter(service::isPending);
    }

    /**
     * Returns whether the node failed without an operator taking it out of service. A node that was to be fenced needs
     * fencing until it has rejoined, even if it is healthy.
     */
    private boolean needsFencing(Member member) {
        return member.inService()
                && (member.unhealthy()
                        || stored.isFailing(member.id())
                        || stored.pendingWork().rejoining().stream()
                                .map(Rejoin::node)
                                .anyMatch(member.id()::equals));
    }

    /** Returns the pending rejoin request. Empty if the node has rejoined or has been deleted for too long. */
    Optional<PendingRequest> pendingRequest(Rejoin rejoin) {
        boolean mayReturn =
                member(rejoin.node()).isPresent() || now.isBefore(rejoin.due().plus(MAX_ABSENCE));
        return Optional.of(PendingRequest.of(rejoin)).filter(request -> mayReturn && service.isPending(request));
    }

    /** Returns whether any call may be needed now. No calls are made for deleted nodes. */
    boolean hasWork() {
        PendingSpareWork pendingWork = stored.pendingWork();
        return !pendingWork.takeovers().isEmpty()
                || !pendingWork.hooks().isEmpty()
                || pendingWork.rejoining().stream()
                        .anyMatch(rejoin -> member(rejoin.node()).isPresent());
    }

    /** A failed node may rejoin once a spare has replaced it or is unable to. */
    private boolean isDue(Rejoin rejoin) {
        return !now.isBefore(rejoin.due())
                && member(rejoin.node()).filter(Member::inService).isPresent()
                && stored.pendingWork().takeovers().stream()
                        .filter(takeover -> takeover.replacedNode().equals(Optional.of(rejoin.node())))
                        .allMatch(takeover -> takeover.step() != Step.FENCING
                                && takeover.blocked().isPresent());
    }

    private static Member member(Node node, ClusterSnapshot cluster) {
        ClusterSpec settings = cluster.cluster().spec();
        Optional<NodeHealth> health = cluster.healthOf(node.id());
        boolean isDown = health.filter(known -> known.decided().isPresent() && !known.routable())
                .isPresent();
        return new Member(
                node.id(),
                node.failover().priority(),
                node.failover().spare(),
                cluster.isInDisabledRegion(node) ? State.UNAVAILABLE : state(node, settings, health),
                // Time without a quorum is no evidence of stability.
                health.filter(known -> known.status() == HealthStatus.HEALTHY).map(NodeHealth::since),
                node.adminState() == AdminState.ENABLED,
                isDown || isRejoining(node, settings, health));
    }

    private static boolean isRejoining(Node node, ClusterSpec settings, Optional<NodeHealth> health) {
        return health.filter(known -> known.incarnation() > 0).isPresent()
                && node.phase(settings, health) != NodePhase.SERVING;
    }

    private static State state(Node node, ClusterSpec settings, Optional<NodeHealth> health) {
        if (node.takesTraffic(settings, health)) {
            return State.SERVING;
        }
        boolean isEligible = node.adminState() == AdminState.ENABLED && node.weight() > 0;
        boolean isJoining = node.phase(settings, health) != NodePhase.SERVING;
        return isEligible && isJoining && !isRejoining(node, settings, health) ? State.JOINING : State.UNAVAILABLE;
    }
}
