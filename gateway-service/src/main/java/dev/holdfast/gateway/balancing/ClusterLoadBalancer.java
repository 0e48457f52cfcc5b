package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.balancing.SubsetBalancer.SubsetKey;
import dev.holdfast.gateway.balancing.ejection.EjectedNodes;
import dev.holdfast.gateway.balancing.ejection.OutlierDetector;
import dev.holdfast.gateway.routing.Locality;
import dev.holdfast.gateway.routing.RegionPriorities;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.RoutingTable;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.traffic.BalancingPolicy;
import dev.holdfast.model.traffic.RegionPolicy;
import dev.holdfast.model.traffic.RegionPreference;
import dev.holdfast.model.traffic.Route;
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
 * Selects nodes of one cluster, based on the current routing table and ejections. A {@link NodeRequest} goes to its
 * sticky node if possible, and otherwise to an untried node, preferably in an untried zone. Thread-safe.
 */
public final class ClusterLoadBalancer implements ReactorServiceInstanceLoadBalancer {

    private static final RegionPreference NO_PREFERENCE =
            new RegionPreference(RegionPolicy.WEIGHTED, List.of(), Map.of());

    /** One subset exists per region order and label set. The cache is cleared at this size, which is rare. */
    private static final int MAX_SUBSETS = 1000;

    private final ClusterId cluster;
    private final BalancerContext context;
    private final Optional<RegionId> localRegion;
    private final SubsetBalancer defaultSubset;
    private final Map<SubsetKey, SubsetBalancer> subsets = new ConcurrentHashMap<>();

    /** Guarded by this. */
    private SlowStart slowStart = SlowStart.NONE;

    private volatile CachedPreference preference = new CachedPreference(NO_PREFERENCE, new RegionOrder(NO_PREFERENCE));

    /** The declared region preference, and the ordering derived from it. */
    private record CachedPreference(RegionPreference declared, RegionOrder order) {}

    /**
     * Dependencies of a load balancer.
     *
     * @param loads returns the observed load of a node for a cluster
     * @param random source of randomness for randomized policies
     * @param locality the locality of this gateway; empty if it is not configured
     * @param nearest the regions with a known latency, nearest first
     */
    public record BalancerContext(
            RoutingTableHolder table,
            OutlierDetector outlierDetector,
            BiFunction<NodeId, ClusterId, ? extends NodeLoad> loads,
            Supplier<RandomGenerator> random,
            LongSupplier nanoClock,
            Optional<Locality> locality,
            Supplier<List<RegionId>> nearest) {}

    public ClusterLoadBalancer(ClusterId cluster, BalancerContext context) {
        this.cluster = cluster;
        this.context = context;
        this.localRegion = context.locality().map(Locality::region);
        this.defaultSubset = new SubsetBalancer(cluster, SubsetKey.ALL_NODES, context, this::slowStart);
    }

    @Override
    @SuppressWarnings("rawtypes") // The interface declares a raw type.
    public Mono<Response<ServiceInstance>> choose(Request request) {
        NodeRequest criteria = request.getContext() instanceof NodeRequest given ? given : NodeRequest.ANY;
        return Mono.fromSupplier(() -> {
            SelectedNode picked = subsetBalancerFor(criteria).pick(criteria);
            return picked == null ? new EmptyResponse() : new DefaultResponse(picked);
        });
    }

    /** Returns whether {@link #choose} would currently find an untried node. */
    public boolean hasUntried(NodeRequest request) {
        return subsetBalancerFor(request).hasUntried(request.attempted(), false);
    }

    /** Returns whether {@link #choose} would currently find an untried node that is not {@link NodeLoad#isSilent silent}. */
    public boolean hasUntriedResponding(NodeRequest request) {
        return subsetBalancerFor(request).hasUntried(request.attempted(), true);
    }

    /**
     * Returns whether only the per-node concurrency limit can have caused {@link #choose} to find no node. A node may
     * have capacity again by now.
     */
    public boolean wasAtCapacity(NodeRequest request) {
        return subsetBalancerFor(request).wasAtCapacity(request.attempted());
    }

    /** Returns whether the request is pinned to {@code target} and that node can still accept requests. */
    public boolean isPinnedTo(NodeRequest request, Target target) {
        return (request.session() != null || request.boundNode() != null)
                && subsetBalancerFor(request).isPinnedTo(request, target);
    }

    /** Returns whether the cluster is in panic mode, which ignores the health checks. */
    public boolean isInPanic() {
        return subsetBalancerFor(NodeRequest.ANY).isInPanic();
    }

    /** Shared by all subsets, because a new or long unused subset has not observed when nodes became available. */
    private synchronized SlowStart slowStart() {
        RoutedCluster routed = context.table().get().cluster(cluster);
        if (routed != null) {
            EjectedNodes ejected = context.outlierDetector().ejectedNodes(cluster);
            Duration time = routed.settings().balancing().slowStart();
            long now = context.nanoClock().getAsLong();
            slowStart = slowStart.withTargets(Candidates.availableTargets(routed.serving(), ejected), time, now);
        }
        return slowStart;
    }

    private SubsetBalancer subsetBalancerFor(NodeRequest request) {
        RoutingTable table = context.table().get();
        RoutedCluster routed = table.cluster(cluster);
        RegionPriorities regions = routed == null ? RegionPriorities.NONE : regionPriorities(table, routed, request);
        if (request.labels().isEmpty() && regions.isEmpty()) {
            return defaultSubset;
        }
        SubsetKey subsetKey = new SubsetKey(request.labels(), regions);
        SubsetBalancer cached = subsets.get(subsetKey);
        return cached != null ? cached : newSubsetBalancer(subsetKey, routed);
    }

    private RegionPriorities regionPriorities(RoutingTable table, RoutedCluster routed, NodeRequest request) {
        RegionOrder order = regionOrder(routed);
        List<RegionId> first = order.preferredRegions(
                request.client(), localRegion, context.nearest().get());
        Map<RegionId, Integer> shares = table.regionShares();
        // With the LOCAL policy, the region share was already applied when the client was routed to this gateway.
        boolean prefersLocalRegion = order.prefersLocalRegion() && !routed.isBehindGateways();
        if (shares.isEmpty() || prefersLocalRegion) {
            return first.isEmpty() ? RegionPriorities.NONE : new RegionPriorities(first, Set.of());
        }
        return new RegionPriorities(first, deprioritizedRegions(shares, requestPercentile(routed, request)));
    }

    /** Returns the regions that receive a request of this percentile only if all other regions lack capacity. */
    private static Set<RegionId> deprioritizedRegions(Map<RegionId, Integer> shares, double percentile) {
        return shares.entrySet().stream()
                .filter(region -> percentile >= region.getValue())
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns a value from 0 to 100. With consistent hashing, requests with the same key get the same value. */
    private double requestPercentile(RoutedCluster routed, NodeRequest request) {
        boolean byKey = routed.settings().balancing().policy() == BalancingPolicy.CONSISTENT_HASH;
        return 100
                * (byKey
                        ? ConsistentHash.unitHash(request.key())
                        : context.random().get().nextDouble());
    }

    @SuppressWarnings("ReferenceEquality") // The instance changes only on a reload, and equals is slow.
    private RegionOrder regionOrder(RoutedCluster routed) {
        RegionPreference declared = routed.settings().balancing().regions().orElse(NO_PREFERENCE);
        CachedPreference cached = preference;
        if (cached.declared() != declared) {
            cached = new CachedPreference(
                    declared, cached.declared().equals(declared) ? cached.order() : new RegionOrder(declared));
            preference = cached;
        }
        return cached.order();
    }

    /** Creates a subset, and evicts those that no route uses. Routes change rarely, so this is often enough. */
    private SubsetBalancer newSubsetBalancer(SubsetKey subsetKey, @Nullable RoutedCluster routed) {
        if (subsets.size() >= MAX_SUBSETS) {
            subsets.clear();
        }
        if (routed != null) {
            Set<Map<String, String>> declared =
                    routed.settings().routes().stream().map(Route::nodes).collect(Collectors.toSet());
            // Mirrored requests match no route of this cluster and have no labels.
            subsets.keySet().removeIf(cached -> !cached.labels().isEmpty() && !declared.contains(cached.labels()));
        }
        return subsets.computeIfAbsent(subsetKey, key -> new SubsetBalancer(cluster, key, context, this::slowStart));
    }
}
