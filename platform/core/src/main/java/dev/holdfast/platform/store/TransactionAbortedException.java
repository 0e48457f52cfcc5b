package dev.holdfast.platform.store;

/**
 * Indicates that a transaction was rolled back because it, or a change that it waited for, was too slow. Unlike other
 * failures of the store, it is certain that nothing was committed. The usual cause is a shortage of CPU time.
 */
public final class TransactionAbortedException extends StoreUnavailableException {

    private static final long serialVersionUID = 1L;

    public TransactionAbortedException(String message) {
        super(message);
    }

    public TransactionAbortedException(String message, Throwable cause) {
        super(message, cause);
    }
}
