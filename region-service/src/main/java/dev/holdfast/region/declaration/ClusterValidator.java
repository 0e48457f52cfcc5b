package dev.holdfast.region.declaration;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.model.topology.WebhookClusterSpec;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Validates a cluster declaration beyond its field-level constraints. Required fields can be missing; field-level
 * validation reports those.
 */
public final class ClusterValidator {

    private ClusterValidator() {}

    /**
     * Checks the rules and settings of each route. This compiles their patterns and needs no stored state, so call it
     * outside the transaction.
     */
    public static void checkRouteSettings(ClusterSpec declared, Violations violations) {
        declared.as(RoutedClusterSpec.class).ifPresent(routed -> RouteValidator.checkSettings(routed, violations));
    }

    /** Checks everything except {@link #checkRouteSettings}. */
    public static void check(ClusterId id, ClusterSpec declared, ExistingResources existing, Violations violations) {
        violations.checkId(declared.id(), id);
        HealthCheckValidator.check(declared.check(), existing, violations);
        DependencyValidator.check(id, declared, existing, violations);
        NodeValidator.checkAll(id, declared.nodes(), existing, violations);
        BalancingValidator.checkTiers(declared, violations);
        PostgresValidator.checkAgents(declared, violations);
        PublicationValidator.check(id, declared, existing, violations);
        SpareValidator.check(declared, existing, violations);
        switch (declared) {
            case PostgresClusterSpec postgres -> PostgresValidator.check(id, postgres, existing, violations);
            case HttpClusterSpec http -> checkRouted(id, http, existing, violations);
            case WebhookClusterSpec webhook -> {
                checkRouted(id, webhook, existing, violations);
                WebhookValidator.check(webhook, existing, violations);
            }
        }
    }

    private static void checkRouted(
            ClusterId id, RoutedClusterSpec declared, ExistingResources existing, Violations violations) {
        RouteValidator.check(id, declared, existing, violations);
        BalancingValidator.check(declared, existing, violations);
        LimitValidator.check(declared, violations);
        checkDurations(declared, violations);
        declared.synchronization().ifPresent(hook -> checkPath("synchronization.path", hook.path(), violations));
        declared.restart()
                .ifPresent(hook -> HookValidator.checkUrl(
                        "restart.url", hook.url(), "http://10.0.0.1:9900/restart/{node}", violations));
        TrafficValidator.check(id, declared, existing, violations);
    }

    private static void checkDurations(RoutedClusterSpec declared, Violations violations) {
        var retries = declared.retries();
        var ejection = declared.ejection();
        Duration limit = retries.requestTimeout();
        retries.perTryTimeout()
                .ifPresent(
                        timeout -> violations.checkAtMost("retries.perTryTimeout", timeout, "requestTimeout", limit));
        ejection.slowAfter()
                .ifPresent(slow -> violations.checkAtMost("ejection.slowAfter", slow, "retries.requestTimeout", limit));
        violations.checkAtMost(
                "ejection.baseEjectionTime",
                ejection.baseEjectionTime(),
                "maxEjectionTime",
                ejection.maxEjectionTime());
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
