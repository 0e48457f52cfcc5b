package dev.holdfast.gateway.tcp.route;

import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.PostgresRouting;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.model.policy.Listeners;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The assignment of declared listeners to ports.
 *
 * @param ports the listener for each port to open
 * @param unserved declared listeners that get no port, sorted by cluster
 */
public record ListenerPlan(Map<Integer, ListenerId> ports, List<UnservedListener> unserved) {

    public ListenerPlan {
        ports = Map.copyOf(ports);
        unserved = List.copyOf(unserved);
    }

    /** A declared listener that is not open, with the reason. */
    public record UnservedListener(ListenerId listener, int port, String reason) {}

    /**
     * Builds the plan for {@code state}. If two listeners declare the same port, the cluster with the lower ID gets it
     * on every gateway.
     *
     * @param reservedPorts ports that the gateway uses itself
     */
    public static ListenerPlan of(RoutingState state, Set<Integer> reservedPorts) {
        Map<Integer, ListenerId> ports = new HashMap<>();
        List<UnservedListener> unserved = new ArrayList<>();
        new TreeMap<>(state.clusters()).forEach((clusterId, cluster) -> {
            for (ListenerKind kind : ListenerKind.values()) {
                ListenerId id = new ListenerId(clusterId, kind);
                kind.portIn(declaredListeners(cluster)).ifPresent(port -> {
                    if (isTakenOver(cluster, port, state)) {
                        return;
                    }
                    ListenerId other = ports.get(port);
                    if (reservedPorts.contains(port)) {
                        unserved.add(new UnservedListener(id, port, "the port is reserved by the gateway"));
                    } else if (other != null) {
                        unserved.add(new UnservedListener(id, port, "the port is already used by the " + other));
                    } else {
                        ports.put(port, id);
                    }
                });
            }
        });
        return new ListenerPlan(ports, unserved);
    }

    /** Returns the declared listeners, or {@link Listeners#NONE} if the cluster is not PostgreSQL. */
    public static Listeners declaredListeners(FeedCluster cluster) {
        return cluster.routing() instanceof PostgresRouting postgres ? postgres.listeners() : Listeners.NONE;
    }

    /** Returns the cluster whose nodes receive the connections of this one's listeners; empty if it does not exist. */
    public static Optional<FeedCluster> servingCluster(FeedCluster cluster, RoutingState state) {
        return Optional.ofNullable(state.clusters()
                .get(redirectOf(cluster).map(PostgresRouting.Redirect::to).orElse(cluster.id())));
    }

    /** Returns where an upgrade routes the cluster's listeners; empty if none does. */
    public static Optional<PostgresRouting.Redirect> redirectOf(FeedCluster cluster) {
        return cluster.routing() instanceof PostgresRouting postgres ? postgres.redirect() : Optional.empty();
    }

    /** The target of a finished upgrade can declare the ports of the source. */
    private static boolean isTakenOver(FeedCluster cluster, int port, RoutingState state) {
        return servingCluster(cluster, state)
                .filter(serving -> !serving.id().equals(cluster.id())
                        && declaredListeners(serving).ports().contains(port))
                .isPresent();
    }
}
