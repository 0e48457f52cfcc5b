package dev.holdfast.gateway.routing;

import dev.holdfast.model.traffic.Retries;
import dev.holdfast.model.traffic.Route;

/**
 * The result of a route lookup.
 *
 * @param route the matching route, with its settings
 * @param headersPrepared whether untrusted headers were already replaced by the gateway's, ahead of the route's filters
 */
public record RouteMatch(RoutedCluster cluster, Route route, boolean headersPrepared) {

    public RouteMatch withPreparedHeaders() {
        return new RouteMatch(cluster, route, true);
    }

    /** Returns the cluster's retry policy with the overrides of the route. */
    public Retries retries() {
        Retries inherited = cluster.settings().retries();
        return route.retries().isEmpty() ? inherited : route.retries().get().applyTo(inherited);
    }
}
