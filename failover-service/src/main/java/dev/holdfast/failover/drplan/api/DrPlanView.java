package dev.holdfast.failover.drplan.api;

import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.failover.drplan.model.DrPlanId;
import dev.holdfast.failover.drplan.model.DrPlanReadiness;
import dev.holdfast.failover.drplan.model.DrPlanSpec;
import dev.holdfast.failover.drplan.model.RecordedReadiness;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.StateView;
import java.util.Optional;

/**
 * The API representation of a DR plan.
 *
 * @param id DR plan ID
 * @param declaration declared plan, with masked secrets
 * @param readiness status at the last periodic assessment. Absent until this version has been assessed.
 * @param version revision of the last change to this resource
 */
public record DrPlanView(
        DrPlanId id, DrPlanSpec declaration, Optional<DrPlanReadiness.Status> readiness, Revision version) {

    static DrPlanView of(StateView view, DrPlan plan) {
        return new DrPlanView(
                plan.id(),
                plan.declaration().withMaskedSecrets(),
                view.resource(RecordedReadiness.TYPE, plan.id())
                        .map(recorded -> recorded.readiness().status()),
                plan.version());
    }
}
