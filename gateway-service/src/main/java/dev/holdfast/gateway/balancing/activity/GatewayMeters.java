package dev.holdfast.gateway.balancing.activity;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;

/** Data plane metrics. See {@code docs/reference/metrics.md}. */
public final class GatewayMeters {

    /** Node tag for a request that reached no node, because none was available or the client disconnected first. */
    private static final String NO_NODE = "none";

    private static final Duration[] LATENCY_BUCKETS = LongStream.of(
                    1, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000, 30_000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    private final MeterRegistry registry;
    private final RequestOutcomes outcomes;

    // Cached, because a registry lookup builds and hashes the tags, which is too slow for every request.
    private final Map<RequestKey, Timer> requests = new ConcurrentHashMap<>();

    private final Map<ClusterId, Timer> latencies = new ConcurrentHashMap<>();

    private final Map<RejectionKey, Counter> rejections = new ConcurrentHashMap<>();

    private final Map<ClusterId, LongAdder> unforwarded = new ConcurrentHashMap<>();

    private record RejectionKey(ClusterId cluster, String reason) {}

    private record RequestKey(ClusterId cluster, String node, String outcome) {}

    public GatewayMeters(MeterRegistry registry) {
        this.registry = registry;
        this.outcomes = new RequestOutcomes(
                () -> Instant.ofEpochMilli(registry.config().clock().wallTime()));
    }

    /** Returns the counts from which availability is computed. */
    public RequestOutcomes outcomes() {
        return outcomes;
    }

    /** Records a completed request and the node that responded. */
    public void recordRequest(ClusterId cluster, NodeId node, String outcome, long nanos) {
        requestTimer(new RequestKey(cluster, node.value(), outcome)).record(nanos, TimeUnit.NANOSECONDS);
    }

    /** Records a request that completed without a response from a node. */
    public void recordRequest(ClusterId cluster, String outcome, long nanos) {
        requestTimer(new RequestKey(cluster, NO_NODE, outcome)).record(nanos, TimeUnit.NANOSECONDS);
    }

    /** Counts a request that failed before it was sent to any node, and so is in no node's statistics. */
    public void recordUnforwarded(ClusterId cluster) {
        unforwarded.computeIfAbsent(cluster, _ -> new LongAdder()).increment();
    }

    /** Returns the totals of {@link #recordUnforwarded}. Omits clusters without any. */
    public Map<ClusterId, Long> unforwardedRequests() {
        Map<ClusterId, Long> totals = new TreeMap<>();
        unforwarded.forEach((cluster, count) -> totals.put(cluster, count.sum()));
        return totals;
    }

    private Timer requestTimer(RequestKey key) {
        Timer cached = requests.get(key);
        return cached != null ? cached : requests.computeIfAbsent(key, this::registerRequestTimer);
    }

    private Timer registerRequestTimer(RequestKey key) {
        return Timer.builder("holdfast.gateway.requests")
                .description("Duration of client requests, until the end of the response body or WebSocket."
                        + " Outcomes: 1xx to 5xx (including gRPC server faults), other,"
                        + " cancelled, broken, no-response, rejected, cached, stale")
                .tag("cluster", key.cluster().value())
                .tag("node", key.node())
                .tag("outcome", key.outcome())
                .register(registry);
    }

    /** Records how long a client waited for the response headers. */
    public void recordLatency(ClusterId cluster, long nanos) {
        Timer cached = latencies.get(cluster);
        Timer timer = cached != null ? cached : latencies.computeIfAbsent(cluster, this::registerLatencyTimer);
        timer.record(nanos, TimeUnit.NANOSECONDS);
    }

    /** Has no node tag, which would multiply the buckets by the number of nodes. */
    private Timer registerLatencyTimer(ClusterId cluster) {
        return Timer.builder("holdfast.gateway.latency")
                .description("Time from the end of a client's request to a node's response headers, including"
                        + " retries. A histogram with buckets from 1 ms to 30 s")
                .tag("cluster", cluster.value())
                .serviceLevelObjectives(LATENCY_BUCKETS)
                .register(registry);
    }

    /** Removes the meters of a deleted node, so that they do not accumulate. */
    public void remove(NodeId node) {
        requests.keySet().removeIf(key -> key.node().equals(node.value()));
        remove("node", node.value());
    }

    /** Removes the meters of a deleted cluster. */
    public void remove(ClusterId cluster) {
        requests.keySet().removeIf(key -> key.cluster().equals(cluster));
        latencies.remove(cluster);
        unforwarded.remove(cluster);
        outcomes.remove(cluster);
        rejections.keySet().removeIf(rejection -> rejection.cluster().equals(cluster));
        remove("cluster", cluster.value());
    }

    private void remove(String tag, String value) {
        for (Meter meter : registry.getMeters()) {
            Meter.Id id = meter.getId();
            if (id.getName().startsWith("holdfast.gateway.") && value.equals(id.getTag(tag))) {
                registry.remove(meter);
            }
        }
    }

    public void recordAttemptFailure(ClusterId cluster, NodeId node, String failure) {
        Counter.builder("holdfast.gateway.failures")
                .description(
                        "Failed attempts. Failures: refused, unreachable, pool-exhausted, not-sent and stale (a"
                                + " pooled connection was closed), reset, timeout, oversized (headers), status (502 to"
                                + " 504), error (other 5xx, or a gRPC server fault), overload,"
                                + " hedged (a hedged attempt responded first), slow"
                                + " (exceeded slowAfter), stalled (once for each time that a node is found to respond to nothing)")
                .tag("cluster", cluster.value())
                .tag("node", node.value())
                .tag("failure", failure)
                .register(registry)
                .increment();
    }

    public void recordRetry(ClusterId cluster, String failure) {
        Counter.builder("holdfast.gateway.retries")
                .description("Requests retried on another node, by failure type of the previous attempt")
                .tag("cluster", cluster.value())
                .tag("failure", failure)
                .register(registry)
                .increment();
    }

    public void recordRetryBudgetExhausted(ClusterId cluster) {
        Counter.builder("holdfast.gateway.retry.budget.exhausted")
                .description("Retries skipped because the retry budget of the cluster was exhausted")
                .tag("cluster", cluster.value())
                .register(registry)
                .increment();
    }

    public void recordEjection(ClusterId cluster, NodeId node) {
        Counter.builder("holdfast.gateway.ejections")
                .description("Node ejections by outlier detection on this gateway")
                .tag("cluster", cluster.value())
                .tag("node", node.value())
                .register(registry)
                .increment();
    }

    public void recordRejection(ClusterId cluster, String reason) {
        rejections
                .computeIfAbsent(
                        new RejectionKey(cluster, reason),
                        rejection -> Counter.builder("holdfast.gateway.rejections")
                                .description("Requests rejected by a limit. Reasons: rate, node-limit, cluster-limit")
                                .tag("cluster", cluster.value())
                                .tag("reason", reason)
                                .register(registry))
                .increment();
    }

    public void recordPanicPick(ClusterId cluster) {
        Counter.builder("holdfast.gateway.panic.picks")
                .description("Nodes selected in panic mode, regardless of health")
                .tag("cluster", cluster.value())
                .register(registry)
                .increment();
    }
}
