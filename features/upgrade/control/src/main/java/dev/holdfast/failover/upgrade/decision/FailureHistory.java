package dev.holdfast.failover.upgrade.decision;

import java.time.Duration;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The failures of the task of one step, which decide when the step gives up. A task restarts after each failure and may
 * then work for hours, so only uninterrupted periods count. Times are in nanoseconds of the monotonic clock.
 *
 * @param unreachableSince the first of the consecutive calls without a response
 * @param failingSince the first failure of the current series
 * @param series how many series of failures have begun since the task last got further than before
 * @param progress every progress that the task has reported
 */
public record FailureHistory(
        OptionalLong unreachableSince,
        OptionalLong failingSince,
        long lastFailureAt,
        int series,
        Set<String> progress) {

    public static final FailureHistory NONE =
            new FailureHistory(OptionalLong.empty(), OptionalLong.empty(), 0, 0, Set.of());

    /** A task that runs for this long has got past the cause of its last failure. */
    private static final Duration RECOVERY_TIME = Duration.ofSeconds(15);

    /** Ends a task that always fails late. */
    private static final int MAX_SERIES = 10;

    /** How long a task may keep failing, and how long it may stay unreachable. */
    public record Limits(Duration failing, Duration unreachable) {}

    /** Returns the history that includes this outcome. */
    public FailureHistory after(TaskOutcome outcome, long now) {
        boolean isSameSeries = failingSince.isPresent() && now - lastFailureAt <= RECOVERY_TIME.toNanos();
        return switch (outcome.state()) {
            case SUCCEEDED, INVALIDATED -> NONE;
            case UNREACHABLE ->
                new FailureHistory(
                        OptionalLong.of(unreachableSince.orElse(now)), failingSince, lastFailureAt, series, progress);
            case FAILED ->
                new FailureHistory(
                        OptionalLong.empty(),
                        isSameSeries ? failingSince : OptionalLong.of(now),
                        now,
                        isSameSeries ? series : series + 1,
                        progress);
            case RUNNING -> {
                Set<String> reported = new HashSet<>(progress);
                boolean isFurther = reported.add(outcome.detail());
                yield new FailureHistory(
                        OptionalLong.empty(),
                        failingSince,
                        lastFailureAt,
                        isFurther ? 0 : series,
                        Set.copyOf(reported));
            }
        };
    }

    /** Returns whether the step gives up after the failure, or the call without a response, that was recorded last. */
    public boolean exceeds(Limits limits, long now) {
        if (unreachableSince.isPresent()) {
            return now - unreachableSince.getAsLong() >= limits.unreachable().toNanos();
        }
        return series >= MAX_SERIES
                || (failingSince.isPresent()
                        && now - failingSince.getAsLong() >= limits.failing().toNanos());
    }
}
