package dev.holdfast.region.deployment.model;

/** The state of a deployment. */
public enum DeploymentState {
    /** The deployment is proceeding through the regions. */
    RUNNING(false),
    /** An operator has paused the deployment. */
    PAUSED(false),
    /** A region has failed. The other regions are unchanged until an operator resumes or aborts the deployment. */
    HALTED(false),
    /** An operator has aborted the deployment, or a region has failed. All regions are rolling back. */
    ROLLING_BACK(false),
    /** Every region runs the new release. */
    SUCCEEDED(true),
    /** Some regions run the previous release because the new release failed there. */
    FAILED(true),
    /** All regions run the previous release. */
    ABORTED(true);

    private final boolean isFinal;

    DeploymentState(boolean isFinal) {
        this.isFinal = isFinal;
    }

    /** Returns whether this is a terminal state. */
    public boolean isFinal() {
        return isFinal;
    }
}
