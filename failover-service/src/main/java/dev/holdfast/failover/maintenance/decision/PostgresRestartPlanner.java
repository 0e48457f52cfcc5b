package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.failover.maintenance.decision.OperationPlan.Ready;
import dev.holdfast.failover.maintenance.decision.OperationPlan.Rejected;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.operation.OperationStep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans the restart of one or all PostgreSQL servers of a cluster: standbys first, the primary last. */
final class PostgresRestartPlanner {

    private PostgresRestartPlanner() {}

    static OperationPlan plan(OperationSpec spec, ClusterSnapshot snapshot) {
        ClusterId cluster = snapshot.cluster().id();
        if (!snapshot.cluster().spec().hasAgents()) {
            Optional<Node> instance = spec.targetNodes(snapshot).stream()
                    .filter(node -> node.releaseNumber().isPresent())
                    .findFirst();
            if (instance.isPresent()) {
                return Rejected.of(
                        ProblemCode.WRONG_KIND_OF_CLUSTER,
                        ("%1$s is an instance of application %2$s, and is restarted automatically after its unhealthyTimeout."
                                        + " To replace it now, run `holdfast delete node %1$s`, or delete the pod if it runs in Kubernetes.")
                                .formatted(instance.get().id(), cluster));
            }
            return Rejected.of(
                    ProblemCode.WRONG_KIND_OF_CLUSTER,
                    "%1$s is not a PostgreSQL cluster; restart its nodes by hook or manually with `holdfast restart %1$s`."
                            .formatted(cluster));
        }
        if (spec.parameters().maxUnavailable().orElse(1) > 1) {
            return new Rejected(
                    ProblemCode.VALIDATION_FAILED,
                    "The servers of a PostgreSQL cluster are restarted one at a time.",
                    List.of(new FieldError("maxUnavailable", "must be 1 for a PostgreSQL cluster; omit it")));
        }
        ReplicationStatus status = ReplicationStatus.of(snapshot);
        if (status.record().isEmpty()) {
            return Rejected.of(
                    ProblemCode.CLUSTER_NOT_READY,
                    "%s has no primary yet; `holdfast describe cluster %s` shows the reason."
                            .formatted(cluster, cluster));
        }
        List<Node> nodes = spec.targetNodes(snapshot).stream()
                .sorted(Comparator.comparing(node -> status.isPrimary(node.id())))
                .toList();
        if (nodes.isEmpty()) {
            return Rejected.of(
                    ProblemCode.CLUSTER_NOT_READY,
                    "%s has no enabled node to restart; list nodes in \"nodes\" to restart them anyway."
                            .formatted(cluster));
        }
        Node first = nodes.getFirst();
        if (!status.canStop(first.id(), spec.parameters().force())) {
            return Rejected.of(
                    ProblemCode.CLUSTER_NOT_READY,
                    ("PostgreSQL on %s cannot be stopped safely now: %s. Wait, restore other standbys, or retry"
                                    + " with force=true and a reason if writes may block while a standby restarts.")
                            .formatted(first.id(), status.describe()));
        }
        boolean bySwitchover =
                spec.parameters().primary().orElse(PrimaryRestart.SWITCHOVER) == PrimaryRestart.SWITCHOVER;
        Optional<Hold> hold =
                bySwitchover ? Hold.againstSwitchover(snapshot.holds()) : Hold.againstRestart(snapshot.holds());
        if (hold.isPresent()
                && status.isPrimary(nodes.getLast().id())
                && !spec.parameters().force()) {
            return Rejected.of(
                    ProblemCode.OPERATION_IN_PROGRESS,
                    "%s cannot be restarted now, because %s."
                            .formatted(
                                    nodes.getLast().id(),
                                    hold.get().toRejection().reason()));
        }
        List<OperationStep> steps = new ArrayList<>();
        for (Node node : nodes) {
            boolean switchOver = bySwitchover && status.isPrimary(node.id());
            List<StepKind> kinds = Stream.of(
                            StepKind.AWAIT_STANDBYS,
                            StepKind.SWITCH_OVER,
                            spec.parameters().external() ? StepKind.EXTERNAL_RESTART : StepKind.RESTART_SERVER,
                            StepKind.AWAIT_REPLICATION)
                    .filter(kind -> switchOver || kind != StepKind.SWITCH_OVER)
                    .toList();
            steps.addAll(StepKind.sequence(node.id(), kinds));
        }
        return new Ready(steps);
    }
}
