package dev.holdfast.failover.promotion.model;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.objects.InitdbOptions;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A command for a node. Commands are idempotent, and a node rejects a fencing token lower than one it has accepted. */
public sealed interface NodeCommand {

    NodeId node();

    FencingToken fencingToken();

    /** Creates a new, empty database and runs it as the primary. */
    record Create(
            NodeId node, FencingToken fencingToken, Map<String, String> parameters, Optional<InitdbOptions> initdb)
            implements NodeCommand {}

    /** Durably stops streaming, reports the position reached, and prepares for promotion with these settings. */
    record Detach(NodeId node, FencingToken fencingToken, SyncQuorum syncQuorum) implements NodeCommand {}

    /** Prepares for promotion with these settings and keeps streaming. */
    record Prepare(NodeId node, FencingToken fencingToken, SyncQuorum syncQuorum) implements NodeCommand {}

    /**
     * Promotes the node and applies these settings before the first write. The node must have been detached or prepared
     * in this epoch.
     */
    record Promote(NodeId node, FencingToken fencingToken, SyncQuorum syncQuorum) implements NodeCommand {}

    /** Makes the node a standby of the upstream. Stops a former primary, and rewinds or clones diverged data. */
    record Follow(NodeId node, FencingToken fencingToken, NodeId upstream) implements NodeCommand {}

    /**
     * Clones the node unconditionally, because its history may be indistinguishable from the upstream's or an operator
     * requested it.
     *
     * @param since clones made under a lower token do not count; if empty, any clone from this epoch counts
     */
    record Reinitialize(NodeId node, FencingToken fencingToken, NodeId upstream, Optional<FencingToken> since)
            implements NodeCommand {}

    /** Drops the replication slots of removed standbys on the primary. */
    record DropSlots(NodeId node, FencingToken fencingToken, Set<String> names) implements NodeCommand {

        public DropSlots {
            names = Set.copyOf(names);
        }
    }

    /** Configures exactly these declared parameters, and removes those that are no longer declared. */
    record Configure(NodeId node, FencingToken fencingToken, Map<String, String> parameters) implements NodeCommand {

        public Configure {
            parameters = Map.copyOf(parameters);
        }
    }

    /** Shuts the server down cleanly and starts it in the same role, once per ID. */
    record Restart(NodeId node, FencingToken fencingToken, String id) implements NodeCommand {}

    record Fence(NodeId node, FencingToken fencingToken, ShutdownMode mode) implements NodeCommand {}

    enum ShutdownMode {
        FAST,
        IMMEDIATE
    }

    /**
     * Starts the node in place in its previous role as the primary.
     *
     * @param minimumPosition the position that its WAL must reach; see {@code RollbackCheck}
     */
    record Resume(NodeId node, FencingToken fencingToken, Optional<WalPosition> minimumPosition)
            implements NodeCommand {

        public Resume(NodeId node, FencingToken fencingToken) {
            this(node, fencingToken, Optional.empty());
        }
    }

    record Synchronize(NodeId node, FencingToken fencingToken, SyncQuorum syncQuorum) implements NodeCommand {}

    /**
     * Lets the node run as the primary only until the clock of this agent instance reads {@code until}. Other instances
     * cannot use the lease.
     */
    record Lease(NodeId node, FencingToken fencingToken, String instance, Duration until) implements NodeCommand {}

    /** Lets the primary run without a lease. */
    record Release(NodeId node, FencingToken fencingToken) implements NodeCommand {}

    /** Pauses the poolers in front of the primary. Performed by the controller, not by an agent. */
    record PausePoolers(NodeId node, FencingToken fencingToken) implements NodeCommand {}

    /** Writes a test row on the primary and reads it back. Performed by the controller, not by an agent. */
    record Verify(NodeId node, FencingToken fencingToken) implements NodeCommand {}
}
