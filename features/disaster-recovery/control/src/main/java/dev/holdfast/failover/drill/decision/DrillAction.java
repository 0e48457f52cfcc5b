package dev.holdfast.failover.drill.decision;

import dev.holdfast.api.RoutingControlView;
import dev.holdfast.failover.drplan.decision.StepAction;
import dev.holdfast.failover.drplan.model.DrStep;

/** The actions that drills add to those of their plan. */
public sealed interface DrillAction extends StepAction {

    /** Assesses the readiness of one step instead of running it. */
    record Check(DrStep step) implements DrillAction {}

    /** Asks the other services whether a live drill may start. */
    record Preflight() implements DrillAction {}

    /** Adds the counters of all gateways to the {@link ErrorWindow}. */
    record SampleTraffic() implements DrillAction {}

    /** Ends the evacuation that the drill has started in the control's region. */
    record EndEvacuation(RoutingControlView control, boolean immediately) implements DrillAction {}

    record RestoreScale(DrStep.Scale scale, int previous) implements DrillAction {}
}
