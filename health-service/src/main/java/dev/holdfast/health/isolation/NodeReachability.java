package dev.holdfast.health.isolation;

import dev.holdfast.model.id.NodeId;
import java.time.Duration;
import java.util.Optional;

/**
 * The reachability of a node that this observer considers UP, or did until recently. Times are monotonic.
 *
 * @param failingSince start of the current streak of possible network failures; empty if the last check succeeded or
 *     proved that the node is reachable
 * @param respondingSince start of the current streak of responses, each of which proves that the node is reachable;
 *     empty during possible network failures and before the first check
 * @param checkedAt when the last completed check started; empty before the first one
 * @param window how recently a failure streak must have begun to be sudden: the configured window, or the node's
 *     detection time if that is longer
 */
public record NodeReachability(
        NodeId node,
        Optional<Duration> failingSince,
        Optional<Duration> respondingSince,
        Optional<Duration> checkedAt,
        Duration window) {

    /** A transient partition is not expected to last longer than this many windows. */
    private static final int PERSISTENT_WINDOWS = 3;

    boolean isFailingSuddenly(Duration now) {
        return failingSince
                .filter(since -> now.minus(since).compareTo(window) <= 0)
                .isPresent();
    }

    /** Returns whether the node has failed continuously for so long that it is probably lost. */
    public boolean isFailingPersistently(Duration now) {
        return isPersistent(failingSince, now);
    }

    boolean isRespondingPersistently(Duration now) {
        return isPersistent(respondingSince, now);
    }

    private boolean isPersistent(Optional<Duration> since, Duration now) {
        return since.filter(start -> now.minus(start).compareTo(window.multipliedBy(PERSISTENT_WINDOWS)) > 0)
                .isPresent();
    }

    boolean wasCheckedSince(Duration time) {
        return checkedAt.filter(at -> at.compareTo(time) >= 0).isPresent();
    }
}
