package dev.holdfast.api.feed;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FencingToken;
import java.util.Set;

/**
 * The primary of a PostgreSQL cluster.
 *
 * @param fencingToken orders the values of this record, even if the store is restored to a lower revision
 * @param node the only node that may be primary in this epoch
 * @param pendingReinit nodes whose history may differ from the primary's; they must not receive connections
 */
public record PostgresPrimary(
        FencingToken fencingToken, NodeId node, PrimaryAvailability availability, Set<NodeId> pendingReinit) {

    public PostgresPrimary {
        pendingReinit = Set.copyOf(pendingReinit);
    }

    /** Whether the primary can receive new connections. */
    public enum PrimaryAvailability {
        /** The node is confirmed as primary, and is not being replaced. */
        CONFIRMED,
        /** The node is being promoted, and receives connections as soon as it accepts clients. */
        PROMOTING,
        /** The node may be replaced, or is not confirmed as primary. */
        @JsonEnumDefaultValue
        UNCONFIRMED
    }
}
