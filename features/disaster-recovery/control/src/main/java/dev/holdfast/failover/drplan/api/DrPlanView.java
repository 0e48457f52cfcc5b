package dev.holdfast.failover.drplan.api;

import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.failover.drplan.model.DrPlanId;
import dev.holdfast.failover.drplan.model.DrPlanSpec;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.StateView;

/**
 * A DR plan and its readiness.
 *
 * @param id the ID of the DR plan
 * @param version the revision of the last change, for use in {@code If-Match}
 * @param spec the declaration, which {@code PUT} accepts unchanged; secrets are masked
 * @param status the observed state
 */
public record DrPlanView(DrPlanId id, Revision version, DrPlanSpec spec, DrPlanStatus status) {

    static DrPlanView of(StateView view, DrPlan plan) {
        return new DrPlanView(plan.id(), plan.version(), plan.declaration(), DrPlanStatus.of(view, plan));
    }
}
