package dev.holdfast.failover.spare;

import dev.holdfast.failover.hook.HookDispatcher;
import dev.holdfast.failover.hook.HookResult;
import dev.holdfast.failover.promotion.model.NodeCommand.ShutdownMode;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.failover.spare.SpareSnapshot.PendingRequest;
import dev.holdfast.failover.webhook.WebhookClient;
import dev.holdfast.failover.webhook.WebhookClient.Response;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeRole;
import dev.holdfast.platform.reconciler.ReconcileContext;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Sends the pending webhook requests and calls the pending hooks of one cluster while this replica holds the lease. A
 * replica that takes over repeats them with the same idempotency keys. Not thread-safe.
 */
record SpareWebhookDriver(ClusterId cluster, WebhookClient client, HookDispatcher dispatcher, FailoverMetrics metrics)
        implements AutoCloseable {

    /** Starts the pending work without waiting for it. Propagates store exceptions. */
    void tick(ClusterSnapshot clusterSnapshot, SpareSnapshot snapshot, ReconcileContext context) {
        client.updateNodes(clusterSnapshot.nodes());
        Optional<WebhookSettings> settings = snapshot.service().webhook();
        settings.ifPresent(webhook -> snapshot.pendingRequests()
                .forEach(request -> clusterSnapshot.nodes().stream()
                        .filter(node -> node.id().equals(request.node()))
                        .forEach(node -> send(request, node, snapshot, webhook))));
        FailoverPolicy policy = settings.map(WebhookSettings::toFailoverPolicy).orElse(FailoverPolicy.DEFAULT);
        dispatcher
                .dispatch(snapshot.stored().pendingWork().hooks(), policy)
                .forEach(result -> recordHookResult(result, context));
    }

    private void send(PendingRequest request, Node node, SpareSnapshot snapshot, WebhookSettings webhook) {
        FencingToken token =
                new FencingToken(request.epoch(), snapshot.stored().version().value());
        client.send(
                new WebhookClient.Request(node, request.action(), token, requestDetails(request, node, snapshot)),
                webhook,
                (done, detail) -> {});
    }

    private static Map<String, String> requestDetails(PendingRequest request, Node node, SpareSnapshot snapshot) {
        return switch (request.action()) {
            case FENCE -> Map.of("mode", ShutdownMode.IMMEDIATE.name());
            case PROMOTE ->
                snapshot.stored().pendingWork().takeovers().stream()
                        .filter(takeover -> takeover.epoch() == request.epoch())
                        .flatMap(takeover -> takeover.replacedNode().stream())
                        .findFirst()
                        .map(replacedNode -> Map.of("replaces", replacedNode.value()))
                        .orElse(Map.of());
            case VERIFY -> Map.of();
            case REJOIN -> {
                boolean inactive = node.failover().spare() && !snapshot.stored().isActive(node.id());
                yield Map.of("role", (inactive ? NodeRole.SPARE : NodeRole.ACTIVE).name());
            }
        };
    }

    /** Stores the result of a hook run, unless it is already stored. */
    private void recordHookResult(HookResult result, ReconcileContext context) {
        boolean isFirst = context.changeStore(change -> change.spares(cluster)
                .filter(current -> current.pendingWork().hooks().stream()
                        .map(HookRun::key)
                        .anyMatch(result.run().key()::equals))
                .map(current -> {
                    change.record(JournalEntry.of(result.eventType(), SpareReconciler.SERVICE_ACTOR, result.message())
                            .about(cluster)
                            .with(new HashMap<>(result.evidence())));
                    return change.put(
                            current.withPendingWork(current.pendingWork().without(result.run())));
                })
                .isPresent());
        if (isFirst) {
            metrics.recordHookCall(cluster, result.run(), result.succeeded());
        }
    }

    /** Returns the service's responses to the requests that are pending in {@code snapshot}. */
    Map<PendingRequest, Response> responses(SpareSnapshot snapshot) {
        Map<PendingRequest, Response> responses = new HashMap<>();
        snapshot.pendingRequests()
                .forEach(request -> client.lastResponse(request.node(), request.action(), request.epoch())
                        .ifPresent(response -> responses.put(request, response)));
        return responses;
    }

    /** Lets in-flight calls finish. */
    @Override
    public void close() {
        dispatcher.close();
    }
}
