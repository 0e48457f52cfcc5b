package dev.holdfast.platform.operation.polling;

import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.operation.StepGraph;
import dev.holdfast.platform.operation.StepHandler;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A step that repeats a call until it has a result. It is skipped as soon as the operation stops, unless it is needed.
 *
 * @param unreachableLimit how long the call may keep failing before the attempt ends
 * @param optional whether a failure or a timeout only skips the step
 * @param needed whether the step must finish although the operation is stopping
 * @param timeoutResult replaces the failure with which an attempt otherwise ends at its deadline
 */
@RecordBuilder
public record PolledStep(
        StepGraph graph,
        OperationStep step,
        StepCalls calls,
        String runningDetail,
        Supplier<Optional<StepResult>> call,
        Duration timeout,
        Duration unreachableLimit,
        int maxAttempts,
        boolean optional,
        boolean needed,
        Optional<String> skipReason,
        Optional<OperationStep> compensation,
        Optional<StepResult> timeoutResult,
        boolean requiresApproval,
        Optional<String> progress,
        Optional<Supplier<OperationDefinition>> child)
        implements StepHandler<StepCall>, PolledStepBuilder.With {

    /** Long enough for an agent to restart. */
    private static final Duration UNREACHABLE_LIMIT = Duration.ofMinutes(2);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    /** Returns a required step with one attempt. */
    public static PolledStep of(
            StepGraph graph,
            OperationStep step,
            StepCalls calls,
            String runningDetail,
            Duration timeout,
            Supplier<Optional<StepResult>> call) {
        return new PolledStep(
                graph,
                step,
                calls,
                runningDetail,
                call,
                timeout,
                UNREACHABLE_LIMIT,
                1,
                false,
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty());
    }

    public static Optional<StepResult> succeeded(String detail) {
        return Optional.of(new StepResult(StepState.SUCCEEDED, detail));
    }

    public static Optional<StepResult> failed(String detail) {
        return Optional.of(new StepResult(StepState.FAILED, detail));
    }

    public static Optional<StepResult> skipped(String detail) {
        return Optional.of(new StepResult(StepState.SKIPPED, detail));
    }

    @Override
    public Optional<StepResult> evaluate() {
        return calls.result(key())
                .or(() -> calls.failure(key())
                        .filter(failure -> failure.duration().compareTo(unreachableLimit) >= 0)
                        .flatMap(failure -> failed("The agent is unreachable: " + failure.message())))
                .map(this::skipIfOptional)
                .or(() -> graph.isStopping() && !needed && !step.compensation()
                        ? skipped("Interrupted because the operation is stopping.")
                        : Optional.empty());
    }

    @Override
    public StepResult onTimeout() {
        String cause = calls.failure(key())
                .map(failure -> " Last error: " + failure.message())
                .orElse("");
        return timeoutResult.orElseGet(() -> skipIfOptional(
                new StepResult(StepState.FAILED, "Timed out after " + timeout.toSeconds() + "s." + cause)));
    }

    @Override
    public Optional<StepCall> action() {
        return Optional.of(new StepCall(key(), call));
    }

    @Override
    public Duration retryDelay() {
        return RETRY_DELAY;
    }

    @Override
    public boolean isNeededWhenStopping() {
        return needed;
    }

    private StepResult skipIfOptional(StepResult result) {
        return optional && result.state() == StepState.FAILED
                ? new StepResult(StepState.SKIPPED, result.detail())
                : result;
    }

    private String key() {
        return step.id() + "/" + step.attempts();
    }
}
