package dev.holdfast.region.synchronization;

import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Decides which joining nodes are marked as synchronized and which need a hook call first. Pure. */
final class SynchronizationDecider {

    private SynchronizationDecider() {}

    /** The progress of a joining node. A node without an entry has not been attempted yet. */
    sealed interface Attempt {

        /** The hook call or the store update is in progress. */
        record InFlight() implements Attempt {}

        /** The node is retried at this time on the monotonic clock. */
        record NotBefore(long nanos) implements Attempt {}
    }

    /**
     * The inputs to a decision.
     *
     * @param nodes the joining nodes, in any order
     * @param nowNanos the current time on the monotonic clock
     * @param availablePermits how many more concurrent hook calls are allowed
     */
    record Snapshot(List<JoiningNode> nodes, Map<JoiningNode, Attempt> attempts, long nowNanos, int availablePermits) {

        Snapshot {
            nodes = List.copyOf(nodes);
            attempts = Map.copyOf(attempts);
        }
    }

    /**
     * The result of a decision.
     *
     * @param toMark nodes to mark as synchronized because they have no hook
     * @param toCall nodes whose hook call is due
     * @param requeueAfter the delay until the next hook call is due; at most {@link #MAX_REQUEUE_DELAY}
     */
    record Decision(List<JoiningNode> toMark, List<JoiningNode> toCall, Duration requeueAfter) {}

    /** Bounds the delay that a missed wake-up can cause. */
    static final Duration MAX_REQUEUE_DELAY = Duration.ofSeconds(1);

    /** Returns the joining nodes of a cluster, ordered by ID. */
    static List<JoiningNode> joiningNodes(ClusterSnapshot cluster) {
        return cluster.nodes().stream()
                .flatMap(node -> JoiningNode.of(node, cluster.cluster().spec(), cluster.healthOf(node.id())).stream())
                .toList();
    }

    static Decision decide(Snapshot snapshot) {
        List<JoiningNode> toMark = new ArrayList<>();
        List<JoiningNode> toCall = new ArrayList<>();
        long delay = MAX_REQUEUE_DELAY.toNanos();
        for (JoiningNode node : snapshot.nodes()) {
            long wait = switch (snapshot.attempts().get(node)) {
                case null -> 0;
                case Attempt.InFlight inFlight -> Long.MAX_VALUE;
                case Attempt.NotBefore notBefore -> notBefore.nanos() - snapshot.nowNanos();
            };
            if (wait > 0) {
                delay = Math.min(delay, wait);
            } else if (node.hookRequest().isEmpty()) {
                toMark.add(node);
            } else if (toCall.size() < snapshot.availablePermits()) {
                toCall.add(node);
            }
        }
        return new Decision(toMark, toCall, Duration.ofNanos(delay));
    }
}
