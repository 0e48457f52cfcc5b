package dev.holdfast.failover.webhook;

import dev.holdfast.failover.client.WebCalls;
import dev.holdfast.failover.driver.Driver;
import dev.holdfast.failover.promotion.AgentReport;
import dev.holdfast.failover.promotion.Order;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.WebhookSettings;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Drives a service by its hooks. What is known is what they answered in the present epoch. */
public final class WebhookDriver implements Driver {

    private final ServiceCalls calls;
    private Optional<ClusterState.Members> followed = Optional.empty();

    /**
     * @param executor runs each call
     * @param listener called by the executor's threads; it must not block
     */
    public WebhookDriver(
            ClusterId cluster,
            WebCalls web,
            Executor executor,
            LongSupplier nanoClock,
            ServiceCalls.Listener listener) {
        this.calls = new ServiceCalls(cluster, web, executor, nanoClock, listener);
    }

    @Override
    public boolean fits(ClusterSettings settings) {
        return settings.leadsToPrimaryAlone();
    }

    @Override
    public void follow(ClusterState.Members members, Optional<PrimaryRecord> record) {
        followed = Optional.of(members);
        calls.follow(members.nodes());
    }

    @Override
    public Map<NodeId, AgentReport> reports(ClusterState.Members members, Optional<PrimaryRecord> record) {
        return record.map(known -> ServiceReports.of(members, known, calls.newest()))
                .orElse(Map.of());
    }

    @Override
    public boolean hasAskedAll() {
        return true;
    }

    @Override
    public void give(Order order, Outcome outcome) {
        Optional<HookAction> action = HookAction.of(order);
        Optional<ClusterState.Members> members = followed;
        if (action.isEmpty() || members.isEmpty()) {
            return;
        }
        Optional<Node> node = members.get().nodes().stream()
                .filter(member -> member.id().equals(order.node()))
                .findFirst();
        Optional<WebhookSettings> settings = members.get().cluster().settings().webhook();
        if (node.isPresent() && settings.isPresent()) {
            give(order, action.get(), node.get(), settings.get(), outcome);
        }
    }

    private void give(Order order, HookAction action, Node node, WebhookSettings settings, Outcome outcome) {
        if (action.url(settings).isPresent()) {
            calls.ask(new ServiceCalls.Question(node, action, order.number(), details(order)), settings, outcome);
            return;
        }
        boolean healthy = followed.flatMap(members -> members.healthOf(node.id()))
                .filter(NodeHealth::routable)
                .isPresent();
        if (healthy) {
            outcome.ended(
                    true,
                    node.id() + " is HEALTHY, and there is no hook that "
                            + action.name().toLowerCase(Locale.ROOT) + "s it");
        }
    }

    private static Map<String, String> details(Order order) {
        if (order instanceof Order.Fence fence) {
            return Map.of("mode", fence.mode().name());
        }
        return order instanceof Order.Follow follow
                ? Map.of("primary", follow.upstream().value())
                : Map.of();
    }

    @Override
    public void close() {
        calls.close();
    }
}
