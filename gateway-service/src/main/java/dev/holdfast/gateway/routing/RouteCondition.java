package dev.holdfast.gateway.routing;

import java.util.List;

/** Evaluates the predicates of routes for one request. */
@FunctionalInterface
public interface RouteCondition {

    /**
     * Returns whether the route at {@code index} matches. Repeated calls must have the same result.
     *
     * @param candidates all routes with the same host and path prefix, in order of precedence
     */
    boolean matches(List<ClusterRoute> candidates, int index);
}
