package dev.holdfast.failover.upgrade.decision;

import dev.holdfast.api.upgrade.UpgradeTaskStatus;

/**
 * What one call has shown about a task of an agent.
 *
 * @param detail the progress, the result or the error, as sentences for the operator
 */
public record TaskOutcome(State state, String detail) {

    /** The states of {@link UpgradeTaskStatus}, and the lack of one. */
    public enum State {
        RUNNING,
        SUCCEEDED,
        FAILED,
        INVALIDATED,
        /** The agent has not responded, or a primary is down. The task may well be running. */
        UNREACHABLE
    }

    public static TaskOutcome of(UpgradeTaskStatus status) {
        return new TaskOutcome(State.valueOf(status.state().name()), status.detail());
    }
}
