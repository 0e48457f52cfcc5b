package dev.holdfast.model.recovery;

/** Thrown when a repository lacks what a recovery target needs. The message names what is missing, with a remedy. */
public final class UnrecoverableTargetException extends Exception {

    private static final long serialVersionUID = 1L;

    UnrecoverableTargetException(String message) {
        super(message);
    }
}
