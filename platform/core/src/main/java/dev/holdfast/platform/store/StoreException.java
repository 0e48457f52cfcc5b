package dev.holdfast.platform.store;

import org.jspecify.annotations.Nullable;

/** The base class of store failures. */
public abstract sealed class StoreException extends RuntimeException
        permits StoreUnavailableException, StaleVersionException, LeaseLostException {

    private static final long serialVersionUID = 1L;

    StoreException(String message) {
        super(message);
    }

    StoreException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
