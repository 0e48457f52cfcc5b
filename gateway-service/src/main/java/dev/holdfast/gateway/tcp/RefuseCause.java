package dev.holdfast.gateway.tcp;

/** The reason why a client connection was closed before a node connection was established. */
enum RefuseCause {
    /** The cluster has reached its connection limit. */
    LIMIT("limit"),
    /** No node became available within the hold timeout. */
    HOLD_TIMEOUT("hold-timeout"),
    /** The client disconnected while it was waiting. */
    CLIENT_CLOSED("client-closed"),
    /** A trusted load balancer did not send a PROXY header. */
    NO_PROXY_HEADER("no-proxy-header"),
    /** The listener or cluster was removed, or the gateway is shutting down. */
    LISTENER_CLOSED("listener-closed");

    private final String tag;

    RefuseCause(String tag) {
        this.tag = tag;
    }

    String tag() {
        return tag;
    }
}
