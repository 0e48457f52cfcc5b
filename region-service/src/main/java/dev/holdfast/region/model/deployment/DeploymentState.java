package dev.holdfast.region.model.deployment;

import dev.holdfast.model.journal.EventType;

/** The state of a deployment. */
public enum DeploymentState {
    /** The deployment is proceeding through the regions. */
    RUNNING,
    /** An operator has paused the deployment. */
    PAUSED,
    /** A region has failed. The other regions are unchanged until an operator resumes or aborts the deployment. */
    HALTED,
    /** An operator has aborted the deployment, or a region has failed. All regions are rolling back. */
    ROLLING_BACK,
    /** Every region runs the new release. */
    SUCCEEDED,
    /** Some regions run the previous release because the new release failed there. */
    FAILED,
    /** All regions run the previous release. */
    ABORTED,
    /** A later deployment took over before this one ended. */
    SUPERSEDED;

    /** Returns whether this is a terminal state. */
    public boolean isFinal() {
        return this == SUCCEEDED || this == FAILED || this == ABORTED || this == SUPERSEDED;
    }

    /** Returns the type of the journal event that records a transition to this state. */
    public EventType eventType() {
        return switch (this) {
            case SUCCEEDED -> EventType.DEPLOYMENT_SUCCEEDED;
            case FAILED -> EventType.DEPLOYMENT_FAILED;
            case ABORTED -> EventType.DEPLOYMENT_ABORTED;
            case SUPERSEDED -> EventType.DEPLOYMENT_SUPERSEDED;
            case RUNNING, PAUSED, HALTED, ROLLING_BACK -> EventType.DEPLOYMENT_CHANGED;
        };
    }
}
