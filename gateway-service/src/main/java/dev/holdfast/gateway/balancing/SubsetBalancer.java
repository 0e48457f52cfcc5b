package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.balancing.ClusterLoadBalancer.BalancerContext;
import dev.holdfast.gateway.balancing.ejection.EjectedNodes;
import dev.holdfast.gateway.routing.Locality;
import dev.holdfast.gateway.routing.RegionPriorities;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.BalancingPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongToDoubleFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects among the nodes of a cluster that have given labels, with the regions in a given order. The candidates are
 * recomputed only when the routing table, the ejections or the slow start weights change. Thread-safe.
 */
final class SubsetBalancer {

    private static final Logger log = LoggerFactory.getLogger(SubsetBalancer.class);

    /** Failed attempts after which a request prefers a spare, because the default limit allows only one more. */
    private static final int ATTEMPTS_BEFORE_FALLBACK = 2;

    private final ClusterId cluster;
    private final SubsetKey subsetKey;
    private final String name;
    private final BalancerContext context;
    private final Supplier<SlowStart> slowStart;
    private volatile @Nullable Selection selection;

    /**
     * Precomputed selection state.
     *
     * @param cluster the complete cluster from the routing table
     * @param fallback the inactive spares; if {@code tierSelector} has them instead, the ejected nodes
     * @param unreachable the nodes that would be used if they accepted connections
     * @param unhealthy the nodes that only their verdict or their last connection excludes
     * @param validUntil the monotonic time of the next slow start weight increase
     */
    private record Selection(
            RoutedCluster cluster,
            EjectedNodes ejected,
            boolean panic,
            TierSelector tierSelector,
            TierSelector fallback,
            StickySessions sessions,
            NodeConcurrencyLimit limit,
            SlowStart starts,
            List<Target> unreachable,
            List<Target> unhealthy,
            long validUntil) {

        /** A node at its concurrency limit is not lost, so spares do not take its overflow. */
        boolean needsFallback(AttemptedNodes attempted) {
            return attempted.counted() >= ATTEMPTS_BEFORE_FALLBACK || !tierSelector.hasUntried(attempted, _ -> true);
        }

        boolean hasUntried(AttemptedNodes attempted, Predicate<Target> among) {
            return tierSelector.hasUntried(attempted, among)
                    || (needsFallback(attempted) && fallback.hasUntried(attempted, among));
        }

        SelectedNode select(Target target, int maxRequests) {
            boolean isUnreachableTrial = !target.healthy() && !panic && ejected.isUnreachable(target.id());
            return new SelectedNode(
                    cluster, target, panic, maxRequests, isUnreachableTrial ? List.of(target) : unreachable);
        }
    }

    /**
     * Identifies a subset.
     *
     * @param labels labels that the nodes must have; empty for all nodes
     */
    record SubsetKey(Map<String, String> labels, RegionPriorities regions) {

        static final SubsetKey ALL_NODES = new SubsetKey(Map.of(), RegionPriorities.NONE);
    }

    /** @param slowStart supplies the slow start state of the whole cluster */
    SubsetBalancer(ClusterId cluster, SubsetKey subsetKey, BalancerContext context, Supplier<SlowStart> slowStart) {
        this.cluster = cluster;
        this.subsetKey = subsetKey;
        this.name = subsetKey.labels().isEmpty() ? cluster.value() : cluster + " with " + subsetKey.labels();
        this.context = context;
        this.slowStart = slowStart;
    }

    @Nullable
    SelectedNode pick(NodeRequest request) {
        Selection current = currentSelection();
        if (current == null) {
            return null;
        }
        NodeConcurrencyLimit limit = current.limit();
        Target withinLimit = limit.hasHalfOpenNodes()
                ? pick(current, request, limit.withinHalfOpenLimit(request.retryable()))
                : null;
        if (withinLimit != null) {
            return current.select(withinLimit, limit.halfOpenLimit(withinLimit, request.retryable()));
        }
        Target picked = pick(current, request, limit.withinConfiguredLimit());
        return picked == null ? null : current.select(picked, limit.configuredLimit());
    }

    private @Nullable Target pick(Selection current, NodeRequest request, Predicate<Target> hasCapacity) {
        Target sticky = current.sessions().pick(current.tierSelector(), request, hasCapacity);
        if (sticky != null) {
            return sticky;
        }
        NodeId trial = request.trial();
        Target preferred = trial == null
                ? null
                : pickTrial(
                        current, request, hasCapacity.and(target -> target.id().equals(trial)));
        if (preferred == null && !request.attempted().targets().isEmpty()) {
            // Most of the remaining nodes may have the fault of the first one, and not be ejected yet.
            Predicate<Target> responding = hasCapacity.and(isResponding());
            Predicate<Target> unsuspected =
                    target -> target.healthy() && !loadOf(target.id()).hasLastAttemptFailed();
            preferred = pickUntried(current, request, responding.and(unsuspected));
            preferred = preferred != null ? preferred : pickUntried(current, request, responding);
        }
        return preferred != null ? preferred : pickUntried(current, request, hasCapacity);
    }

    /** A trial can go to an unhealthy node, whose verdict may lag behind its recovery. */
    private static @Nullable Target pickTrial(Selection current, NodeRequest request, Predicate<Target> isTrial) {
        Target candidate = pickUntried(current, request, isTrial);
        return candidate != null
                ? candidate
                : current.unhealthy().stream()
                        .filter(isTrial)
                        .filter(target -> !request.attempted().includesNodeOf(target))
                        .findFirst()
                        .orElse(null);
    }

    private static @Nullable Target pickUntried(Selection current, NodeRequest request, Predicate<Target> among) {
        Target fallback = current.needsFallback(request.attempted())
                ? current.fallback().pick(request.key(), request.attempted(), among)
                : null;
        return fallback != null ? fallback : current.tierSelector().pick(request.key(), request.attempted(), among);
    }

    private Predicate<Target> isResponding() {
        long now = context.nanoClock().getAsLong();
        return target -> !loadOf(target.id()).isSilent(now);
    }

    boolean hasUntried(AttemptedNodes attempted, boolean responding) {
        Selection current = currentSelection();
        if (current == null) {
            return false;
        }
        Predicate<Target> hasCapacity = current.limit().withinConfiguredLimit();
        return current.hasUntried(attempted, responding ? hasCapacity.and(isResponding()) : hasCapacity);
    }

    boolean wasAtCapacity(AttemptedNodes attempted) {
        Selection current = currentSelection();
        return current != null && current.limit().isLimited() && current.hasUntried(attempted, target -> true);
    }

    boolean isPinnedTo(NodeRequest request, Target pinned) {
        Selection current = currentSelection();
        if (current == null) {
            return false;
        }
        return pinned.id().equals(request.boundNode())
                ? current.tierSelector()
                        .hasUntried(AttemptedNodes.NONE, target -> target.id().equals(pinned.id()))
                : current.sessions().isPinnedTo(request, pinned);
    }

    boolean isInPanic() {
        Selection current = currentSelection();
        return current != null && current.panic();
    }

    private @Nullable Selection currentSelection() {
        RoutedCluster routed = context.table().get().cluster(cluster);
        if (routed == null) {
            return null;
        }
        EjectedNodes ejected = context.outlierDetector().ejectedNodes(cluster);
        Selection cached = selection;
        return cached != null && isCurrent(cached, routed, ejected) ? cached : refreshSelection(routed, ejected);
    }

    private boolean isCurrent(Selection cached, RoutedCluster routed, EjectedNodes ejected) {
        return cached.cluster() == routed
                && cached.ejected() == ejected
                && (!cached.starts().isInProgress() || context.nanoClock().getAsLong() - cached.validUntil() < 0);
    }

    private synchronized Selection refreshSelection(RoutedCluster routed, EjectedNodes ejected) {
        Selection cached = selection;
        if (cached != null && isCurrent(cached, routed, ejected)) {
            return cached;
        }
        Balancing balancing = routed.settings().balancing();
        RoutedCluster subset = routed.withLabels(subsetKey.labels()).withRegionPriorities(subsetKey.regions());
        List<Target> available = Candidates.availableTargets(subset.serving(), ejected);
        SlowStart starts = slowStart.get();
        long now = context.nanoClock().getAsLong();
        Candidates candidates =
                Candidates.of(subset, starts.applyWeights(available, balancing.slowStart(), now), ejected);
        logPanicChange(candidates.panic(), cached != null && cached.panic(), subset);
        List<Target> spares = Candidates.availableTargets(subset.fallbackSpares(), ejected);
        Candidates fallback = Candidates.ofSpares(subset, spares);
        boolean sparesFirst = !spares.isEmpty()
                && (available.isEmpty() || (allEjected(available, ejected) && !allEjected(spares, ejected)));
        Selection built = new Selection(
                routed,
                ejected,
                candidates.panic(),
                buildTierSelector(
                        sparesFirst ? fallback : candidates, balancing, cached == null ? null : cached.tierSelector()),
                buildTierSelector(sparesFirst ? candidates : fallback, balancing, null),
                StickySessions.of(
                        cluster, balancing.stickyCookie(), sparesFirst ? spares : withoutDead(available, candidates)),
                new NodeConcurrencyLimit(
                        routed.settings().limits(),
                        ejected,
                        node -> loadOf(node).outstanding()),
                starts,
                Stream.concat(subset.serving().stream(), subset.fallbackSpares().stream())
                        .filter(target ->
                                ejected.isUnreachable(target.id()) && (target.healthy() || candidates.panic()))
                        .toList(),
                subset.serving().stream()
                        .filter(target -> !target.healthy() && !ejected.contains(target.id()))
                        .toList(),
                now + SlowStart.stepNanos(balancing.slowStart()));
        selection = built;
        return built;
    }

    /** In panic mode, an unhealthy node can be a candidate while the healthy ones accept no connection. */
    private static List<Target> withoutDead(List<Target> available, Candidates candidates) {
        if (!candidates.panic()) {
            return available;
        }
        Set<NodeId> used =
                candidates.tiers().getFirst().targets().stream().map(Target::id).collect(Collectors.toSet());
        return available.stream().filter(target -> used.contains(target.id())).toList();
    }

    private static boolean allEjected(List<Target> targets, EjectedNodes ejected) {
        return targets.stream().map(Target::id).allMatch(ejected::isExcluded);
    }

    private void logPanicChange(boolean panic, boolean before, RoutedCluster subset) {
        if (panic && !before) {
            log.warn(
                    "Cluster {} entered panic mode: less than {}% of its {} serving nodes are available; "
                            + "ignoring their health checks",
                    name,
                    subset.settings().balancing().panicThreshold(),
                    subset.serving().size());
        } else if (before && !panic) {
            log.info("Cluster {} left panic mode: enough nodes are available", name);
        }
    }

    private TierSelector buildTierSelector(
            Candidates candidates, Balancing balancing, @Nullable TierSelector previous) {
        ZoneAwareRouting.PolicyFactory factory = (targets, before) -> createSelector(balancing, targets, before);
        // In panic mode the capacity of each zone is unknown.
        boolean preferZone = balancing.preferZone() && !candidates.panic();
        Optional<Locality> locality = preferZone ? context.locality() : Optional.empty();
        List<TierSelector.Entry> entries = new ArrayList<>();
        for (Candidates.Tier tier : candidates.tiers()) {
            TargetSelector before = previous == null ? null : previous.selectorForTier(tier.number());
            TargetSelector selector = locality.isPresent()
                    ? ZoneAwareRouting.of(tier.targets(), locality.get(), before, factory, context.random())
                    : factory.create(tier.targets(), before);
            entries.add(new TierSelector.Entry(tier, selector));
        }
        LongToDoubleFunction draw = balancing.policy() == BalancingPolicy.CONSISTENT_HASH
                ? ConsistentHash::secondUnitHash
                : key -> context.random().get().nextDouble();
        return new TierSelector(entries, draw);
    }

    private TargetSelector createSelector(
            Balancing balancing, List<Target> targets, @Nullable TargetSelector previous) {
        return switch (balancing.policy()) {
            case WEIGHTED_ROUND_ROBIN -> new WeightedRoundRobin(targets, previous);
            case LEAST_REQUEST ->
                new LeastRequest(targets, target -> loadOf(target.id()), context.random(), context.nanoClock());
            case CONSISTENT_HASH ->
                new ConsistentHash(targets, target -> loadOf(target.id()), balancing.hashBalanceFactor());
        };
    }

    private NodeLoad loadOf(NodeId node) {
        return context.loads().apply(node, cluster);
    }
}
