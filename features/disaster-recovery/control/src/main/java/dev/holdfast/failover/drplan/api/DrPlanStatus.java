package dev.holdfast.failover.drplan.api;

import static dev.holdfast.api.Condition.READY;

import dev.holdfast.api.Condition;
import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.failover.drplan.model.DrPlanReadiness;
import dev.holdfast.failover.drplan.model.RecordedReadiness;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.StateView;
import java.util.List;
import java.util.Optional;

/**
 * The result of the periodic assessment of a DR plan.
 *
 * @param observedVersion the version that has been assessed; absent until the current version has been
 * @param conditions {@code READY}: whether the plan can be expected to meet its objectives. The reason is the worst
 *     status of its checks, or {@code NOT_ASSESSED}
 */
public record DrPlanStatus(Optional<Revision> observedVersion, List<Condition> conditions) {

    private static final DrPlanStatus NOT_ASSESSED = new DrPlanStatus(
            Optional.empty(),
            List.of(new Condition(
                    READY, Condition.Status.UNKNOWN, "NOT_ASSESSED", "This version has not been assessed yet.")));

    static DrPlanStatus of(StateView view, DrPlan plan) {
        // A change to the plan deletes the recorded readiness, so it always belongs to the current version.
        return view.resource(RecordedReadiness.TYPE, plan.id())
                .map(recorded -> new DrPlanStatus(Optional.of(plan.version()), List.of(ready(recorded.readiness()))))
                .orElse(NOT_ASSESSED);
    }

    private static Condition ready(DrPlanReadiness readiness) {
        Condition.Status status = switch (readiness.status()) {
            case READY -> Condition.Status.TRUE;
            case AT_RISK, NOT_READY -> Condition.Status.FALSE;
            case UNKNOWN -> Condition.Status.UNKNOWN;
        };
        String message = "The plan was found %s at %s. %s"
                .formatted(readiness.status(), readiness.assessedAt(), readiness.describeFindings());
        return new Condition(READY, status, readiness.status().name(), message.strip());
    }
}
