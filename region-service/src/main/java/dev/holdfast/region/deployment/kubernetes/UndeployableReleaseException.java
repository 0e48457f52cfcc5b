package dev.holdfast.region.deployment.kubernetes;

/** Thrown when a release cannot be deployed to Kubernetes. The message is intended for the author of the release. */
final class UndeployableReleaseException extends RuntimeException {

    private static final long serialVersionUID = 1;

    UndeployableReleaseException(String message) {
        super(message);
    }
}
