package dev.holdfast.region.deployment.decision;

import dev.holdfast.region.model.deployment.Scaling;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the instance count for one application in one region, like the Kubernetes Horizontal Pod Autoscaler: in
 * proportion to the ratio of each metric to its target. Scales up immediately, and scales down only after the
 * stabilization window, for which it retains recent recommendations. One step removes at most half of the instances.
 * Not thread-safe.
 */
public final class ScalingDecider {

    /** Relative deviation from the target within which no scaling occurs. */
    public static final double TOLERANCE = 0.1;

    /** Time for new instances to affect the metrics. The count does not change during this period. */
    public static final Duration COOLDOWN = Duration.ofSeconds(15);

    /** An instance that is still not ready after this time is considered broken, and no longer delays scaling up. */
    private static final Duration INSTANCE_START_TIMEOUT = Duration.ofMinutes(2);

    /** One step can double the count or add this many instances, whichever is greater. */
    private static final int MIN_SCALE_UP_LIMIT = 4;

    /** Latency stays low until the instances are nearly saturated, so it alone removes at most this part of them. */
    private static final int LATENCY_STEP_DIVISOR = 10;

    private static final double NANOS_PER_MILLI = 1e6;

    private final Deque<Recommendation> recommendations = new ArrayDeque<>();
    private @Nullable Instant observedSince;

    private record Recommendation(Instant at, int nodes) {}

    /** The new instance count, with a human-readable reason unless it is unchanged. */
    public record Decision(int nodes, Optional<String> reason) {}

    public Decision decide(Scaling scaling, ScalingInputs inputs) {
        Instant now = inputs.now();
        if (!inputs.receivesFullTraffic()) {
            // Reduced traffic does not indicate how many instances the full traffic will need.
            recommendations.clear();
            observedSince = null;
        }
        Instant observationStart = observedSince == null ? now : observedSince;
        observedSince = observationStart;
        int nodes = inputs.nodes();
        if (nodes != scaling.clamp(nodes)) {
            return new Decision(
                    scaling.clamp(nodes),
                    Optional.of("the configured range is %d to %d instances".formatted(scaling.min(), scaling.max())));
        }
        Target worst = targets(scaling, inputs)
                .max(Comparator.comparingDouble(Target::ratio))
                .orElse(Target.NONE);
        int desired = scaling.clamp(worst.isMet() ? nodes : (int) Math.ceil(nodes * worst.ratio()));
        if (scaling.nodeRate().isEmpty() && scaling.cpu().isEmpty()) {
            desired = Math.max(desired, nodes - Math.max(1, nodes / LATENCY_STEP_DIVISOR));
        }
        boolean mayNeedMore = (scaling.nodeRate().isPresent() && !inputs.isRateComplete())
                || (scaling.cpu().isPresent() && inputs.cpu().isEmpty());
        int recommended = mayNeedMore ? Math.max(desired, nodes) : desired;
        Instant oldest = now.minus(scaling.stabilizationWindow());
        recommendations.removeIf(earlier -> earlier.at().isBefore(oldest));
        recommendations.addLast(new Recommendation(now, recommended));
        boolean hasUnreadyInstances = inputs.ready() < nodes;
        boolean inCooldown = now.isBefore(inputs.since().plus(hasUnreadyInstances ? INSTANCE_START_TIMEOUT : COOLDOWN));
        if (recommended > nodes && !inCooldown) {
            return new Decision(
                    Math.min(recommended, Math.max(2 * nodes, nodes + MIN_SCALE_UP_LIMIT)),
                    Optional.of(worst.description()));
        }
        int stabilized =
                recommendations.stream().mapToInt(Recommendation::nodes).max().orElse(nodes);
        boolean windowElapsed = !observationStart.isAfter(oldest);
        boolean shouldScaleDown = stabilized < nodes
                && windowElapsed
                && inputs.receivesFullTraffic()
                && !inCooldown
                && !hasUnreadyInstances;
        return shouldScaleDown
                ? new Decision(Math.max(stabilized, Math.ceilDiv(nodes, 2)), Optional.of(worst.description()))
                : new Decision(nodes, Optional.empty());
    }

    /** The observed value divided by the target value, and a description of both. */
    private record Target(double ratio, String description) {

        static final Target NONE = new Target(1, "no load metrics are available");

        boolean isMet() {
            return Math.abs(ratio - 1) <= TOLERANCE;
        }
    }

    private static Stream<Target> targets(Scaling scaling, ScalingInputs inputs) {
        Optional<Target> rate =
                scaling.nodeRate().map(desired -> rateTarget(inputs.rate() / Math.max(1, inputs.nodes()), desired));
        Optional<Target> latency = inputs.latency().isPositive()
                ? scaling.latency()
                        .map(desired -> latencyTarget(inputs.latency().toNanos() * inputs.growthFactor(), desired))
                : Optional.empty();
        Optional<Target> cpu = inputs.cpu().isPresent()
                ? scaling.cpu().map(desired -> cpuTarget(inputs.cpu().getAsDouble() * inputs.growthFactor(), desired))
                : Optional.empty();
        return Stream.of(rate, latency, cpu).flatMap(Optional::stream);
    }

    private static Target rateTarget(double perInstance, int desired) {
        return new Target(
                perInstance / desired,
                "%.0f requests per second per instance (target %d)".formatted(perInstance, desired));
    }

    private static Target latencyTarget(double nanos, Duration desired) {
        return new Target(
                nanos / desired.toNanos(),
                "mean latency is %.0f ms (target %d ms)".formatted(nanos / NANOS_PER_MILLI, desired.toMillis()));
    }

    private static Target cpuTarget(double used, int desired) {
        return new Target(used / desired, "CPU usage is %.0f%% per instance (target %d%%)".formatted(used, desired));
    }
}
