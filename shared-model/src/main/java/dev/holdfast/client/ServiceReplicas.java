package dev.holdfast.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.http.HttpStatus;
import org.springframework.web.client.HttpServerErrorException;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestClientResponseException;

/**
 * Calls the replicas of one service. A call goes to the replica that responded last. If that replica is unreachable or
 * fails, the others are tried in turn, so the call must be idempotent.
 */
public final class ServiceReplicas<T> {

    private final Supplier<Map<String, T>> clients;
    private volatile String preferred = "";

    /**
     * Creates a client for a changing set of replicas.
     *
     * @param clients supplies the current replicas by address; read once per call, which fails if there are none
     */
    public ServiceReplicas(Supplier<Map<String, T>> clients) {
        this.clients = clients;
    }

    /**
     * Returns the first successful response, or throws the last failure. Client errors other than 429 are not retried,
     * because other replicas would return the same error.
     */
    public <R> R call(Function<? super T, ? extends R> call) {
        List<Map.Entry<String, T>> candidates = new ArrayList<>(clients.get().entrySet());
        int first = candidates.stream().map(Map.Entry::getKey).toList().indexOf(preferred);
        Collections.rotate(candidates, -Math.max(first, 0));
        RestClientException failure = new ResourceAccessException("no replica is configured or discovered");
        for (Map.Entry<String, T> replica : candidates) {
            try {
                R response = call.apply(replica.getValue());
                preferred = replica.getKey();
                return response;
            } catch (RestClientException e) {
                if (!shouldRetry(e)) {
                    throw e;
                }
                failure = e;
            }
        }
        throw failure;
    }

    private static boolean shouldRetry(RestClientException failure) {
        return switch (failure) {
            case ResourceAccessException unreachable -> true;
            case HttpServerErrorException serverError -> true;
            case RestClientResponseException response ->
                response.getStatusCode().value() == HttpStatus.TOO_MANY_REQUESTS.value();
            default -> true;
        };
    }
}
