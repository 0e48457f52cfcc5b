package dev.holdfast.failover.pooler;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The outcome of blocking calls that ran concurrently with one timeout. Both maps are in the order of the inputs.
 *
 * @param failures the reason for each call that failed or timed out
 */
record ParallelCalls<K, V>(Map<K, V> results, Map<K, String> failures) {

    interface Call<K, V> {
        V apply(K input) throws SQLException, IOException, InterruptedException;
    }

    /** Runs each call on a virtual thread. A late call is interrupted, which closes the socket that it waits for. */
    static <K, V> ParallelCalls<K, V> run(Collection<K> inputs, Duration timeout, Call<K, V> call) {
        ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
        List<K> keys = List.copyOf(inputs);
        ParallelCalls<K, V> calls = new ParallelCalls<>(new LinkedHashMap<>(), new LinkedHashMap<>());
        try {
            List<Future<V>> futures = executor.invokeAll(
                    keys.stream().<Callable<V>>map(key -> () -> call.apply(key)).toList(),
                    timeout.toNanos(),
                    TimeUnit.NANOSECONDS);
            for (int i = 0; i < keys.size(); i++) {
                Future<V> future = futures.get(i);
                switch (future.state()) {
                    case SUCCESS -> calls.results.put(keys.get(i), future.resultNow());
                    case FAILED ->
                        calls.failures.put(
                                keys.get(i),
                                String.valueOf(future.exceptionNow().getMessage()));
                    case CANCELLED, RUNNING ->
                        calls.failures.put(keys.get(i), "timed out after " + timeout.toMillis() + " ms");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            keys.forEach(key -> calls.failures.put(key, "failover-service is stopping"));
        } finally {
            // close() would wait for name lookups, which ignore interrupts.
            executor.shutdownNow();
        }
        return calls;
    }
}
