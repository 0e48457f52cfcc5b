package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.model.hook.RestartHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.AdminState;
import java.time.Duration;

/** An idempotent action to perform for a running step. */
public sealed interface Action {

    NodeId node();

    /**
     * Sets the node's admin state if the node still has the expected version, so that a delayed request cannot undo a
     * later change.
     *
     * @param force whether to proceed even if no other node of the cluster would serve traffic
     */
    record SetAdminState(NodeId node, AdminState adminState, Revision expectedVersion, boolean force, String reason)
            implements Action {}

    /** Queries every gateway for its routing state and in-flight requests for the node. */
    record QueryGateways(NodeId node) implements Action {}

    /**
     * Switches over to another node.
     *
     * @param epoch the epoch in which the node is the primary; the action has no effect in any other epoch
     * @param force whether to proceed even if failover slots are lost
     */
    record SwitchOver(NodeId node, ClusterId cluster, long epoch, boolean force, String reason) implements Action {}

    /**
     * Restarts the node's PostgreSQL server through its agent.
     *
     * @param epoch the epoch of the decision; the action has no effect in any other epoch
     * @param id identifies the restart
     * @param timeout the time after which the restart is aborted
     * @param force whether to proceed even if writes will block
     */
    record RestartServer(
            NodeId node, ClusterId cluster, long epoch, String id, Duration timeout, boolean force, String reason)
            implements Action {}

    /** Calls the hook that restarts the node. */
    record CallRestartHook(NodeId node, ClusterId cluster, Endpoint address, RestartHook hook) implements Action {}

    /**
     * Runs one health check on the node.
     *
     * @param interval the interval between checks
     * @param timeout the timeout of one check
     */
    record CheckNode(NodeId node, Duration interval, Duration timeout) implements Action {}
}
