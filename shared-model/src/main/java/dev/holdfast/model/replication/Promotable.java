package dev.holdfast.model.replication;

/** How far the commands of the accepted epoch have prepared a standby for promotion. */
public enum Promotable {
    NO,
    /** The standby is still streaming, and is configured with the synchronous quorum that it needs after promotion. */
    PREPARED,
    /** The standby streams from no node, and this state is persisted. */
    DETACHED
}
