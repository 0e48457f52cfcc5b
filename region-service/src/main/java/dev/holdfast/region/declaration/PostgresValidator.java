package dev.holdfast.region.declaration;

import dev.holdfast.api.VisibleText;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.check.CheckType;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.check.PostgresCheck;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.FailoverPolicy.Durability;
import dev.holdfast.model.policy.Listeners;
import dev.holdfast.model.postgres.ServerParameters;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.NodeSpec;
import dev.holdfast.model.topology.PostgresClusterSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Validates PostgreSQL clusters, and rejects agents on the nodes of other clusters. */
public final class PostgresValidator {

    private PostgresValidator() {}

    static void check(ClusterId id, PostgresClusterSpec declared, ExistingResources existing, Violations violations) {
        FailoverPolicy policy = declared.failover();
        checkHealthCheck(declared.check(), violations);
        checkPolicy(policy, declared.nodes().size(), violations);
        HookValidator.check("failover", policy, violations);
        FailureDomainValidator.check(policy, declared.nodes(), violations);
        ConsistencyCheckValidator.check(
                "failover.verification.checks", policy.verification().checks(), violations);
        declared.backup().ifPresent(backup -> BackupValidator.check(backup, declared.parameters(), violations));
        PoolerValidator.check(declared, violations);
        ObjectsValidator.check(declared, violations);
        checkListeners(id, declared.listeners(), existing, violations);
        declared.parameters().forEach((name, value) -> {
            String field = "parameters." + name;
            if (value != null) {
                ServerParameters.rejectionReason(name, value).ifPresent(reason -> violations.add(field, reason));
                violations.addIf(!VisibleText.isVisible(value), field, VisibleText.MESSAGE);
            }
        });
    }

    /** Validates a standalone node declaration. {@code cluster} can include the stored version of the node. */
    public static void check(NodeId id, NodeSpec node, ClusterSnapshot cluster, Violations violations) {
        checkAgent("", node, cluster.cluster().spec().hasAgents(), violations);
        cluster.nodes().stream()
                .filter(peer -> !peer.id().equals(id)
                        && isSameEndpoint(node.agent(), peer.failover().agent()))
                .findFirst()
                .ifPresent(peer -> violations.add("agent", "is already used by node " + peer.id()));
        FailureDomainValidator.check(id, node, cluster, violations);
    }

    static void checkAgents(ClusterSpec declared, Violations violations) {
        List<NodeSpec> nodes = declared.nodes();
        Map<Endpoint, String> agents = new HashMap<>();
        for (int i = 0; i < nodes.size(); i++) {
            NodeSpec node = nodes.get(i);
            if (node == null) {
                continue;
            }
            String prefix = "nodes[" + i + "].";
            checkAgent(prefix, node, declared.hasAgents(), violations);
            node.agent().ifPresent(agent -> {
                String first = agents.putIfAbsent(NodeValidator.normalize(agent), prefix + "agent");
                violations.addIf(first != null, prefix + "agent", "duplicates " + first);
            });
        }
    }

    private static void checkAgent(String prefix, NodeSpec node, boolean postgresql, Violations violations) {
        String field = prefix + "agent";
        violations.addIf(
                postgresql && node.agent().isEmpty(),
                field,
                "is required for a PostgreSQL node; set the host:port of its agent");
        violations.addIf(
                !postgresql && node.agent().isPresent(),
                field,
                "applies only to nodes of a cluster of type POSTGRESQL; set that type, or remove this field");
        violations.addIf(
                isSameEndpoint(node.agent(), Optional.ofNullable(node.address())),
                field,
                "must differ from the node address, where PostgreSQL listens; use the port of the agent");
    }

    private static void checkHealthCheck(HealthCheck check, Violations violations) {
        violations.addIf(
                check.type() != CheckType.POSTGRESQL
                        && check.type() != CheckType.TCP
                        && check.port().isEmpty(),
                "check.type",
                "must be POSTGRESQL or TCP on the PostgreSQL port (got " + check.type()
                        + "); change it, or set check.port to a service that supports this protocol");
        violations.addIf(
                check.postgresql()
                        .filter(sql -> sql.role() != PostgresCheck.Role.ANY
                                || sql.maximumLag().isPresent())
                        .isPresent(),
                "check.postgresql",
                "must have no role or maximumLag, because the agents of this cluster report those; remove them");
    }

    private static void checkPolicy(FailoverPolicy policy, int nodes, Violations violations) {
        var timing = policy.timing();
        violations.addIf(
                policy.durability() == Durability.ASYNC && timing.leaseMargin().compareTo(timing.lease()) >= 0,
                "failover.timing.leaseMargin",
                "must be shorter than lease, because it only compensates for clock drift");
        violations.addIf(
                policy.durability() == Durability.FENCE,
                "failover.durability",
                "FENCE applies only to webhook clusters; use QUORUM or remove this field");
        int standbys = policy.synchronousStandbys();
        violations.addIf(
                policy.durability() == Durability.QUORUM && !policy.fitsNodeCount(nodes),
                "failover.synchronousStandbys",
                "requires " + (standbys + 1) + " nodes (the primary and " + standbys
                        + " to acknowledge writes), but the cluster has " + nodes + "; add nodes or "
                        + (nodes == 1 ? "set failover.onStandbyLoss to DEGRADE" : "lower this value"));
    }

    private static void checkListeners(
            ClusterId id, Listeners listeners, ExistingResources existing, Violations violations) {
        violations.addIf(
                listeners.readWrite().isPresent() && listeners.readWrite().equals(listeners.readOnly()),
                "listeners.readOnly",
                "must differ from the readWrite port");
        checkPort(id, "listeners.readWrite", listeners.readWrite(), existing, violations);
        checkPort(id, "listeners.readOnly", listeners.readOnly(), existing, violations);
    }

    private static void checkPort(
            ClusterId id, String field, Optional<Integer> port, ExistingResources existing, Violations violations) {
        port.map(existing.listeners()::get)
                .filter(owner -> !existing.mayShareListeners(owner, id))
                .ifPresent(owner -> violations.addConflict(
                        ProblemCode.LISTENER_TAKEN,
                        field,
                        "port " + port.get() + " is already used by cluster " + owner + "; choose another port"));
    }

    private static boolean isSameEndpoint(Optional<Endpoint> one, Optional<Endpoint> other) {
        return one.isPresent() && one.map(NodeValidator::normalize).equals(other.map(NodeValidator::normalize));
    }
}
