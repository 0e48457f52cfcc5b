package dev.holdfast.platform.client;

import static java.util.Objects.requireNonNull;

import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.http.HttpStatus;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestClientResponseException;

/**
 * Calls the replicas of one service. A call goes to the replica that responded last. If that replica is unreachable or
 * fails, the others are tried in turn, each once, so the call must be idempotent. {@link ReplicaSelector} orders them.
 */
public final class ServiceReplicas<T> {

    private final Supplier<Map<String, T>> clients;
    private final ReplicaSelector<String> selector;
    private volatile String preferred = "";

    /**
     * Creates a client for a changing set of replicas.
     *
     * @param clients supplies the current replicas by address; read once per call, which fails if there are none
     */
    public ServiceReplicas(Supplier<Map<String, T>> clients, ReplicaSelector<String> selector) {
        this.clients = clients;
        this.selector = selector;
    }

    /** Returns a selector that avoids a failed replica for 5 s. */
    public static ReplicaSelector<String> newSelector(String client, MeterRegistry meters) {
        return new ReplicaSelector<>(client, Duration.ofSeconds(5), System::nanoTime, meters);
    }

    /**
     * Returns the first successful response. Client errors other than 429 are not retried, because other replicas would
     * return the same error.
     *
     * @throws RestClientException the last failure if no replica succeeds, or a {@link ResourceAccessException} if
     *     there is no replica
     */
    public <R> R call(Function<? super T, ? extends R> call) {
        Map<String, T> replicas = clients.get();
        if (replicas.isEmpty()) {
            throw new ResourceAccessException("no replica is configured or discovered");
        }
        List<String> addresses = List.copyOf(replicas.keySet());
        Iterator<String> order = selector.attemptOrder(addresses, Math.max(addresses.indexOf(preferred), 0))
                .iterator();
        RetryConfig oncePerReplica = RetryConfig.custom()
                .maxAttempts(addresses.size())
                .waitDuration(Duration.ZERO)
                .retryOnException(ServiceReplicas::shouldRetry)
                .build();
        return Retry.of("replicas", oncePerReplica).executeSupplier(() -> {
            String address = order.next();
            long startedAt = selector.nanoTime();
            try {
                R response = call.apply(requireNonNull(replicas.get(address)));
                selector.recordResponse(address, startedAt);
                preferred = address;
                return response;
            } catch (RuntimeException e) {
                if (shouldRetry(e)) {
                    selector.recordFailure(address, startedAt, e);
                } else {
                    selector.recordCancellation(address);
                }
                throw e;
            }
        });
    }

    private static boolean shouldRetry(Throwable failure) {
        return failure instanceof RestClientResponseException response
                ? response.getStatusCode().is5xxServerError()
                        || response.getStatusCode().isSameCodeAs(HttpStatus.TOO_MANY_REQUESTS)
                : failure instanceof RestClientException;
    }
}
