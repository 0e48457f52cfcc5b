package dev.holdfast.failover.spare;

import dev.holdfast.failover.hook.DueHooks;
import dev.holdfast.failover.hook.HookEnd;
import dev.holdfast.failover.promotion.Order;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.failover.spare.SpareSnapshot.Question;
import dev.holdfast.failover.webhook.ServiceCalls;
import dev.holdfast.failover.webhook.ServiceCalls.Answer;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.FailoverPolicy;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.WebhookSettings;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.HeldLease;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeRole;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Asks the service of one cluster for what is stored as its work, and calls the hooks that are due, while this replica holds the
 * lease on that. Whoever goes on after it asks again, with the same keys. Used by one thread.
 */
final class SpareService implements AutoCloseable {

    private final ClusterId cluster;
    private final ClusterStateStore store;
    private final HeldLease lease;
    private final ServiceCalls calls;
    private final DueHooks hooks;
    private final FailoverMetrics metrics;

    /** How the service and hooks are called. */
    record Calls(ServiceCalls service, DueHooks hooks) {}

    SpareService(ClusterId cluster, ClusterStateStore store, HeldLease lease, Calls calls, FailoverMetrics metrics) {
        this.cluster = cluster;
        this.store = store;
        this.lease = lease;
        this.calls = calls.service();
        this.hooks = calls.hooks();
        this.metrics = metrics;
    }

    /** Has done what is stored, and doesn't wait for it. Throws as the store does. */
    void tick(ClusterState.Members members, SpareSnapshot snapshot) {
        if (lease.current().isEmpty()) {
            return;
        }
        calls.follow(members.nodes());
        Optional<WebhookSettings> settings = snapshot.service().webhook();
        settings.ifPresent(webhook -> snapshot.questions()
                .forEach(question -> members.nodes().stream()
                        .filter(node -> node.id().equals(question.node()))
                        .forEach(node -> ask(question, node, snapshot, webhook))));
        FailoverPolicy policy = settings.map(WebhookSettings::failover).orElse(FailoverPolicy.DEFAULT);
        hooks.look(snapshot.stored().work().hooks(), policy).forEach(this::ended);
    }

    private void ask(Question question, Node node, SpareSnapshot snapshot, WebhookSettings webhook) {
        OrderNumber number =
                new OrderNumber(question.epoch(), snapshot.stored().version().value());
        calls.ask(
                new ServiceCalls.Question(node, question.action(), number, details(question, node, snapshot)),
                webhook,
                (done, detail) -> {});
    }

    private static Map<String, String> details(Question question, Node node, SpareSnapshot snapshot) {
        return switch (question.action()) {
            case FENCE -> Map.of("mode", Order.Mode.IMMEDIATE.name());
            case PROMOTE ->
                snapshot.stored().work().takeovers().stream()
                        .filter(takeover -> takeover.epoch() == question.epoch())
                        .flatMap(takeover -> takeover.lost().stream())
                        .findFirst()
                        .map(lost -> Map.of("replaces", lost.value()))
                        .orElse(Map.of());
            case VERIFY -> Map.of();
            case REJOIN -> {
                boolean rests = node.failover().spare() && !snapshot.stored().isActive(node.id());
                yield Map.of("role", (rests ? NodeRole.SPARE : NodeRole.ACTIVE).name());
            }
        };
    }

    /** Stores that the call of a hook has ended, unless somebody has. */
    private void ended(HookEnd end) {
        boolean isFirst = store.change(change -> change.spares(cluster)
                .filter(current -> current.work().hooks().stream()
                        .map(HookRun::key)
                        .anyMatch(end.run().key()::equals))
                .map(current -> {
                    change.record(JournalEntry.of(end.type(), SpareRunner.SERVICE, end.told())
                            .about(cluster)
                            .with(new HashMap<>(end.evidence())));
                    return change.put(current.withWork(current.work().without(end.run())));
                })
                .isPresent());
        if (isFirst) {
            metrics.hookEnded(cluster, end.run(), end.succeeded());
        }
    }

    /** What the service has answered to what it is asked for in {@code snapshot}. */
    Map<Question, Answer> answers(SpareSnapshot snapshot) {
        Map<Question, Answer> answers = new HashMap<>();
        snapshot.questions()
                .forEach(question -> calls.answer(question.node(), question.action(), question.epoch())
                        .ifPresent(answer -> answers.put(question, answer)));
        return answers;
    }

    /** Lets calls that are under way end, and another replica go on at once. Throws as the store does. */
    @Override
    public void close() {
        hooks.close();
        lease.release();
    }
}
