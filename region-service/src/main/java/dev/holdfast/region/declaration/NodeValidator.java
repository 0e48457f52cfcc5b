package dev.holdfast.region.declaration;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeSpec;
import java.net.Inet6Address;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validates node declarations, standalone or within a cluster declaration, beyond their field-level constraints. */
public final class NodeValidator {

    /** Same as the limit on the node list of a cluster declaration. */
    static final int MAX_NODES = 5000;

    private NodeValidator() {}

    /** Validates the nodes of a cluster declaration. */
    static void checkAll(ClusterId cluster, List<NodeSpec> nodes, ExistingResources existing, Violations violations) {
        Set<NodeId> ids = new HashSet<>();
        Map<Endpoint, String> addresses = new HashMap<>();
        for (int i = 0; i < nodes.size(); i++) {
            NodeSpec node = nodes.get(i);
            if (node == null) {
                continue;
            }
            String prefix = "nodes[" + i + "].";
            if (node.id().isEmpty()) {
                violations.add(prefix + "id", "is required");
            } else if (!ids.add(node.id().get())) {
                violations.add(prefix + "id", "must be unique; " + node.id().get() + " is listed more than once");
            }
            node.cluster()
                    .filter(given -> !given.equals(cluster))
                    .ifPresent(given -> violations.add(
                            prefix + "cluster",
                            "must match the enclosing cluster, " + cluster + " (got " + given + ")"));
            node.id().ifPresent(id -> checkOwner(prefix + "id", id, cluster, existing, violations));
            if (node.address() != null) {
                String field = prefix + "address";
                String first = addresses.putIfAbsent(normalize(node.address()), field);
                if (first != null) {
                    violations.add(field, "duplicates " + first);
                }
            }
            checkNode(prefix, node, existing, violations);
        }
    }

    /** Validates a standalone declaration. {@code peers} can include the stored version of the node. */
    public static void check(
            NodeId id, NodeSpec node, List<Node> peers, ExistingResources existing, Violations violations) {
        violations.checkId(node.id(), id);
        if (node.cluster().isEmpty()) {
            violations.add("cluster", "is required");
        }
        node.cluster().ifPresent(cluster -> checkOwner("cluster", id, cluster, existing, violations));
        List<Node> others = peers.stream().filter(peer -> !peer.id().equals(id)).toList();
        if (others.size() >= MAX_NODES) {
            violations.add("cluster", "already has the maximum of " + MAX_NODES + " nodes");
        }
        if (node.address() != null) {
            others.stream()
                    .filter(peer -> normalize(peer.address()).equals(normalize(node.address())))
                    .findFirst()
                    .ifPresent(peer -> violations.add("address", "is already used by node " + peer.id()));
        }
        checkNode("", node, existing, violations);
    }

    private static void checkNode(String prefix, NodeSpec node, ExistingResources existing, Violations violations) {
        TextValidator.checkLabels(prefix + "labels", node.labels(), violations);
        checkLocality(prefix, node.region(), node.zone(), existing, violations);
        if (node.address() != null && !isWellFormed(node.address())) {
            violations.add(prefix + "address", "must contain a valid IPv6 address between the brackets");
        }
        if (node.agent().isPresent() && !isWellFormed(node.agent().get())) {
            violations.add(prefix + "agent", "must contain a valid IPv6 address between the brackets");
        }
    }

    /** Returns false for a malformed IPv6 literal. Host names are left to the health checks. */
    private static boolean isWellFormed(Endpoint address) {
        if (!address.urlHost().startsWith("[")) {
            return true;
        }
        try {
            Inet6Address.ofLiteral(address.host());
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static void checkLocality(
            String prefix,
            @Nullable RegionId region,
            @Nullable ZoneId zone,
            ExistingResources existing,
            Violations violations) {
        if (region == null) {
            return;
        }
        List<ZoneId> zones = existing.zones().get(region);
        if (zones == null) {
            violations.add(prefix + "region", "region " + region + " is not declared; declare it first");
        } else if (zone != null && !zones.contains(zone)) {
            violations.add(prefix + "zone", "region " + region + " has no zone " + zone + "; its zones are " + zones);
        }
    }

    private static void checkOwner(
            String field, NodeId id, ClusterId cluster, ExistingResources existing, Violations violations) {
        ClusterId owner = existing.nodes().get(id);
        if (owner != null && !owner.equals(cluster)) {
            violations.addConflict(
                    ProblemCode.NODE_IN_OTHER_CLUSTER,
                    field,
                    "node " + id + " belongs to cluster " + owner + "; delete it from that cluster first");
        }
    }

    static Endpoint normalize(Endpoint address) {
        return new Endpoint(address.host().toLowerCase(Locale.ROOT), address.port());
    }
}
