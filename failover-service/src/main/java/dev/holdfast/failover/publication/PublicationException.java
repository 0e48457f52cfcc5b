package dev.holdfast.failover.publication;

/** Thrown when an endpoint provider does not respond or rejects a request. A retry may succeed. */
public final class PublicationException extends Exception {

    private static final long serialVersionUID = 1L;

    public PublicationException(String message) {
        super(message);
    }

    public PublicationException(String message, Throwable cause) {
        super(message, cause);
    }
}
