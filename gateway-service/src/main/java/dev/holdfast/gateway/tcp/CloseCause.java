package dev.holdfast.gateway.tcp;

import java.util.Locale;

/** The reason why an established connection was closed. */
enum CloseCause {
    /** Both sides closed the connection normally. */
    ENDED,
    /** One side aborted the connection. */
    BROKEN,
    /** The latest epoch has a different primary. */
    EPOCH,
    /** The standby was promoted or removed, became unhealthy, or is pending reinitialization. */
    INELIGIBLE,
    /** The idle timeout expired. */
    IDLE,
    /** The listener or cluster was removed, or the gateway is shutting down. */
    LISTENER_CLOSED;

    /** Returns the metric tag value. */
    String tag() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
