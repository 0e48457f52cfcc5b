package dev.holdfast.failover.drplan.decision;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.secret.SecretFields;
import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.failover.drplan.model.DrPlanId;
import dev.holdfast.failover.drplan.model.DrPlanSpec;
import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.failover.drplan.model.DrillMode;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.operation.Operations;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.OperationSubject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * The parameters of an operation that executes or drills a plan.
 *
 * @param declaration the plan when the operation started, with masked secrets
 * @param drill empty for a real execution
 */
public record PlanRun(
        DrPlanId plan,
        Revision planVersion,
        DrPlanSpec declaration,
        Optional<DrillMode> drill,
        Optional<String> reason) {

    /** The operation type of a real execution. */
    public static final String EXECUTION = "DR_PLAN";

    /** Held by the one live drill that may run. */
    public static final String LIVE_DRILL_LOCK = "live-drill";

    private static final JsonMapper JSON = HoldfastJson.tolerantMapper();

    public static PlanRun of(DrPlan plan, Optional<DrillMode> drill, Optional<String> reason) {
        return new PlanRun(
                plan.id(), plan.version(), SecretFields.map(plan.declaration(), _ -> Secret.MASK), drill, reason);
    }

    public static PlanRun of(Operation operation) {
        return JSON.convertValue(operation.parameters(), PlanRun.class);
    }

    /** Returns the lock of executions and live drills. They read the plan's secrets, so it cannot change meanwhile. */
    public static String lock(DrPlanId plan) {
        return "dr-plan/" + plan;
    }

    /**
     * Plans a real execution.
     *
     * @throws dev.holdfast.api.problem.ProblemException with {@code operation-in-progress} while a live drill runs,
     *     because its rollback could revert this plan's changes
     */
    public static OperationDefinition defineExecution(StateView view, DrPlan plan, Optional<String> reason) {
        Operations.requireUnlocked(view, List.of(LIVE_DRILL_LOCK));
        return of(plan, Optional.empty(), reason)
                .define(EXECUTION, List.of(lock(plan.id())), orderedSteps(plan.declaration()));
    }

    /**
     * Returns the plan's steps, each after its dependencies.
     *
     * @throws dev.holdfast.api.problem.ProblemException with {@code validation-failed} if the dependencies form a cycle
     */
    public static List<OperationStep> orderedSteps(DrPlanSpec plan) {
        return OperationDefinition.inDependencyOrder(plan.steps().stream()
                .map(step -> OperationStep.pending(
                        step.id(), step.kind().field(), Optional.empty(), Map.of(), plan.dependenciesOf(step)))
                .toList());
    }

    public OperationDefinition define(String type, List<String> locks, List<OperationStep> steps) {
        OperationSubject subject = new OperationSubject(DrPlan.TYPE.kind(), plan.value(), Optional.empty());
        return new OperationDefinition(
                type, subject, locks, JSON.convertValue(this, new TypeReference<Map<String, Object>>() {}), steps);
    }

    /** Returns the declaration of a step of the plan. */
    public DrStep step(String id) {
        return declaration.step(id).orElseThrow(() -> new IllegalArgumentException("unknown step " + id));
    }
}
