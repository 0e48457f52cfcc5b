package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.routing.Locality;
import dev.holdfast.gateway.routing.Target;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Zone-aware routing, as in Envoy. Assumes that every zone with available nodes originates the same amount of traffic.
 * A zone with less than its fair share of the capacity sends the excess to the other zones, in proportion to their
 * surplus. Each node therefore receives traffic according to its weight, whichever gateways the requests arrive at.
 */
final class ZoneAwareRouting implements TargetSelector {

    private static final Comparator<Locality> BY_NAME =
            Comparator.comparing(Locality::region).thenComparing(Locality::zone);

    /** Creates policies that are not zone-aware. */
    interface PolicyFactory {

        /**
         * Creates a policy for the targets.
         *
         * @param previous the policy whose round-robin state is carried over, or null
         */
        TargetSelector create(List<Target> targets, @Nullable TargetSelector previous);
    }

    private final Map<Locality, TargetSelector> zones;
    private final List<TargetSelector> zonePolicies;
    private final WeightedChoice weightedChoice;
    private final TargetSelector fallback;
    private final Supplier<RandomGenerator> random;

    private ZoneAwareRouting(
            Map<Locality, TargetSelector> zones,
            WeightedChoice weightedChoice,
            TargetSelector fallback,
            Supplier<RandomGenerator> random) {
        this.zones = zones;
        this.zonePolicies = List.copyOf(zones.values());
        this.weightedChoice = weightedChoice;
        this.fallback = fallback;
        this.random = random;
    }

    /** Returns a zone-aware policy, or a plain one if the {@code local} zone contains none or all of the targets. */
    static TargetSelector of(
            List<Target> targets,
            Locality local,
            @Nullable TargetSelector previous,
            PolicyFactory factory,
            Supplier<RandomGenerator> random) {
        Map<Locality, List<Target>> byZone = targets.stream()
                .collect(Collectors.groupingBy(Target::locality, () -> new TreeMap<>(BY_NAME), Collectors.toList()));
        ZoneAwareRouting before = previous instanceof ZoneAwareRouting near ? near : null;
        TargetSelector fallback = factory.create(targets, before == null ? previous : before.fallback);
        if (byZone.size() < 2 || !byZone.containsKey(local)) {
            return fallback;
        }
        Map<Locality, TargetSelector> zones = new TreeMap<>(BY_NAME);
        Map<Locality, Double> capacity = new TreeMap<>(BY_NAME);
        byZone.forEach((locality, value) -> {
            zones.put(locality, factory.create(value, before == null ? null : before.zones.get(locality)));
            capacity.put(locality, value.stream().mapToDouble(Target::weight).sum());
        });
        WeightedChoice choice =
                new WeightedChoice(List.copyOf(trafficShares(capacity, local).values()));
        return new ZoneAwareRouting(zones, choice, fallback, random);
    }

    /**
     * Returns the fraction of the requests from {@code local} that goes to each zone, in the order of {@code capacity}.
     *
     * @param capacity a positive capacity for each zone, including the local one
     */
    static Map<Locality, Double> trafficShares(Map<Locality, Double> capacity, Locality local) {
        double fairShare =
                capacity.values().stream().mapToDouble(Double::doubleValue).sum() / capacity.size();
        double surplus = capacity.values().stream()
                .mapToDouble(value -> Math.max(0, value - fairShare))
                .sum();
        double near = Math.min(1, capacity.getOrDefault(local, 0.0) / fairShare);
        Map<Locality, Double> shares = new LinkedHashMap<>();
        capacity.forEach((locality, value) -> shares.put(
                locality,
                locality.equals(local) ? near : near == 1 ? 0 : (1 - near) * Math.max(0, value - fairShare) / surplus));
        return shares;
    }

    @Override
    public @Nullable Target pick(long key, Predicate<Target> allowed) {
        Target picked = zonePolicies
                .get(weightedChoice.indexAt(random.get().nextDouble()))
                .pick(key, allowed);
        // A retry that finds no node in the selected zone falls back to all zones.
        return picked != null ? picked : fallback.pick(key, allowed);
    }
}
