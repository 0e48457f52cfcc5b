package dev.holdfast.failover.operation;

import dev.holdfast.failover.operation.OperationDecision.AppliedTransition;
import dev.holdfast.failover.operation.OperationDecision.OperationChanged;
import dev.holdfast.failover.operation.OperationDecision.StepChanged;
import dev.holdfast.model.operation.Operation;
import dev.holdfast.model.operation.OperationState;
import dev.holdfast.model.operation.OperationStep;
import dev.holdfast.model.operation.StepState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.HealthCheck;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides what an operation does next: applies {@link OperationTransitions} until no guard holds, and returns the actions for the
 * running steps. Deciding again on the result with the same inputs changes nothing.
 */
public final class OperationDecider {

    /** A step makes at most two transitions and an operation only a few. More would indicate a cycle in the table. */
    private static final int TRANSITIONS_PER_STEP = 2;

    private static final int TRANSITIONS_PER_OPERATION = 6;

    private final OperationProgress progress;
    private final List<AppliedTransition> applied = new ArrayList<>();

    private OperationDecider(OperationProgress progress) {
        this.progress = progress;
    }

    /**
     * Returns the decision for the snapshot. An operation is unchanged if it is final or its state has no transition
     * for the trigger. An operator's request is only recorded; the next tick, which has the observations, continues
     * from there.
     */
    public static OperationDecision decide(OperationSnapshot snapshot) {
        OperationDecider decider = new OperationDecider(new OperationProgress(snapshot));
        decider.handle(snapshot.trigger().kind());
        return decider.decision();
    }

    private OperationDecision decision() {
        return new OperationDecision(
                progress.operation(), OperationJournal.entries(progress, applied), actions(), applied);
    }

    private void handle(Trigger.Kind trigger) {
        if (progress.state().isFinal()) {
            return;
        }
        if (trigger == Trigger.Kind.TICK) {
            tick();
        } else if (advanceNodes(trigger) || advanceOperation(trigger)) {
            // Update immediately whether the operation still waits for an operator.
            advanceOperation(Trigger.Kind.TICK);
        }
    }

    private void tick() {
        boolean advanced = true;
        while (advanced && !progress.state().isFinal()) {
            advanced = advanceNodes(Trigger.Kind.TICK) || advanceOperation(Trigger.Kind.TICK);
        }
    }

    /**
     * Advances each node as far as possible. A later node can unblock an earlier one, so the caller repeats this until
     * nothing changes.
     */
    private boolean advanceNodes(Trigger.Kind trigger) {
        int before = applied.size();
        for (NodeId node : progress.unfinishedNodes()) {
            while (advanceNode(node, trigger)) {
                if (trigger != Trigger.Kind.TICK) {
                    return true;
                }
            }
        }
        return applied.size() > before;
    }

    private boolean advanceNode(NodeId node, Trigger.Kind trigger) {
        Optional<Integer> index = progress.firstUnfinishedStep(node);
        if (index.isEmpty()) {
            return false;
        }
        StepContext context = new StepContext(progress, progress.step(index.get()));
        for (StepTransition transition : OperationTransitions.TABLE.stepsOf(context.kind())) {
            if (transition.from() == context.step().state()
                    && transition.trigger() == trigger
                    && transition.guard().holds(context)) {
                OperationStep after = applyTransition(context, transition);
                progress.update(index.get(), after);
                CleanupSteps.add(progress, node);
                recordTransition(new StepChanged(transition, context.step(), after));
                return true;
            }
        }
        return false;
    }

    private boolean advanceOperation(Trigger.Kind trigger) {
        for (OperationTransition transition : OperationTransitions.TABLE.operations()) {
            if (transition.from() == progress.state()
                    && transition.trigger() == trigger
                    && transition.guard().holds(progress)) {
                setState(transition.to());
                recordTransition(new OperationChanged(transition, progress.operation()));
                return true;
            }
        }
        return false;
    }

    private void setState(OperationState to) {
        if (to.isFinal()) {
            progress.finish(to, progress.snapshot().now(), OperationMessages.outcome(progress, to));
        } else {
            progress.update(to);
            progress.nodesInProgress().stream().toList().forEach(node -> CleanupSteps.add(progress, node));
        }
    }

    private void recordTransition(AppliedTransition transition) {
        applied.add(transition);
        if (applied.size()
                > TRANSITIONS_PER_OPERATION
                        + TRANSITIONS_PER_STEP * progress.steps().size()) {
            throw new IllegalStateException("cycle in the transition table at " + transition);
        }
    }

    private static OperationStep applyTransition(StepContext context, StepTransition transition) {
        OperationStep step = context.step();
        boolean starts = transition.to() == StepState.RUNNING;
        return new OperationStep(
                step.kind(),
                step.node(),
                transition.to(),
                starts ? Optional.of(context.snapshot().now()) : step.startedAt(),
                starts ? Optional.empty() : Optional.of(context.snapshot().now()),
                OperationMessages.stepDetail(transition, context));
    }

    private List<Action> actions() {
        List<Action> actions = new ArrayList<>();
        if (!progress.state().isFinal()) {
            for (NodeId id : progress.nodesInProgress()) {
                progress.firstUnfinishedStep(id)
                        .map(index -> new StepContext(progress, progress.step(index)))
                        .filter(context -> context.step().state() == StepState.RUNNING)
                        .flatMap(context -> context.node().flatMap(node -> action(context, node)))
                        .ifPresent(actions::add);
            }
        }
        return actions;
    }

    private static Optional<Action> action(StepContext context, Node node) {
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
            case AWAIT_PEERS, AWAIT_TRAFFIC, AWAIT_STANDBYS, AWAIT_REPLICATION -> Optional.empty();
        };
    }

    /** Returns no action while a switchover is in progress, because the primary record is not stable then. */
    private static Optional<Action> switchOver(StepContext context, Node node) {
        ReplicationStatus replicationStatus = context.replicationStatus();
        return Optional.of(node.id())
                .filter(replicationStatus::isStablePrimary)
                .map(id -> new Action.SwitchOver(id, node.cluster(), replicationStatus.epoch(), reason(context)));
    }

    private static Optional<Action> restartServer(StepContext context, Node node) {
        Operation operation = context.snapshot().operation();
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

    private static String reason(StepContext context) {
        Operation operation = context.snapshot().operation();
        return OperationMessages.displayName(operation.type()) + " " + operation.id()
                + context.parameters().reason().map(given -> ": " + given).orElse("");
    }

    private static Optional<Action> setAdminState(StepContext context, Node node, AdminState state) {
        return Optional.of(new Action.SetAdminState(
                node.id(), state, node.version(), context.parameters().force(), reason(context)));
    }
}
