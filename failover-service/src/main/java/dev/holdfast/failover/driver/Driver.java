package dev.holdfast.failover.driver;

import dev.holdfast.failover.promotion.AgentReport;
import dev.holdfast.failover.promotion.Order;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.NodeId;
import java.util.Map;
import java.util.Optional;

/**
 * Has done to the nodes of one cluster what is decided, and tells how they are. Nothing has to outlast it: a new one is given
 * the same orders again. Used by one thread.
 */
public interface Driver extends AutoCloseable {

    /** Whether it drives clusters of this kind. */
    boolean fits(ClusterSettings settings);

    /**
     * From now on minds these nodes, and no others.
     *
     * @param record empty while the cluster has no primary
     */
    void follow(ClusterState.Members members, Optional<PrimaryRecord> record);

    /**
     * How the nodes are, as far as the driver knows, which it must not ask for now: this is called inside changes of the
     * store.
     */
    Map<NodeId, AgentReport> reports(ClusterState.Members members, Optional<PrimaryRecord> record);

    /** Whether a node without a report is silent, and not merely unasked. */
    boolean hasAskedAll();

    /**
     * Has the order carried out, and doesn't wait for it. One that is under way isn't given twice; one that has ended may
     * be, for whoever carries it out bears that.
     */
    void give(Order order, Outcome outcome);

    /** Hears how an order went, when it is known to be done or to have failed. */
    @FunctionalInterface
    interface Outcome {
        void ended(boolean done, String detail);
    }

    /** Ends what it does by itself; orders that are under way end as they may. */
    @Override
    void close();
}
