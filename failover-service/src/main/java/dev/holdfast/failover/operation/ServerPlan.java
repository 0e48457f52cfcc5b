package dev.holdfast.failover.operation;

import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.failover.operation.OperationPlan.Ready;
import dev.holdfast.failover.operation.OperationPlan.Refused;
import dev.holdfast.model.operation.OperationStep;
import dev.holdfast.model.operation.OperationType;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** What the restart of one PostgreSQL server, or of all of a cluster, comes to: standbys first, the primary last. */
final class ServerPlan {

    private ServerPlan() {}

    static OperationPlan of(OperationOrder order, ClusterState.Members members) {
        ClusterId cluster = members.cluster().id();
        if (members.cluster().settings().postgresql().isEmpty()) {
            return Refused.because(
                    ProblemCode.WRONG_KIND_OF_CLUSTER,
                    "%s is no PostgreSQL cluster: only its restart hook or you can restart a node; see rolling-restart."
                            .formatted(cluster));
        }
        if (order.parameters().maxUnavailable().orElse(1) > 1) {
            return new Refused(
                    ProblemCode.VALIDATION_FAILED,
                    "The servers of a PostgreSQL cluster are restarted one at a time.",
                    List.of(new FieldError("maxUnavailable", "is 1 in a PostgreSQL cluster; leave it out")));
        }
        Replicating replicating = Replicating.in(members);
        if (replicating.record().isEmpty()) {
            return Refused.because(
                    ProblemCode.CLUSTER_NOT_READY,
                    "%s has no primary yet; GET /api/v1/clusters/%s/explain says what it waits for."
                            .formatted(cluster, cluster));
        }
        List<Node> nodes = nodes(order, members).stream()
                .sorted(Comparator.comparing(node -> replicating.isPrimary(node.id())))
                .toList();
        if (nodes.isEmpty()) {
            return Refused.because(
                    ProblemCode.CLUSTER_NOT_READY,
                    "%s has no enabled node to restart; name those to restart in spite of that in \"nodes\"."
                            .formatted(cluster));
        }
        Node first = nodes.getFirst();
        if (!replicating.canSpare(first.id(), order.parameters().force())) {
            return Refused.because(
                    ProblemCode.CLUSTER_NOT_READY,
                    ("The server of %s can't be spared now: %s. Wait, bring other standbys back first, or repeat this with"
                                    + " force=true and a reason if writes may wait while a standby restarts.")
                            .formatted(first.id(), replicating.told()));
        }
        List<OperationStep> steps = new ArrayList<>();
        for (Node node : nodes) {
            boolean hands = replicating.isPrimary(node.id())
                    && order.parameters().primary().orElse(PrimaryRestart.SWITCHOVER) == PrimaryRestart.SWITCHOVER;
            add(steps, StepKind.AWAIT_STANDBYS, node);
            if (hands) {
                add(steps, StepKind.SWITCH_OVER, node);
            }
            add(steps, StepKind.RESTART_SERVER, node);
            add(steps, StepKind.AWAIT_REPLICATION, node);
        }
        return new Ready(steps);
    }

    private static List<Node> nodes(OperationOrder order, ClusterState.Members members) {
        return order.type() == OperationType.ROLLING_RESTART
                ? RestartOrder.of(members, Set.copyOf(order.parameters().nodes()))
                : members.nodes().stream()
                        .filter(node -> order.node().filter(node.id()::equals).isPresent())
                        .toList();
    }

    private static void add(List<OperationStep> steps, StepKind kind, Node node) {
        steps.add(OperationStep.pending(kind.written(), node.id()));
    }
}
