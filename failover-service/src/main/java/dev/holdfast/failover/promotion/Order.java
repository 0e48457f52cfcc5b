package dev.holdfast.failover.promotion;

import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.Position;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a node is told. Carrying one out twice does no harm, and a lower number is refused. */
public sealed interface Order {

    NodeId node();

    OrderNumber number();

    /** Make a new, empty database, and be its primary. */
    record Create(NodeId node, OrderNumber number) implements Order {}

    /** Stop receiving from the upstream, durably, tell the position reached, and be ready to be promoted with these settings. */
    record Detach(NodeId node, OrderNumber number, Synchronous synchronous) implements Order {}

    /** Be ready to be promoted with these settings, and go on receiving. */
    record Prepare(NodeId node, OrderNumber number, Synchronous synchronous) implements Order {}

    /** Become the primary, with these settings before the first write. Only a node detached or prepared in this epoch does. */
    record Promote(NodeId node, OrderNumber number, Synchronous synchronous) implements Order {}

    /** Be a standby of the upstream: stop a former primary, rewind what diverged or clone, and stream. */
    record Follow(NodeId node, OrderNumber number, NodeId upstream) implements Order {}

    /**
     * Clone anew, whatever is there: it may not be told from the upstream's own history, or an operator wants it.
     *
     * @param since what an order of a lower number has cloned doesn't count; empty: what was cloned in this epoch does
     */
    record Reinitialise(NodeId node, OrderNumber number, NodeId upstream, Optional<OrderNumber> since)
            implements Order {}

    /** As the primary, keep no log for standbys that are none any more. */
    record DropSlots(NodeId node, OrderNumber number, Set<String> names) implements Order {

        public DropSlots {
            names = Set.copyOf(names);
        }
    }

    /** Have these parameters in the configuration, and no others that the cluster declared. */
    record Configure(NodeId node, OrderNumber number, Map<String, String> parameters) implements Order {

        public Configure {
            parameters = Map.copyOf(parameters);
        }
    }

    /** Stop in good order and start in the same role, once for each id. */
    record Restart(NodeId node, OrderNumber number, String id) implements Order {}

    record Fence(NodeId node, OrderNumber number, Mode mode) implements Order {}

    enum Mode {
        FAST,
        IMMEDIATE
    }

    /**
     * Start in place as the primary that it was.
     *
     * @param minimumPosition that its WAL must reach; see {@link RollbackCheck}
     */
    record Resume(NodeId node, OrderNumber number, Optional<Position> minimumPosition) implements Order {

        public Resume(NodeId node, OrderNumber number) {
            this(node, number, Optional.empty());
        }
    }

    record Synchronise(NodeId node, OrderNumber number, Synchronous synchronous) implements Order {}

    /** Run as the primary only under a lease, and until the own clock reads {@code until}; another instance may not. */
    record Lease(NodeId node, OrderNumber number, String instance, Duration until) implements Order {}

    /** Need no lease any more. */
    record Release(NodeId node, OrderNumber number) implements Order {}

    /** Write a row through the primary and read it back. Done by the controller, not by an agent. */
    record Verify(NodeId node, OrderNumber number) implements Order {}
}
