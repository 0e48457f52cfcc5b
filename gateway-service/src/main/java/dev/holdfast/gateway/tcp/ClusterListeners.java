package dev.holdfast.gateway.tcp;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.FeedNode;
import dev.holdfast.api.feed.PostgresPrimary;
import dev.holdfast.api.feed.PostgresRouting;
import dev.holdfast.gateway.tcp.route.ListenerId;
import dev.holdfast.gateway.tcp.route.ListenerKind;
import dev.holdfast.gateway.tcp.route.ListenerPlan;
import dev.holdfast.gateway.tcp.route.ReadOnlyRoute;
import dev.holdfast.gateway.tcp.route.ReadWriteRoute;
import dev.holdfast.gateway.tcp.route.TcpRoute;
import dev.holdfast.gateway.tcp.route.TrackedPrimary;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.Listeners;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The TCP listeners of one cluster, and the state from which their routes are derived. Not thread-safe. */
final class ClusterListeners {

    private static final Logger log = LoggerFactory.getLogger(ClusterListeners.class);

    private final ConnectionCounter connectionCounter = new ConnectionCounter();
    private final Map<ListenerKind, TcpListener> listeners = new EnumMap<>(ListenerKind.class);
    private final Set<NodeId> withinLag = new HashSet<>();

    /** The cluster whose nodes receive the connections. After an upgrade, it is not the one that declares the listeners. */
    private FeedCluster cluster;

    private Listeners declared = Listeners.NONE;

    /** The latest hold of a cutover, and when it ends on the monotonic clock. The end is empty once it has passed. */
    private Optional<Instant> hold = Optional.empty();

    private OptionalLong holdEnd = OptionalLong.empty();
    private TrackedPrimary tracked = TrackedPrimary.NONE;

    /** Creates the listeners of a cluster. */
    interface ListenerFactory {
        TcpListener create(ListenerId id, ConnectionCounter connectionCounter, TcpRoute route, Listeners limits);
    }

    ClusterListeners(FeedCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Applies a newer state of the cluster.
     *
     * @param newer the cluster whose nodes receive the connections
     * @param now the monotonic clock, in nanoseconds
     */
    void update(FeedCluster declaring, FeedCluster newer, long now, ListenerFactory factory) {
        declared = ListenerPlan.declaredListeners(declaring);
        Optional<Instant> heldSince = ListenerPlan.redirectOf(declaring).flatMap(PostgresRouting.Redirect::heldSince);
        if (!heldSince.equals(hold)) {
            hold = heldSince;
            holdEnd = hold.isPresent()
                    ? OptionalLong.of(now + declared.holdTimeout().toNanos())
                    : OptionalLong.empty();
        }
        if (!newer.id().equals(cluster.id())) {
            // The epochs of two clusters are unrelated.
            tracked = TrackedPrimary.NONE;
        }
        Optional<PostgresPrimary> primary = primaryOf(newer);
        boolean primaryChanged = !primary.equals(primaryOf(cluster));
        cluster = newer;
        if (primaryChanged && tracked.isAheadOf(primary)) {
            log.warn(
                    "Cluster {}: ignoring the primary record with fencing token {}, which is older than {}; "
                            + "the store has been rolled back",
                    newer.id(),
                    primary.map(PostgresPrimary::fencingToken),
                    tracked.record().map(PostgresPrimary::fencingToken));
        }
        tracked = tracked.advanceTo(primary);
        // A standby that returns must be probed again, because its previous result is stale.
        withinLag.retainAll(ReadOnlyRoute.standbysToProbe(cluster, tracked).stream()
                .map(FeedNode::id)
                .toList());

        for (ListenerKind kind : ListenerKind.values()) {
            TcpListener existing = listeners.get(kind);
            if (kind.portIn(declared).isEmpty()) {
                if (existing != null) {
                    existing.close();
                    listeners.remove(kind);
                }
            } else if (existing == null) {
                ListenerId id = new ListenerId(declaring.id(), kind);
                listeners.put(kind, factory.create(id, connectionCounter, route(kind), declared));
            } else {
                existing.update(route(kind), declared);
            }
        }
    }

    /** Ends a hold that the control plane has failed to end. That is safe, because a fenced server rejects writes. */
    void expireHold(long now) {
        if (holdEnd.isPresent() && now - holdEnd.getAsLong() >= 0) {
            holdEnd = OptionalLong.empty();
            listener(ListenerKind.READ_WRITE)
                    .ifPresent(listener -> listener.update(route(ListenerKind.READ_WRITE), declared));
        }
    }

    private static Optional<PostgresPrimary> primaryOf(FeedCluster cluster) {
        return cluster.routing() instanceof PostgresRouting postgres ? postgres.primary() : Optional.empty();
    }

    void close() {
        listeners.values().forEach(TcpListener::close);
        listeners.clear();
    }

    Optional<TcpListener> listener(ListenerKind kind) {
        return Optional.ofNullable(listeners.get(kind));
    }

    private TcpRoute route(ListenerKind kind) {
        return switch (kind) {
            case READ_WRITE ->
                holdEnd.isPresent() ? ReadWriteRoute.of(cluster, tracked).held() : ReadWriteRoute.of(cluster, tracked);
            case READ_ONLY -> ReadOnlyRoute.of(cluster, tracked, withinLag);
        };
    }

    /** Probes the replication lag of the standbys, if there is a read-only listener. */
    void probeStandbys(LagProbe probe, Function<LagQuery, Consumer<Boolean>> callbacks) {
        if (!listeners.containsKey(ListenerKind.READ_ONLY)) {
            withinLag.clear();
            return;
        }
        long maximumLag = declared.maximumLag();
        for (FeedNode node : ReadOnlyRoute.standbysToProbe(cluster, tracked)) {
            node.agent().ifPresent(agent -> {
                LagQuery query = new LagQuery(node.id(), agent, maximumLag);
                probe.probe(
                        new AgentAddress.OfNode(cluster.id(), node.id(), agent), maximumLag, callbacks.apply(query));
            });
        }
    }

    /** Probes whether the primary accepts clients, if there is a read-write listener. */
    void probePrimary() {
        listener(ListenerKind.READ_WRITE).ifPresent(TcpListener::probePrimary);
    }

    /** The parameters of a lag probe. */
    record LagQuery(NodeId node, Endpoint agent, long maximumLag) {}

    /** Records the result of a lag probe, unless its parameters are out of date. */
    void onLagResult(LagQuery query, boolean within) {
        TcpListener listener = listeners.get(ListenerKind.READ_ONLY);
        boolean stillCurrent = query.maximumLag() == declared.maximumLag()
                && ReadOnlyRoute.standbysToProbe(cluster, tracked).stream()
                        .anyMatch(node ->
                                node.id().equals(query.node()) && node.agent().equals(Optional.of(query.agent())));
        if (listener == null || !stillCurrent) {
            return;
        }
        boolean changed = within ? withinLag.add(query.node()) : withinLag.remove(query.node());
        if (changed) {
            listener.update(route(ListenerKind.READ_ONLY), listener.limits());
        }
    }
}
