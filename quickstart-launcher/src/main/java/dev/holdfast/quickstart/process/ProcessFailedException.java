package dev.holdfast.quickstart.process;

/** Thrown when a process cannot be started. The message includes its name, its exit status and its last output. */
public final class ProcessFailedException extends Exception {

    private static final long serialVersionUID = 1L;

    public ProcessFailedException(String message) {
        super(message);
    }
}
