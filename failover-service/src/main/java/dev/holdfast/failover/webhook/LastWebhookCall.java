package dev.holdfast.failover.webhook;

import dev.holdfast.model.replication.FencingToken;
import java.time.Duration;

/**
 * The most recent finished webhook call for a node.
 *
 * @param fencingToken the fencing token of the command that caused the call
 * @param age the time since the call finished
 */
public record LastWebhookCall(WebhookAction action, FencingToken fencingToken, boolean done, Duration age) {

    /** Returns whether this call completed the given action in {@code epoch}. */
    boolean isCompleted(WebhookAction expectedAction, long epoch) {
        return done && matches(expectedAction, epoch);
    }

    boolean matches(WebhookAction expectedAction, long epoch) {
        return action == expectedAction && fencingToken.epoch() == epoch;
    }

    /** Returns whether the call failed and its retry delay has not elapsed. */
    boolean isBackingOff() {
        return !done && age.compareTo(action.retryDelay()) < 0;
    }
}
