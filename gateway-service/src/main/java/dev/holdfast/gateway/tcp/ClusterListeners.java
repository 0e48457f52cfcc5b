package dev.holdfast.gateway.tcp;

import dev.holdfast.gateway.tcp.route.ListenerId;
import dev.holdfast.gateway.tcp.route.ListenerKind;
import dev.holdfast.gateway.tcp.route.ListenerPlan;
import dev.holdfast.gateway.tcp.route.ReadOnlyRoute;
import dev.holdfast.gateway.tcp.route.ReadWriteRoute;
import dev.holdfast.gateway.tcp.route.TcpRoute;
import dev.holdfast.gateway.tcp.route.TrackedPrimary;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.PostgresSettings.Listeners;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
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
    private ClusterSnapshot snapshot;
    private TrackedPrimary tracked = TrackedPrimary.NONE;

    /** Creates the listeners of a cluster. */
    interface ListenerFactory {
        TcpListener create(ListenerId id, ConnectionCounter connectionCounter, TcpRoute route, Listeners limits);
    }

    ClusterListeners(ClusterSnapshot snapshot) {
        this.snapshot = snapshot;
    }

    /** Applies a newer cluster snapshot. */
    void update(ClusterSnapshot newer, ListenerFactory factory) {
        boolean primaryChanged = !newer.primary().equals(snapshot.primary());
        snapshot = newer;
        if (primaryChanged && tracked.isAheadOf(newer.primary())) {
            log.warn(
                    "Cluster {}: ignoring the primary record with fencing token {}, which is older than {}; "
                            + "the store has been rolled back",
                    newer.cluster().id(),
                    newer.primary().map(stored -> stored.record().fencingToken()),
                    tracked.record().map(record -> record.fencingToken()));
        }
        tracked = tracked.advanceTo(newer.primary());
        // A standby that returns must be probed again, because its previous result is stale.
        withinLag.retainAll(ReadOnlyRoute.standbysToProbe(snapshot, tracked).stream()
                .map(Node::id)
                .toList());
        Listeners declared = ListenerPlan.declaredListeners(newer);
        for (ListenerKind kind : ListenerKind.values()) {
            TcpListener existing = listeners.get(kind);
            if (kind.portIn(declared).isEmpty()) {
                if (existing != null) {
                    existing.close();
                    listeners.remove(kind);
                }
            } else if (existing == null) {
                ListenerId id = new ListenerId(newer.cluster().id(), kind);
                listeners.put(kind, factory.create(id, connectionCounter, route(kind), declared));
            } else {
                existing.update(route(kind), declared);
            }
        }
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
            case READ_WRITE -> ReadWriteRoute.of(snapshot, tracked);
            case READ_ONLY -> ReadOnlyRoute.of(snapshot, tracked, withinLag);
        };
    }

    /** Probes the replication lag of the standbys, if there is a read-only listener. */
    void probeStandbys(LagProbe probe, Function<LagQuery, Consumer<Boolean>> callbacks) {
        if (!listeners.containsKey(ListenerKind.READ_ONLY)) {
            withinLag.clear();
            return;
        }
        long maximumLag = ListenerPlan.declaredListeners(snapshot).maximumLag();
        for (Node node : ReadOnlyRoute.standbysToProbe(snapshot, tracked)) {
            node.failover().agent().ifPresent(agent -> {
                LagQuery query = new LagQuery(node.id(), agent, maximumLag);
                probe.probe(agent, maximumLag, callbacks.apply(query));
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
        boolean stillCurrent =
                query.maximumLag() == ListenerPlan.declaredListeners(snapshot).maximumLag()
                        && ReadOnlyRoute.standbysToProbe(snapshot, tracked).stream()
                                .anyMatch(node -> node.id().equals(query.node())
                                        && node.failover().agent().equals(Optional.of(query.agent())));
        if (listener == null || !stillCurrent) {
            return;
        }
        boolean changed = within ? withinLag.add(query.node()) : withinLag.remove(query.node());
        if (changed) {
            listener.update(route(ListenerKind.READ_ONLY), listener.limits());
        }
    }
}
