package dev.holdfast.gateway.forwarding;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.holdfast.gateway.activity.NodeStats;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.net.NoRouteToHostException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Distinguishes a slow request from an unresponsive node by sending the node a second, trivial request.
 *
 * <p>The probe is {@code OPTIONS} on the path of the cluster's health check. Any response counts, whatever its status.
 * A refused or reset connection also shows that the host is running; the node may be finishing requests before it
 * stops. Concurrent callers share one probe per node. Thread-safe.
 */
public final class NodeProbes {

    /** Lets operators filter probes out of access logs. */
    static final String USER_AGENT = "holdfast-probe";

    /** Longer than ordinary garbage collection and scheduling pauses. */
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(250);

    /** A new TLS connection takes up to this many round trips to its first response. */
    private static final int ROUND_TRIPS = 4;

    /** Limits the probe rate: a result is reused for this long. */
    static final Duration RESULT_LIFETIME = Duration.ofMillis(100);

    private final ProtocolClients clients;

    private final LongSupplier nanoClock;

    private final Map<NodeStats, Probe> latest = Caffeine.newBuilder()
            .weakKeys()
            .executor(Runnable::run)
            .<NodeStats, Probe>build()
            .asMap();

    public NodeProbes(ProtocolClients clients, LongSupplier nanoClock) {
        this.clients = clients;
        this.nanoClock = nanoClock;
    }

    /** Emits whether the node of {@code attempt} responds. Never fails, and completes within the probe timeout. */
    Mono<Boolean> isResponsive(ForwardedRequest request, Attempt attempt) {
        return latest.compute(
                        attempt.nodeStats(),
                        (node, last) -> last == null || last.isExpired() ? new Probe(send(request, attempt)) : last)
                .result
                .asMono();
    }

    private Mono<Boolean> send(ForwardedRequest request, Attempt attempt) {
        NodeStats node = attempt.nodeStats();
        return clients.of(request.settings())
                // The pool may be exhausted by the requests that are waiting.
                .unpooled()
                .headers(headers -> headers.set(HttpHeaderNames.USER_AGENT, USER_AGENT))
                .options()
                .uri(attempt.origin() + request.settings().check().path())
                .response()
                .doOnNext(response -> node.markResponded(nanoClock.getAsLong()))
                .thenReturn(true)
                .onErrorResume(
                        e -> Mono.just(!(e instanceof ConnectTimeoutException || e instanceof NoRouteToHostException)))
                .timeout(request.delay(timeout(request)), Mono.just(false));
    }

    /** Grows with the cluster's usual latency, up to the timeout of its health check. */
    private static Duration timeout(ForwardedRequest request) {
        Duration scaled = request.hedgeDelay().multipliedBy(ROUND_TRIPS);
        Duration check = request.settings().check().timeout();
        return Collections.max(List.of(MIN_TIMEOUT, Collections.min(List.of(scaled, check))));
    }

    /**
     * Holds only the outcome. {@link Mono#cache} would retain the request and, through it, the weak key of this entry,
     * which would then never be removed.
     */
    private final class Probe {

        private final Sinks.One<Boolean> result = Sinks.one();

        private volatile long expiresAt;

        private volatile boolean completed;

        Probe(Mono<Boolean> sent) {
            var _ = sent.doOnNext(responsive -> {
                        expiresAt = nanoClock.getAsLong() + RESULT_LIFETIME.toNanos();
                        completed = true;
                    })
                    .subscribe(result::tryEmitValue, result::tryEmitError);
        }

        boolean isExpired() {
            return completed && nanoClock.getAsLong() - expiresAt > 0;
        }
    }
}
