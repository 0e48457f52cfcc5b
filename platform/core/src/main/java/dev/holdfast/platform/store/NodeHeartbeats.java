package dev.holdfast.platform.store;

import dev.holdfast.model.id.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * Stores the heartbeats that nodes send. Like observer heartbeats, they are not state changes and need no journal
 * event. All methods throw {@link StoreUnavailableException} if the store is unavailable.
 */
public interface NodeHeartbeats {

    /** Records a heartbeat at the store's current time. Heartbeats of unknown nodes are ignored. */
    void recordHeartbeat(NodeId node);

    /** Returns the latest heartbeat of each node that has sent one. */
    Map<NodeId, Heartbeat> latest();

    /**
     * A heartbeat.
     *
     * @param at the time on the store's clock. The clock may be adjusted, so the value only distinguishes heartbeats
     * @param age the age at the time of the read, on the same clock
     */
    record Heartbeat(Instant at, Duration age) {}
}
