package dev.holdfast.health.isolation;

import dev.holdfast.model.id.NodeId;
import java.util.List;

/** Whether an observer can trust its own failed checks. */
public sealed interface IsolationDecision {

    /** The observer reaches most nodes, so failures are attributed to the nodes. */
    record Connected(int failing, int total) implements IsolationDecision {}

    /** The result depends on these nodes, which have not been checked since the failures began. */
    record Undecided(List<NodeId> nodesToCheck) implements IsolationDecision {

        public Undecided {
            nodesToCheck = List.copyOf(nodesToCheck);
        }
    }

    /** Most UP nodes began to fail at about the same time, so the observer's own network is the likely cause. */
    record Isolated(int failing, int total) implements IsolationDecision {}
}
