package dev.holdfast.platform.store;

/** Indicates that the stored version differs from the version on which the change was based. */
public final class StaleVersionException extends StoreException {

    private static final long serialVersionUID = 1L;

    public StaleVersionException(String message) {
        super(message);
    }
}
