package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.operation.OperationJournal;
import dev.holdfast.platform.store.operation.Operation;
import java.util.Optional;

/** Selects the action of a running step. */
final class StepActions {

    private StepActions() {}

    static Optional<Action> of(NodeStep context, Node node) {
        return switch (context.kind()) {
            // Peers may have failed before the admin state could be set; if so, wait for them again.
            case DRAIN ->
                context.hasEnoughPeers() ? setAdminState(context, node, AdminState.DRAINING) : Optional.empty();
            case MAINTENANCE, WITHDRAW -> setAdminState(context, node, AdminState.MAINTENANCE);
            case ENABLE -> setAdminState(context, node, AdminState.ENABLED);
            case AWAIT_IDLE -> Optional.of(new Action.QueryGateways(node.id()));
            case RESTART ->
                context.restartHook()
                        .map(hook -> new Action.CallRestartHook(node.id(), node.cluster(), node.address(), hook));
            case AWAIT_HEALTHY -> {
                HealthCheck check = context.healthCheck();
                yield Optional.of(new Action.CheckNode(node.id(), check.interval(), check.timeout()));
            }
            case SWITCH_OVER -> switchOver(context, node);
            case RESTART_SERVER -> restartServer(context, node);
            case AWAIT_PEERS, AWAIT_TRAFFIC, AWAIT_STANDBYS, EXTERNAL_RESTART, AWAIT_REPLICATION -> Optional.empty();
        };
    }

    /** Returns no action while a switchover is in progress, because the primary record is not stable then. */
    private static Optional<Action> switchOver(NodeStep context, Node node) {
        ReplicationStatus status = context.replicationStatus();
        return status.isStablePrimary(node.id())
                ? Optional.of(new Action.SwitchOver(
                        node.id(),
                        node.cluster(),
                        status.epoch(),
                        context.parameters().force(),
                        reason(context)))
                : Optional.empty();
    }

    private static Optional<Action> restartServer(NodeStep context, Node node) {
        Operation operation = context.operation();
        return Optional.of(node.id())
                .filter(id -> context.restart().isEmpty())
                .map(id -> new Action.RestartServer(
                        id,
                        node.cluster(),
                        context.replicationStatus().epoch(),
                        operation.id().toString(),
                        context.serverRestartTimeout(),
                        context.parameters().force(),
                        reason(context)));
    }

    private static String reason(NodeStep context) {
        Operation operation = context.operation();
        return OperationJournal.displayName(operation) + " " + operation.id()
                + context.parameters().reason().map(given -> ": " + given).orElse("");
    }

    private static Optional<Action> setAdminState(NodeStep context, Node node, AdminState state) {
        return Optional.of(new Action.SetAdminState(
                node.id(), state, node.version(), context.parameters().force(), reason(context)));
    }
}
