package dev.holdfast.region.load;

import dev.holdfast.api.RegionMatrixView.Link;
import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.platform.client.TrafficClient;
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
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** The recent traffic of all gateways by cluster and region. Never blocks the caller. */
@Component
public final class RegionTraffic {

    /** Two polls in a row may fail before the rates become unknown. */
    static final Duration IDLE_INTERVAL = Duration.ofSeconds(3);

    private final TrafficClient client;
    private final TrafficClient.Poll poll;
    private final LongSupplier nanoClock;
    private final Map<String, TrafficSamples> samples = new ConcurrentHashMap<>();

    public RegionTraffic(TrafficClient client, LongSupplier nanoClock) {
        this.client = client;
        this.nanoClock = nanoClock;
        this.poll = client.newPoll(GatewayApi::traffic, (gateway, report) -> {
            TrafficSamples history = samples.get(gateway);
            if (history != null && report.isPresent()) {
                history.add(nanoClock.getAsLong(), report.get());
            }
        });
    }

    /** Like {@link #poll}, but at most every three seconds while it is known that no gateway forwards any request. */
    public void pollUnlessIdle() {
        long now = nanoClock.getAsLong();
        if (!samples.keySet().equals(client.gateways())
                || !samples.values().stream().allMatch(gateway -> gateway.wasIdleWithin(IDLE_INTERVAL, now))) {
            poll();
        }
    }

    /** Polls every gateway that has no request in flight. */
    public void poll() {
        Set<String> current = client.gateways();
        long now = nanoClock.getAsLong();
        // A removed gateway counts for one more window, until the rates of the others include its share.
        samples.entrySet()
                .removeIf(entry ->
                        !current.contains(entry.getKey()) && !entry.getValue().hasRates(now));
        current.forEach(address -> samples.computeIfAbsent(address, _ -> new TrafficSamples(now)));
        poll.start();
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
                                        RegionTraffic::mergeLinks))));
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
        Set<String> current = client.gateways();
        if (client.areGatewaysUnknown()) {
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
