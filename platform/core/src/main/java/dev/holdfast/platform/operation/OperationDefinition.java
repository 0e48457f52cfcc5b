package dev.holdfast.platform.operation;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.OperationSubject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An operation that has not started. The constructor moves each step behind its dependencies and otherwise keeps the
 * order. It throws a {@link ProblemException} for a duplicate step ID, an unknown dependency or a cycle.
 *
 * @param locks acquired together at the start and held until the end. A child cannot acquire its parent's locks.
 */
public record OperationDefinition(
        String type,
        OperationSubject subject,
        List<String> locks,
        Map<String, Object> parameters,
        List<OperationStep> steps) {

    public OperationDefinition {
        locks = List.copyOf(locks);
        parameters = Map.copyOf(parameters);
        steps = inDependencyOrder(steps);
    }

    /** Sorts and validates steps as the constructor does. */
    public static List<OperationStep> inDependencyOrder(List<OperationStep> steps) {
        Map<String, OperationStep> byId = new HashMap<>();
        for (OperationStep step : steps) {
            if (byId.put(step.id(), step) != null) {
                throw invalid("the ID " + step.id() + " is used twice; rename one of the steps");
            }
        }
        Map<String, OperationStep> sorted = new LinkedHashMap<>();
        steps.forEach(step -> visit(step, byId, new ArrayList<>(), sorted));
        return List.copyOf(sorted.values());
    }

    private static void visit(
            OperationStep step, Map<String, OperationStep> byId, List<String> path, Map<String, OperationStep> sorted) {
        if (sorted.containsKey(step.id())) {
            return;
        }
        int earlier = path.indexOf(step.id());
        path.add(step.id());
        if (earlier >= 0) {
            String cycle = String.join(" -> ", path.subList(earlier, path.size()));
            throw invalid("the dependencies form a cycle (" + cycle + "); remove one of them");
        }
        for (String id : step.dependsOn()) {
            OperationStep dependency = byId.get(id);
            if (dependency == null) {
                throw invalid(step.id() + " depends on the unknown step " + id + "; add it or remove the dependency");
            }
            visit(dependency, byId, path, sorted);
        }
        path.removeLast();
        sorted.put(step.id(), step);
    }

    private static ProblemException invalid(String message) {
        return ProblemException.ofField(ProblemCode.VALIDATION_FAILED, "steps", message);
    }

    /** Returns the lock of operations that change the cluster's nodes. It also excludes switchovers by operators. */
    public static List<String> nodeLocks(ClusterId cluster) {
        return List.of("nodes/" + cluster);
    }
}
