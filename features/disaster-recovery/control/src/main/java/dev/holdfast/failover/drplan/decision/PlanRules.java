package dev.holdfast.failover.drplan.decision;

import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.operation.OperationRules;
import dev.holdfast.platform.operation.StepHandler;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.store.operation.OperationStep;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The rules of the steps that a plan declares, when they are carried out. */
public record PlanRules(RunSnapshot snapshot, Restores restores) implements OperationRules<PlanCall> {

    @Override
    public StepHandler<PlanCall> handler(OperationStep step) {
        return switch (snapshot.run().step(step.id()).kind()) {
            case SWITCHOVER, FAILOVER -> new PromotionStep(snapshot, step);
            case EVACUATION -> new EvacuationStep(snapshot, step);
            case ROUTING_CONTROL -> new RoutingStep(snapshot, step);
            case SCALE -> new ScaleStep(snapshot, step);
            case RESTORE -> new RestoreStep(snapshot, step, restores);
            case HTTP -> new HttpStep(snapshot, step);
            case WAIT -> new WaitStep(snapshot, step);
            case APPROVAL -> new ApprovalStep(snapshot, step);
        };
    }

    @Override
    public String describeSubject() {
        return "Steps that have run are not undone.";
    }

    private static final class EvacuationStep extends DeclaredStep {

        EvacuationStep(RunSnapshot snapshot, OperationStep step) {
            super(snapshot, step);
        }

        @Override
        public Map<String, String> checkpoint() {
            return stored(RoutingStep.PREVIOUS_STATE).isPresent()
                    ? Map.of()
                    : RoutingStep.checkpointOf(RoutingControlState.read(
                            snapshot.view(), declared.control().orElseThrow()));
        }

        @Override
        public Optional<StepResult> evaluate() {
            RoutingControlState previous = RoutingStep.previousSetting(step);
            if (snapshot.run().drill().isPresent() && !previous.equals(RoutingControlState.ON)) {
                return failed("A drill evacuates only a region that has all of its traffic, because a failback"
                        + " restores all of it (its routing control is " + previous + ").");
            }
            Optional<CallResult> result = result(PlanAction.Evacuate.class);
            // Stopping before the first result could leave the request in flight behind a rollback.
            return result.flatMap(known -> known.toStepResult()
                    .or(() -> skipIfStopping("Stopped waiting for the evacuation. " + known.detail())));
        }

        @Override
        public Optional<String> progress() {
            return progressOf(PlanAction.Evacuate.class);
        }

        @Override
        public Optional<PlanCall> action() {
            return call(new PlanAction.Evacuate(declared.evacuation().orElseThrow()));
        }
    }

    private static final class RestoreStep extends DeclaredStep {

        private final Restores restores;

        RestoreStep(RunSnapshot snapshot, OperationStep step, Restores restores) {
            super(snapshot, step);
            this.restores = restores;
            if (snapshot.run().drill().isPresent()) {
                throw new IllegalStateException("a drill must not restore in place (step " + step.id() + ")");
            }
        }

        @Override
        public Optional<StepResult> evaluate() {
            return Optional.empty();
        }

        @Override
        public Optional<Supplier<OperationDefinition>> child() {
            return Optional.of(
                    () -> restores.restore(snapshot.view(), declared.restore().orElseThrow()));
        }
    }

    private static final class HttpStep extends DeclaredStep {

        HttpStep(RunSnapshot snapshot, OperationStep step) {
            super(snapshot, step);
        }

        @Override
        public Optional<String> skipReason() {
            return snapshot.run().drill().isPresent()
                            && declared.http().orElseThrow().skipInDrills()
                    ? Optional.of("Skipped because the step sets skipInDrills.")
                    : Optional.empty();
        }

        @Override
        public Optional<StepResult> evaluate() {
            return result(PlanAction.CallHttp.class)
                    .flatMap(CallResult::toStepResult)
                    .or(() -> skipIfStopping("Stopped waiting for the response; the request may have been received."));
        }

        @Override
        public Optional<PlanCall> action() {
            return call(new PlanAction.CallHttp(declared));
        }
    }

    private static final class WaitStep extends DeclaredStep {

        WaitStep(RunSnapshot snapshot, OperationStep step) {
            super(snapshot, step);
        }

        @Override
        public Optional<StepResult> evaluate() {
            Duration delay = declared.delay().orElseThrow();
            return snapshot.view().now().isBefore(step.startedAt().orElseThrow().plus(delay))
                    ? skipIfStopping("Stopped waiting.")
                    : succeeded("Waited " + Durations.format(delay) + ".");
        }
    }

    private static final class ApprovalStep extends DeclaredStep {

        ApprovalStep(RunSnapshot snapshot, OperationStep step) {
            super(snapshot, step);
        }

        @Override
        public boolean requiresApproval() {
            return true;
        }

        @Override
        public Optional<StepResult> evaluate() {
            return Optional.empty();
        }
    }
}
