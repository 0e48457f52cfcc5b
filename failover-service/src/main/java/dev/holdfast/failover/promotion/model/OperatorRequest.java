package dev.holdfast.failover.promotion.model;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.PrimaryRecord;
import java.time.Duration;
import java.util.Optional;

/** A request from an operator. It applies only to the epoch that the operator has seen. */
public sealed interface OperatorRequest {

    long epoch();

    String operator();

    /** Returns the node to promote, if the operator named one. */
    default Optional<NodeId> promotionTarget() {
        return switch (this) {
            case Failover failover -> failover.target();
            case Switchover switchover -> switchover.target();
            case Cancel _, AcknowledgeFlapping _, Reinitialize _, Restart _, Degrade _, Adopt _, Cutover _ ->
                Optional.empty();
        };
    }

    /** Replaces the primary regardless of its health. */
    record Failover(long epoch, String operator, Optional<NodeId> target, boolean allowDataLoss, String reason)
            implements OperatorRequest {}

    /**
     * Transfers the primary role without data loss and with minimal interruption.
     *
     * @param operation the ID of the operation that the switchover is part of, if any
     * @param force whether to proceed despite holds, and even if failover slots are lost
     * @param primaryStopping whether the primary is shutting down in any case, so that a hold would only turn the
     *     switchover into a failover
     */
    record Switchover(
            long epoch,
            String operator,
            Optional<NodeId> target,
            String reason,
            Optional<String> operation,
            boolean force,
            boolean primaryStopping)
            implements OperatorRequest {

        /** Creates a switchover from a primary that could keep running. */
        public Switchover(
                long epoch,
                String operator,
                Optional<NodeId> target,
                String reason,
                Optional<String> operation,
                boolean force) {
            this(epoch, operator, target, reason, operation, force, false);
        }

        /** Creates a switchover that is not part of an operation. */
        public Switchover(long epoch, String operator, Optional<NodeId> target, String reason) {
            this(epoch, operator, target, reason, Optional.empty(), false);
        }
    }

    /** Cancels the running failover or switchover before any node is promoted. */
    record Cancel(long epoch, String operator) implements OperatorRequest {}

    /**
     * Enables automatic failover again after the operator has investigated flapping or a restored store.
     *
     * @param primary the node that the operator has found to be the primary; used only if the record is stale
     */
    record AcknowledgeFlapping(long epoch, String operator, Optional<NodeId> primary) implements OperatorRequest {}

    /**
     * Replaces a stale record. The operator has confirmed that no other control plane manages the cluster.
     *
     * @param found the record that describes the nodes as they are now; see {@code BootstrapDecision#decideAdoption}
     */
    record Adopt(long epoch, String operator, PrimaryRecord found) implements OperatorRequest {}

    /** Acknowledges commits without a standby until one has caught up. */
    record Degrade(long epoch, String operator, String reason) implements OperatorRequest {}

    /** Replaces a standby's data with a clone of the primary. */
    record Reinitialize(long epoch, String operator, NodeId node, String reason) implements OperatorRequest {}

    /**
     * Restarts a node's server in place. Restarting the primary interrupts service.
     *
     * @param id identifies the restart
     * @param timeout time after which the restart is aborted
     * @param force restart despite holds, and even if commits would block meanwhile
     */
    record Restart(long epoch, String operator, NodeId node, String id, Duration timeout, boolean force, String reason)
            implements OperatorRequest {}

    /** A step of a restore that replaces the cluster's data. See ADR 45. */
    sealed interface Cutover extends OperatorRequest {
        /** Returns the ID of the restore operation. */
        String restore();
    }

    /**
     * Blocks the record in a new epoch, so that the restore can stop all servers.
     *
     * @param target the recovery target, in words
     * @param reservedTimeline the restored data is on a timeline above this one
     */
    record BeginCutover(long epoch, String operator, String restore, String target, int reservedTimeline)
            implements Cutover {}

    /**
     * Makes the node that runs the restored data the primary. All other nodes are cloned from it.
     *
     * @param target the recovery target, in words
     */
    record CompleteCutover(long epoch, String operator, String restore, String target, NodeId node)
            implements Cutover {}

    /** Returns the old data to service. The caller must know that no node was told to install the restored data. */
    record CancelCutover(long epoch, String operator, String restore) implements Cutover {}
}
