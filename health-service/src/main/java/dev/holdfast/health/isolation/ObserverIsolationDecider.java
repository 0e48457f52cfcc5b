package dev.holdfast.health.isolation;

import dev.holdfast.health.isolation.IsolationDecision.Connected;
import dev.holdfast.health.isolation.IsolationDecision.Isolated;
import dev.holdfast.health.isolation.IsolationDecision.Undecided;
import java.util.List;

/**
 * Distinguishes a partition of the observer from node failures.
 *
 * <p>A partition causes failed checks long before any node reaches its failure threshold. The decider therefore counts
 * the nodes that have begun to fail, and it runs before every change of an opinion to DOWN. Only checks that started
 * after the failures began are evidence. While unchecked nodes could change the result, the decider requests checks of
 * them. When the wait times out, it decides on the available checks.
 *
 * <p>An isolated observer rejoins when at least half of its UP nodes have responded since it became isolated. It also
 * rejoins when only persistently failing nodes prevent that, and another node has responded to every check for equally
 * long. Such a long partial partition is less likely than permanently lost nodes, for which the observer would wait
 * forever.
 */
public final class ObserverIsolationDecider {

    /** Maximum number of nodes that are checked at once to detect isolation. */
    public static final int MAX_EXTRA_CHECKS = 200;

    private ObserverIsolationDecider() {}

    public static IsolationDecision decide(IsolationSnapshot snapshot) {
        return snapshot.isolated() ? decideRejoin(snapshot) : decideIsolation(snapshot);
    }

    private static IsolationDecision decideIsolation(IsolationSnapshot snapshot) {
        int total = snapshot.reachability().nodeCount();
        int failing = snapshot.reachability().suddenlyFailingCount();
        if (total < snapshot.settings().minimumTargets()) {
            return new Connected(failing, total);
        }
        if (isMajority(failing, total)) {
            return new Isolated(failing, total);
        }
        List<NodeReachability> unchecked = snapshot.reachability().uncheckedSince(snapshot.suspectedSince());
        if (!isMajority(failing + unchecked.size(), total)) {
            return new Connected(failing, total);
        }
        if (snapshot.canWait()) {
            return new Undecided(unchecked.stream()
                    .limit(MAX_EXTRA_CHECKS)
                    .map(NodeReachability::node)
                    .toList());
        }
        int checked = total - unchecked.size();
        return isMajority(failing, checked) ? new Isolated(failing, total) : new Connected(failing, total);
    }

    private static IsolationDecision decideRejoin(IsolationSnapshot snapshot) {
        ReachabilitySummary summary = snapshot.reachability();
        int total = summary.nodeCount();
        int failing = (int) summary.nodes().stream()
                .filter(node -> node.failingSince().isPresent() || !node.wasCheckedSince(snapshot.suspectedSince()))
                .count();
        if (!isMajority(failing, total)) {
            return new Connected(failing, total);
        }
        int lost = (int) summary.nodes().stream()
                .filter(node -> node.isFailingPersistently(summary.now()))
                .count();
        boolean hasStableNode = summary.nodes().stream()
                .anyMatch(node -> node.wasCheckedSince(snapshot.suspectedSince())
                        && node.isRespondingPersistently(summary.now()));
        return hasStableNode && !isMajority(failing - lost, total - lost)
                ? new Connected(failing, total)
                : new Isolated(failing, total);
    }

    private static boolean isMajority(int part, int whole) {
        return part * 2 > whole;
    }
}
