package dev.holdfast.agent.artifact;

/** Thrown when an artifact cannot be fetched. The message names the artifact and the cause. A retry may succeed. */
public final class ArtifactException extends Exception {

    private static final long serialVersionUID = 1L;

    ArtifactException(String message) {
        super(message);
    }

    ArtifactException(String message, Throwable cause) {
        super(message, cause);
    }
}
