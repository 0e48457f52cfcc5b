package dev.holdfast.platform.operation.polling;

import dev.holdfast.platform.operation.OperationHandler;
import dev.holdfast.platform.operation.OperationRules;
import dev.holdfast.platform.operation.StepGraph;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.store.StateView;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Handles an operation whose steps are {@link PolledStep}s, and keeps their results in memory. Thread-safe. */
public final class StepCalls implements OperationHandler<StepCall> {

    /** Creates the rules for one decision. */
    public interface RulesFactory {
        OperationRules<StepCall> create(StateView view, StepGraph graph, StepCalls calls);
    }

    private final CallRunner<String> runner;
    private final RulesFactory rules;
    private final Map<String, StepResult> results = new ConcurrentHashMap<>();

    public StepCalls(Executor executor, RulesFactory rules) {
        this.runner = new CallRunner<>(executor);
        this.rules = rules;
    }

    @Override
    public OperationRules<StepCall> observe(StateView view, StepGraph graph) {
        return rules.create(view, graph, this);
    }

    @Override
    public void start(StepCall call, Instant now) {
        String key = call.key();
        Runnable body = () -> call.body().get().ifPresent(result -> results.put(key, result));
        runner.start(key, now, Duration.ZERO, () -> result(key).isPresent(), body);
    }

    Optional<StepResult> result(String key) {
        return Optional.ofNullable(results.get(key))
                .or(() -> failure(key)
                        .filter(CallRunner.Failure::unexpected)
                        .flatMap(error -> PolledStep.failed(error.message())));
    }

    Optional<CallRunner.Failure> failure(String key) {
        return runner.failure(key);
    }
}
