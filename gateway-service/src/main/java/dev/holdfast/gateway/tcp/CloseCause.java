package dev.holdfast.gateway.tcp;

/** The reason why an established connection was closed. */
enum CloseCause {
    /** Both sides closed the connection normally. */
    ENDED("ended"),
    /** One side aborted the connection. */
    BROKEN("broken"),
    /** The latest epoch has a different primary. */
    EPOCH("epoch"),
    /** The standby was promoted or removed, became unhealthy, or is pending reinitialization. */
    INELIGIBLE("ineligible"),
    /** The idle timeout expired. */
    IDLE("idle"),
    /** The listener or cluster was removed, or the gateway is shutting down. */
    LISTENER_CLOSED("listener-closed");

    private final String tag;

    CloseCause(String tag) {
        this.tag = tag;
    }

    String tag() {
        return tag;
    }
}
