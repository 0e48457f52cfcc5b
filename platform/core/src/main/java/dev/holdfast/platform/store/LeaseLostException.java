package dev.holdfast.platform.store;

/** Indicates that the lease has since been granted to another holder. */
public final class LeaseLostException extends StoreException {

    private static final long serialVersionUID = 1L;

    public LeaseLostException(String message) {
        super(message);
    }
}
