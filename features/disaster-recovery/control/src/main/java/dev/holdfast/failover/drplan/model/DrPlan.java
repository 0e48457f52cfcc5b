package dev.holdfast.failover.drplan.model;

import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StateView;
import java.util.List;

/**
 * A stored DR plan, including its secrets.
 *
 * @param version the revision of the last change; {@link Revision#NONE} until it is stored
 */
public record DrPlan(DrPlanId id, DrPlanSpec declaration, Revision version) {

    public static final ResourceType<DrPlan> TYPE = ResourceType.of(
            "dr-plan",
            DrPlan.class,
            plan -> List.of(plan.id()),
            DrPlan::version,
            (plan, version) -> new DrPlan(plan.id(), plan.declaration(), version));

    private static final ProblemType NOT_FOUND = ProblemType.of(404, "dr-plan-not-found", "No such DR plan");

    /**
     * Returns the plan.
     *
     * @throws ProblemException with {@code dr-plan-not-found} if it does not exist
     */
    public static DrPlan require(StateView view, DrPlanId id) {
        return view.resource(TYPE, id)
                .orElseThrow(() -> new ProblemException(NOT_FOUND, "DR plan " + id + " does not exist."));
    }
}
