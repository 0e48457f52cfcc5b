package dev.holdfast.endtoend;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips tests if Chromium is missing. With {@code CI=true}, they run and fail instead. */
final class ChromiumCondition implements ExecutionCondition {

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (Chromium.find().isPresent()) {
            return ConditionEvaluationResult.enabled("Chromium is installed");
        }
        if ("true".equals(System.getenv("CI"))) {
            return ConditionEvaluationResult.enabled("CI never skips tests");
        }
        System.out.println("SKIPPED " + context.getDisplayName() + ": " + Chromium.MISSING);
        return ConditionEvaluationResult.disabled(Chromium.MISSING);
    }
}
