package dev.holdfast.platform.store;

import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * The signs of life that nodes send by themselves. As those of observers they are no change of the state, and need no event.
 * Throws {@link StoreUnavailableException} as the store does.
 */
public interface NodeHeartbeats {

    /** The node is alive now, by the store's clock. Of a node that the store doesn't have, nothing is kept. */
    void beat(NodeId node);

    /** The last heartbeat of each node that ever sent one. */
    Map<NodeId, Beat> newest();

    /**
     * A heartbeat.
     *
     * @param at by the store's clock, which may be set: another one has another time, and that is all it proves
     * @param age by the same clock, at the time of reading
     */
    record Beat(Instant at, Duration age) {}
}
