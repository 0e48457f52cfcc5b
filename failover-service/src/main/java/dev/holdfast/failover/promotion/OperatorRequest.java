package dev.holdfast.failover.promotion;

import dev.holdfast.model.operation.OperationId;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.util.Optional;

/** What an operator asks for. Each applies to the epoch that the operator has seen, and to no later one. */
public sealed interface OperatorRequest {

    long epoch();

    String operator();

    /** Who shall become primary, if the operator says so. */
    default Optional<NodeId> wanted() {
        return switch (this) {
            case Failover failover -> failover.target();
            case Switchover switchover -> switchover.target();
            case Cancel ignored -> Optional.empty();
            case AcknowledgeFlapping ignored -> Optional.empty();
            case Reinitialise ignored -> Optional.empty();
            case Restart ignored -> Optional.empty();
            case Degrade ignored -> Optional.empty();
        };
    }

    /** Replace the primary whatever its health. */
    record Failover(long epoch, String operator, Optional<NodeId> target, boolean allowDataLoss, String reason)
            implements OperatorRequest {}

    /**
     * Hand the primary's role over with nothing lost and the least interruption.
     *
     * @param operation of which it is a part
     */
    record Switchover(
            long epoch, String operator, Optional<NodeId> target, String reason, Optional<OperationId> operation)
            implements OperatorRequest {

        /** For its own sake. */
        public Switchover(long epoch, String operator, Optional<NodeId> target, String reason) {
            this(epoch, operator, target, reason, Optional.empty());
        }
    }

    /** Give the running operation up, while nothing has been promoted. */
    record Cancel(long epoch, String operator) implements OperatorRequest {}

    /** The operator has looked into the many failovers, or into a store that was restored: automatic ones may go on. */
    record AcknowledgeFlapping(long epoch, String operator) implements OperatorRequest {}

    /** Acknowledge commits without a standby until one has caught up. */
    record Degrade(long epoch, String operator, String reason) implements OperatorRequest {}

    /** Replace a standby's data by a clone of the primary's. */
    record Reinitialise(long epoch, String operator, NodeId node, String reason) implements OperatorRequest {}

    /**
     * Restart a node's server in its place. Of a primary this interrupts service.
     *
     * @param id names the restart
     * @param limit after which it is given up
     * @param force although writes wait meanwhile
     */
    record Restart(long epoch, String operator, NodeId node, String id, Duration limit, boolean force, String reason)
            implements OperatorRequest {}
}
