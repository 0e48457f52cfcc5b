package dev.holdfast.failover.drplan.model;

/** How much of a plan a drill carries out. */
public enum DrillMode {
    /** Checks the readiness of each step and changes nothing. */
    DRY_RUN,
    /** Like {@link #DRY_RUN}, but restores into isolated scratch instances. */
    SCRATCH,
    /** Runs the plan on the real system, except that restores use scratch instances, and then undoes its routing. */
    LIVE
}
