package dev.holdfast.api.upgrade;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/**
 * The state of a task of an upgrade.
 *
 * @param detail the progress or the result, as sentences for the operator
 */
public record UpgradeTaskStatus(State state, String detail) {

    /** Whether and how a task has ended. */
    public enum State {
        @JsonEnumDefaultValue
        RUNNING,
        SUCCEEDED,
        /** Another attempt can succeed, perhaps after an operator has removed the cause. */
        FAILED,
        /** The subscriber is known to be unable to get the publisher's data. */
        INVALIDATED
    }
}
