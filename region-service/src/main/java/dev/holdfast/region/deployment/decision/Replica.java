package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.id.NodeId;
import java.time.Instant;

/**
 * The current state of an instance that is meant to be running.
 *
 * @param release the number of its deployment
 * @param condition its observed condition
 * @param hasWeight whether its node has a positive weight
 * @param since when it was created
 */
public record Replica(NodeId node, long release, Condition condition, boolean hasWeight, Instant since) {

    /** The observed condition of an instance. */
    public enum Condition {
        /** Receives traffic, or would if it had a weight. */
        READY,
        /** Starting or currently unhealthy. */
        UNREADY,
        /** Not expected to recover soon, and must be replaced. */
        LOST
    }

    boolean isLost() {
        return condition == Condition.LOST;
    }

    public boolean isReady() {
        return condition == Condition.READY;
    }
}
