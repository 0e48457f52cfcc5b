package dev.holdfast.failover.drplan.decision;

import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.routing.RoutingControlId;

/** The actions of the steps of a plan. */
public sealed interface PlanAction extends StepAction {

    /** Requests a switchover or failover. The epoch of the request prevents a second one. */
    record Promote(ClusterId cluster, OperatorRequest request) implements PlanAction {}

    /** Sets a routing control, unless it has changed since {@code expected}. */
    record SetControl(RoutingControlId control, RoutingControlState setting, Revision expected) implements PlanAction {}

    /** Starts an evacuation unless one is in progress in the region, and reports its progress. */
    record Evacuate(DrStep.Evacuation evacuation) implements PlanAction {}

    /** Reads the declared instance count as the value of the result. */
    record ReadScale(DrStep.Scale scale) implements PlanAction {}

    record SetScale(DrStep.Scale scale) implements PlanAction {}

    /** Sends the request of an HTTP step, with the secret that the stored plan has for it. */
    record CallHttp(DrStep step) implements PlanAction {}
}
