package dev.holdfast.region.declaration;

import dev.holdfast.api.ClusterDeclaration;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.traffic.Route;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Validates a cluster declaration beyond its field-level constraints. Required fields can be missing; field-level
 * validation reports those.
 */
public final class ClusterValidator {

    private ClusterValidator() {}

    public static void check(
            ClusterId id, ClusterDeclaration declared, ExistingResources existingResources, Violations violations) {
        declared.id()
                .filter(given -> !given.equals(id))
                .ifPresent(given ->
                        violations.add("id", "must match the ID in the request path, " + id + " (got " + given + ")"));
        checkRoutes(id, declared.routes(), existingResources, violations);
        HealthCheckValidator.check(declared.check(), existingResources, violations);
        DependencyValidator.check(id, declared, existingResources, violations);
        BalancingValidator.check(declared, existingResources, violations);
        LimitValidator.check(declared, violations);
        declared.retries()
                .perTryTimeout()
                .ifPresent(timeout -> checkAtMost(
                        "retries.perTryTimeout",
                        timeout,
                        "requestTimeout",
                        declared.retries().requestTimeout(),
                        violations));
        declared.ejection()
                .slowAfter()
                .ifPresent(slow -> checkAtMost(
                        "ejection.slowAfter",
                        slow,
                        "retries.requestTimeout",
                        declared.retries().requestTimeout(),
                        violations));
        checkAtMost(
                "ejection.baseEjectionTime",
                declared.ejection().baseEjectionTime(),
                "maxEjectionTime",
                declared.ejection().maxEjectionTime(),
                violations);
        declared.synchronization().ifPresent(hook -> checkPath("synchronization.path", hook.path(), violations));
        declared.restart()
                .ifPresent(hook -> HookValidator.checkUrl(
                        "restart.url", hook.url(), "http://10.0.0.1:9900/restart/{node}", violations));
        declared.postgresql()
                .ifPresent(settings -> HookValidator.check("postgresql.failover", settings.failover(), violations));
        NodeValidator.checkAll(id, declared.nodes(), existingResources, violations);
        PostgresValidator.check(id, declared, existingResources, violations);
        PublicationValidator.check(id, declared, existingResources, violations);
        WebhookValidator.check(declared, existingResources, violations);
        SpareValidator.check(declared, existingResources, violations);
        TrafficValidator.check(id, declared, existingResources, violations);
    }

    private static void checkRoutes(
            ClusterId id, List<Route> routes, ExistingResources existingResources, Violations violations) {
        Map<ExistingResources.RouteKey, Integer> seen = new HashMap<>();
        for (int i = 0; i < routes.size(); i++) {
            Route route = routes.get(i);
            if (route == null) {
                continue;
            }
            String normalized = RoutePathNormalizer.normalize(route.pathPrefix());
            if (!normalized.equals(route.pathPrefix())) {
                violations.add("routes[" + i + "].pathPrefix", "must be in normalized form; use " + normalized);
                continue;
            }
            ExistingResources.RouteKey key = ExistingResources.RouteKey.of(route);
            Integer first = seen.putIfAbsent(key, i);
            if (first != null) {
                violations.add("routes[" + i + "]", "duplicates routes[" + first + "]");
            }
            ClusterId owner = existingResources.routes().get(key);
            if (owner != null && !owner.equals(id)) {
                violations.addConflict(
                        ProblemCode.ROUTE_TAKEN,
                        "routes[" + i + "]",
                        "route " + route.host() + route.pathPrefix() + " is already used by cluster " + owner);
            }
        }
    }

    static void checkAtMost(String field, Duration value, String boundName, Duration bound, Violations violations) {
        if (value.compareTo(bound) > 0) {
            violations.add(field, "must not be longer than " + boundName + " (got " + value + ", limit " + bound + ")");
        }
    }

    static void checkPath(String field, @Nullable String path, Violations violations) {
        if (path == null || !path.startsWith("/")) {
            return;
        }
        URI uri = tryParseUri("http://node" + path);
        if (uri == null || uri.getRawFragment() != null) {
            violations.add(field, "must be a valid URL path; percent-encode special characters as %XX");
        }
    }

    static @Nullable URI tryParseUri(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            return null;
        }
    }
}
