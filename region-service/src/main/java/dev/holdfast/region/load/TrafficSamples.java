package dev.holdfast.region.load;

import dev.holdfast.api.gateway.GatewayTrafficView;
import dev.holdfast.api.gateway.GatewayTrafficView.Forwarded;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Recent counter samples from one gateway, from which rates are computed. Thread-safe. */
final class TrafficSamples {

    /** A shorter window makes rates noisy, and a longer one makes them stale. */
    static final Duration WINDOW = Duration.ofSeconds(10);

    /** A gateway that is unreachable for longer is considered down, rather than busy or briefly partitioned. */
    private static final Duration LOST_AFTER = Duration.ofMinutes(1);

    private final long firstPollNanos;
    private final Deque<Sample> samples = new ArrayDeque<>();

    /** @param now the time of the first poll, in monotonic nanoseconds */
    TrafficSamples(long now) {
        this.firstPollNanos = now;
    }

    private record Sample(long nanos, GatewayTrafficView report) {}

    /** Identifies a set of counters. */
    record CounterKey(ClusterId cluster, RegionId region) {}

    synchronized void add(long nanos, GatewayTrafficView report) {
        samples.addLast(new Sample(nanos, report));
        // Retain one sample from before the window, so that rates cover the entire window.
        while (samples.size() > 2 && isOutsideWindow(secondOldestSample(), nanos)) {
            samples.removeFirst();
        }
    }

    private Sample secondOldestSample() {
        Iterator<Sample> each = samples.iterator();
        each.next();
        return each.next();
    }

    private static boolean isOutsideWindow(Sample sample, long nanos) {
        return nanos - sample.nanos() > WINDOW.toNanos();
    }

    /** Returns whether there are enough recent samples to compute rates. */
    synchronized boolean hasRates(long now) {
        return samples.size() >= 2 && !isOutsideWindow(samples.getLast(), now);
    }

    /** Returns whether the last sample is more recent than {@code maxAge}, and no counter has changed in its window. */
    synchronized boolean wasIdleWithin(Duration maxAge, long now) {
        return samples.size() >= 2
                && now - samples.getLast().nanos() < maxAge.toNanos()
                && samples.getFirst()
                        .report()
                        .forwarded()
                        .equals(samples.getLast().report().forwarded());
    }

    synchronized boolean isLost(long now) {
        long lastReportNanos =
                samples.isEmpty() ? firstPollNanos : samples.getLast().nanos();
        return now - lastReportNanos > LOST_AFTER.toNanos();
    }

    /** Returns whether this is a global gateway; false until the first sample arrives. */
    synchronized boolean isGlobal() {
        return !samples.isEmpty() && samples.getLast().report().global();
    }

    /** Returns the latest report, or empty if it is older than the window. */
    synchronized Optional<GatewayTrafficView> newestReport(long now) {
        return samples.isEmpty() || isOutsideWindow(samples.getLast(), now)
                ? Optional.empty()
                : Optional.of(samples.getLast().report());
    }

    /** Returns the rates, or an empty map unless {@link #hasRates} is true. */
    synchronized Map<CounterKey, ResponseRate> rates(long now) {
        if (!hasRates(now)) {
            return Map.of();
        }
        Sample first = samples.getFirst();
        Sample last = samples.getLast();
        double seconds = (last.nanos() - first.nanos()) / 1e9;
        Map<CounterKey, Forwarded> before = new HashMap<>();
        first.report()
                .forwarded()
                .forEach(counters -> before.put(new CounterKey(counters.cluster(), counters.region()), counters));
        Map<CounterKey, ResponseRate> rates = new HashMap<>();
        for (Forwarded counters : last.report().forwarded()) {
            CounterKey key = new CounterKey(counters.cluster(), counters.region());
            rates.put(key, rateBetween(counters, before.get(key), seconds));
        }
        return Collections.unmodifiableMap(rates);
    }

    private static ResponseRate rateBetween(Forwarded now, @Nullable Forwarded before, double seconds) {
        // A counter that has decreased indicates a gateway restart.
        Forwarded base = before == null || before.responses() > now.responses() || before.errors() > now.errors()
                ? new Forwarded(now.cluster(), now.region(), 0, 0, Duration.ZERO)
                : before;
        return new ResponseRate(
                (now.responses() - base.responses()) / seconds,
                (now.errors() - base.errors()) / seconds,
                Duration.ofNanos(
                        (long) (now.totalLatency().minus(base.totalLatency()).toNanos() / seconds)));
    }
}
