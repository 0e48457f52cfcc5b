package dev.holdfast.region.declaration;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.FailoverPolicy.Durability;
import dev.holdfast.model.policy.FailoverPolicy.FailureDomain;
import dev.holdfast.model.policy.FailoverPolicy.OnStandbyLoss;
import dev.holdfast.model.policy.Site;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.NodeSpec;
import dev.holdfast.model.topology.PostgresClusterSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a PostgreSQL cluster can accept writes after the loss of any one of its declared failure domains. Health
 * and admin states are temporary, and are left to failover readiness.
 */
final class FailureDomainValidator {

    private static final String FIELD = "failover.failureDomain";

    private record Placement(RegionId region, ZoneId zone, boolean nofailover) {

        static Placement of(NodeSpec node) {
            return new Placement(node.region(), node.zone(), node.nofailover());
        }
    }

    private FailureDomainValidator() {}

    static void check(FailoverPolicy policy, List<NodeSpec> nodes, Violations violations) {
        if (policy.failureDomain() != FailureDomain.NODE && policy.durability() != Durability.QUORUM) {
            violations.add(
                    FIELD,
                    policy.failureDomain() + " requires QUORUM durability (got " + policy.durability()
                            + "); use QUORUM, or set this field to NODE");
        } else if (nodes.stream().allMatch(FailureDomainValidator::isPlaced)) {
            obstacle(policy, nodes.stream().map(Placement::of).toList())
                    .ifPresent(obstacle ->
                            violations.add(FIELD, policy.failureDomain() + " cannot be satisfied: " + obstacle));
        }
    }

    /** Validates a change to one node. A new node cannot invalidate a placement. */
    static void check(NodeId id, NodeSpec declared, ClusterSnapshot cluster, Violations violations) {
        cluster.nodes().stream()
                .filter(node -> node.id().equals(id) && isPlaced(declared))
                .findFirst()
                .ifPresent(node -> {
                    String field = !node.region().equals(declared.region())
                            ? "region"
                            : node.zone().equals(declared.zone()) ? "nofailover" : "zone";
                    obstacleAfterReplacing(cluster, id, Optional.of(Placement.of(declared)))
                            .ifPresent(obstacle ->
                                    violations.add(field, "conflicts with the cluster's failure domain: " + obstacle));
                });
    }

    static void requireDeletable(ClusterSnapshot cluster, NodeId id) {
        Optional<String> obstacle = obstacleAfterReplacing(cluster, id, Optional.empty());
        if (obstacle.isPresent()) {
            throw new ProblemException(
                    ProblemCode.CLUSTER_NOT_READY,
                    "Cluster " + cluster.cluster().id() + " needs node " + id + ". Without it, " + obstacle.get()
                            + ".");
        }
    }

    /** Bean Validation reports missing values. */
    private static boolean isPlaced(@Nullable NodeSpec node) {
        return node != null && node.region() != null && node.zone() != null;
    }

    private static Optional<String> obstacleAfterReplacing(
            ClusterSnapshot cluster, NodeId id, Optional<Placement> replacement) {
        Stream<Placement> others = cluster.nodes().stream()
                .filter(node -> !node.id().equals(id))
                .map(node -> new Placement(
                        node.region(), node.zone(), node.failover().nofailover()));
        return cluster.cluster()
                .spec()
                .as(PostgresClusterSpec.class)
                .flatMap(settings -> obstacle(
                        settings.failover(),
                        Stream.concat(others, replacement.stream()).toList()));
    }

    /** Returns the reason and the remedy for the first domain whose loss the cluster would not survive. */
    private static Optional<String> obstacle(FailoverPolicy policy, List<Placement> nodes) {
        return nodes.stream()
                .flatMap(node -> policy.failureDomain().siteOf(node.region(), node.zone()).stream())
                .distinct()
                .flatMap(site -> obstacleWithout(site, policy, nodes).stream())
                .findFirst()
                .map(obstacle -> obstacle + ", or lower " + FIELD);
    }

    private static Optional<String> obstacleWithout(Site site, FailoverPolicy policy, List<Placement> nodes) {
        List<Placement> outside = nodes.stream()
                .filter(node -> !site.contains(Site.of(node.region(), node.zone())))
                .toList();
        if (outside.isEmpty()) {
            return Optional.of("all nodes are in " + site + "; add nodes elsewhere");
        }
        if (outside.stream().allMatch(Placement::nofailover)) {
            return Optional.of("every node outside " + site + " is tagged nofailover; remove the tag from one of them");
        }
        if (outside.size() < policy.synchronousStandbys()) {
            return Optional.of("a primary in " + site + " needs " + policy.synchronousStandbys()
                    + " synchronous standbys elsewhere (got " + outside.size()
                    + "); add nodes elsewhere, reduce failover.synchronousStandbys");
        }
        if (outside.size() == 1 && policy.onStandbyLoss() == OnStandbyLoss.WAIT) {
            return Optional.of("the loss of " + site + " would leave one node, whose commits would wait for a standby;"
                    + " add a node elsewhere, set failover.onStandbyLoss to DEGRADE");
        }
        return Optional.empty();
    }
}
