package dev.holdfast.gateway.balancing.distance;

import static java.util.Comparator.naturalOrder;

import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.network.Endpoint;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the latency to each region by the TCP connect time to its nodes. Does nothing with only one region. */
public final class RegionLatencyMonitor implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(RegionLatencyMonitor.class);

    /** Network paths change rarely, and the ranking adapts within a few rounds. */
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Several nodes are probed and the fastest result is used, because one node may be busy. */
    private static final int NODES_PER_REGION = 3;

    /** The EWMA weight of a new sample. A single slow packet has little effect. */
    private static final double LATENCY_SMOOTHING = 0.3;

    /** Averages the loss over about one minute. */
    private static final double LOSS_SMOOTHING = 0.1;

    /** Consecutive failures that make a region unreachable. One lost packet can fail a single measurement. */
    private static final int UNREACHABLE_THRESHOLD = 3;

    private final RoutingTableHolder table;
    private final Function<Endpoint, Optional<Duration>> connectTime;
    private final ScheduledExecutorService executor;
    private volatile Map<RegionId, RegionLatency> latencies = Map.of();
    private volatile List<RegionId> nearest = List.of();

    /**
     * The measured latency to a region.
     *
     * @param time the smoothed connect time; empty until a connection has succeeded
     * @param consecutiveFailures failed measurements since the last successful one
     * @param loss the fraction of recent measurements that failed, from 0 to 1
     */
    public record RegionLatency(Optional<Duration> time, int consecutiveFailures, double loss) {

        private static final RegionLatency UNKNOWN = new RegionLatency(Optional.empty(), 0, 0);

        /** Returns whether a connection has succeeded recently. */
        public boolean isReachable() {
            return time.isPresent() && consecutiveFailures < UNREACHABLE_THRESHOLD;
        }

        /** Returns the time, or empty if no connection has succeeded recently. */
        public Optional<Duration> timeIfReachable() {
            return isReachable() ? time : Optional.empty();
        }

        private RegionLatency withMeasurement(Optional<Duration> measured) {
            double nowLost = measured.isPresent() ? 0 : 1;
            return new RegionLatency(
                    measured.map(now -> time.map(before -> movingAverage(before, now))
                                    .orElse(now))
                            .or(() -> time),
                    measured.isPresent() ? 0 : consecutiveFailures + 1,
                    loss * (1 - LOSS_SMOOTHING) + nowLost * LOSS_SMOOTHING);
        }

        private static Duration movingAverage(Duration before, Duration now) {
            return Duration.ofNanos(
                    (long) (before.toNanos() * (1 - LATENCY_SMOOTHING) + now.toNanos() * LATENCY_SMOOTHING));
        }
    }

    /**
     * @param connectTime measures the connect time to a node, or returns empty on failure; may block
     * @param executor runs the measurements, and is shut down on close
     */
    public RegionLatencyMonitor(
            RoutingTableHolder table,
            Function<Endpoint, Optional<Duration>> connectTime,
            ScheduledExecutorService executor) {
        this.table = table;
        this.connectTime = connectTime;
        this.executor = executor;
    }

    public void start() {
        var _ = executor.scheduleWithFixedDelay(
                this::measureAndLogErrors, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Returns the reachable regions, nearest first. */
    public List<RegionId> nearestRegions() {
        return nearest;
    }

    /** Returns the results for all probed regions. */
    public Map<RegionId, RegionLatency> latencies() {
        return latencies;
    }

    /** An uncaught exception would cancel all later measurements. */
    private void measureAndLogErrors() {
        try {
            measure();
        } catch (RuntimeException e) {
            log.error("Cannot measure region latencies; using the previous values", e);
        }
    }

    /** Runs one round of measurements. Not thread-safe. */
    void measure() {
        Map<RegionId, RegionLatency> measured = new HashMap<>();
        probeTargets().forEach((region, nodes) -> {
            Optional<Duration> time = nodes.stream()
                    .limit(NODES_PER_REGION)
                    .flatMap(node -> connectTime.apply(node).stream())
                    .min(naturalOrder());
            measured.put(
                    region,
                    latencies.getOrDefault(region, RegionLatency.UNKNOWN).withMeasurement(time));
        });
        latencies = Map.copyOf(measured);
        Map<RegionId, Duration> times = new HashMap<>();
        measured.forEach((region, latency) -> latency.timeIfReachable().ifPresent(time -> times.put(region, time)));
        List<RegionId> before = nearest;
        nearest = RegionRanking.rerank(before, times);
        if (!nearest.equals(before)) {
            log.info("Regions by latency, nearest first: {}", nearest);
        }
    }

    /**
     * Lists one serving node of each cluster first, then the other serving nodes, then the rest, so that a cluster that
     * is down does not make its region look unreachable.
     */
    private Map<RegionId, Set<Endpoint>> probeTargets() {
        Map<RegionId, Set<Endpoint>> nodes = new HashMap<>();
        List<Map<RegionId, List<Endpoint>>> serving = table.get().clusters().stream()
                .map(cluster -> cluster.addressesByRegion(true))
                .toList();
        serving.forEach(cluster ->
                cluster.forEach((region, addresses) -> addAddresses(nodes, region, addresses.subList(0, 1))));
        serving.forEach(cluster -> cluster.forEach((region, addresses) -> addAddresses(nodes, region, addresses)));
        table.get()
                .clusters()
                .forEach(cluster -> cluster.addressesByRegion(false)
                        .forEach((region, addresses) -> addAddresses(nodes, region, addresses)));
        return nodes.size() > 1 ? nodes : Map.of();
    }

    private static void addAddresses(Map<RegionId, Set<Endpoint>> nodes, RegionId region, List<Endpoint> addresses) {
        nodes.computeIfAbsent(region, _ -> new LinkedHashSet<>()).addAll(addresses);
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
