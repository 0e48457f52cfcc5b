package dev.holdfast.gateway.tcp;

import java.util.Locale;

/** The reason why a client connection was closed before a node connection was established. */
enum RefuseCause {
    /** The cluster has reached its connection limit. */
    LIMIT,
    /** No node became available within the hold timeout. */
    HOLD_TIMEOUT,
    /** The client disconnected while it was waiting. */
    CLIENT_CLOSED,
    /** A trusted load balancer did not send a PROXY header. */
    NO_PROXY_HEADER,
    /** The listener or cluster was removed, or the gateway is shutting down. */
    LISTENER_CLOSED;

    /** Returns the metric tag value. */
    String tag() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
