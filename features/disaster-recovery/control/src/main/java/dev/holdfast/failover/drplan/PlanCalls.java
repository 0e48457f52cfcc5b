package dev.holdfast.failover.drplan;

import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.drplan.decision.CallResult;
import dev.holdfast.failover.drplan.decision.PlanCall;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.operation.polling.CallRunner;
import dev.holdfast.platform.store.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.springframework.web.client.HttpClientErrorException;

/** Keeps the results of the calls of one execution or drill in memory. Thread-safe. */
public final class PlanCalls {

    private static final String REQUEST_FAILED = "The request to region-service failed: ";

    private final CallRunner<PlanCall.Key> runner;
    private final Duration interval;
    private final Set<PlanCall.Key> started = ConcurrentHashMap.newKeySet();
    private final Map<PlanCall.Key, CallResult> results = new ConcurrentHashMap<>();

    /**
     * Creates an instance without results.
     *
     * @param interval the minimum time between the starts of a call that is pending
     */
    public PlanCalls(Executor executor, Duration interval) {
        this.runner = new CallRunner<>(executor);
        this.interval = interval;
    }

    public Map<PlanCall.Key, CallResult> results() {
        Map<PlanCall.Key, CallResult> all = new HashMap<>();
        started.forEach(key -> result(key).ifPresent(result -> all.put(key, result)));
        return all;
    }

    /** Starts the call, unless it is in flight, has a final result or ran too recently. Calls must not overlap. */
    public void start(PlanCall call, Instant now, Supplier<CallResult> effect) {
        started.add(call.key());
        PlanCall.Key key = call.key();
        BooleanSupplier finished =
                () -> result(key).flatMap(CallResult::toStepResult).isPresent();
        runner.start(key, now, interval, finished, () -> results.put(key, perform(effect)));
    }

    private Optional<CallResult> result(PlanCall.Key key) {
        return runner.failure(key)
                .map(failure -> failure.unexpected()
                        ? CallResult.failed(failure.message())
                        : CallResult.pending(REQUEST_FAILED + failure.message()))
                .or(() -> Optional.ofNullable(results.get(key)));
    }

    /** Turns a rejection into a final result, and shows a failure of the store in the step. */
    private static CallResult perform(Supplier<CallResult> effect) {
        try {
            return effect.get();
        } catch (HttpClientErrorException.TooManyRequests e) {
            throw e;
        } catch (HttpClientErrorException e) {
            return CallResult.failed(REQUEST_FAILED + CallFailures.describe(e));
        } catch (ProblemException e) {
            return CallResult.failed(e.detail());
        } catch (StoreException e) {
            return CallResult.pending("The store failed: " + e.getMessage());
        }
    }
}
