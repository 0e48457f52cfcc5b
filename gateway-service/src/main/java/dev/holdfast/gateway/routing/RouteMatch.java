package dev.holdfast.gateway.routing;

import dev.holdfast.model.traffic.Route;

/**
 * The result of a route lookup.
 *
 * @param route the matching route, with its settings
 */
public record RouteMatch(RoutedCluster cluster, Route route) {}
