package dev.holdfast.failover.clock;

import dev.holdfast.model.backup.ClockSkewPeriod;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.postgres.ClockSkew;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StateView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The periods in which the clock of a cluster's primary was wrong. A restore to a time needs them, because the WAL shows
 * only a clock that was set back, and not one that is ahead.
 *
 * @param periods oldest first; only the last can be open
 */
public record ClockHistory(ClusterId cluster, List<ClockSkewPeriod> periods, Revision version) {

    public static final ResourceType<ClockHistory> TYPE = ResourceType.of(
                    "clock-history",
                    ClockHistory.class,
                    history -> List.of(history.cluster()),
                    ClockHistory::version,
                    (history, version) -> new ClockHistory(history.cluster(), history.periods(), version))
            .ownedByCluster(ClockHistory::cluster);

    static final int MAX_PERIODS = 200;

    public ClockHistory {
        periods = List.copyOf(periods);
    }

    /** Returns the stored history, or one without periods. */
    public static ClockHistory of(StateView view, ClusterId cluster) {
        return view.resource(TYPE, cluster).orElse(new ClockHistory(cluster, List.of(), Revision.NONE));
    }

    /** Returns the periods that affect a restore to the time. */
    public List<ClockSkewPeriod> affecting(Instant time) {
        return periods.stream().filter(period -> period.affects(time)).toList();
    }

    /** Returns the period that has not ended, if any. */
    Optional<ClockSkewPeriod> open() {
        return periods.stream().filter(period -> period.until().isEmpty()).findFirst();
    }

    /**
     * Returns the history with a measurement of the primary, or empty if that changes nothing. A measurement that is too
     * uncertain neither starts nor ends a period.
     *
     * @param since the time of the previous measurement, after which the clock can have changed
     */
    Optional<ClockHistory> observe(NodeId primary, ClockSkew skew, Instant since, Instant now) {
        boolean isWrong = skew.exceeds(ClockSkew.TOLERANCE);
        Optional<ClockSkewPeriod> open = open();
        boolean continues = open.filter(period -> period.node().equals(primary)
                        && !skew.isWithin(ClockSkew.TOLERANCE)
                        && !new ClockSkew(skew.offset().minus(period.offset()), skew.uncertainty())
                                .exceeds(ClockSkew.TOLERANCE))
                .isPresent();
        if (continues || (open.isEmpty() && !isWrong)) {
            return Optional.empty();
        }
        List<ClockSkewPeriod> changed = new ArrayList<>(periods);
        open.ifPresent(period -> changed.set(
                periods.indexOf(period),
                new ClockSkewPeriod(period.node(), period.from(), Optional.of(now), period.offset())));
        if (isWrong) {
            changed.add(new ClockSkewPeriod(primary, since, Optional.empty(), skew.offset()));
        }
        return Optional.of(new ClockHistory(
                cluster, changed.subList(Math.max(0, changed.size() - MAX_PERIODS), changed.size()), version));
    }
}
