package dev.holdfast.gateway.control.apiproxy;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.platform.client.ReplicaSelector;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;

/**
 * Tries the replicas of a service in turn, each at most once, until one responds. A request is retried only if its
 * method is safe or it was never sent. A 503 counts as a failure, because the cause can be local to the replica, such
 * as a missing encryption key or a partition from the store. Any other response ends the attempts. Thread-safe.
 */
final class ReplicaAttempts {

    /**
     * A request that any replica can serve.
     *
     * @param target the encoded path and query
     * @param send sends the request to a URL
     * @param isUnavailable tests whether a response has the status 503
     */
    record Request<T>(HttpMethod method, String target, Function<URI, Mono<T>> send, Predicate<T> isUnavailable) {}

    private static final Logger log = LoggerFactory.getLogger(ReplicaAttempts.class);

    private static final Set<HttpMethod> SAFE_METHODS = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

    private final UpstreamService upstream;
    private final Supplier<List<URI>> addresses;
    private final ReplicaSelector<URI> selector;
    private final Duration perTryTimeout;
    private final AtomicInteger roundRobin = new AtomicInteger();

    ReplicaAttempts(
            UpstreamService upstream,
            Supplier<List<URI>> addresses,
            ReplicaSelector<URI> selector,
            Duration perTryTimeout) {
        this.upstream = upstream;
        this.addresses = addresses;
        this.selector = selector;
        this.perTryTimeout = perTryTimeout;
    }

    /** Emits the response, or a {@link ProblemException} if no replica responds. The last attempt has no timeout. */
    <T> Mono<T> send(Request<T> request) {
        return Mono.defer(() -> sendTo(selector.attemptOrder(addresses.get(), roundRobin.getAndIncrement()), request));
    }

    /** Tries the given replicas in their order, instead of those of the service. */
    <T> Mono<T> sendTo(List<URI> replicas, Request<T> request) {
        return replicas.isEmpty()
                ? Mono.error(new ProblemException(
                        ProblemCode.SERVICE_UNAVAILABLE,
                        "No replica of " + upstream.service() + " is configured or ready."))
                : tryInTurn(replicas, request);
    }

    private <T> Mono<T> tryInTurn(List<URI> untried, Request<T> request) {
        URI replica = untried.getFirst();
        List<URI> others = untried.subList(1, untried.size());
        boolean safe = SAFE_METHODS.contains(request.method());
        Mono<T> response =
                request.send().apply(URI.create(replica.toString().replaceFirst("/+$", "") + request.target()));
        if (safe && !others.isEmpty()) {
            response = response.timeout(perTryTimeout)
                    .filter(request.isUnavailable().negate())
                    .switchIfEmpty(Mono.error(ReplicaAttempts::unavailableStatus));
        }
        long startedAt = selector.nanoTime();
        return response.doOnNext(received -> {
                    if (request.isUnavailable().test(received)) {
                        selector.recordFailure(replica, startedAt, unavailableStatus());
                    } else {
                        selector.recordResponse(replica, startedAt);
                    }
                })
                .doOnCancel(() -> recordCancellation(replica, startedAt))
                .onErrorResume(failure -> {
                    selector.recordFailure(replica, startedAt, failure);
                    log.warn(
                            "{} at {} failed to serve {}: {}",
                            upstream.service(),
                            replica,
                            request.method(),
                            failure.toString());
                    boolean retryable = safe || isConnectFailure(failure);
                    return retryable && !others.isEmpty()
                            ? tryInTurn(others, request)
                            : Mono.error(unavailableProblem(retryable));
                });
    }

    /** An attempt is canceled when the whole request times out, or the client disconnects. */
    private void recordCancellation(URI replica, long startedAt) {
        if (selector.nanoTime() - startedAt >= perTryTimeout.toNanos()) {
            selector.recordFailure(replica, startedAt, new TimeoutException());
        } else {
            selector.recordCancellation(replica);
        }
    }

    private static ResponseStatusException unavailableStatus() {
        return new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE);
    }

    private ProblemException unavailableProblem(boolean safeToRetry) {
        String advice = safeToRetry
                ? "Retry shortly."
                : "The request may have been executed. Check the result before you retry, "
                        + "or retry with the same Idempotency-Key.";
        return new ProblemException(
                ProblemCode.SERVICE_UNAVAILABLE, "No replica of " + upstream.service() + " is available. " + advice);
    }

    private static boolean isConnectFailure(Throwable failure) {
        return failure instanceof ConnectException
                || failure instanceof NoRouteToHostException
                || failure instanceof UnknownHostException
                || failure instanceof SSLHandshakeException;
    }
}
