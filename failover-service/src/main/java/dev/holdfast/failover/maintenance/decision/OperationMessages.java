package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.failover.maintenance.decision.OperationObservations.GatewayResult;
import dev.holdfast.failover.maintenance.decision.OperationObservations.RestartResult;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the status messages of steps and operations, with the relevant values and remedies. */
final class OperationMessages {

    private OperationMessages() {}

    static String stepDetail(StepTransition transition, NodeStep context) {
        NodeId id = context.nodeId();
        return switch (transition.guard()) {
            case NODE_DELETED -> id + " was deleted.";
            case STOPPING, STOPPING_AS_PRIMARY ->
                "Skipped because the operation is stopping: " + transition.reason() + ".";
            case STOPPING_BEFORE_CONFIRMATION ->
                "The operation is stopping. The restart of %s was not confirmed, so it must pass its health checks."
                        .formatted(id);
            case ENOUGH_PEERS ->
                "%d other nodes are serving traffic (%d required)."
                        .formatted(context.peersInService(), context.peersNeeded());
            case IS_DRAINING, IS_IN_MAINTENANCE, IS_ENABLED -> "%s is %s.".formatted(id, adminState(context));
            case CHANGED_EXTERNALLY ->
                "Another user set %s to %s; that state is left unchanged.".formatted(id, adminState(context));
            case GATEWAYS_IDLE ->
                "All %d gateways report no in-flight requests to %s."
                        .formatted(context.snapshot().gateways().size(), id);
            case DRAIN_TIMEOUT_ELAPSED -> drainTimeoutDetail(context, format(context.drainTimeout()));
            case RESTART_COMPLETED -> "The restart hook reported that the old process exited.";
            case RESTART_REJECTED -> "The restart hook rejected the request: " + lastRestartResult(context);
            case CHECKS_PASSED ->
                "%s passed %d consecutive health checks since its restart."
                        .formatted(id, context.observations().checksOf(id).successes());
            case IS_READY -> id + " is enabled, synchronized and healthy.";
            case SAFE_TO_STOP ->
                "%s can be stopped safely: %s."
                        .formatted(id, context.replicationStatus().describe());
            case SWITCHED_OVER -> "%s is no longer the primary.".formatted(id);
            case SWITCHOVER_CANCELED ->
                "The switchover was canceled and %s is still the primary; see the journal for the reason."
                        .formatted(id);
            case SERVER_RESTARTED -> "PostgreSQL on %s was restarted.".formatted(id);
            case SERVER_RESTART_ABORTED ->
                "The restart of %s was aborted: %s."
                        .formatted(
                                id,
                                context.restart()
                                        .map(MaintenanceTasks.Restart::detail)
                                        .orElse(""));
            case BECAME_PRIMARY ->
                "%s has become the primary; restart it with \"primary\": \"IN_PLACE\", or switch over first."
                        .formatted(id);
            case IS_REPLICATING ->
                "%s is replicating: %s."
                        .formatted(id, context.replicationStatus().describe());
            case TIMED_OUT_WITHOUT_GATEWAYS ->
                "Cannot verify that %s is drained: no gateway is known after %s. Check holdfast.services.gateways."
                        .formatted(id, format(context.timeout()));
            case TIMED_OUT -> timeoutDetail(context);
        };
    }

    static String startedDetail(NodeStep context) {
        if (context.kind() == StepKind.RESTART && context.restartHook().isEmpty()) {
            return ("Restart %s now, then confirm with `holdfast approve %s`. The cluster has no restart"
                            + " hook, so this step waits up to %s for an operator.")
                    .formatted(context.nodeId(), context.operation().id(), format(context.timeout()));
        }
        if (context.kind() == StepKind.EXTERNAL_RESTART) {
            return "Restart %s now, then confirm within %s with `holdfast approve %s`."
                    .formatted(
                            context.nodeId(),
                            format(context.timeout()),
                            context.operation().id());
        }
        Duration limit = context.kind() == StepKind.AWAIT_IDLE ? context.drainTimeout() : context.timeout();
        return "Waiting up to %s %s.".formatted(format(limit), context.kind().waitDescription());
    }

    private static String timeoutDetail(NodeStep context) {
        NodeId id = context.nodeId();
        String timeout = format(context.timeout());
        return switch (context.kind()) {
            case AWAIT_PEERS -> tooFewPeers(context, timeout);
            case DRAIN ->
                context.hasEnoughPeers() ? adminStateNotStored(context, timeout) : tooFewPeers(context, timeout);
            case MAINTENANCE, ENABLE, WITHDRAW -> adminStateNotStored(context, timeout);
            case AWAIT_IDLE ->
                ("Cannot verify that %s is drained after %s: %s. Repair or remove the gateway, or repeat the"
                                + " operation with force=true.")
                        .formatted(id, timeout, describePendingGateways(context));
            case RESTART, EXTERNAL_RESTART ->
                context.restartHook().isPresent()
                        ? "The restart hook did not report within %s that the old process exited: %s."
                                .formatted(timeout, lastRestartResult(context))
                        : "No confirmation was received within %s that %s was restarted.".formatted(timeout, id);
            case AWAIT_HEALTHY ->
                "%s did not pass %d consecutive health checks within %s of its restart; last failure: %s."
                        .formatted(
                                id,
                                context.healthCheck().rise(),
                                timeout,
                                context.observations()
                                        .checksOf(id)
                                        .lastFailure()
                                        .orElse("none recorded"));
            case AWAIT_TRAFFIC -> describeNoTraffic(context, timeout);
            case AWAIT_STANDBYS ->
                "PostgreSQL on %s could not be stopped safely within %s and was left unchanged: %s."
                        .formatted(id, timeout, context.replicationStatus().describe());
            case SWITCH_OVER ->
                "No other node became the primary within %s: %s; %s."
                        .formatted(timeout, context.replicationStatus().describe(), lastRejection(context));
            case RESTART_SERVER ->
                "The restart request for %s was not accepted within %s: %s."
                        .formatted(id, timeout, lastRejection(context));
            case AWAIT_REPLICATION ->
                "%s did not resume replication within %s of its restart: %s."
                        .formatted(id, timeout, context.replicationStatus().describe());
        };
    }

    private static String tooFewPeers(NodeStep context, String timeout) {
        return "Only %d other nodes were serving traffic after %s (%d required); %s was left unchanged."
                .formatted(context.peersInService(), timeout, context.peersNeeded(), context.nodeId());
    }

    private static String adminStateNotStored(NodeStep context, String timeout) {
        String failure = context.observations().failedCommands().getOrDefault(context.nodeId(), "no response yet");
        return "The admin state change was not stored within %s: %s.".formatted(timeout, failure);
    }

    private static String lastRejection(NodeStep context) {
        return context.observations().failedCommands().getOrDefault(context.nodeId(), "no request was rejected");
    }

    /** Lists every gateway that still has requests or connections to the node, or does not respond. */
    private static GatewayResult resultOf(NodeStep context, String gateway) {
        return context.observations()
                .gateways()
                .getOrDefault(context.nodeId(), Map.of())
                .getOrDefault(gateway, new GatewayResult.Unreachable("not queried yet"));
    }

    private static String describePendingGateways(NodeStep context) {
        List<String> pending = new ArrayList<>();
        for (String gateway : context.snapshot().gateways()) {
            GatewayResult result = resultOf(context, gateway);
            switch (result) {
                case GatewayResult.Unreachable unreachable ->
                    pending.add("%s did not respond (%s)".formatted(gateway, unreachable.reason()));
                case GatewayResult.Responded(var view) -> {
                    if (context.node()
                            .filter(node -> !StepGuard.hasApplied(node, result))
                            .isPresent()) {
                        pending.add("%s still routes by revision %s".formatted(gateway, view.tableRevision()));
                    } else if (!view.drained()) {
                        pending.add("%s has %d".formatted(gateway, view.outstanding() + view.connections()));
                    }
                }
            }
        }
        return String.join("; ", pending);
    }

    private static String drainTimeoutDetail(NodeStep context, String timeout) {
        int requests = 0;
        int connections = 0;
        for (String gateway : context.snapshot().gateways()) {
            if (resultOf(context, gateway) instanceof GatewayResult.Responded(var view)) {
                requests += view.outstanding();
                connections += view.connections();
            }
        }
        String remaining = connections == 0
                ? "%d requests are still in flight and may be interrupted".formatted(requests)
                : requests == 0
                        ? "%d connections are still open".formatted(connections)
                        : "%d requests and %d connections are still active".formatted(requests, connections);
        return "After %s, %s: %s.".formatted(timeout, remaining, describePendingGateways(context));
    }

    private static String describeNoTraffic(NodeStep context, String timeout) {
        Optional<NodeHealth> health = context.clusterSnapshot().healthOf(context.nodeId());
        String phase = context.node()
                .map(node -> node.phase(context.clusterSnapshot().cluster().spec(), health)
                        .name())
                .orElse("deleted");
        String verdict = health.map(known -> known.status() + " (" + known.reason() + ")")
                .orElse("not determined yet");
        return "%s is not receiving traffic after %s: its phase is %s and its health is %s."
                .formatted(context.nodeId(), timeout, phase, verdict);
    }

    static String describeSuccess(NodeOperationRules rules) {
        List<OperationStep> steps = rules.graph().steps();
        if (rules.type() != OperationType.ROLLING_RESTART) {
            return steps.isEmpty()
                    ? "There was nothing to do."
                    : steps.getLast().detail();
        }
        long servers = steps.stream()
                .filter(step -> StepKind.of(step) == StepKind.AWAIT_REPLICATION && step.state() == StepState.SUCCEEDED)
                .count();
        if (servers > 0) {
            return servers == 1
                    ? "The PostgreSQL server was restarted and is replicating."
                    : "%d PostgreSQL servers were restarted one at a time and are replicating.".formatted(servers);
        }
        long restarted = steps.stream()
                .filter(step -> StepKind.of(step) == StepKind.RESTART && step.state() == StepState.SUCCEEDED)
                .count();
        return "%d nodes were restarted one zone at a time and are serving traffic.".formatted(restarted);
    }

    /** Describes the state of each modified node and lists the unmodified nodes. */
    static String describeNodes(NodeOperationRules rules) {
        Map<NodeId, Boolean> touched = new LinkedHashMap<>();
        for (OperationStep step : rules.graph().steps()) {
            boolean modified =
                    !StepKind.isFirstStepOfNode(step) && step.startedAt().isPresent();
            step.node().ifPresent(node -> touched.merge(node, modified, Boolean::logicalOr));
        }
        List<String> sentences = new ArrayList<>();
        List<String> untouched = new ArrayList<>();
        touched.forEach((id, modified) -> {
            if (modified) {
                sentences.add(describeNodes(rules, id));
            } else {
                untouched.add(id.value());
            }
        });
        if (!untouched.isEmpty()) {
            sentences.add("Unchanged: " + String.join(", ", untouched) + ".");
        }
        return String.join(" ", sentences);
    }

    private static String describeNodes(NodeOperationRules rules, NodeId id) {
        Optional<Node> node = rules.node(id);
        if (node.isEmpty()) {
            return id + " was deleted.";
        }
        return switch (node.get().adminState()) {
            case ENABLED -> id + " is ENABLED.";
            case DRAINING, MAINTENANCE ->
                "%s is %s; when it is ready, run `holdfast enable %s`."
                        .formatted(id, node.get().adminState(), id);
        };
    }

    private static String lastRestartResult(NodeStep context) {
        RestartResult result = context.observations()
                .restarts()
                .getOrDefault(context.nodeId(), new RestartResult.Unknown("no response yet"));
        return switch (result) {
            case RestartResult.Completed completed -> "the restart has completed";
            case RestartResult.InProgress inProgress -> "the restart is in progress";
            case RestartResult.Rejected rejected -> rejected.reason();
            case RestartResult.Unknown unknown -> unknown.reason();
        };
    }

    private static String adminState(NodeStep context) {
        return context.node().map(node -> node.adminState().name()).orElse("deleted");
    }

    private static String format(Duration duration) {
        long millis = duration.toMillis();
        return millis % 1000 == 0 ? millis / 1000 + "s" : millis + "ms";
    }
}
