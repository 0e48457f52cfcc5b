package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.balancing.ClusterLoadBalancer.Surroundings;
import dev.holdfast.gateway.ejection.EjectedNodes;
import dev.holdfast.gateway.routing.Place;
import dev.holdfast.gateway.routing.RegionSequence;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.topology.Balancing;
import dev.holdfast.model.topology.BalancingPolicy;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongToDoubleFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Picks among those nodes of a cluster that have certain labels, with its regions in a certain order. What it picks from is decided anew only when the table, the
 * ejections or the weights of starting nodes change. Safe for use by many threads.
 */
final class SubsetBalancer {

    private static final Logger log = LoggerFactory.getLogger(SubsetBalancer.class);

    private final ClusterId cluster;
    private final Part part;
    private final String name;
    private final Surroundings surroundings;
    private final Supplier<SlowStart> slowStart;
    private volatile @Nullable Selection selection;

    /**
     * What picks are made from.
     *
     * @param cluster as the table has it, with all its nodes
     * @param until when the weights of starting nodes grow next, by the monotonic clock
     */
    private record Selection(
            RoutedCluster cluster,
            EjectedNodes ejected,
            boolean panic,
            Tiers tiers,
            Sessions sessions,
            Room room,
            SlowStart starts,
            long until) {

        boolean isMadeFrom(RoutedCluster routed, EjectedNodes nowEjected) {
            return cluster == routed && ejected == nowEjected;
        }
    }

    /**
     * What is picked from.
     *
     * @param labels that the nodes must have; empty for all nodes
     */
    record Part(Map<String, String> labels, RegionSequence regions) {

        static final Part WHOLE = new Part(Map.of(), RegionSequence.NONE);
    }

    /** @param slowStart which nodes of the whole cluster are starting now */
    SubsetBalancer(ClusterId cluster, Part part, Surroundings surroundings, Supplier<SlowStart> slowStart) {
        this.cluster = cluster;
        this.part = part;
        this.name = part.labels().isEmpty() ? cluster.value() : cluster + " with " + part.labels();
        this.surroundings = surroundings;
        this.slowStart = slowStart;
    }

    @Nullable
    NodeInstance pick(NodeRequest wanted) {
        Selection current = selection();
        if (current == null) {
            return null;
        }
        Room room = current.room();
        Target spared = room.sparesAny() ? pick(current, wanted, room.sparing(wanted.repeatable())) : null;
        if (spared != null) {
            return instance(current, spared, room.whileSparing(spared, wanted.repeatable()));
        }
        Target picked = pick(current, wanted, room.forAll());
        return picked == null ? null : instance(current, picked, room.declared());
    }

    private static NodeInstance instance(Selection current, Target target, int maxRequests) {
        return new NodeInstance(current.cluster(), target, current.panic(), maxRequests);
    }

    private static @Nullable Target pick(Selection current, NodeRequest wanted, Predicate<Target> hasRoom) {
        Target kept = current.sessions().pick(current.tiers(), wanted, hasRoom);
        return kept != null ? kept : current.tiers().pick(wanted.key(), wanted.tried(), hasRoom);
    }

    boolean hasUntried(Tried tried) {
        Selection current = selection();
        return current != null
                && current.tiers().hasUntried(tried, current.room().forAll());
    }

    boolean wasFull(Tried tried) {
        Selection current = selection();
        return current != null && current.room().isLimited() && current.tiers().hasUntried(tried, target -> true);
    }

    boolean isKeptAt(NodeRequest wanted, Target asked) {
        Selection current = selection();
        if (current == null) {
            return false;
        }
        return asked.id().equals(wanted.boundNode())
                ? current.tiers().hasUntried(Tried.NONE, target -> target.id().equals(asked.id()))
                : current.sessions().isAt(wanted, asked);
    }

    boolean isInPanic() {
        Selection current = selection();
        return current != null && current.panic();
    }

    private @Nullable Selection selection() {
        RoutedCluster routed = surroundings.table().get().cluster(cluster);
        if (routed == null) {
            return null;
        }
        EjectedNodes ejected = surroundings.ejections().of(cluster);
        Selection held = selection;
        return held != null && isCurrent(held, routed, ejected) ? held : select(routed, ejected);
    }

    private boolean isCurrent(Selection held, RoutedCluster routed, EjectedNodes ejected) {
        return held.isMadeFrom(routed, ejected)
                && (!held.starts().isUnderWay() || surroundings.nanoClock().getAsLong() - held.until() < 0);
    }

    private synchronized Selection select(RoutedCluster routed, EjectedNodes ejected) {
        Selection held = selection;
        if (held != null && isCurrent(held, routed, ejected)) {
            return held;
        }
        Balancing balancing = routed.settings().balancing();
        RoutedCluster subset = routed.only(part.labels()).asked(part.regions());
        List<Target> available = Candidates.available(subset.serving(), ejected);
        SlowStart starts = slowStart.get();
        long now = surroundings.nanoClock().getAsLong();
        Candidates candidates = Candidates.of(subset, starts.weighed(available, balancing.slowStart(), now));
        tellOfPanic(candidates.panic(), held != null && held.panic(), subset);
        Selection made = new Selection(
                routed,
                ejected,
                candidates.panic(),
                tiers(candidates, balancing, held == null ? null : held.tiers()),
                Sessions.of(cluster, balancing.stickyCookie(), available),
                new Room(
                        routed.settings().limits(),
                        ejected,
                        node -> loadOf(node).outstanding()),
                starts,
                now + SlowStart.step(balancing.slowStart()));
        selection = made;
        return made;
    }

    private void tellOfPanic(boolean panic, boolean before, RoutedCluster subset) {
        if (panic && !before) {
            log.warn(
                    "cluster {}: less than {} % of its {} serving nodes can take requests; spreading over all of them",
                    name,
                    subset.settings().balancing().panicThreshold(),
                    subset.serving().size());
        } else if (before && !panic) {
            log.info("cluster {}: enough nodes can take requests again", name);
        }
    }

    private Tiers tiers(Candidates candidates, Balancing balancing, @Nullable Tiers earlier) {
        NearZone.Plain plain = (targets, before) -> plain(balancing.policy(), targets, before);
        // In panic nobody knows which zone could take more.
        boolean preferZone = balancing.preferZone() && !candidates.panic();
        Optional<Place> near = preferZone ? surroundings.place() : Optional.empty();
        List<Tiers.Part> parts = candidates.tiers().stream()
                .map(tier -> {
                    Policy before = earlier == null ? null : earlier.policy(tier.number());
                    Policy policy = near.map(
                                    own -> NearZone.of(tier.targets(), own, before, plain, surroundings.random()))
                            .orElseGet(() -> plain.policy(tier.targets(), before));
                    return new Tiers.Part(tier, policy);
                })
                .toList();
        LongToDoubleFunction draw = balancing.policy() == BalancingPolicy.CONSISTENT_HASH
                ? ConsistentHash::secondDraw
                : key -> surroundings.random().get().nextDouble();
        return new Tiers(parts, draw);
    }

    private Policy plain(BalancingPolicy policy, List<Target> targets, @Nullable Policy earlier) {
        return switch (policy) {
            case WEIGHTED_ROUND_ROBIN -> new WeightedRoundRobin(targets, earlier);
            case LEAST_REQUEST ->
                new LeastRequest(
                        targets, target -> loadOf(target.id()), surroundings.random(), surroundings.nanoClock());
            case CONSISTENT_HASH -> new ConsistentHash(targets, target -> loadOf(target.id()));
        };
    }

    private NodeLoad loadOf(NodeId node) {
        return surroundings.loads().apply(node, cluster);
    }
}
