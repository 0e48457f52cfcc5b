package dev.holdfast.region.declaration;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.publication.DnsName;
import dev.holdfast.model.publication.IpAddress;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Validates a cluster that publishes its endpoints in DNS or Kubernetes. */
public final class PublicationValidator {

    /** Names with this label are reserved for ownership records, which identify the published cluster and state. */
    private static final String RESERVED_LABEL = "._holdfast.";

    private PublicationValidator() {}

    static void check(ClusterId id, ClusterSpec declared, ExistingResources existing, Violations violations) {
        if (declared.publish().isEmpty()) {
            return;
        }
        Publication publish = declared.publish().get();
        boolean hasPrimary = declared.hasPrimary();
        violations.addIf(
                !hasPrimary && publish.kubernetes().isPresent(),
                "publish.kubernetes",
                "applies only to clusters with a primary, but this cluster is " + declared.redundancy()
                        + "; remove it");
        publish.dns().ifPresent(dns -> checkKind(dns, hasPrimary, violations));
        publish.dns().ifPresent(dns -> check(id, dns, existing, violations));
        publish.kubernetes().ifPresent(kubernetes -> check(id, kubernetes, existing, violations));
        List<NodeSpec> nodes = declared.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i) != null) {
                checkAddress("nodes[" + i + "].address", nodes.get(i).address(), violations);
            }
        }
    }

    /** Validates a standalone node declaration against {@code cluster}. */
    public static void check(NodeSpec node, Cluster cluster, Violations violations) {
        if (cluster.spec().publish().isPresent()) {
            checkAddress("address", node.address(), violations);
        }
    }

    private static void check(ClusterId id, Publication.Dns dns, ExistingResources existing, Violations violations) {
        String field = "publish.dns";
        violations.addIf(
                !dns.ttl().equals(Duration.ofSeconds(dns.ttl().toSeconds())),
                field + ".ttl",
                "must be a whole number of seconds");
        dns.primary().ifPresent(name -> checkName(field + ".primary", dns.zone(), name, violations));
        dns.standbys().ifPresent(name -> checkName(field + ".standbys", dns.zone(), name, violations));
        dns.nodes().ifPresent(name -> checkName(field + ".nodes", dns.zone(), name, violations));
        ExistingResources.publishedNames(dns)
                .forEach(name -> checkNameAvailable(field, id, name, existing, violations));
    }

    private static void checkKind(Publication.Dns dns, boolean hasPrimary, Violations violations) {
        String field = "publish.dns";
        if (hasPrimary) {
            checkNames(field, dns.primary(), dns.standbys(), violations);
            violations.addIf(
                    dns.nodes().isPresent(),
                    field + ".nodes",
                    "applies only to clusters without a primary; set primary, standbys or both instead");
        } else {
            violations.addIf(
                    dns.nodes().isEmpty()
                            || dns.primary().isPresent()
                            || dns.standbys().isPresent(),
                    field,
                    "must set nodes, and neither primary nor standbys, in a cluster without a primary");
        }
    }

    private static void check(
            ClusterId id, Publication.Kubernetes kubernetes, ExistingResources existing, Violations violations) {
        String field = "publish.kubernetes";
        checkNames(field, kubernetes.primary(), kubernetes.standbys(), violations);
        ExistingResources.publishedNames(kubernetes)
                .forEach(name -> checkNameAvailable(field, id, name, existing, violations));
    }

    private static void checkNames(String field, Optional<?> primary, Optional<?> standbys, Violations violations) {
        violations.addIf(primary.isEmpty() && standbys.isEmpty(), field, "must set primary, standbys or both");
        violations.addIf(
                primary.isPresent() && primary.equals(standbys),
                field + ".standbys",
                "must differ from the name in primary");
    }

    private static void checkName(String field, DnsName zone, DnsName name, Violations violations) {
        // Field-level validation reports a missing zone; without one there is nothing to compare.
        violations.addIf(
                zone != null && !name.isSubdomainOf(zone),
                field,
                "must be a subdomain of the zone " + zone + " (got " + name + ")");
        violations.addIf(
                ("." + name).contains(RESERVED_LABEL),
                field,
                "must not contain the label _holdfast, which is reserved for ownership records");
    }

    private static void checkNameAvailable(
            String field, ClusterId id, String name, ExistingResources existing, Violations violations) {
        ClusterId owner = existing.published().get(name);
        if (owner != null && !owner.equals(id)) {
            violations.addConflict(
                    ProblemCode.PUBLISHED_NAME_TAKEN,
                    field,
                    "the name " + name + " is already published for cluster " + owner + "; choose another name");
        }
    }

    private static void checkAddress(String field, Endpoint address, Violations violations) {
        violations.addIf(
                address != null && IpAddress.of(address).isEmpty(),
                field,
                "must be an IP address and port, because the cluster publishes its endpoints (see publish)");
    }
}
