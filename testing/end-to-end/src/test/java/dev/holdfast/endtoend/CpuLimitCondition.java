package dev.holdfast.endtoend;

import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips tests if control groups cannot be created. With {@code CI=true}, they run and fail instead. */
final class CpuLimitCondition implements ExecutionCondition {

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if ("true".equals(System.getenv("CI"))) {
            return ConditionEvaluationResult.enabled("CI never skips tests");
        }
        Optional<String> reason = CpuLimit.unavailableReason();
        if (reason.isEmpty()) {
            return ConditionEvaluationResult.enabled("control groups are available");
        }
        System.out.println("SKIPPED " + context.getDisplayName() + ": " + reason.get());
        return ConditionEvaluationResult.disabled(reason.get());
    }
}
