package dev.holdfast.region.deployment.decision;

import java.util.Random;
import java.util.function.IntToDoubleFunction;

/**
 * How the instances of a simulated release respond. Response times are log-normally distributed.
 *
 * @param starts whether its instances become ready
 * @param errorRate the probability of an error, by the age of the process in seconds
 * @param medianMillis the median response time, by the age of the process in seconds
 * @param slowFraction the fraction of the responses that take 2 s instead
 * @param lifetimeSeconds the age at which a process exits and is restarted
 */
record ReleaseBehavior(
        boolean starts,
        IntToDoubleFunction errorRate,
        IntToDoubleFunction medianMillis,
        double slowFraction,
        int lifetimeSeconds) {

    static final ReleaseBehavior HEALTHY = new ReleaseBehavior(true, _ -> 0, _ -> 10, 0, Integer.MAX_VALUE);

    ReleaseBehavior neverStarting() {
        return new ReleaseBehavior(false, errorRate, medianMillis, slowFraction, lifetimeSeconds);
    }

    ReleaseBehavior withErrorRate(IntToDoubleFunction rate) {
        return new ReleaseBehavior(starts, rate, medianMillis, slowFraction, lifetimeSeconds);
    }

    ReleaseBehavior withMedianMillis(IntToDoubleFunction median) {
        return new ReleaseBehavior(starts, errorRate, median, slowFraction, lifetimeSeconds);
    }

    ReleaseBehavior withSlowFraction(double fraction) {
        return new ReleaseBehavior(starts, errorRate, medianMillis, fraction, lifetimeSeconds);
    }

    ReleaseBehavior exitingAfter(int seconds) {
        return new ReleaseBehavior(starts, errorRate, medianMillis, slowFraction, seconds);
    }

    long responseNanos(int ageSeconds, Random random) {
        double median = random.nextDouble() < slowFraction ? 2000 : medianMillis.applyAsDouble(ageSeconds);
        return (long) (1e6 * median * Math.exp(0.7 * random.nextGaussian()));
    }
}
