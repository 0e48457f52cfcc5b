package dev.holdfast.failover.hook;

import dev.holdfast.failover.client.HookClientFactory;
import dev.holdfast.failover.client.HookRequest;
import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.platform.lifecycle.StopSignal;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Calls the pending hooks of one cluster, each on its own thread and once per instance of this class. A replica that
 * takes over calls the hooks again if they are still stored as pending. Not thread-safe.
 */
public final class HookDispatcher implements AutoCloseable {

    /**
     * Retries at an interval that is short enough for several attempts within the default timeouts. Hooks have no
     * circuit breaker, because a skipped hook could abort a failover.
     */
    private static final Retry RETRY = Retry.of(
            "failover-hook",
            RetryConfig.<HookRequest.Result>custom()
                    .maxAttempts(Integer.MAX_VALUE)
                    .waitDuration(Duration.ofMillis(250))
                    .retryOnResult(response -> !response.succeeded() && response.retryable())
                    .build());

    /** An overlong retry delay can use up the timeout, and the client does not accept a timeout of zero. */
    private static final Duration MIN_REQUEST_TIMEOUT = Duration.ofMillis(10);

    private final ClusterId cluster;
    private final HookClientFactory clients;
    private final Executor executor;
    private final LongSupplier nanoClock;
    private final Runnable onFinished;
    private final StopSignal closed = new StopSignal();
    private final Set<String> started = new HashSet<>();
    private final Map<String, HookResult> results = new ConcurrentHashMap<>();

    /** Creates a dispatcher that calls {@code onFinished}, which must not block, after each run. */
    public HookDispatcher(
            ClusterId cluster,
            HookClientFactory clients,
            Executor executor,
            LongSupplier nanoClock,
            Runnable onFinished) {
        this.cluster = cluster;
        this.clients = clients;
        this.executor = executor;
        this.nanoClock = nanoClock;
        this.onFinished = onFinished;
    }

    /**
     * Starts the pending runs that have not started, and returns the results of finished runs. A result is returned
     * until its run is no longer pending, so that the caller can retry storing it.
     *
     * @param due the stored pending runs
     */
    public List<HookResult> dispatch(List<HookRun> due, FailoverPolicy policy) {
        Set<String> keys = new HashSet<>();
        List<HookResult> finished = new ArrayList<>();
        for (HookRun run : due) {
            if (run.rejectionReason().isPresent()) {
                continue;
            }
            keys.add(run.key());
            Optional.ofNullable(results.get(run.key())).ifPresent(finished::add);
            if (started.add(run.key())) {
                start(run, policy.hook(run.hook()));
            }
        }
        started.retainAll(keys);
        results.keySet().retainAll(keys);
        return finished;
    }

    private void start(HookRun run, Optional<FailoverHook> hook) {
        if (hook.isEmpty()) {
            recordResult(new HookResult(run, false, 0, Duration.ZERO, "the hook is not declared any longer"));
            return;
        }
        executor.execute(() -> callWithRetries(run, hook.get()));
    }

    private void callWithRetries(HookRun run, FailoverHook hook) {
        HookRequest request = new HookRequest(hook.url(), hook.authorization(), run.key(), requestBody(run));
        long startedAt = nanoClock.getAsLong();
        int attempts = 0;
        HookRequest.Result response;
        // The asynchronous context leaves the wait to this class, so that close() can end it.
        Retry.AsyncContext<HookRequest.Result> retry = RETRY.asyncContext();
        Duration delay;
        do {
            attempts++;
            response = request.send(clients, remainingTimeout(hook, startedAt));
            delay = Duration.ofMillis(retry.onResult(response));
        } while (delay.isPositive()
                && elapsedSince(startedAt).plus(delay).compareTo(hook.timeout()) < 0
                && !closed.await(delay));
        recordResult(new HookResult(run, response.succeeded(), attempts, elapsedSince(startedAt), response.detail()));
    }

    private Duration remainingTimeout(FailoverHook hook, long startedAt) {
        Duration remaining = hook.timeout().minus(elapsedSince(startedAt));
        return remaining.compareTo(MIN_REQUEST_TIMEOUT) < 0 ? MIN_REQUEST_TIMEOUT : remaining;
    }

    private Duration elapsedSince(long instant) {
        return Duration.ofNanos(nanoClock.getAsLong() - instant);
    }

    private void recordResult(HookResult result) {
        results.put(result.run().key(), result);
        onFinished.run();
    }

    private Map<String, Object> requestBody(HookRun run) {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("id", run.failover());
        document.put("hook", run.hook());
        document.put("when", run.when().name());
        document.put("outcome", run.outcome().name());
        document.put("cluster", cluster.value());
        document.put("kind", run.kind().name());
        document.put("epoch", run.epoch());
        document.put("phase", run.phase().name());
        run.from().ifPresent(node -> document.put("from", node.value()));
        run.to().ifPresent(node -> document.put("to", node.value()));
        document.put("reason", run.reason());
        return document;
    }

    /** Stops retries. In-flight calls are allowed to finish. */
    @Override
    public void close() {
        closed.stop();
    }
}
