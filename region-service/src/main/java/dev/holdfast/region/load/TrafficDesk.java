package dev.holdfast.region.load;

import dev.holdfast.api.GatewayTrafficView;
import dev.holdfast.api.RegionMatrixView;
import dev.holdfast.api.RegionTrafficApi;
import dev.holdfast.client.CallFailures;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.RegionId;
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

/** Asks all gateways again and again what they have led where. Its users never wait for them. */
public final class TrafficDesk {

    private static final Logger log = LoggerFactory.getLogger(TrafficDesk.class);

    private final Supplier<Map<String, RegionTrafficApi>> gateways;
    private final boolean gatewaysExpected;
    private final Executor calls;
    private final LongSupplier nanoClock;
    private final Map<String, TrafficSamples> samples = new ConcurrentHashMap<>();
    private final Set<String> asked = ConcurrentHashMap.newKeySet();

    /**
     * @param gateways supplies the current gateways by address
     * @param gatewaysExpected whether an empty map means unknown traffic; false for an installation without gateways
     */
    public TrafficDesk(
            Supplier<Map<String, RegionTrafficApi>> gateways,
            boolean gatewaysExpected,
            Executor calls,
            LongSupplier nanoClock) {
        this.gateways = gateways;
        this.gatewaysExpected = gatewaysExpected;
        this.calls = calls;
        this.nanoClock = nanoClock;
    }

    /** Asks those whose answer isn't still to come. */
    public void ask() {
        Map<String, RegionTrafficApi> current = gateways.get();
        long now = nanoClock.getAsLong();
        // A removed gateway counts for one more window, until the rates of the others include its share.
        samples.entrySet()
                .removeIf(entry -> !current.containsKey(entry.getKey())
                        && !entry.getValue().tells(now));
        current.forEach((address, gateway) -> {
            TrafficSamples history = samples.computeIfAbsent(address, _ -> new TrafficSamples(now));
            if (asked.add(address)) {
                calls.execute(() -> ask(address, gateway, history));
            }
        });
    }

    private void ask(String address, RegionTrafficApi gateway, TrafficSamples history) {
        try {
            GatewayTrafficView counted = gateway.traffic();
            history.add(nanoClock.getAsLong(), counted);
        } catch (RestClientException e) {
            log.debug("gateway {} doesn't tell its traffic: {}", address, CallFailures.told(e));
        } finally {
            asked.remove(address);
        }
    }

    /** How regional gateways reach other regions, ordered by both. */
    public List<RegionMatrixView.Link> links() {
        long now = nanoClock.getAsLong();
        Map<Way, RegionMatrixView.Link> links = new TreeMap<>();
        samples.values().stream()
                .flatMap(gateway -> gateway.newest(now).stream())
                .filter(told -> !told.global())
                .forEach(told -> told.region()
                        .ifPresent(from -> told.distances().stream()
                                .filter(distance -> !distance.region().equals(from))
                                .forEach(distance -> links.merge(
                                        new Way(from, distance.region()),
                                        new RegionMatrixView.Link(
                                                from, distance.region(), distance.latency(), distance.lossPercent()),
                                        TrafficDesk::together))));
        return List.copyOf(links.values());
    }

    private record Way(RegionId from, RegionId to) implements Comparable<Way> {

        private static final Comparator<Way> ORDER =
                Comparator.comparing(Way::from).thenComparing(Way::to);

        @Override
        public int compareTo(Way other) {
            return ORDER.compare(this, other);
        }
    }

    private static RegionMatrixView.Link together(RegionMatrixView.Link one, RegionMatrixView.Link other) {
        return new RegionMatrixView.Link(
                one.from(),
                one.to(),
                Stream.of(one.latency(), other.latency())
                        .flatMap(Optional::stream)
                        .min(Duration::compareTo),
                Math.max(one.lossPercent(), other.lossPercent()));
    }

    /** As it has been over the last seconds. */
    public Traffic traffic() {
        long now = nanoClock.getAsLong();
        Map<ClusterId, Map<RegionId, Rate>> byRegional = new HashMap<>();
        Map<RegionId, Rate> byGlobal = new HashMap<>();
        samples.values()
                .forEach(gateway -> gateway.rates(now).forEach((place, rate) -> {
                    if (gateway.isGlobal()) {
                        byGlobal.merge(place.region(), rate, Rate::and);
                    } else {
                        byRegional
                                .computeIfAbsent(place.cluster(), _ -> new HashMap<>())
                                .merge(place.region(), rate, Rate::and);
                    }
                }));
        return new Traffic(byRegional, byGlobal, told(now));
    }

    private Traffic.Told told(long now) {
        Set<String> current = gateways.get().keySet();
        if (current.isEmpty() && gatewaysExpected) {
            return Traffic.Told.TOO_FEW;
        }
        List<TrafficSamples> listed = samples.entrySet().stream()
                .filter(entry -> current.contains(entry.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        long telling = listed.stream().filter(gateway -> gateway.tells(now)).count();
        if (telling == current.size()) {
            return Traffic.Told.ALL;
        }
        long lost = listed.stream().filter(gateway -> gateway.isLost(now)).count();
        return telling > 0 && telling + lost == current.size() ? Traffic.Told.ALL_BUT_LOST : Traffic.Told.TOO_FEW;
    }
}
