package dev.holdfast.failover.drill;

import dev.holdfast.failover.drill.decision.DrillAction;
import dev.holdfast.failover.drill.decision.DrillReporter;
import dev.holdfast.failover.drill.decision.DrillRules;
import dev.holdfast.failover.drill.decision.ErrorWindow;
import dev.holdfast.failover.drplan.PlanCalls;
import dev.holdfast.failover.drplan.RegionCommands;
import dev.holdfast.failover.drplan.decision.CallResult;
import dev.holdfast.failover.drplan.decision.PlanAction;
import dev.holdfast.failover.drplan.decision.PlanCall;
import dev.holdfast.failover.drplan.decision.PlanRun;
import dev.holdfast.failover.drplan.decision.Restores;
import dev.holdfast.failover.drplan.decision.RunSnapshot;
import dev.holdfast.platform.operation.OperationHandler;
import dev.holdfast.platform.operation.OperationRules;
import dev.holdfast.platform.operation.StepGraph;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.Operation;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Connects one drill to the operation engine, and stores its report when it ends. */
public final class DrillHandler implements OperationHandler<PlanCall> {

    private final Operation operation;
    private final PlanRun run;
    private final DrillActions actions;
    private final Restores restores;
    private final PlanCalls calls;
    private final AtomicReference<ErrorWindow> errors = new AtomicReference<>(ErrorWindow.EMPTY);
    private volatile @Nullable Instant samplingSince;

    public DrillHandler(Operation operation, DrillActions actions, Restores restores, PlanCalls calls) {
        this.operation = operation;
        this.run = PlanRun.of(operation);
        this.actions = actions;
        this.restores = restores;
        this.calls = calls;
    }

    @Override
    public OperationRules<PlanCall> observe(StateView view, StepGraph graph) {
        return new DrillRules(
                new RunSnapshot(view, graph, run, calls.results()),
                restores,
                Objects.requireNonNull(errors.get()),
                Objects.requireNonNullElse(samplingSince, view.now()));
    }

    @Override
    public void start(PlanCall call, Instant now) {
        if (call.action() instanceof DrillAction.SampleTraffic && samplingSince == null) {
            samplingSince = now;
        }
        calls.start(
                call,
                now,
                () -> call.action() instanceof DrillAction action
                        ? perform(call.step(), action, now)
                        : actions.plans().perform(operation, run, call.step(), (PlanAction) call.action()));
    }

    private CallResult perform(String step, DrillAction action, Instant now) {
        RegionCommands region = actions.plans().regionCommands(operation, run, step);
        return switch (action) {
            case DrillAction.Check check -> actions.check(run.declaration(), check.step());
            case DrillAction.Preflight _ ->
                actions.preflight(
                        run.declaration(), () -> sample(actions.plans().store().read(StateView::now)));
            case DrillAction.SampleTraffic _ ->
                CallResult.pending(String.join("; ", sample(now).failures()));
            case DrillAction.EndEvacuation end -> region.endEvacuation(end.control(), end.immediately());
            case DrillAction.RestoreScale restore -> region.restoreScale(restore.scale(), restore.previous());
        };
    }

    private DrillActions.Sample sample(Instant now) {
        DrillActions.Sample sample = actions.sampleTraffic();
        errors.updateAndGet(
                window -> window.with(now, sample.reports(), sample.failures().isEmpty()));
        return sample;
    }

    @Override
    public void onEnd(StateChange change, Operation ended) {
        DrillReports.store(change, DrillReporter.report(ended));
    }
}
