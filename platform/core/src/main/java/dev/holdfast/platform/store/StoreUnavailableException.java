package dev.holdfast.platform.store;

/** Indicates that the store is unreachable or did not respond in time. A later retry may succeed. */
public sealed class StoreUnavailableException extends StoreException
        permits DecryptionException, TransactionAbortedException {

    private static final long serialVersionUID = 1L;

    public StoreUnavailableException(String message) {
        super(message);
    }

    public StoreUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }
}
