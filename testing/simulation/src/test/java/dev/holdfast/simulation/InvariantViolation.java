package dev.holdfast.simulation;

/** Indicates that an invariant from DESIGN was violated. */
class InvariantViolation extends RuntimeException {

    InvariantViolation(String message) {
        super(message);
    }

    /** No safety invariant was violated, but the cluster did not recover. */
    static final class LivenessViolation extends InvariantViolation {

        LivenessViolation(String message) {
            super(message);
        }
    }
}
