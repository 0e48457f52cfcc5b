package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.id.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reduces the weight of newly available nodes while they warm up. Immutable. All times are monotonic. */
final class SlowStart {

    private static final double MIN_WEIGHT_FRACTION = 0.1;

    /** The number of increments from the minimum weight to the full weight. */
    private static final int STEPS = 20;

    /** The initial state. Nodes in the first update are not treated as new. */
    static final SlowStart NONE = new SlowStart(Optional.empty(), Map.of());

    private final Optional<Set<NodeId>> available;
    private final Map<NodeId, Long> startedAt;

    private SlowStart(Optional<Set<NodeId>> available, Map<NodeId, Long> startedAt) {
        this.available = available;
        this.startedAt = Map.copyOf(startedAt);
    }

    /**
     * Returns the state for the currently available nodes.
     *
     * @param duration the slow start duration; zero disables slow start
     */
    SlowStart withTargets(List<Target> nowAvailable, Duration duration, long now) {
        Map<NodeId, Long> starting = new HashMap<>();
        for (Target target : nowAvailable) {
            boolean isNew =
                    available.filter(before -> !before.contains(target.id())).isPresent();
            long since = isNew ? now : startedAt.getOrDefault(target.id(), now - duration.toNanos());
            if (now - since < duration.toNanos()) {
                starting.put(target.id(), since);
            }
        }
        Set<NodeId> ids = nowAvailable.stream().map(Target::id).collect(Collectors.toUnmodifiableSet());
        return new SlowStart(Optional.of(ids), starting);
    }

    /** Returns the targets with their current effective weights. */
    List<Target> applyWeights(List<Target> targets, Duration duration, long now) {
        return startedAt.isEmpty()
                ? targets
                : targets.stream()
                        .map(target -> applyWeights(target, duration, now))
                        .toList();
    }

    private Target applyWeights(Target target, Duration duration, long now) {
        Long since = startedAt.get(target.id());
        if (since == null) {
            return target;
        }
        double progress = Math.clamp((double) (now - since) / duration.toNanos(), 0.0, 1.0);
        return target.withWeightFraction(MIN_WEIGHT_FRACTION + (1 - MIN_WEIGHT_FRACTION) * progress);
    }

    /** Returns whether any node is still warming up. */
    boolean isInProgress() {
        return !startedAt.isEmpty();
    }

    /** Returns how long the effective weights remain valid, in nanoseconds. */
    static long stepNanos(Duration duration) {
        return duration.toNanos() / STEPS;
    }
}
