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
 * Several replicas of one service. A call goes to the one that answered last; when it can't be reached or fails, to each
 * of the others in turn, so the call must be one that may be repeated.
 */
public final class Replicas<T> {

    private final Supplier<Map<String, T>> clients;
    private volatile String preferred = "";

    /** @param clients supplies the current replicas by address; read once per call, which fails if there are none */
    public Replicas(Supplier<Map<String, T>> clients) {
        this.clients = clients;
    }

    /** The first answer; when none answers, the last failure. A client error is an answer: the others would say the same. */
    public <R> R call(Function<? super T, ? extends R> call) {
        List<Map.Entry<String, T>> order = new ArrayList<>(clients.get().entrySet());
        int first = order.stream().map(Map.Entry::getKey).toList().indexOf(preferred);
        Collections.rotate(order, -Math.max(first, 0));
        RestClientException failure = new ResourceAccessException("no replica is configured or discovered");
        for (Map.Entry<String, T> replica : order) {
            try {
                R answer = call.apply(replica.getValue());
                preferred = replica.getKey();
                return answer;
            } catch (RestClientException e) {
                if (!isWorthAnotherReplica(e)) {
                    throw e;
                }
                failure = e;
            }
        }
        throw failure;
    }

    private static boolean isWorthAnotherReplica(RestClientException failure) {
        return switch (failure) {
            case ResourceAccessException unreachable -> true;
            case HttpServerErrorException broken -> true;
            case RestClientResponseException answered ->
                answered.getStatusCode().value() == HttpStatus.TOO_MANY_REQUESTS.value();
            default -> true;
        };
    }
}
