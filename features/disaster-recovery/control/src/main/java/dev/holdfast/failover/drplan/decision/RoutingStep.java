package dev.holdfast.failover.drplan.decision;

import dev.holdfast.api.RoutingControlView;
import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.store.operation.OperationStep;
import java.util.Map;
import java.util.Optional;

/** Sets a routing control, after it has stored the setting and version that it replaces. */
public final class RoutingStep extends DeclaredStep {

    static final String PREVIOUS_STATE = "previousState";
    private static final String PREVIOUS_SHARE = "previousShare";
    private static final String PREVIOUS_VERSION = "previousVersion";

    private final DrStep.Routing routing;

    RoutingStep(RunSnapshot snapshot, OperationStep step) {
        super(snapshot, step);
        this.routing = declared.routingControl().orElseThrow();
    }

    /** Returns the setting that a routing control or evacuation step found when it started. */
    public static RoutingControlState previousSetting(OperationStep step) {
        return new RoutingControlState(
                ControlState.valueOf(stored(step, PREVIOUS_STATE).orElseThrow()),
                Integer.parseInt(stored(step, PREVIOUS_SHARE).orElseThrow()));
    }

    static Map<String, String> checkpointOf(RoutingControlView control) {
        return Map.of(
                PREVIOUS_STATE, control.state().name(),
                PREVIOUS_SHARE, Integer.toString(control.share()),
                PREVIOUS_VERSION, Long.toString(control.version().value()));
    }

    @Override
    public Map<String, String> checkpoint() {
        return stored(PREVIOUS_STATE).isPresent() ? Map.of() : checkpointOf(current());
    }

    private RoutingControlView current() {
        return RoutingControlState.read(snapshot.view(), routing.control());
    }

    private boolean isApplied() {
        return RoutingControlState.of(current()).equals(RoutingControlState.of(routing));
    }

    /** Does not stop early, so that its request is not in flight when a drill restores the control. */
    @Override
    public Optional<StepResult> evaluate() {
        return isApplied()
                ? succeeded("Routing control %s is %s; it was %s."
                        .formatted(routing.control(), RoutingControlState.of(routing), previousSetting(step)))
                : result(PlanAction.SetControl.class).flatMap(CallResult::toStepResult);
    }

    @Override
    public Optional<PlanCall> action() {
        Revision expected = new Revision(Long.parseLong(stored(PREVIOUS_VERSION).orElseThrow()));
        return call(new PlanAction.SetControl(routing.control(), RoutingControlState.of(routing), expected));
    }
}
