package dev.holdfast.platform.store;

/**
 * Indicates that a key is missing or a ciphertext is damaged. Callers treat it like a store outage, so they never act
 * on incomplete state. The message contains no secret.
 */
public final class DecryptionException extends StoreUnavailableException {

    private static final long serialVersionUID = 1L;

    public DecryptionException(String message) {
        super(message);
    }

    public DecryptionException(String message, Throwable cause) {
        super(message, cause);
    }
}
