package dev.holdfast.platform.operation.polling;

import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.store.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.client.RestClientException;

/**
 * Runs the blocking calls of one operation in the background. A call that throws is recorded as a {@link Failure}, and
 * can be started again. Calls of {@link #start} must not overlap.
 *
 * @param <K> identifies a call
 */
public final class CallRunner<K> {

    private static final Logger log = LoggerFactory.getLogger(CallRunner.class);

    /**
     * Consecutive calls that have thrown.
     *
     * @param duration from the first to the last of them
     * @param message describes the last error. It omits the text of an unexpected one, which could quote a secret
     * @param unexpected whether the error is a defect, and not a failure of the network or of another process
     */
    public record Failure(Instant since, Duration duration, String message, boolean unexpected) {}

    private final Executor executor;
    private final Set<K> inFlight = ConcurrentHashMap.newKeySet();
    private final Map<K, Instant> startedAt = new ConcurrentHashMap<>();
    private final Map<K, Failure> failures = new ConcurrentHashMap<>();

    public CallRunner(Executor executor) {
        this.executor = executor;
    }

    /**
     * Starts the call, unless it is in flight, is finished, or was started less than {@code interval} ago.
     *
     * @param now the time by the store's clock
     * @param finished asked when no run is in flight, so that it sees the result of the last one
     */
    public void start(K key, Instant now, Duration interval, BooleanSupplier finished, Runnable call) {
        Duration elapsed = Duration.between(startedAt.getOrDefault(key, Instant.EPOCH), now);
        if (elapsed.abs().compareTo(interval) >= 0 && !inFlight.contains(key) && !finished.getAsBoolean()) {
            inFlight.add(key);
            startedAt.put(key, now);
            executor.execute(() -> run(key, now, call));
        }
    }

    /** Returns the failure of the call, unless its last run has returned. A failure of the store does not count. */
    public Optional<Failure> failure(K key) {
        return Optional.ofNullable(failures.get(key));
    }

    private void run(K key, Instant now, Runnable call) {
        try {
            call.run();
            failures.remove(key);
        } catch (RestClientException e) {
            recordFailure(key, now, CallFailures.describe(e), false);
        } catch (StoreException e) {
            log.debug("The call {} is repeated", key, e);
        } catch (RuntimeException e) {
            log.error("Unexpected error in the call {}", key, e);
            recordFailure(key, now, "Unexpected " + e.getClass().getSimpleName() + "; see the service's log.", true);
        } finally {
            inFlight.remove(key);
        }
    }

    private void recordFailure(K key, Instant now, String message, boolean unexpected) {
        Instant since = failure(key).map(Failure::since).orElse(now);
        failures.put(key, new Failure(since, Duration.between(since, now), message, unexpected));
    }
}
