package dev.holdfast.region.declaration;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.NodeSpec;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.BalancingPolicy;
import dev.holdfast.model.traffic.RegionPolicy;
import dev.holdfast.model.traffic.RegionPreference;
import dev.holdfast.model.traffic.Route;
import java.util.Collection;
import java.util.List;

/** Validates the load balancing settings of clusters and nodes. */
public final class BalancingValidator {

    private BalancingValidator() {}

    static void check(RoutedClusterSpec declared, ExistingResources existing, Violations violations) {
        Balancing balancing = declared.balancing();
        if (balancing.policy() == BalancingPolicy.CONSISTENT_HASH) {
            checkConsistentHashConflicts(balancing, violations);
        } else {
            String message = "applies only to the CONSISTENT_HASH policy; set that policy or remove this field";
            balancing.hashKey().ifPresent(_ -> violations.add("balancing.hashKey", message));
            balancing.hashBalanceFactor().ifPresent(_ -> violations.add("balancing.hashBalanceFactor", message));
        }
        balancing.regions().ifPresent(regions -> checkRegions(regions, existing, violations));
        checkRoutes(declared.routes(), declared.hasPrimary(), violations);
    }

    static void checkTiers(ClusterSpec declared, Violations violations) {
        List<NodeSpec> nodes = declared.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            NodeSpec node = nodes.get(i);
            if (node != null) {
                checkTier("nodes[" + i + "].", node, declared.hasPrimary(), violations);
            }
        }
    }

    /** Validates a standalone node declaration against the settings of its cluster. */
    public static void check(NodeSpec node, ClusterSpec cluster, Violations violations) {
        checkTier("", node, cluster.hasPrimary(), violations);
    }

    private static void checkConsistentHashConflicts(Balancing balancing, Violations violations) {
        var key = balancing.hashKey().orElse(null);
        if (key != null && key.header().isPresent() && key.cookie().isPresent()) {
            violations.add("balancing.hashKey.cookie", "cannot be combined with header; remove one of them");
        }
        if (balancing.preferZone()) {
            violations.add(
                    "balancing.preferZone",
                    "cannot be combined with CONSISTENT_HASH, because gateways in different zones "
                            + "would route the same client to different nodes; remove one of them");
        }
        if (balancing.stickyCookie().isPresent()) {
            violations.add(
                    "balancing.stickyCookie",
                    "cannot be combined with CONSISTENT_HASH, which already "
                            + "provides session affinity; remove one of them");
        }
    }

    private static void checkRegions(RegionPreference declared, ExistingResources existing, Violations violations) {
        String order = "balancing.regions.order";
        String clients = "balancing.regions.clients";
        boolean byClient = declared.policy() == RegionPolicy.GEOGRAPHIC;
        if (declared.policy() == RegionPolicy.PRIORITY && declared.order().isEmpty()) {
            violations.add(order, "is required for the PRIORITY policy; list the regions in order of preference");
        }
        if (declared.order().stream().distinct().count() < declared.order().size()) {
            violations.add(order, "must not list a region more than once");
        }
        if (byClient == declared.clients().isEmpty()) {
            violations.add(
                    clients,
                    byClient
                            ? "is required for the GEOGRAPHIC policy; map client subnets to their preferred regions"
                            : "applies only to the GEOGRAPHIC policy; set that policy or remove this field");
        }
        checkRegionsExist(order, declared.order(), existing, violations);
        checkRegionsExist(clients, declared.clients().values(), existing, violations);
    }

    /** Skips null entries, which field-level validation reports. */
    private static void checkRegionsExist(
            String field, Collection<RegionId> regions, ExistingResources existing, Violations violations) {
        regions.stream()
                .filter(region -> region != null && !existing.zones().containsKey(region))
                .distinct()
                .forEach(region -> violations.add(field, "region " + region + " is not declared"));
    }

    /** A selector that currently matches no node is valid, because matching nodes can be added later. */
    private static void checkRoutes(List<Route> routes, boolean hasPrimary, Violations violations) {
        for (int i = 0; i < routes.size(); i++) {
            Route route = routes.get(i);
            if (route == null || route.nodes().isEmpty()) {
                continue;
            }
            String field = "routes[" + i + "].nodes";
            TextValidator.checkLabels(field, route.nodes(), violations);
            if (hasPrimary) {
                violations.add(
                        field,
                        "is not supported in a cluster with a primary, where only the"
                                + " active node receives requests; remove it");
            }
        }
    }

    private static void checkTier(String prefix, NodeSpec node, boolean hasPrimary, Violations violations) {
        if (node.tier() != 0 && hasPrimary) {
            violations.add(
                    prefix + "tier",
                    "is not supported in a cluster with a primary, where priority"
                            + " determines the failover order; remove it");
        }
    }
}
