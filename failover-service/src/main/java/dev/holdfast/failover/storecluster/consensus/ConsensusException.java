package dev.holdfast.failover.storecluster.consensus;

import org.jspecify.annotations.Nullable;

/** A request to the consensus system failed or timed out. */
public final class ConsensusException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public ConsensusException(String message) {
        super(message);
    }

    public ConsensusException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
