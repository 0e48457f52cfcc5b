package dev.holdfast.gateway.forwarding;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.holdfast.gateway.balancing.activity.NodeStats;
import dev.holdfast.gateway.balancing.activity.NodeStatsRegistry;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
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
import java.util.function.Consumer;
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

    private final NodeStatsRegistry nodes;

    private final AttemptRecorder recorder;

    private final LongSupplier nanoClock;

    private final Map<NodeStats, Probe> latest = newProbeMap();

    private final Map<NodeStats, Probe> healthChecks = newProbeMap();

    public NodeProbes(
            ProtocolClients clients, NodeStatsRegistry nodes, AttemptRecorder recorder, LongSupplier nanoClock) {
        this.clients = clients;
        this.nodes = nodes;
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
    void checkUnreachable(ForwardedRequest request, List<Target> unreachable) {
        for (Target target : unreachable) {
            var _ = probe(
                    request, target, nodes.of(target.id(), request.cluster().id()), RECONNECT_INTERVAL);
        }
    }

    /** Looks for stalled nodes and, if no node serves, for an unhealthy one that has recovered. */
    void checkStalls(ForwardedRequest request, long now) {
        List<Target> unhealthy = recorder.checkStalls(request, now);
        if (!unhealthy.isEmpty()) {
            List<NodeId> recovered = unhealthy.stream()
                    .filter(target -> passesHealthCheck(request, target))
                    .map(Target::id)
                    .toList();
            request.stallDetector().tryLastResort(recovered, now);
        }
    }

    /** Returns whether a recent {@code GET} of the check's path has succeeded, and repeats it in the background. */
    private boolean passesHealthCheck(ForwardedRequest request, Target target) {
        NodeStats node = nodes.of(target.id(), request.cluster().id());
        Probe known = healthChecks.get(node);
        var _ = refresh(healthChecks, node, HEALTH_CHECK_INTERVAL, probe -> sendHealthCheck(request, target, probe));
        return known != null && known.succeeded && !known.isOlderThan(HEALTH_CHECK_INTERVAL.multipliedBy(2));
    }

    private void sendHealthCheck(ForwardedRequest request, Target target, Probe probe) {
        var _ = client(request)
                .get()
                .uri(checkUrl(request, target))
                .response()
                .map(response -> response.status().codeClass() == HttpStatusClass.SUCCESS)
                .timeout(request.settings().check().timeout())
                .onErrorReturn(false)
                .subscribe(probe::complete);
    }

    /** The pool may be exhausted by the requests that are waiting. */
    private HttpClient client(ForwardedRequest request) {
        return clients.of(request.settings())
                .unpooled()
                .headers(headers -> headers.set(HttpHeaderNames.USER_AGENT, USER_AGENT));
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
        return refresh(latest, node, maxAge, probe -> send(request, target, node, probe));
    }

    /** Returns the node's probe. Of concurrent callers that find it missing or too old, one sends a new one. */
    private Probe refresh(Map<NodeStats, Probe> probes, NodeStats node, Duration maxAge, Consumer<Probe> sender) {
        Probe known = probes.get(node);
        if (known != null && !known.isOlderThan(maxAge)) {
            return known;
        }
        Probe created = new Probe();
        Probe current = probes.merge(node, created, (last, _) -> last.isOlderThan(maxAge) ? created : last);
        if (current.equals(created)) {
            sender.accept(created);
        }
        return current;
    }

    /** The connection attempt outlasts the probe, because only the connect timeout shows that a node is unreachable. */
    private void send(ForwardedRequest request, Target target, NodeStats node, Probe probe) {
        long startedAt = nanoClock.getAsLong();
        ClusterId cluster = request.cluster().id();
        AtomicBoolean connected = new AtomicBoolean();
        Mono<Void> expired = request.delay(timeout(request)).doOnSuccess(_ -> {
            if (probe.complete(false) && !node.hasRespondedSince(startedAt)) {
                recorder.recordFailedProbe(target.id());
            }
        });
        var _ = client(request)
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
