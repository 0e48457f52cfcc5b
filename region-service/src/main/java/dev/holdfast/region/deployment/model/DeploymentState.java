package dev.holdfast.region.deployment.model;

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
    ABORTED;

    /** Returns whether this is a terminal state. */
    public boolean isFinal() {
        return this == SUCCEEDED || this == FAILED || this == ABORTED;
    }
}
