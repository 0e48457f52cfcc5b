package dev.holdfast.failover.webhook;

import dev.holdfast.failover.client.HookClientFactory;
import dev.holdfast.failover.driver.ClusterDriver;
import dev.holdfast.failover.promotion.model.AgentReport;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.Node;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Controls a service through its webhooks. Node state is derived from their responses in the current epoch. */
public final class WebhookDriver implements ClusterDriver {

    private final WebhookClient client;
    private Optional<ClusterState.ClusterSnapshot> currentCluster = Optional.empty();

    /**
     * Creates the driver.
     *
     * @param executor runs each call
     * @param listener called on the executor's threads; must not block
     */
    public WebhookDriver(
            ClusterId cluster,
            HookClientFactory web,
            Executor executor,
            LongSupplier nanoClock,
            WebhookClient.Listener listener) {
        this.client = new WebhookClient(cluster, web, executor, nanoClock, listener);
    }

    @Override
    public boolean supports(ClusterSettings settings) {
        return settings.routesToPrimaryOnly();
    }

    @Override
    public void track(ClusterState.ClusterSnapshot clusterSnapshot, Optional<PrimaryRecord> record) {
        currentCluster = Optional.of(clusterSnapshot);
        client.updateNodes(clusterSnapshot.nodes());
    }

    @Override
    public Map<NodeId, AgentReport> reports(
            ClusterState.ClusterSnapshot clusterSnapshot, Optional<PrimaryRecord> record) {
        return record.map(known -> SyntheticAgentReports.of(clusterSnapshot, known, client.latestCalls()))
                .orElse(Map.of());
    }

    @Override
    public boolean hasPolledAllNodes() {
        return true;
    }

    @Override
    public void dispatch(NodeCommand command, CompletionListener completionListener) {
        Optional<WebhookAction> action = WebhookAction.of(command);
        Optional<ClusterState.ClusterSnapshot> clusterSnapshot = currentCluster;
        if (action.isEmpty() || clusterSnapshot.isEmpty()) {
            return;
        }
        Optional<Node> node = clusterSnapshot.get().nodes().stream()
                .filter(member -> member.id().equals(command.node()))
                .findFirst();
        Optional<WebhookSettings> settings =
                clusterSnapshot.get().cluster().settings().webhook();
        if (node.isPresent() && settings.isPresent()) {
            sendCommand(command, action.get(), node.get(), settings.get(), completionListener);
        }
    }

    private void sendCommand(
            NodeCommand command,
            WebhookAction action,
            Node node,
            WebhookSettings settings,
            CompletionListener completionListener) {
        if (action.url(settings).isPresent()) {
            client.send(
                    new WebhookClient.Request(node, action, command.fencingToken(), requestDetails(command)),
                    settings,
                    completionListener);
            return;
        }
        boolean healthy = currentCluster
                .flatMap(clusterSnapshot -> clusterSnapshot.healthOf(node.id()))
                .filter(NodeHealth::routable)
                .isPresent();
        if (healthy) {
            completionListener.onCompleted(
                    true,
                    node.id() + " is HEALTHY, and no " + action.name().toLowerCase(Locale.ROOT)
                            + " hook is configured");
        }
    }

    private static Map<String, String> requestDetails(NodeCommand command) {
        if (command instanceof NodeCommand.Fence fence) {
            return Map.of("mode", fence.mode().name());
        }
        return command instanceof NodeCommand.Follow follow
                ? Map.of("primary", follow.upstream().value())
                : Map.of();
    }

    @Override
    public void close() {
        client.close();
    }
}
