package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.ejection.EjectedNodes;
import dev.holdfast.gateway.ejection.Ejections;
import dev.holdfast.gateway.routing.CurrentTable;
import dev.holdfast.gateway.routing.Place;
import dev.holdfast.gateway.routing.RegionSequence;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.RoutingTable;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.topology.BalancingPolicy;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.RegionPolicy;
import dev.holdfast.model.topology.RegionPreference;
import dev.holdfast.model.topology.Route;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.EmptyResponse;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import reactor.core.publisher.Mono;

/**
 * Picks nodes of one cluster by the table in force and the ejections. A {@link NodeRequest} gets the node that its user has been
 * on, or else an untried one, of an untried zone if there is one. Safe for use by many threads.
 */
public final class ClusterLoadBalancer implements ReactorServiceInstanceLoadBalancer {

    private static final RegionPreference NO_PREFERENCE =
            new RegionPreference(RegionPolicy.WEIGHTED, List.of(), Map.of());

    /** Each order of regions has its own for each route's labels. Past it, which takes many changes of order, they begin anew. */
    private static final int MAX_SUBSETS = 1000;

    private final ClusterId cluster;
    private final Surroundings surroundings;
    private final Optional<RegionId> ownRegion;
    private final SubsetBalancer whole;
    private final Map<SubsetBalancer.Part, SubsetBalancer> subsets = new ConcurrentHashMap<>();

    /** Guarded by this. */
    private SlowStart slowStart = SlowStart.NONE;

    private volatile Preference preference = new Preference(NO_PREFERENCE, new RegionOrder(NO_PREFERENCE));

    /** What the cluster declares, and what follows from it. */
    private record Preference(RegionPreference declared, RegionOrder order) {}

    /**
     * What load balancers look at.
     *
     * @param loads what is seen of a node of a cluster
     * @param random for the policies that draw
     * @param place where this gateway stands; empty when it wasn't told
     * @param nearest regions by their distance from here, as far as it is known
     */
    public record Surroundings(
            CurrentTable table,
            Ejections ejections,
            BiFunction<NodeId, ClusterId, ? extends NodeLoad> loads,
            Supplier<RandomGenerator> random,
            LongSupplier nanoClock,
            Optional<Place> place,
            Supplier<List<RegionId>> nearest) {}

    public ClusterLoadBalancer(ClusterId cluster, Surroundings surroundings) {
        this.cluster = cluster;
        this.surroundings = surroundings;
        this.ownRegion = surroundings.place().map(Place::region);
        this.whole = new SubsetBalancer(cluster, SubsetBalancer.Part.WHOLE, surroundings, this::slowStart);
    }

    @Override
    @SuppressWarnings("rawtypes") // As the interface declares it.
    public Mono<Response<ServiceInstance>> choose(Request request) {
        NodeRequest wanted = request.getContext() instanceof NodeRequest context ? context : NodeRequest.ANY;
        return Mono.fromSupplier(() -> {
            NodeInstance picked = subset(wanted).pick(wanted);
            return picked == null ? new EmptyResponse() : new DefaultResponse(picked);
        });
    }

    /** Whether {@link #choose} would find an untried node now. */
    public boolean hasUntried(NodeRequest wanted) {
        return subset(wanted).hasUntried(wanted.tried());
    }

    /**
     * Whether nothing but the limit of the nodes can have been the reason that {@link #choose} found none a moment ago. One may
     * have room again by now.
     */
    public boolean wasFull(NodeRequest wanted) {
        return subset(wanted).wasFull(wanted.tried());
    }

    /** Whether {@code asked} is the one node that the request's user is kept on, and can take requests still. */
    public boolean isKeptAt(NodeRequest wanted, Target asked) {
        return (wanted.session() != null || wanted.boundNode() != null)
                && subset(wanted).isKeptAt(wanted, asked);
    }

    /** Whether requests of nobody in particular are spread over all nodes, as too few are fit. */
    public boolean isInPanic() {
        return subset(NodeRequest.ANY).isInPanic();
    }

    /** All subsets go by the same: one that is asked for the first time, or again after long, has seen no node begin. */
    private synchronized SlowStart slowStart() {
        RoutedCluster routed = surroundings.table().get().cluster(cluster);
        if (routed != null) {
            EjectedNodes ejected = surroundings.ejections().of(cluster);
            Duration time = routed.settings().balancing().slowStart();
            long now = surroundings.nanoClock().getAsLong();
            slowStart = slowStart.next(Candidates.available(routed.serving(), ejected), time, now);
        }
        return slowStart;
    }

    private SubsetBalancer subset(NodeRequest wanted) {
        RoutingTable table = surroundings.table().get();
        RoutedCluster routed = table.cluster(cluster);
        RegionSequence regions = routed == null ? RegionSequence.NONE : regions(table, routed, wanted);
        if (wanted.labels().isEmpty() && regions.isNone()) {
            return whole;
        }
        SubsetBalancer.Part part = new SubsetBalancer.Part(wanted.labels(), regions);
        SubsetBalancer known = subsets.get(part);
        return known != null ? known : newSubset(part, routed);
    }

    private RegionSequence regions(RoutingTable table, RoutedCluster routed, NodeRequest wanted) {
        RegionOrder order = regionOrder(routed);
        List<RegionId> first =
                order.of(wanted.client(), ownRegion, surroundings.nearest().get());
        Map<RegionId, Integer> shares = table.regionShares();
        // Who comes to a gateway that keeps to its own region has been led there, by what the share holds for.
        boolean keepsToItself = order.beginsWithOwn() && !routed.isBehindGateways();
        if (shares.isEmpty() || keepsToItself) {
            return first.isEmpty() ? RegionSequence.NONE : new RegionSequence(first, Set.of());
        }
        return new RegionSequence(first, spared(shares, percentile(routed, wanted)));
    }

    /** The regions that are not meant to get a request of this percentile, unless all others are short. */
    private static Set<RegionId> spared(Map<RegionId, Integer> shares, double percentile) {
        return shares.entrySet().stream()
                .filter(region -> percentile >= region.getValue())
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** From 0 to 100; requests that are kept together by their key have the same one. */
    private double percentile(RoutedCluster routed, NodeRequest wanted) {
        boolean byKey = routed.settings().balancing().policy() == BalancingPolicy.CONSISTENT_HASH;
        return 100
                * (byKey
                        ? ConsistentHash.draw(wanted.key())
                        : surroundings.random().get().nextDouble());
    }

    @SuppressWarnings("ReferenceEquality") // It is the same until the cluster is read anew, and long to compare.
    private RegionOrder regionOrder(RoutedCluster routed) {
        RegionPreference declared = routed.settings().balancing().regions().orElse(NO_PREFERENCE);
        Preference held = preference;
        if (held.declared() != declared) {
            held = new Preference(
                    declared, held.declared().equals(declared) ? held.order() : new RegionOrder(declared));
            preference = held;
        }
        return held.order();
    }

    /** Routes change seldom: that is when those that no route names any more are forgotten. */
    private SubsetBalancer newSubset(SubsetBalancer.Part part, @Nullable RoutedCluster routed) {
        if (subsets.size() >= MAX_SUBSETS) {
            subsets.clear();
        }
        if (routed != null) {
            Set<Map<String, String>> declared =
                    routed.settings().routes().stream().map(Route::nodes).collect(Collectors.toSet());
            // Copies for a mirror come by no route of its own, and need no labels.
            subsets.keySet().removeIf(known -> !known.labels().isEmpty() && !declared.contains(known.labels()));
        }
        return subsets.computeIfAbsent(part, its -> new SubsetBalancer(cluster, its, surroundings, this::slowStart));
    }
}
