package dev.holdfast.health.opinion;

import dev.holdfast.health.opinion.NodeCheckState.Streak;
import dev.holdfast.model.check.FlapDamping;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Extends the recovery period of a node that recently went DOWN too often, if its cluster declares {@link FlapDamping}.
 * It applies in addition to {@link OpinionRule}, which covers flapping over seconds. This rule covers minutes, which
 * may span an observer restart, so it uses wall-clock times.
 */
public final class FlapDampingRule {

    private FlapDampingRule() {}

    /** Appends a DOWN transition and returns as many of the latest ones as the rule needs, oldest first. */
    public static List<Instant> recordTransition(List<Instant> downTransitions, Instant downAt, FlapDamping damping) {
        List<Instant> latest = new ArrayList<>(downTransitions);
        latest.add(downAt);
        return List.copyOf(latest.subList(Math.max(0, latest.size() - damping.limit()), latest.size()));
    }

    /** Returns whether these transitions trigger the longer recovery period. */
    public static boolean isFlapping(List<Instant> downTransitions, FlapDamping damping) {
        int limit = damping.limit();
        return downTransitions.size() >= limit
                && Duration.between(downTransitions.get(downTransitions.size() - limit), downTransitions.getLast())
                                .compareTo(damping.window())
                        <= 0;
    }

    /**
     * Returns until when a DOWN node must pass every check, assuming that it does so from now on. Empty if it has not
     * gone DOWN often enough within the window.
     *
     * @param now monotonic time, like the result
     */
    public static Optional<Duration> dampedUntil(
            List<Instant> downTransitions, NodeCheckState state, Duration now, FlapDamping damping) {
        Duration since = state.streak()
                .filter(streak -> !streak.failing())
                .map(Streak::since)
                .orElse(now);
        return isFlapping(downTransitions, damping)
                ? Optional.of(since.plus(damping.recoveryPeriod()))
                : Optional.empty();
    }
}
