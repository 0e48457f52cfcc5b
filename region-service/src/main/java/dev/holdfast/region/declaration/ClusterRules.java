package dev.holdfast.region.declaration;

import dev.holdfast.api.ClusterDeclaration;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Route;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a cluster's declaration must satisfy beyond the form of its fields. The form may be broken too: members that the
 * form demands may be missing, and are left to the check of the form.
 */
public final class ClusterRules {

    private ClusterRules() {}

    public static void check(
            ClusterId id, ClusterDeclaration declared, Surroundings surroundings, Violations violations) {
        declared.id()
                .filter(given -> !given.equals(id))
                .ifPresent(given -> violations.add("id", "is " + given + ", and the path says " + id));
        checkRoutes(id, declared.routes(), surroundings, violations);
        HealthCheckRules.check(declared.check(), surroundings, violations);
        DependencyRules.check(id, declared, surroundings, violations);
        BalancingRules.check(declared, surroundings, violations);
        LimitRules.check(declared, violations);
        declared.retries()
                .perTryTimeout()
                .ifPresent(timeout -> atMost(
                        "retries.perTryTimeout",
                        timeout,
                        "requestTimeout",
                        declared.retries().requestTimeout(),
                        violations));
        declared.ejection()
                .slowAfter()
                .ifPresent(slow -> atMost(
                        "ejection.slowAfter",
                        slow,
                        "retries.requestTimeout",
                        declared.retries().requestTimeout(),
                        violations));
        atMost(
                "ejection.baseEjectionTime",
                declared.ejection().baseEjectionTime(),
                "maxEjectionTime",
                declared.ejection().maxEjectionTime(),
                violations);
        declared.synchronisation().ifPresent(hook -> checkPath("synchronisation.path", hook.path(), violations));
        declared.restart()
                .ifPresent(hook -> HookRules.checkUrl(
                        "restart.url", hook.url(), "http://10.0.0.1:9900/restart/{node}", violations));
        declared.postgresql()
                .ifPresent(settings -> HookRules.check("postgresql.failover", settings.failover(), violations));
        NodeRules.checkAll(id, declared.nodes(), surroundings, violations);
        PostgresRules.check(id, declared, surroundings, violations);
        PublicationRules.check(id, declared, surroundings, violations);
        WebhookRules.check(declared, surroundings, violations);
        SpareRules.check(declared, surroundings, violations);
        TrafficRules.check(id, declared, surroundings, violations);
    }

    private static void checkRoutes(
            ClusterId id, List<Route> routes, Surroundings surroundings, Violations violations) {
        Map<Surroundings.RouteKey, Integer> seen = new HashMap<>();
        for (int i = 0; i < routes.size(); i++) {
            Route route = routes.get(i);
            if (route == null) {
                continue;
            }
            String normal = RoutePath.normal(route.pathPrefix());
            if (!normal.equals(route.pathPrefix())) {
                violations.add("routes[" + i + "].pathPrefix", "means the same as " + normal + "; write it like that");
                continue;
            }
            Surroundings.RouteKey key = Surroundings.RouteKey.of(route);
            Integer first = seen.putIfAbsent(key, i);
            if (first != null) {
                violations.add("routes[" + i + "]", "is the same route as routes[" + first + "]");
            }
            ClusterId owner = surroundings.routes().get(key);
            if (owner != null && !owner.equals(id)) {
                violations.conflict(
                        ProblemCode.ROUTE_TAKEN,
                        "routes[" + i + "]",
                        "the route " + route.host() + route.pathPrefix() + " belongs to the cluster " + owner);
            }
        }
    }

    static void atMost(String field, Duration value, String boundName, Duration bound, Violations violations) {
        if (value.compareTo(bound) > 0) {
            violations.add(field, "must not be longer than " + boundName);
        }
    }

    static void checkPath(String field, @Nullable String path, Violations violations) {
        if (path == null || !path.startsWith("/")) {
            return;
        }
        URI uri = parsed("http://node" + path);
        if (uri == null || uri.getRawFragment() != null) {
            violations.add(field, "must be a path that can stand in a URL; write other characters as %XX");
        }
    }

    static @Nullable URI parsed(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            return null;
        }
    }
}
