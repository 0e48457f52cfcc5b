package dev.holdfast.failover.driver;

import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.ClusterSpec;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Executes commands on the nodes of one cluster and reports their state. A driver needs no durable state, because its
 * replacement receives the same commands again. Not thread-safe.
 */
public interface ClusterDriver extends AutoCloseable {

    /** Returns whether this driver can control a cluster with these settings. */
    boolean supports(ClusterSpec settings);

    /**
     * Tracks exactly these nodes from now on, and ends any idle period.
     *
     * @param record empty while the cluster has no primary
     */
    void track(ClusterSnapshot snapshot, Optional<PrimaryRecord> record);

    /** Returns the last known state of the nodes. Must not query them, because it runs in store transactions. */
    Map<NodeId, NodeObservation> reports(ClusterSnapshot snapshot, Optional<PrimaryRecord> record);

    /** Returns whether a missing report means that the node is unreachable, rather than not yet polled. */
    boolean hasPolledAllNodes();

    /**
     * Executes the command asynchronously. An in-flight command is not sent twice. A finished command may be sent
     * again, because commands are idempotent.
     */
    void dispatch(NodeCommand command, CompletionListener listener);

    /** Returns the time after which {@link #track} should be called again, which is at most {@code limit}. */
    default Duration untilNextTrack(Duration limit) {
        return limit;
    }

    /** Observes the nodes less closely, until the period ends or {@link #track} is called. */
    default void idleFor(Duration period) {}

    /** Receives the result of a command once it is known to have succeeded or failed. */
    @FunctionalInterface
    interface CompletionListener {
        void onCompleted(boolean succeeded, String detail);
    }

    /** Stops background activity. Does not wait for in-flight commands. */
    @Override
    void close();
}
