package dev.holdfast.failover.drplan;

import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.drplan.decision.CallResult;
import dev.holdfast.failover.drplan.decision.PlanCall;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.store.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestClientResponseException;

/** Runs the calls of one operation asynchronously, and keeps their results in memory. Thread-safe. */
public final class CallRunner {

    private static final Logger log = LoggerFactory.getLogger(CallRunner.class);

    private final Executor executor;
    private final Duration interval;
    private final Map<PlanCall.Key, CallResult> results = new ConcurrentHashMap<>();

    /** The earliest next start of each call, by the store's clock; {@link Instant#MAX} while it must not start. */
    private final Map<PlanCall.Key, Instant> notBefore = new ConcurrentHashMap<>();

    /**
     * Creates a runner.
     *
     * @param interval the minimum time between the starts of a call that is pending
     */
    public CallRunner(Executor executor, Duration interval) {
        this.executor = executor;
        this.interval = interval;
    }

    public Map<PlanCall.Key, CallResult> results() {
        return Map.copyOf(results);
    }

    /** Starts the call, unless it is in flight, has a final result or ran too recently. Calls must not overlap. */
    public void start(PlanCall call, Instant now, Supplier<CallResult> effect) {
        PlanCall.Key key = call.key();
        if (now.isBefore(notBefore.getOrDefault(key, Instant.MIN))) {
            return;
        }
        notBefore.put(key, Instant.MAX);
        executor.execute(() -> {
            CallResult result = perform(call, effect);
            results.put(key, result);
            if (result.status() == CallResult.Status.PENDING) {
                notBefore.put(key, now.plus(interval));
            }
        });
    }

    private static CallResult perform(PlanCall call, Supplier<CallResult> effect) {
        try {
            return effect.get();
        } catch (RestClientException e) {
            String detail = "The request to region-service failed: " + CallFailures.describe(e);
            boolean rejected = e instanceof RestClientResponseException response
                    && response.getStatusCode().is4xxClientError()
                    && !response.getStatusCode().isSameCodeAs(HttpStatus.TOO_MANY_REQUESTS);
            return rejected ? CallResult.failed(detail) : CallResult.pending(detail);
        } catch (ProblemException e) {
            return CallResult.failed(e.detail());
        } catch (StoreException e) {
            return CallResult.pending("The store failed: " + e.getMessage());
        } catch (RuntimeException e) {
            log.error("The action of step {} failed unexpectedly", call.step(), e);
            return CallResult.failed("Unexpected " + e.getClass().getSimpleName() + "; see the failover-service log.");
        }
    }
}
