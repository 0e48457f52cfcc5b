package dev.holdfast.health.availability;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.AvailabilityObjective;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Evaluates the multiwindow burn rate alerts of The Site Reliability Workbook, chapter 5. A burn rate of 1 spends
 * exactly the error budget within the objective's window.
 */
public final class BurnRates {

    /** The longest window that is evaluated from rollups by the minute. */
    public static final Duration MINUTES_NEEDED = Duration.ofHours(6);

    /** The window of the slow burn, which is evaluated from rollups by the day. */
    public static final Duration DAYS_NEEDED = Duration.ofDays(3);

    /** @param budget the share of the error budget that the long window must have spent */
    private record Condition(AlertType rule, Duration longWindow, Duration shortWindow, double budget) {}

    private static final List<Condition> CONDITIONS = List.of(
            new Condition(AlertType.ERROR_BUDGET_FAST_BURN, Duration.ofHours(1), Duration.ofMinutes(5), 0.02),
            new Condition(AlertType.ERROR_BUDGET_FAST_BURN, MINUTES_NEEDED, Duration.ofMinutes(30), 0.05),
            new Condition(AlertType.ERROR_BUDGET_SLOW_BURN, DAYS_NEEDED, MINUTES_NEEDED, 0.10));

    private final AvailabilityObjective objective;
    private final List<Rollup> minutes;
    private final List<Rollup> days;
    private final Instant now;

    public BurnRates(AvailabilityObjective objective, List<Rollup> minutes, List<Rollup> days, Instant now) {
        this.objective = objective;
        this.minutes = minutes;
        this.days = days;
        this.now = now;
    }

    /** Returns a signal for each rule; none if the last five minutes were not observed. */
    public List<Signal> signals(ClusterId cluster) {
        if (within(Duration.ofMinutes(5))
                .allMatch(rollup -> rollup.observedMillis() + rollup.good() + rollup.bad() == 0)) {
            return List.of();
        }
        return Stream.of(AlertType.ERROR_BUDGET_FAST_BURN, AlertType.ERROR_BUDGET_SLOW_BURN)
                .map(rule -> Signal.of(
                        rule,
                        Signal.labelsOf(cluster),
                        CONDITIONS.stream()
                                .filter(condition -> condition.rule() == rule && holds(condition))
                                .findFirst()
                                .map(condition -> describe(cluster, condition.longWindow()))))
                .toList();
    }

    private boolean holds(Condition condition) {
        double windows = (double) Duration.ofDays(objective.windowDays()).toMinutes()
                / condition.longWindow().toMinutes();
        double threshold = Math.max(1, condition.budget() * windows);
        return rate(condition.longWindow()) * coverage(condition.longWindow()) >= threshold
                && rate(condition.shortWindow()) >= threshold;
    }

    /** In the first minutes of a cluster, one switchover is a high rate, but has spent little of the budget. */
    private double coverage(Duration window) {
        return Stream.concat(days.stream(), minutes.stream())
                .map(Rollup::start)
                .min(Comparator.naturalOrder())
                .map(first -> Math.min(1, (double) Duration.between(first, now).toSeconds() / window.toSeconds()))
                .orElse(0.0);
    }

    private double rate(Duration window) {
        long bad = within(window).mapToLong(Rollup::bad).sum();
        long good = within(window).mapToLong(Rollup::good).sum();
        return bad == 0 ? 0 : (double) bad / (good + bad) / objective.errorBudget();
    }

    private Stream<Rollup> within(Duration window) {
        return (window.compareTo(MINUTES_NEEDED) > 0 ? days : minutes)
                .stream().filter(rollup -> !rollup.start().isBefore(now.minus(window)));
    }

    private String describe(ClusterId cluster, Duration window) {
        return String.format(
                Locale.ROOT,
                "Cluster %s was %.3f%% available in the last %d h, and spends the error budget of its %s%% objective %.1f times too fast.",
                cluster,
                100 * (1 - rate(window) * objective.errorBudget()),
                window.toHours(),
                objective.target(),
                rate(window));
    }
}
