package dev.holdfast.gateway.forwarding;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.holdfast.gateway.activity.NodeStats;
import dev.holdfast.gateway.activity.NodeStatsRegistry;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.id.ClusterId;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpStatusClass;
import java.io.IOException;
import java.net.NoRouteToHostException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.http.client.HttpClient;

/**
 * Distinguishes a slow request from an unresponsive node by sending the node a second, trivial request.
 *
 * <p>The probe is {@code OPTIONS} on the path of the cluster's health check. Any response counts, whatever its status.
 * A refused or reset connection also shows that the host is running; the node may be finishing requests before it
 * stops. Probes also find out when an unreachable node accepts connections again, so that no request has to. Concurrent
 * callers share one probe per node. Thread-safe.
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

    private static final Duration RECONNECT_INTERVAL = Duration.ofMillis(500);

    private static final Duration HEALTH_CHECK_INTERVAL = Duration.ofSeconds(1);

    private final ProtocolClients clients;

    private final AttemptRecorder recorder;

    private final LongSupplier nanoClock;

    private final Map<NodeStats, Probe> latest = newProbeMap();

    private final Map<NodeStats, Probe> healthChecks = newProbeMap();

    public NodeProbes(ProtocolClients clients, AttemptRecorder recorder, LongSupplier nanoClock) {
        this.clients = clients;
        this.recorder = recorder;
        this.nanoClock = nanoClock;
    }

    /** Emits whether the node of {@code attempt} responds. Never fails, and completes within the probe timeout. */
    Mono<Boolean> isResponsive(ForwardedRequest request, Attempt attempt) {
        return probe(request, attempt.target(), attempt.nodeStats(), RESULT_LIFETIME)
                .result
                .asMono();
    }

    /** Probes each of the nodes in the background, unless that was done just now. */
    void checkUnreachable(ForwardedRequest request, List<Target> unreachable, NodeStatsRegistry nodes) {
        for (Target target : unreachable) {
            var _ = probe(
                    request, target, nodes.of(target.id(), request.cluster().id()), RECONNECT_INTERVAL);
        }
    }

    /** Looks for stalled nodes, with the means to find an unhealthy one that has recovered. */
    void checkStalls(ForwardedRequest request, long now) {
        recorder.checkStalls(request, now, (target, node) -> passesHealthCheck(request, target, node));
    }

    /** Returns whether a recent {@code GET} of the check's path has succeeded, and otherwise sends one in the background. */
    private boolean passesHealthCheck(ForwardedRequest request, Target target, NodeStats node) {
        Probe created = new Probe();
        Probe current = healthChecks.merge(
                node, created, (last, _) -> last.isOlderThan(HEALTH_CHECK_INTERVAL) ? created : last);
        if (current.equals(created)) {
            var _ = clients.of(request.settings())
                    .unpooled()
                    .headers(headers -> headers.set(HttpHeaderNames.USER_AGENT, USER_AGENT))
                    .get()
                    .uri(checkUrl(request, target))
                    .response()
                    .map(response -> response.status().codeClass() == HttpStatusClass.SUCCESS)
                    .timeout(request.settings().check().timeout())
                    .onErrorReturn(false)
                    .subscribe(created::complete);
        }
        return current.succeeded;
    }

    private static String checkUrl(ForwardedRequest request, Target target) {
        return (request.protocol().usesTls() ? "https://" : "http://")
                + target.address()
                + request.settings().check().path();
    }

    private static Map<NodeStats, Probe> newProbeMap() {
        return Caffeine.newBuilder()
                .weakKeys()
                .executor(Runnable::run)
                .<NodeStats, Probe>build()
                .asMap();
    }

    private Probe probe(ForwardedRequest request, Target target, NodeStats node, Duration maxAge) {
        Probe known = latest.get(node);
        if (known != null && !known.isOlderThan(maxAge)) {
            return known;
        }
        // The pool may be exhausted by the requests that are waiting.
        HttpClient client = clients.of(request.settings()).unpooled();
        Probe created = new Probe();
        Probe current = latest.merge(node, created, (last, _) -> last.isOlderThan(maxAge) ? created : last);
        if (current.equals(created)) {
            send(client, request, target, node, created);
        }
        return current;
    }

    /** The connection attempt outlasts the probe, because only the connect timeout shows that a node is unreachable. */
    private void send(HttpClient client, ForwardedRequest request, Target target, NodeStats node, Probe probe) {
        long startedAt = nanoClock.getAsLong();
        ClusterId cluster = request.cluster().id();
        AtomicBoolean connected = new AtomicBoolean();
        Mono<Void> expired = request.delay(timeout(request)).doOnSuccess(_ -> {
            if (probe.complete(false) && !node.hasRespondedSince(startedAt)) {
                recorder.recordFailedProbe(target.id());
            }
        });
        var _ = client.headers(headers -> headers.set(HttpHeaderNames.USER_AGENT, USER_AGENT))
                .doOnRequest((_, _) -> {
                    connected.set(true);
                    recorder.recordConnected(cluster, target.id());
                })
                .options()
                .uri(checkUrl(request, target))
                .response()
                .timeout(expired.then(Mono.defer(() -> connected.get()
                        ? Mono.empty()
                        : request.delay(request.retries().requestTimeout()))))
                .subscribe(
                        _ -> {
                            node.markResponded(nanoClock.getAsLong());
                            var _ = probe.complete(true);
                        },
                        e -> {
                            if (!connected.get() && e instanceof IOException) {
                                recorder.recordConnectFailure(
                                        node, ForwardingFilter.classifyConnectError(e), startedAt);
                            }
                            var _ = probe.complete(
                                    !(e instanceof ConnectTimeoutException || e instanceof NoRouteToHostException));
                        });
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

        private volatile long completedAt;

        private volatile boolean completed;

        private volatile boolean succeeded;

        /** Returns false if the probe has a result already. */
        boolean complete(boolean responsive) {
            synchronized (this) {
                if (completed) {
                    return false;
                }
                completedAt = nanoClock.getAsLong();
                succeeded = responsive;
                completed = true;
            }
            return result.tryEmitValue(responsive).isSuccess();
        }

        boolean isOlderThan(Duration age) {
            return completed && nanoClock.getAsLong() - completedAt > age.toNanos();
        }
    }
}
