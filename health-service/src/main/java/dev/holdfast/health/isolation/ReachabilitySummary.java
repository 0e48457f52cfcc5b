package dev.holdfast.health.isolation;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * The reachability, at one instant, of every node that the observer considers UP. Unless the observer is isolated, it
 * includes nodes that were UP within the window. It is counted and sorted once, so that many opinions can be evaluated
 * against it cheaply.
 */
public final class ReachabilitySummary {

    private static final Duration NEVER = Duration.ofSeconds(Long.MIN_VALUE);

    private final Duration now;
    private final List<NodeReachability> nodes;

    /** Sorted by the time of the last check, oldest first. */
    private final List<NodeReachability> notFailingSuddenly;

    /** @param now the time on the observer's monotonic clock */
    public ReachabilitySummary(Duration now, List<NodeReachability> nodes) {
        this.now = now;
        this.nodes = List.copyOf(nodes);
        this.notFailingSuddenly = nodes.stream()
                .filter(node -> !node.isFailingSuddenly(now))
                .sorted(Comparator.comparing(node -> node.checkedAt().orElse(NEVER)))
                .toList();
    }

    Duration now() {
        return now;
    }

    List<NodeReachability> nodes() {
        return nodes;
    }

    public int nodeCount() {
        return nodes.size();
    }

    int suddenlyFailingCount() {
        return nodes.size() - notFailingSuddenly.size();
    }

    /** Returns the nodes that are not failing suddenly and have not been checked since that time. */
    List<NodeReachability> uncheckedSince(Duration time) {
        int from = 0;
        int to = notFailingSuddenly.size();
        while (from < to) {
            int middle = (from + to) / 2;
            if (notFailingSuddenly.get(middle).wasCheckedSince(time)) {
                to = middle;
            } else {
                from = middle + 1;
            }
        }
        return notFailingSuddenly.subList(0, from);
    }
}
