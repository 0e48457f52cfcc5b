package dev.holdfast.region.load;

import dev.holdfast.api.RegionMatrixView.Link;
import dev.holdfast.api.gateway.GatewayTrafficView;
import dev.holdfast.api.gateway.RegionTrafficApi;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.region.load.TrafficRates.Coverage;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.client.RestClientException;

/** Polls all gateways for their traffic counters by cluster and region. Never blocks the caller. */
public final class RegionTrafficPoller {

    private static final Logger log = LoggerFactory.getLogger(RegionTrafficPoller.class);

    /** Two polls in a row may fail before the rates become unknown. */
    static final Duration IDLE_INTERVAL = Duration.ofSeconds(3);

    private final Supplier<Map<String, RegionTrafficApi>> gateways;
    private final boolean gatewaysExpected;
    private final Executor executor;
    private final LongSupplier nanoClock;
    private final Map<String, TrafficSamples> samples = new ConcurrentHashMap<>();
    private final Set<String> inFlight = ConcurrentHashMap.newKeySet();

    /**
     * @param gateways supplies the current gateways by address
     * @param gatewaysExpected whether an empty map means unknown traffic; false for an installation without gateways
     */
    public RegionTrafficPoller(
            Supplier<Map<String, RegionTrafficApi>> gateways,
            boolean gatewaysExpected,
            Executor executor,
            LongSupplier nanoClock) {
        this.gateways = gateways;
        this.gatewaysExpected = gatewaysExpected;
        this.executor = executor;
        this.nanoClock = nanoClock;
    }

    /** Like {@link #poll}, but at most every three seconds while it is known that no gateway forwards any request. */
    public void pollUnlessIdle() {
        long now = nanoClock.getAsLong();
        if (!samples.keySet().equals(gateways.get().keySet())
                || !samples.values().stream().allMatch(gateway -> gateway.wasIdleWithin(IDLE_INTERVAL, now))) {
            poll();
        }
    }

    /** Polls every gateway that has no request in flight. */
    public void poll() {
        Map<String, RegionTrafficApi> current = gateways.get();
        long now = nanoClock.getAsLong();
        // A removed gateway counts for one more window, until the rates of the others include its share.
        samples.entrySet()
                .removeIf(entry -> !current.containsKey(entry.getKey())
                        && !entry.getValue().hasRates(now));
        current.forEach((address, gateway) -> {
            TrafficSamples history = samples.computeIfAbsent(address, _ -> new TrafficSamples(now));
            if (inFlight.add(address)) {
                executor.execute(() -> poll(address, gateway, history));
            }
        });
    }

    private void poll(String address, RegionTrafficApi gateway, TrafficSamples history) {
        try {
            GatewayTrafficView report = gateway.traffic();
            history.add(nanoClock.getAsLong(), report);
        } catch (RestClientException e) {
            log.debug("failed to poll traffic from gateway {}: {}", address, CallFailures.describe(e));
        } finally {
            inFlight.remove(address);
        }
    }

    /** Returns the links from regional gateways to other regions, sorted by source and target. */
    public List<Link> links() {
        long now = nanoClock.getAsLong();
        Map<RegionPair, Link> links =
                new TreeMap<>(Comparator.comparing(RegionPair::from).thenComparing(RegionPair::to));
        samples.values().stream()
                .flatMap(gateway -> gateway.newestReport(now).stream())
                .filter(report -> !report.global())
                .forEach(report -> report.region()
                        .ifPresent(from -> report.distances().stream()
                                .filter(distance -> !distance.region().equals(from))
                                .forEach(distance -> links.merge(
                                        new RegionPair(from, distance.region()),
                                        new Link(from, distance.region(), distance.latency(), distance.lossPercent()),
                                        RegionTrafficPoller::mergeLinks))));
        return List.copyOf(links.values());
    }

    private record RegionPair(RegionId from, RegionId to) {}

    private static Link mergeLinks(Link one, Link other) {
        return new Link(
                one.from(),
                one.to(),
                Stream.of(one.latency(), other.latency())
                        .flatMap(Optional::stream)
                        .min(Duration::compareTo),
                Math.max(one.lossPercent(), other.lossPercent()));
    }

    /** Returns the traffic over the last sampling window. */
    public TrafficRates trafficRates() {
        long now = nanoClock.getAsLong();
        Map<ClusterId, Map<RegionId, ResponseRate>> byRegional = new HashMap<>();
        Map<ClusterId, Map<RegionId, ResponseRate>> byGlobal = new HashMap<>();
        for (TrafficSamples gateway : samples.values()) {
            Map<ClusterId, Map<RegionId, ResponseRate>> sums = gateway.isGlobal() ? byGlobal : byRegional;
            gateway.rates(now)
                    .forEach((key, rate) -> sums.computeIfAbsent(key.cluster(), _ -> new HashMap<>())
                            .merge(key.region(), rate, ResponseRate::plus));
        }
        return new TrafficRates(byRegional, byGlobal, coverage(now));
    }

    private Coverage coverage(long now) {
        Set<String> current = gateways.get().keySet();
        if (current.isEmpty() && gatewaysExpected) {
            return Coverage.INCOMPLETE;
        }
        List<TrafficSamples> listed = samples.entrySet().stream()
                .filter(entry -> current.contains(entry.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        long reporting =
                listed.stream().filter(gateway -> gateway.hasRates(now)).count();
        if (reporting == current.size()) {
            return Coverage.COMPLETE;
        }
        long lost = listed.stream().filter(gateway -> gateway.isLost(now)).count();
        return reporting > 0 && reporting + lost == current.size()
                ? Coverage.COMPLETE_EXCEPT_LOST
                : Coverage.INCOMPLETE;
    }
}
