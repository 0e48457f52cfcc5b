package dev.holdfast.gateway.control.apiproxy;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.CLIENT_RESPONSE_CONN_ATTR;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.version.Version;
import dev.holdfast.platform.client.ReplicaSelector;
import dev.holdfast.platform.discovery.ServiceId;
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
import java.util.function.Supplier;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.gateway.filter.GatewayFilter;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.RouteToRequestUrlFilter;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.core.Ordered;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;

/**
 * Tries the replicas of a service in turn, each at most once, until one responds. A request is retried only if its
 * method is safe or it was never sent. A 503 counts as a failure, because the cause can be local to the replica, such
 * as a missing encryption key or a partition from the store. Any other response ends the attempts.
 */
final class ReplicaRetryFilter implements GatewayFilter, Ordered {

    private static final Logger log = LoggerFactory.getLogger(ReplicaRetryFilter.class);

    private static final Set<HttpMethod> SAFE_METHODS = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

    private final UpstreamService upstream;
    private final Supplier<List<URI>> addresses;
    private final Supplier<List<URI>> failoverAddresses;
    private final ReplicaSelector<URI> replicaSelector;
    private final AtomicInteger roundRobin = new AtomicInteger();
    private final Duration perTryTimeout;

    ReplicaRetryFilter(
            UpstreamService upstream,
            Function<ServiceId, Supplier<List<URI>>> addresses,
            ReplicaSelector<URI> replicaSelector,
            Duration perTryTimeout) {
        this.upstream = upstream;
        this.addresses = addresses.apply(upstream.serviceId());
        this.failoverAddresses = addresses.apply(ServiceId.FAILOVER);
        this.replicaSelector = replicaSelector;
        this.perTryTimeout = perTryTimeout;
    }

    @Override
    public int getOrder() {
        return RouteToRequestUrlFilter.ROUTE_TO_URL_FILTER_ORDER + 1;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        List<URI> order = replicaSelector.attemptOrder(addresses.get(), roundRobin.getAndIncrement());
        if (order.isEmpty()) {
            return Mono.error(new ProblemException(
                    ProblemCode.SERVICE_UNAVAILABLE,
                    "No replica of " + upstream.service() + " is configured or ready."));
        }
        return tryReplicas(order, exchange, chain).then(Mono.defer(() -> fallBackToFailoverService(exchange, chain)));
    }

    /** A health-service of version 0.1 does not have the reports of availability. Delete this method in 0.3. */
    private Mono<Void> fallBackToFailoverService(ServerWebExchange exchange, GatewayFilterChain chain) {
        ServerHttpResponse response = exchange.getResponse();
        if (!Version.isFirstRelease(response.getHeaders().getFirst(Version.HEADER))
                || !UpstreamService.wasServedByFailoverService(
                        exchange.getRequest().getPath().value())) {
            return Mono.empty();
        }
        List<URI> replicas = failoverAddresses.get();
        if (replicas.isEmpty()) {
            return Mono.error(unavailableProblem(true));
        }
        closeUnreadResponse(exchange);
        ServerWebExchangeUtils.reset(exchange);
        return tryReplicas(replicas, exchange, chain);
    }

    private Mono<Void> tryReplicas(List<URI> untried, ServerWebExchange exchange, GatewayFilterChain chain) {
        URI replica = untried.getFirst();
        List<URI> others = untried.subList(1, untried.size());
        ServerHttpRequest request = exchange.getRequest();
        boolean retryable = SAFE_METHODS.contains(request.getMethod());

        exchange.getAttributes().put(GATEWAY_REQUEST_URL_ATTR, targetUri(replica, request.getURI()));
        Mono<Void> response = chain.filter(exchange);
        if (retryable && !others.isEmpty()) {
            response = response.timeout(perTryTimeout).then(Mono.defer(() -> discardIfUnavailable(exchange)));
        }
        long startedAt = replicaSelector.nanoTime();
        return response.doOnSuccess(done -> recordResponse(replica, startedAt, exchange))
                // Canceled because the request timed out or the client disconnected.
                .doOnCancel(() -> {
                    if (replicaSelector.nanoTime() - startedAt >= perTryTimeout.toNanos()) {
                        replicaSelector.recordFailure(replica, startedAt, new TimeoutException());
                    } else {
                        replicaSelector.recordCancellation(replica);
                    }
                })
                .onErrorResume(failure -> {
                    boolean notSent = isConnectFailure(failure);
                    replicaSelector.recordFailure(replica, startedAt, failure);
                    log.warn(
                            "{} at {} failed to serve {}: {}",
                            upstream.service(),
                            replica,
                            request.getMethod(),
                            failure.toString());
                    if (others.isEmpty() || (!retryable && !notSent)) {
                        return Mono.error(unavailableProblem(retryable || notSent));
                    }
                    ServerWebExchangeUtils.reset(exchange);
                    return tryReplicas(others, exchange, chain);
                });
    }

    private void recordResponse(URI replica, long startedAt, ServerWebExchange exchange) {
        if (isUnavailable(exchange)) {
            replicaSelector.recordFailure(
                    replica, startedAt, new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE));
        } else {
            replicaSelector.recordResponse(replica, startedAt);
        }
    }

    /** Turns a 503 into a failed attempt, and closes its connection because the body is not read. */
    private static Mono<Void> discardIfUnavailable(ServerWebExchange exchange) {
        if (!isUnavailable(exchange)) {
            return Mono.empty();
        }
        closeUnreadResponse(exchange);
        return Mono.error(new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE));
    }

    private static void closeUnreadResponse(ServerWebExchange exchange) {
        if (exchange.getAttributes().remove(CLIENT_RESPONSE_CONN_ATTR) instanceof Connection connection) {
            connection.dispose();
        }
    }

    private static boolean isUnavailable(ServerWebExchange exchange) {
        return HttpStatus.SERVICE_UNAVAILABLE.equals(exchange.getResponse().getStatusCode());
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

    private static URI targetUri(URI replica, URI requested) {
        String base = replica.toString().replaceFirst("/+$", "");
        String query = requested.getRawQuery() == null ? "" : "?" + requested.getRawQuery();
        return URI.create(base + requested.getRawPath() + query);
    }
}
