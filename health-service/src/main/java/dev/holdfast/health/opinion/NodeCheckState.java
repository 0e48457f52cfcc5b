package dev.holdfast.health.opinion;

import dev.holdfast.model.health.Opinion;
import java.time.Duration;
import java.util.Optional;

/**
 * The state of one observer's checks of one node.
 *
 * @param opinion the current opinion; empty until the checks justify one
 * @param streak the latest streak of successes or failures; empty before the first check
 * @param flapPenalty how often a short success streak was recently broken, from 0 to {@link
 *     OpinionRule#MAX_FLAP_PENALTY}
 */
public record NodeCheckState(Optional<Opinion> opinion, Optional<Streak> streak, int flapPenalty) {

    public static final NodeCheckState NEW = new NodeCheckState(Optional.empty(), Optional.empty(), 0);

    /**
     * Consecutive checks that all succeeded or all failed.
     *
     * @param since when the first one started
     * @param until when the last one ended
     * @param possibleNetworkFailure whether every one failed in a way that the network could have caused
     * @param recovery whether these are successes after failures, rather than the first checks
     */
    public record Streak(
            boolean failing,
            int length,
            Duration since,
            Duration until,
            boolean possibleNetworkFailure,
            boolean recovery) {

        Streak withZeroLength() {
            return new Streak(failing, 0, since, until, possibleNetworkFailure, recovery);
        }

        public Duration duration() {
            return until.minus(since);
        }
    }

    /** Returns a state with an opinion from before the observer restarted, and no checks. */
    public static NodeCheckState restored(Opinion opinion) {
        return new NodeCheckState(Optional.of(opinion), Optional.empty(), 0);
    }

    public NodeCheckState withOpinion(Opinion newOpinion) {
        return new NodeCheckState(Optional.of(newOpinion), streak, flapPenalty);
    }

    /** Resets the count of possible network failures. Used while the observer suspects its own network. */
    public NodeCheckState withoutNetworkFailures() {
        return isPossiblyUnreachable()
                ? new NodeCheckState(opinion, streak.map(Streak::withZeroLength), flapPenalty)
                : this;
    }

    /** Returns the state after a failure that is not the node's fault: failing, but with a count of zero. */
    public NodeCheckState afterIgnoredFailure(CheckSample failure) {
        boolean possibleNetworkFailure = failure.outcome().isPossibleNetworkFault();
        Duration since = streak.filter(
                        current -> current.failing() && current.possibleNetworkFailure() == possibleNetworkFailure)
                .map(Streak::since)
                .orElse(failure.startedAt());
        Streak empty = new Streak(true, 0, since, failure.endedAt(), possibleNetworkFailure, false);
        return new NodeCheckState(opinion, Optional.of(empty), flapPenalty);
    }

    /** Discards possible network failures after the observer's network has recovered. */
    public NodeCheckState rejoinedAt(Duration now) {
        Streak empty = new Streak(true, 0, now, now, true, false);
        return isPossiblyUnreachable() ? new NodeCheckState(opinion, Optional.of(empty), flapPenalty) : this;
    }

    public boolean hasOpinion(Opinion expected) {
        return opinion.filter(expected::equals).isPresent();
    }

    public boolean isFailing() {
        return streak.filter(Streak::failing).isPresent();
    }

    /** Returns whether the node is failing and nothing has proved yet that it is reachable. */
    public boolean isPossiblyUnreachable() {
        return streak.filter(current -> current.failing() && current.possibleNetworkFailure())
                .isPresent();
    }
}
