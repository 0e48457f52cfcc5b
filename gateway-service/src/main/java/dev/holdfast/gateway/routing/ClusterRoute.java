package dev.holdfast.gateway.routing;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.traffic.Route;

/** A route and the cluster that declares it. */
public record ClusterRoute(ClusterId cluster, Route route) {}
