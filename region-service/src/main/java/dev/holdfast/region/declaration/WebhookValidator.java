package dev.holdfast.region.declaration;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.NodeSpec;
import dev.holdfast.model.topology.WebhookClusterSpec;
import java.time.Duration;
import java.util.Objects;

/** Validates a cluster whose nodes are fenced and promoted through HTTP webhooks. */
final class WebhookValidator {

    private static final String EXAMPLE_URL = "http://10.0.0.1:9900/fence/{node}";

    private WebhookValidator() {}

    static void check(WebhookClusterSpec declared, ExistingResources existing, Violations violations) {
        WebhookSettings settings = declared.webhook();
        if (settings == null) {
            return;
        }
        if (declared.hasPrimary()) {
            checkWithPrimary(declared, settings, existing, violations);
        } else {
            checkWithSpares(settings, violations);
        }
        settings.fence().ifPresent(url -> HookValidator.checkUrl("webhook.fence", url, EXAMPLE_URL, violations));
        HookValidator.checkUrl("webhook.promote", settings.promote(), EXAMPLE_URL, violations);
        settings.verify().ifPresent(url -> HookValidator.checkUrl("webhook.verify", url, EXAMPLE_URL, violations));
        settings.rejoin().ifPresent(url -> HookValidator.checkUrl("webhook.rejoin", url, EXAMPLE_URL, violations));
        HookValidator.check("webhook", settings.toFailoverPolicy(), violations);
        boolean hasFence = settings.fence().isPresent();
        Duration limit =
                hasFence ? settings.timing().fence() : settings.timing().promote();
        violations.addIf(
                settings.timeout().compareTo(limit.dividedBy(2)) > 0,
                "webhook.timeout",
                "must be at most half of webhook.timing." + (hasFence ? "fence" : "promote")
                        + ", so that a failed call can be retried");
    }

    private static void checkWithPrimary(
            WebhookClusterSpec declared, WebhookSettings settings, ExistingResources existing, Violations violations) {
        violations.addIf(
                settings.fence().isEmpty(),
                "webhook.fence",
                "is required, because two nodes could be active without "
                        + "fencing; only a cluster with spares can omit it");
        violations.addIf(
                declared.synchronization().isPresent(),
                "synchronization",
                "is not supported in an active-passive cluster, whose nodes are"
                        + " synchronized by webhook.rejoin; remove it");
        violations.addIf(
                declared.restart().isPresent(),
                "restart",
                "is not supported in an active-passive cluster, because this "
                        + "version does not restart its nodes; remove it");
        settings.primary()
                .filter(primary ->
                        !isListed(primary, declared) && !existing.dynamicNodes().contains(primary))
                .ifPresent(primary -> violations.add(
                        "webhook.primary", "must be the ID of a node in this cluster (got " + primary + ")"));
    }

    private static void checkWithSpares(WebhookSettings settings, Violations violations) {
        violations.addIf(
                settings.fence().isPresent() && settings.rejoin().isEmpty(),
                "webhook.rejoin",
                "is required when webhook.fence is set; otherwise a fenced node would never serve again");
        violations.addIf(
                settings.primary().isPresent(),
                "webhook.primary",
                "applies only to active-passive clusters; in this cluster all"
                        + " non-spare nodes are active, so remove it");
        violations.addIf(
                !settings.flapping().equals(FailoverPolicy.Flapping.DEFAULT),
                "webhook.flapping",
                "applies only to active-passive clusters; in this cluster "
                        + "spares.stabilization prevents flapping, so remove it");
    }

    private static boolean isListed(NodeId node, ClusterSpec declared) {
        return declared.nodes().stream()
                .filter(Objects::nonNull)
                .map(NodeSpec::id)
                .anyMatch(id -> id.filter(node::equals).isPresent());
    }
}
