package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.routing.Target;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Power of two choices: picks two distinct targets at random by weight, and uses the second only if the first is
 * expected to be significantly slower. The estimate combines latency (see {@link PeakEwmaLatency}) and in-flight
 * requests per weight.
 *
 * <p>Both targets run the same release, so weights alone decide the share of a canary. Otherwise a slow canary would
 * get too few requests to be analyzed, and a fast one more than its step allows.
 */
final class LeastRequest implements TargetSelector {

    /** Smaller differences are noise, and would distort the configured weights of similar targets. */
    private static final double SLOWDOWN_THRESHOLD = 1.25;

    /**
     * Caps the latency ratio of two targets. Otherwise a single one-minute request would divert all traffic to the
     * other targets for about as long.
     */
    private static final double MAX_LATENCY_RATIO = 16;

    /** A target whose error rate is higher by more than this may be faster only because it fails. */
    private static final double ERROR_RATE_TOLERANCE = 0.1;

    private final Target[] targets;
    private final boolean singleRelease;
    private final NodeLoad[] loads;
    private final double averageWeight;
    private final Supplier<RandomGenerator> random;
    private final LongSupplier nanoClock;

    LeastRequest(
            List<Target> targets,
            Function<Target, NodeLoad> loads,
            Supplier<RandomGenerator> random,
            LongSupplier nanoClock) {
        this.targets = targets.toArray(Target[]::new);
        this.singleRelease = targets.stream().allMatch(target -> target.hasSameRelease(targets.getFirst()));
        this.loads = targets.stream().map(loads).toArray(NodeLoad[]::new);
        this.averageWeight = targets.stream().mapToInt(Target::weight).average().orElse(1);
        this.random = random;
        this.nanoClock = nanoClock;
    }

    @Override
    public @Nullable Target pick(long key, Predicate<Target> allowed) {
        int first = pickWeightedRandom(allowed, -1);
        if (first < 0) {
            return null;
        }
        int second = pickWeightedRandom(singleRelease ? allowed : allowed.and(targets[first]::hasSameRelease), first);
        return targets[
                second >= 0 && isClearlySlower(first, second) && !failsMoreOften(second, first) ? second : first];
    }

    private boolean failsMoreOften(int one, int other) {
        return loads[one].errorRate() > loads[other].errorRate() + ERROR_RATE_TOLERANCE;
    }

    private int pickWeightedRandom(Predicate<Target> allowed, int except) {
        int sum = 0;
        int last = -1;
        for (int i = 0; i < targets.length; i++) {
            if (i != except && allowed.test(targets[i])) {
                sum += targets[i].weight();
                last = i;
            }
        }
        if (last < 0) {
            return -1;
        }
        int remaining = random.get().nextInt(sum);
        for (int i = 0; i < targets.length; i++) {
            remaining -= i != except && allowed.test(targets[i]) ? targets[i].weight() : 0;
            if (remaining < 0) {
                return i;
            }
        }
        // A target became ineligible between the two passes, because eligibility can depend on in-flight requests.
        return last;
    }

    private boolean isClearlySlower(int one, int other) {
        long now = nanoClock.getAsLong();
        int inFlight = loads[one].outstanding();
        int otherInFlight = loads[other].outstanding();
        double latencyRatio = latencyRatio(loads[one].latency(now), inFlight, loads[other].latency(now), otherInFlight);
        return latencyRatio * weightedQueueLength(one, inFlight)
                > SLOWDOWN_THRESHOLD * weightedQueueLength(other, otherInFlight);
    }

    private static double latencyRatio(double latency, int inFlight, double otherLatency, int otherInFlight) {
        if (latency > 0 && otherLatency > 0) {
            return Math.clamp(latency / otherLatency, 1 / MAX_LATENCY_RATIO, MAX_LATENCY_RATIO);
        }
        return unknownLatencyPenalty(latency, inFlight) / unknownLatencyPenalty(otherLatency, otherInFlight);
    }

    /** A target with unknown latency gets its first request normally, and few more until it has responded. */
    private static double unknownLatencyPenalty(double latency, int inFlight) {
        return latency > 0 || inFlight == 0 ? 1 : MAX_LATENCY_RATIO;
    }

    /** Returns the queue length including this request, normalized to the average weight. */
    private double weightedQueueLength(int target, int inFlight) {
        return 1 + inFlight * averageWeight / targets[target].weight();
    }
}
