package dev.holdfast.platform.operation.polling;

import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.operation.OperationHandler;
import dev.holdfast.platform.operation.OperationRules;
import dev.holdfast.platform.operation.StepGraph;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreException;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.client.RestClientException;

/** Runs the calls of one operation in the background, and keeps their results in memory. Thread-safe. */
public final class StepCalls implements OperationHandler<StepCall> {

    private static final Logger log = LoggerFactory.getLogger(StepCalls.class);

    /**
     * Consecutive calls that got no response.
     *
     * @param duration from the first to the last of them
     */
    record Failure(Instant since, Duration duration, String message) {}

    /** Creates the rules for one decision. */
    public interface RulesFactory {
        OperationRules<StepCall> create(StateView view, StepGraph graph, StepCalls calls);
    }

    private final Executor executor;
    private final RulesFactory rules;
    private final Set<String> inFlight = ConcurrentHashMap.newKeySet();
    private final Map<String, StepResult> results = new ConcurrentHashMap<>();
    private final Map<String, Failure> failures = new ConcurrentHashMap<>();

    public StepCalls(Executor executor, RulesFactory rules) {
        this.executor = executor;
        this.rules = rules;
    }

    @Override
    public OperationRules<StepCall> observe(StateView view, StepGraph graph) {
        return rules.create(view, graph, this);
    }

    @Override
    public void start(StepCall call, Instant now) {
        if (!results.containsKey(call.key()) && inFlight.add(call.key())) {
            executor.execute(() -> run(call, now));
        }
    }

    private void run(StepCall call, Instant now) {
        try {
            call.body().get().ifPresent(result -> results.putIfAbsent(call.key(), result));
            failures.remove(call.key());
        } catch (RestClientException e) {
            Instant since = failure(call.key()).map(Failure::since).orElse(now);
            failures.put(call.key(), new Failure(since, Duration.between(since, now), CallFailures.describe(e)));
        } catch (StoreException e) {
            log.debug("Step {} is repeated", call.key(), e);
        } catch (RuntimeException e) {
            log.error("Unexpected error in step {}", call.key(), e);
            results.putIfAbsent(call.key(), new StepResult(StepState.FAILED, "Unexpected error: " + e));
        } finally {
            inFlight.remove(call.key());
        }
    }

    Optional<StepResult> result(String key) {
        return Optional.ofNullable(results.get(key));
    }

    Optional<Failure> failure(String key) {
        return Optional.ofNullable(failures.get(key));
    }
}
