package dev.holdfast.model.replication;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** How far the commands of the accepted epoch have prepared a standby for promotion. */
public enum Promotable {
    @JsonEnumDefaultValue
    NO,
    /** The standby is still streaming, and is configured with the synchronous quorum that it needs after promotion. */
    PREPARED,
    /** The standby streams from no node, and this state is persisted. */
    DETACHED
}
