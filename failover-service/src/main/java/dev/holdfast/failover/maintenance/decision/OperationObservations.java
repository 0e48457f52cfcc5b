package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.api.gateway.GatewayNodeView;
import dev.holdfast.model.id.NodeId;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a reconciler has observed outside the store since it took over an operation. It is not persisted, so another
 * reconciler starts empty.
 *
 * @param gateways the latest result from each gateway, by node and then by gateway address
 * @param restarts the latest restart hook result for each node
 * @param checks the latest health checks of each node
 * @param failedCommands why the latest command for each node failed
 */
public record OperationObservations(
        Map<NodeId, Map<String, GatewayResult>> gateways,
        Map<NodeId, RestartResult> restarts,
        Map<NodeId, CheckHistory> checks,
        Map<NodeId, String> failedCommands) {

    public static final OperationObservations NONE = new OperationObservations(Map.of(), Map.of(), Map.of(), Map.of());

    public OperationObservations {
        gateways = Map.copyOf(gateways);
        restarts = Map.copyOf(restarts);
        checks = Map.copyOf(checks);
        failedCommands = Map.copyOf(failedCommands);
    }

    /** The result of querying a gateway about a node. */
    public sealed interface GatewayResult {

        record Responded(GatewayNodeView view) implements GatewayResult {}

        record Unreachable(String reason) implements GatewayResult {}
    }

    /** The result of calling a restart hook. */
    public sealed interface RestartResult {

        /** The old process has exited. */
        record Completed() implements RestartResult {}

        /** The old process may still be running; call the hook again. */
        record InProgress() implements RestartResult {}

        /** The hook rejected the request; a retry will not succeed. */
        record Rejected(String reason) implements RestartResult {}

        /** The restart may or may not have started; call the hook again. */
        record Unknown(String reason) implements RestartResult {}
    }

    /**
     * The latest health checks of one node.
     *
     * @param successes the number of consecutive successes, up to the latest check
     * @param firstRequestedAt when the first of these checks was requested, by the store's clock
     * @param lastFailure the result of the last failed check, or why a check could not be performed
     */
    public record CheckHistory(int successes, Optional<Instant> firstRequestedAt, Optional<String> lastFailure) {

        public static final CheckHistory NONE = new CheckHistory(0, Optional.empty(), Optional.empty());

        public CheckHistory withSuccess(Instant requestedAt) {
            return new CheckHistory(successes + 1, Optional.of(firstRequestedAt.orElse(requestedAt)), lastFailure);
        }

        /** Records a check that could not be performed, which does not reset the success count. */
        public CheckHistory withSkippedCheck(String reason) {
            return new CheckHistory(successes, firstRequestedAt, Optional.of(reason));
        }

        public CheckHistory withFailure(String reason) {
            return new CheckHistory(0, Optional.empty(), Optional.of(reason));
        }
    }

    public OperationObservations withGateway(NodeId node, String gateway, GatewayResult result) {
        Map<String, GatewayResult> results = new HashMap<>(gateways.getOrDefault(node, Map.of()));
        results.put(gateway, result);
        return new OperationObservations(
                copyWithEntry(gateways, node, Map.copyOf(results)), restarts, checks, failedCommands);
    }

    public OperationObservations withRestart(NodeId node, RestartResult result) {
        return new OperationObservations(gateways, copyWithEntry(restarts, node, result), checks, failedCommands);
    }

    public OperationObservations withChecks(NodeId node, CheckHistory latest) {
        return new OperationObservations(gateways, restarts, copyWithEntry(checks, node, latest), failedCommands);
    }

    public OperationObservations withFailedCommand(NodeId node, String reason) {
        return new OperationObservations(gateways, restarts, checks, copyWithEntry(failedCommands, node, reason));
    }

    public OperationObservations withoutFailedCommand(NodeId node) {
        Map<NodeId, String> remaining = new HashMap<>(failedCommands);
        remaining.remove(node);
        return new OperationObservations(gateways, restarts, checks, remaining);
    }

    public CheckHistory checksOf(NodeId node) {
        return checks.getOrDefault(node, CheckHistory.NONE);
    }

    private static <V> Map<NodeId, V> copyWithEntry(Map<NodeId, V> map, NodeId node, V value) {
        Map<NodeId, V> copy = new HashMap<>(map);
        copy.put(node, value);
        return copy;
    }
}
