package dev.holdfast.region.synchronization;

import dev.holdfast.model.check.CheckType;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.hook.SynchronizationHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodePhase;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.model.traffic.NodeTls;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * A node that has passed its health checks but is not yet marked as synchronized.
 *
 * @param incarnation the value that {@link Node#synchronizedIn()} receives
 * @param hookRequest the hook to call first; empty if passing the health checks is sufficient
 */
record JoiningNode(
        NodeId id, ClusterId cluster, Endpoint address, long incarnation, Optional<HookRequest> hookRequest) {

    /** A call to the synchronization hook of a node; {@code tls} is empty for plain HTTP. */
    record HookRequest(Endpoint address, String path, Optional<NodeTls> tls, Duration interval, Duration timeout) {

        URI uri() {
            return uriAt(address);
        }

        /** Returns the hook URI with an equivalent form of the node address. */
        URI uriAt(Endpoint endpoint) {
            return URI.create((tls.isPresent() ? "https://" : "http://") + endpoint + path);
        }
    }

    /**
     * Returns the node as a joining node. Returns empty if it is already synchronized, is in maintenance (after which
     * it joins again anyway), or has no healthy verdict from a quorum.
     */
    static Optional<JoiningNode> of(Node node, ClusterSpec settings, Optional<NodeHealth> health) {
        if (node.adminState() == AdminState.MAINTENANCE || node.phase(settings, health) != NodePhase.SYNCHRONIZING) {
            return Optional.empty();
        }
        return health.filter(verdict -> verdict.status() == HealthStatus.HEALTHY)
                .map(verdict -> new JoiningNode(
                        node.id(),
                        node.cluster(),
                        node.address(),
                        verdict.incarnation(),
                        settings.synchronization().map(hook -> hookRequest(node.address(), settings, hook))));
    }

    private static HookRequest hookRequest(Endpoint address, ClusterSpec settings, SynchronizationHook hook) {
        return new HookRequest(address, hook.path(), tls(address, settings), hook.interval(), hook.timeout());
    }

    /** The hook is called on the node's port, with TLS if gateways or HTTPS health checks use it there. */
    private static Optional<NodeTls> tls(Endpoint address, ClusterSpec settings) {
        if (settings instanceof RoutedClusterSpec routed && routed.protocol().usesTls()) {
            return Optional.of(routed.tls().orElse(NodeTls.DEFAULT));
        }
        HealthCheck check = settings.check();
        boolean isHttpsCheckedPort = check.type() == CheckType.HTTPS
                && check.port().filter(port -> port != address.port()).isEmpty();
        return isHttpsCheckedPort
                ? Optional.of(new NodeTls(check.serverName(), check.verifiesTls(), Optional.empty()))
                : Optional.empty();
    }
}
