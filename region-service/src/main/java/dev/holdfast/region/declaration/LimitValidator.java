package dev.holdfast.region.declaration;

import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.model.traffic.Limits;
import dev.holdfast.model.traffic.Priority;
import dev.holdfast.model.traffic.RateLimit;
import dev.holdfast.model.traffic.Route;
import java.time.Duration;
import java.util.List;

/** Validates cluster and route limits beyond their field-level constraints. */
final class LimitValidator {

    /** Gateways retain the rate limit state of a client for this long. */
    private static final Duration MAX_REFILL_TIME = Duration.ofHours(1);

    private LimitValidator() {}

    static void check(RoutedClusterSpec declared, Violations violations) {
        Limits limits = declared.limits();
        limits.clusterRequests()
                .filter(clusterLimit -> limits.nodeRequests().orElse(0) > clusterLimit)
                .ifPresent(clusterLimit -> violations.add(
                        "limits.nodeRequests", "must not be greater than clusterRequests (" + clusterLimit + ")"));
        List<Route> routes = declared.routes();
        for (int i = 0; i < routes.size(); i++) {
            Route route = routes.get(i);
            if (route == null) {
                continue;
            }
            String field = "routes[" + i + "].";
            if (route.priority() != Priority.NORMAL && limits.clusterRequests().isEmpty()) {
                violations.add(
                        field + "priority", "has no effect without a cluster-wide limit; set limits.clusterRequests");
            }
            route.rateLimit()
                    .filter(LimitValidator::refillsTooSlowly)
                    .ifPresent(limit -> violations.add(
                            field + "rateLimit.burst",
                            "must refill within one hour; reduce burst or increase requests"));
        }
    }

    private static boolean refillsTooSlowly(RateLimit limit) {
        return limit.requests() != null
                && limit.requests() > 0
                && limit.refillTime().compareTo(MAX_REFILL_TIME) > 0;
    }
}
