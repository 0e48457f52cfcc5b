package dev.holdfast.failover.operation;

import dev.holdfast.model.topology.NodeId;
import java.util.Optional;

/** The reason for evaluating an operation. */
public sealed interface Trigger {

    /** The trigger kinds used in the transition table. */
    enum Kind {
        TICK,
        CONFIRM,
        CANCEL
    }

    Kind kind();

    /** Time has passed or the state has changed. */
    record Tick() implements Trigger {
        @Override
        public Kind kind() {
            return Kind.TICK;
        }
    }

    /**
     * An operator confirmed the manual step that the operation is waiting for.
     *
     * @param node the node whose step is confirmed; empty for the only waiting node
     */
    record Confirm(String operator, Optional<NodeId> node) implements Trigger {
        @Override
        public Kind kind() {
            return Kind.CONFIRM;
        }
    }

    /** An operator requested that the operation stop safely. */
    record Cancel(String operator) implements Trigger {
        @Override
        public Kind kind() {
            return Kind.CANCEL;
        }
    }
}
