package dev.holdfast.endtoend;

import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips tests where the system lets nobody make networks, but not where {@code CI=true}: there they run, and fail. */
final class NetworkNamespaceCondition implements ExecutionCondition {

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if ("true".equals(System.getenv("CI"))) {
            return ConditionEvaluationResult.enabled("CI leaves no test out");
        }
        Optional<String> obstacle = NetworkNamespace.obstacle();
        if (obstacle.isEmpty()) {
            return ConditionEvaluationResult.enabled("networks can be cut");
        }
        System.out.println("SKIPPED " + context.getDisplayName() + ": " + obstacle.get());
        return ConditionEvaluationResult.disabled(obstacle.get());
    }
}
