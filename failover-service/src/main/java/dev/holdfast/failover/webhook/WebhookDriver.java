package dev.holdfast.failover.webhook;

import dev.holdfast.failover.client.HookClientFactory;
import dev.holdfast.failover.driver.ClusterDriver;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Node;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Controls a service through its webhooks. Node state is derived from their responses in the current epoch. */
public final class WebhookDriver implements ClusterDriver {

    private final WebhookClient client;
    private Optional<ClusterSnapshot> currentCluster = Optional.empty();

    /** Creates a driver that calls {@code listener}, which must not block, on the executor's threads. */
    public WebhookDriver(
            ClusterId cluster,
            HookClientFactory web,
            Executor executor,
            LongSupplier nanoClock,
            WebhookClient.Listener listener) {
        this.client = new WebhookClient(cluster, web, executor, nanoClock, listener);
    }

    @Override
    public boolean supports(ClusterSpec settings) {
        return settings.routesToPrimaryOnly();
    }

    @Override
    public void track(ClusterSnapshot snapshot, Optional<PrimaryRecord> record) {
        currentCluster = Optional.of(snapshot);
        client.updateNodes(snapshot.nodes());
    }

    @Override
    public Map<NodeId, NodeObservation> reports(ClusterSnapshot snapshot, Optional<PrimaryRecord> record) {
        return record.map(known -> SyntheticAgentReports.of(snapshot, known, client.latestCalls()))
                .orElse(Map.of());
    }

    @Override
    public boolean hasPolledAllNodes() {
        return true;
    }

    @Override
    public void dispatch(NodeCommand command, CompletionListener listener) {
        Optional<WebhookAction> action = WebhookAction.of(command);
        Optional<ClusterSnapshot> snapshot = currentCluster;
        if (action.isEmpty() || snapshot.isEmpty()) {
            return;
        }
        Optional<Node> node = snapshot.get().nodes().stream()
                .filter(member -> member.id().equals(command.node()))
                .findFirst();
        Optional<WebhookSettings> settings = snapshot.get().cluster().spec().webhooks();
        if (node.isEmpty() || settings.isEmpty()) {
            return;
        }
        if (action.get().url(settings.get()).isPresent()) {
            var request = new WebhookClient.Request(
                    node.get(), action.get(), command.fencingToken(), requestDetails(command));
            client.send(request, settings.get(), listener);
        } else if (snapshot.get()
                .healthOf(command.node())
                .filter(NodeHealth::routable)
                .isPresent()) {
            String hook = action.get().name().toLowerCase(Locale.ROOT);
            listener.onCompleted(true, command.node() + " is HEALTHY, and no " + hook + " hook is configured");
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
