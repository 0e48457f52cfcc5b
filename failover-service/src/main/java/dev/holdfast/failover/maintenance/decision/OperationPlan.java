package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeRole;
import dev.holdfast.platform.store.operation.OperationStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The result of planning an operation against the current cluster state. */
public sealed interface OperationPlan {

    /** The operation can start with these steps. */
    record Ready(List<OperationStep> steps) implements OperationPlan {

        public Ready {
            steps = List.copyOf(steps);
        }
    }

    /** The operation must not start. The detail gives the reason and a remedy. */
    record Rejected(ProblemCode code, String detail, List<FieldError> errors) implements OperationPlan {

        public Rejected {
            errors = List.copyOf(errors);
        }

        static Rejected of(ProblemCode code, String detail) {
            return new Rejected(code, detail, List.of());
        }
    }

    /** Plans the operation. If it targets one node, that node must belong to the cluster. */
    static OperationPlan of(OperationSpec spec, ClusterSnapshot snapshot) {
        ClusterId cluster = snapshot.cluster().id();
        List<FieldError> unknownNodes = validateNodes(spec.parameters().nodes(), snapshot);
        if (!unknownNodes.isEmpty()) {
            return new Rejected(
                    ProblemCode.VALIDATION_FAILED,
                    "All nodes to restart must belong to cluster " + cluster + ".",
                    unknownNodes);
        }
        boolean isRollingRestart = spec.type() == OperationType.ROLLING_RESTART;
        if (isRollingRestart && snapshot.cluster().spec().routesToPrimaryOnly()) {
            return Rejected.of(
                    ProblemCode.WRONG_KIND_OF_CLUSTER,
                    "Rolling restart is not supported for %s, an active-passive cluster that is not PostgreSQL."
                            .formatted(cluster));
        }
        if (spec.type() == OperationType.RESTART
                || (isRollingRestart && snapshot.cluster().spec().hasAgents())) {
            return PostgresRestartPlanner.plan(spec, snapshot);
        }
        if (isRollingRestart && spec.parameters().primary().isPresent()) {
            return new Rejected(
                    ProblemCode.VALIDATION_FAILED,
                    "%s has no primary.".formatted(cluster),
                    List.of(new FieldError("primary", "applies only to PostgreSQL clusters; omit it")));
        }
        if (spec.parameters().external()) {
            return new Rejected(
                    ProblemCode.VALIDATION_FAILED,
                    "%s has no PostgreSQL servers.".formatted(cluster),
                    List.of(new FieldError("external", "applies only to PostgreSQL clusters; omit it")));
        }
        List<Node> nodes = spec.targetNodes(snapshot);
        if (nodes.isEmpty()) {
            return Rejected.of(
                    ProblemCode.CLUSTER_NOT_READY,
                    "%s has no enabled node to restart; list nodes in \"nodes\" to restart them anyway."
                            .formatted(cluster));
        }
        if (spec.type() == OperationType.DRAIN && nodes.getFirst().adminState() == AdminState.MAINTENANCE) {
            return Rejected.of(
                    ProblemCode.CLUSTER_NOT_READY,
                    "%s is in MAINTENANCE and receives no requests; there is nothing to drain."
                            .formatted(nodes.getFirst().id()));
        }
        if (spec.node().isPresent()
                && spec.type() != OperationType.ENABLE
                && snapshot.roleOf(nodes.getFirst().id()) == NodeRole.PRIMARY) {
            return Rejected.of(
                    ProblemCode.NODE_IS_PRIMARY,
                    "%s is the primary of %s and cannot be taken out of service; switch over to another node first."
                            .formatted(nodes.getFirst().id(), cluster));
        }
        List<OperationStep> steps = new ArrayList<>();
        for (Node node : nodes) {
            steps.addAll(StepKind.sequence(node.id(), stepKinds(spec.type(), node)));
        }
        boolean takesNodesOut = StepKind.of(steps.getFirst()) == StepKind.AWAIT_PEERS;
        return takesNodesOut ? checkCapacity(spec, snapshot, nodes.getFirst(), steps) : new Ready(steps);
    }

    private static OperationPlan checkCapacity(
            OperationSpec spec, ClusterSnapshot snapshot, Node first, List<OperationStep> steps) {
        long inService = ServingCapacity.peersInService(snapshot, first);
        long needed = ServingCapacity.peersNeeded(snapshot, first, spec.parameters());
        if (inService >= needed) {
            return new Ready(steps);
        }
        if (inService == 0 && snapshot.takesTraffic(first)) {
            return Rejected.of(
                    ProblemCode.LAST_HEALTHY_NODE,
                    ("%s is the last serving node of %s. Bring another node into service first, or retry"
                                    + " with force=true and a reason.")
                            .formatted(first.id(), snapshot.cluster().id()));
        }
        return Rejected.of(
                ProblemCode.CLUSTER_NOT_READY,
                ("%d nodes of %s other than %s are serving traffic, but %d are required; out of service: %s."
                                + " Repair them, increase maxUnavailable, or retry with force=true and a reason.")
                        .formatted(inService, snapshot.cluster().id(), first.id(), needed, outOfService(snapshot)));
    }

    private static String outOfService(ClusterSnapshot snapshot) {
        return snapshot.nodes().stream()
                .filter(node -> !snapshot.takesTraffic(node))
                .map(node -> node.id().value())
                .collect(Collectors.joining(", "));
    }

    private static List<StepKind> stepKinds(OperationType type, Node node) {
        boolean inMaintenance = node.adminState() == AdminState.MAINTENANCE;
        return switch (type) {
            case DRAIN -> List.of(StepKind.AWAIT_PEERS, StepKind.DRAIN, StepKind.AWAIT_IDLE);
            case MAINTENANCE ->
                inMaintenance
                        ? List.of(StepKind.MAINTENANCE)
                        : List.of(StepKind.AWAIT_PEERS, StepKind.DRAIN, StepKind.AWAIT_IDLE, StepKind.MAINTENANCE);
            case ENABLE -> List.of(StepKind.ENABLE, StepKind.AWAIT_TRAFFIC);
            case ROLLING_RESTART ->
                inMaintenance
                        ? List.of(
                                StepKind.AWAIT_PEERS,
                                StepKind.RESTART,
                                StepKind.AWAIT_HEALTHY,
                                StepKind.ENABLE,
                                StepKind.AWAIT_TRAFFIC)
                        : List.of(
                                StepKind.AWAIT_PEERS,
                                StepKind.DRAIN,
                                StepKind.AWAIT_IDLE,
                                StepKind.MAINTENANCE,
                                StepKind.RESTART,
                                StepKind.AWAIT_HEALTHY,
                                StepKind.ENABLE,
                                StepKind.AWAIT_TRAFFIC);
            case RESTART -> throw new IllegalArgumentException("PostgreSQL server restarts are planned separately");
        };
    }

    private static List<FieldError> validateNodes(List<NodeId> requested, ClusterSnapshot snapshot) {
        Set<NodeId> known = snapshot.nodes().stream().map(Node::id).collect(Collectors.toSet());
        List<FieldError> errors = new ArrayList<>();
        for (int index = 0; index < requested.size(); index++) {
            if (!known.contains(requested.get(index))) {
                errors.add(new FieldError(
                        "nodes[" + index + "]",
                        requested.get(index) + " is not a node of "
                                + snapshot.cluster().id()));
            }
        }
        return errors;
    }
}
