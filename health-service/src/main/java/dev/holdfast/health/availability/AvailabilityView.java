package dev.holdfast.health.availability;

import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.AvailabilityObjective;
import dev.holdfast.model.topology.Cluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The availability of a cluster in the window of its objective, or in the last 30 days. Days are in UTC.
 *
 * @param cluster cluster ID
 * @param indicator {@code REQUESTS} counts client requests on all gateways, and {@code WRITABLE_TIME} counts the
 *     milliseconds in which a database acknowledged commits
 * @param target declared target in percent. Absent without an objective.
 * @param windowDays length of the window in days
 * @param from start of the window, or of the measurements if that is later
 * @param to end of the latest measurement, or the current time if that is not recent
 * @param availability percentage of the observed requests or time that was good. Absent if nothing was counted.
 * @param good number of good requests or milliseconds
 * @param bad number of bad requests or milliseconds
 * @param errorBudgetRemaining percentage of the error budget that is left, negative if it is exceeded. The budget is a
 *     share of what was observed so far. Absent without an objective or measurements.
 * @param unobserved time for which evidence is missing or incomplete, or that was in a maintenance window. It counts
 *     as neither good nor bad.
 * @param days the days with measurements, oldest first
 * @param minutes the minutes of the last six hours with measurements, oldest first. Empty in lists.
 */
public record AvailabilityView(
        ClusterId cluster,
        Indicator indicator,
        Optional<Double> target,
        int windowDays,
        Instant from,
        Instant to,
        Optional<Double> availability,
        long good,
        long bad,
        Optional<Double> errorBudgetRemaining,
        Duration unobserved,
        List<AvailabilityPeriod> days,
        List<AvailabilityPeriod> minutes) {

    /** Measurements are collected and stored at intervals, so the latest ones are missing without being lost. */
    private static final Duration STORAGE_DELAY = Duration.ofSeconds(45);

    /** What is counted. */
    public enum Indicator {
        REQUESTS,
        WRITABLE_TIME
    }

    /**
     * The availability in one day or minute.
     *
     * @param start start time
     * @param availability percentage that was good. Absent if nothing was counted.
     * @param good number of good requests or milliseconds
     * @param bad number of bad requests or milliseconds
     * @param observed time for which the evidence is complete
     */
    public record AvailabilityPeriod(
            Instant start, Optional<Double> availability, long good, long bad, Duration observed) {

        private static AvailabilityPeriod of(Rollup rollup, Rollup.Resolution resolution) {
            return new AvailabilityPeriod(
                    resolution.startOf(rollup.start()),
                    percentGood(rollup.good(), rollup.bad()),
                    rollup.good(),
                    rollup.bad(),
                    Duration.ofMillis(rollup.observedMillis()));
        }
    }

    /** Returns the start of the first day of a window. */
    static Instant windowStart(Instant now, int days) {
        return Rollup.Resolution.DAY.startOf(now).minus(Duration.ofDays(days - 1L));
    }

    /** @param allDays the cluster's rollups by day, oldest first; may begin before the window */
    static AvailabilityView of(Cluster cluster, List<Rollup> allDays, List<Rollup> minutes, Instant now) {
        Optional<AvailabilityObjective> objective = cluster.spec().availability();
        int windowDays =
                objective.map(AvailabilityObjective::windowDays).orElse(AvailabilityObjective.DEFAULT_WINDOW_DAYS);
        Instant windowStart = windowStart(now, windowDays);
        List<Rollup> days = allDays.stream()
                .filter(day -> !day.start().isBefore(windowStart))
                .toList();
        Instant first = allDays.isEmpty() ? now : allDays.getFirst().start();
        Instant from = first.isAfter(windowStart) ? first : windowStart;
        Instant to = days.stream()
                .map(Rollup::until)
                .filter(now.minus(STORAGE_DELAY)::isBefore)
                .max(Comparator.naturalOrder())
                .orElse(now);
        long good = days.stream().mapToLong(Rollup::good).sum();
        long bad = days.stream().mapToLong(Rollup::bad).sum();
        long observed = days.stream().mapToLong(Rollup::observedMillis).sum();
        Optional<Double> availability = percentGood(good, bad);
        return new AvailabilityView(
                cluster.id(),
                cluster.spec().hasAgents() ? Indicator.WRITABLE_TIME : Indicator.REQUESTS,
                objective.map(AvailabilityObjective::target),
                windowDays,
                from,
                to,
                availability,
                good,
                bad,
                objective.flatMap(
                        declared -> availability.map(achieved -> 100 - (100 - achieved) / declared.errorBudget())),
                Duration.ofMillis(Math.max(0, Duration.between(from, to).toMillis() - observed)),
                days.stream()
                        .map(day -> AvailabilityPeriod.of(day, Rollup.Resolution.DAY))
                        .toList(),
                minutes.stream()
                        .map(minute -> AvailabilityPeriod.of(minute, Rollup.Resolution.MINUTE))
                        .toList());
    }

    private static Optional<Double> percentGood(long good, long bad) {
        return good + bad == 0 ? Optional.empty() : Optional.of(100.0 * good / (good + bad));
    }
}
