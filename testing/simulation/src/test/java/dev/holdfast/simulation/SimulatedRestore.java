package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.CutoverPlanner;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState.TimelineStart;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.simulation.SimulatedNode.Row;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A restore in place, with the steps of {@code RestoreCutover}. Its current step is in the store. Every controller runs
 * that step, as one that has lost its lease does, and may crash or stall at any point.
 */
final class SimulatedRestore {

    /** A recovered database: a part of the cluster's history, continued on a new timeline. */
    record StagedData(String restore, List<Row> wal, List<TimelineStart> history) {}

    private enum Step {
        RECOVER,
        SUSPEND,
        FENCE,
        INSTALL,
        ADOPT,
        RESUME,
        ENDED
    }

    private static final String ACTOR = "failover-service";
    private static final String TARGET = "an earlier row";

    private final SimulationWorld world;
    private final String id;
    private final SimulatedNode node;
    private final int reservedTimeline;
    private final boolean resumable;
    private final StagedData data;
    private final Set<SimulatedNode> fenced = new HashSet<>();
    private Step step = Step.RECOVER;

    SimulatedRestore(SimulationWorld world, String id, SimulatedNode node) {
        PrimaryRecord record = world.store.record();
        this.world = world;
        this.id = id;
        this.node = node;
        this.reservedTimeline = record.primaryState().highestTimeline();
        this.resumable = !world.store.isBlockedBy(Rejection.Code.RESTORE_IN_PROGRESS);
        this.data = world.node(record.primaryState().primary()).recover(id, reservedTimeline + 1);
        world.trace.log(() -> id + " recovers " + data.wal().size() + " rows on " + node.name);
        world.scheduler.after(world.random.nextInt(300), () -> advance(Step.RECOVER, Step.SUSPEND));
    }

    boolean hasEnded() {
        return step == Step.ENDED;
    }

    /** Fails or cancels the restore. Once it has started to install its data, the cluster stays down. */
    void abort() {
        switch (step) {
            case SUSPEND, FENCE -> advance(step, resumable ? Step.RESUME : Step.ENDED);
            case RECOVER, INSTALL, ADOPT -> advance(step, Step.ENDED);
            case RESUME, ENDED -> {}
        }
    }

    /** Runs the current step once. */
    void runOn(SimulatedController controller) {
        PrimaryRecord record = world.store.record();
        switch (step) {
            case SUSPEND -> inStep(controller, Step.SUSPEND, () -> suspend(controller));
            case FENCE -> CutoverPlanner.fenceToken(record, id).ifPresent(token -> fence(controller, token));
            case INSTALL -> install(controller, () -> advance(Step.INSTALL, Step.ADOPT));
            case ADOPT -> {
                install(
                        controller,
                        () -> inStep(
                                controller,
                                Step.ADOPT,
                                () -> controller.submit(
                                        new OperatorRequest.CompleteCutover(epoch(), ACTOR, id, TARGET, node.id))));
                if (CutoverPlanner.installToken(record, id).isEmpty()) {
                    advance(Step.ADOPT, Step.ENDED);
                }
            }
            case RESUME ->
                inStep(controller, Step.RESUME, () -> {
                    controller.submit(new OperatorRequest.CancelCutover(epoch(), ACTOR, id));
                    inStep(controller, Step.RESUME, this::endWithOldData);
                });
            case RECOVER, ENDED -> {}
        }
    }

    private void suspend(SimulatedController controller) {
        if (CutoverPlanner.installToken(world.store.record(), id).isPresent()) {
            advance(Step.SUSPEND, Step.FENCE);
            return;
        }
        controller
                .submit(new OperatorRequest.BeginCutover(epoch(), ACTOR, id, TARGET, reservedTimeline))
                .map(Rejection::code)
                .filter(code ->
                        code != Rejection.Code.OPERATION_IN_PROGRESS && code != Rejection.Code.AGENT_UNREACHABLE)
                .ifPresent(_ -> abort());
    }

    private void fence(SimulatedController controller, FencingToken token) {
        SimulatedNode primary = world.node(world.store.record().primaryState().primary());
        for (SimulatedNode next : fenced.contains(primary) ? world.nodes : List.of(primary)) {
            controller.call(next, () -> next.fenceForRestore(token), () -> {
                fenced.add(next);
                if (fenced.size() == world.nodes.size()) {
                    advance(Step.FENCE, Step.INSTALL);
                }
            });
        }
    }

    private void install(SimulatedController controller, Runnable onDone) {
        CutoverPlanner.installToken(world.store.record(), id)
                .ifPresent(token -> controller.call(node, () -> node.install(token, data), onDone));
    }

    private void endWithOldData() {
        if (world.store.isBlockedBy(Rejection.Code.RESTORE_IN_PROGRESS)) {
            throw new InvariantViolation(id + " was canceled, but still blocks failover");
        }
        advance(Step.RESUME, Step.ENDED);
    }

    /** Runs a transaction that has no effect if the step has ended in the meantime. */
    private void inStep(SimulatedController controller, Step expected, Runnable work) {
        controller.inTransaction(() -> {
            if (step == expected) {
                work.run();
            }
        });
    }

    private void advance(Step from, Step to) {
        if (step == from) {
            world.trace.log(() -> id + " goes from " + from + " to " + to);
            step = to;
        }
    }

    /** Ends the restore without another step, because the store was lost. */
    void lose() {
        advance(step, Step.ENDED);
    }

    private long epoch() {
        return world.store.record().fencingToken().epoch();
    }
}
