package dev.holdfast.health.opinion;

import dev.holdfast.health.opinion.NodeCheckState.Streak;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.Opinion;
import java.time.Duration;
import java.util.Optional;

/**
 * Derives an opinion from check results.
 *
 * <p><b>Failure.</b> {@code fall} consecutive failures always make a node DOWN, so detection is bounded by {@link
 * HealthCheck#maxDetectionTime}.
 *
 * <p><b>Recovery.</b> At startup, the first success makes a node UP. A DOWN node must pass every check for {@code rise
 * × fastInterval}, and at least {@link #RECOVERY_CHECKS} consecutive checks. During that time, it is checked eight
 * times as often. A node that randomly fails half of its checks thus appears recovered once in 2^16 attempts instead of
 * once in 4, and a recovered node is back in use after two seconds with the defaults.
 *
 * <p><b>Flapping.</b> A failure within {@link #STABLE_INTERVALS} intervals of a recovery doubles the recovery time, up
 * to {@link #MAX_RISE_INTERVALS} intervals. Each {@link #STABLE_INTERVALS} intervals of continuous success undo one
 * doubling. This covers what more checks cannot: a node that alternates between healthy and failing for seconds at a
 * time. Each doubling also halves the check rate during recovery, down to the normal rate. Otherwise, checks that fail
 * because they overload a returning region, or the observer, would prolong that overload.
 */
public final class OpinionRule {

    /** Reduces the chance of a false recovery to less than 1 in 65,000 for a node that fails half of its checks. */
    public static final int RECOVERY_CHECKS = 16;

    /** How many times more often a node is checked during recovery. */
    private static final int RECOVERY_RATE_FACTOR = 8;

    /** Lower bound of the check interval during recovery. */
    private static final Duration MIN_INTERVAL = Duration.ofMillis(25);

    /** A success streak of this many fast intervals is no longer considered part of flapping. */
    public static final int STABLE_INTERVALS = 30;

    /** Maximum number of times that the recovery time is doubled. */
    public static final int MAX_FLAP_PENALTY = 4;

    /** Maximum recovery time in intervals, unless {@code rise} is higher. */
    private static final int MAX_RISE_INTERVALS = 32;

    private OpinionRule() {}

    /** Returns the state after one more check. Does not change the opinion; see {@link #pendingOpinion}. */
    public static NodeCheckState applySample(NodeCheckState before, CheckSample sample, HealthCheck check) {
        boolean failing = !sample.outcome().isSuccess();
        boolean possibleNetworkFailure = sample.outcome().isPossibleNetworkFault();
        Optional<Streak> streak = before.streak();
        if (streak.filter(same -> same.failing() == failing).isPresent()) {
            Streak current = streak.get();
            Streak extended = new Streak(
                    failing,
                    current.length() + 1,
                    current.since(),
                    sample.endedAt(),
                    current.possibleNetworkFailure() && possibleNetworkFailure,
                    current.recovery());
            return new NodeCheckState(before.opinion(), Optional.of(extended), before.flapPenalty());
        }
        int flapPenalty = failing && streak.isPresent()
                ? penaltyAfterFailure(before.flapPenalty(), streak.get(), check)
                : before.flapPenalty();
        boolean recovery =
                !failing && streak.filter(failures -> failures.length() > 0).isPresent();
        Streak first = new Streak(failing, 1, sample.startedAt(), sample.endedAt(), possibleNetworkFailure, recovery);
        return new NodeCheckState(before.opinion(), Optional.of(first), flapPenalty);
    }

    /** Returns the opinion that the checks justify, if it differs from the current one. */
    public static Optional<Opinion> pendingOpinion(NodeCheckState state, HealthCheck check) {
        if (state.streak().isEmpty()) {
            return Optional.empty();
        }
        Streak streak = state.streak().get();
        if (streak.failing()) {
            boolean isDown = streak.length() >= check.fall() && !state.hasOpinion(Opinion.DOWN);
            return isDown ? Optional.of(Opinion.DOWN) : Optional.empty();
        }
        if (state.hasOpinion(Opinion.UP)) {
            return Optional.empty();
        }
        boolean isUp = state.opinion().isEmpty()
                || (streak.length() >= RECOVERY_CHECKS && streak.duration().compareTo(recoveryTime(state, check)) >= 0);
        return isUp ? Optional.of(Opinion.UP) : Optional.empty();
    }

    /** Returns how long a DOWN node must pass every check before it is UP. */
    public static Duration recoveryTime(NodeCheckState state, HealthCheck check) {
        int intervals = Math.min(check.rise() << state.flapPenalty(), Math.max(check.rise(), MAX_RISE_INTERVALS));
        return check.effectiveFastInterval().multipliedBy(intervals);
    }

    /** Returns the maximum time from the start of one check to the start of the next. */
    public static Duration nextInterval(NodeCheckState state, HealthCheck check) {
        if (state.isFailing()) {
            return check.effectiveFastInterval();
        }
        if (!state.hasOpinion(Opinion.DOWN)) {
            return check.interval();
        }
        int rateFactor = Math.max(1, RECOVERY_RATE_FACTOR >> state.flapPenalty());
        Duration recoveryInterval = check.effectiveFastInterval().dividedBy(rateFactor);
        return recoveryInterval.compareTo(MIN_INTERVAL) > 0 ? recoveryInterval : MIN_INTERVAL;
    }

    private static int penaltyAfterFailure(int flapPenalty, Streak successes, HealthCheck check) {
        long stablePeriods =
                successes.duration().dividedBy(check.effectiveFastInterval().multipliedBy(STABLE_INTERVALS));
        return stablePeriods == 0 && successes.recovery()
                ? Math.min(flapPenalty + 1, MAX_FLAP_PENALTY)
                : (int) Math.max(0, flapPenalty - stablePeriods);
    }
}
