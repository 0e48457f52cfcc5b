package dev.holdfast.failover.webhook;

import dev.holdfast.failover.client.HookClientFactory;
import dev.holdfast.failover.client.HookRequest;
import dev.holdfast.failover.driver.ClusterDriver;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.topology.Node;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the webhooks of one cluster's service. An instance does not repeat an action that has completed in an epoch; a
 * new instance repeats it with the same idempotency key. Only one call per node is in flight, except that fencing never
 * waits. Not thread-safe.
 */
public final class WebhookClient {

    private static final Logger log = LoggerFactory.getLogger(WebhookClient.class);

    /** These statuses mean that the action has completed. Any other success status means that it has started. */
    private static final Set<Integer> COMPLETED_STATUSES = Set.of(200, 204);

    private final ClusterId cluster;
    private final HookClientFactory clients;
    private final Executor executor;
    private final LongSupplier nanoClock;
    private final Listener listener;
    private final Map<NodeId, FinishedCall> lastCalls = new ConcurrentHashMap<>();
    private final Map<NodeId, FinishedCall> lastVerifyCalls = new ConcurrentHashMap<>();
    private final Set<InFlightCall> inFlight = ConcurrentHashMap.newKeySet();
    private final Map<NodeId, String> lastErrors = new ConcurrentHashMap<>();
    private Map<NodeId, Endpoint> addresses = Map.of();

    /** Notified of each finished call. */
    @FunctionalInterface
    public interface Listener {

        /** Reports a finished call, and whether it completed the action. */
        void onCallFinished(WebhookAction action, boolean done);
    }

    /** A webhook request. The details are added to the body fields that all calls have. */
    public record Request(Node node, WebhookAction action, FencingToken fencingToken, Map<String, ?> details) {}

    /** A webhook response, and whether it reports the action as completed. */
    public record Response(boolean done, String detail) {}

    private record FinishedCall(WebhookAction action, FencingToken fencingToken, Response response, long at) {

        LastWebhookCall toLastCall(long now) {
            return new LastWebhookCall(action, fencingToken, response.done(), Duration.ofNanos(now - at));
        }
    }

    private record InFlightCall(NodeId node, WebhookAction action, long epoch) {}

    /** Creates a client that calls {@code listener}, which must not block, on the executor's threads. */
    public WebhookClient(
            ClusterId cluster,
            HookClientFactory clients,
            Executor executor,
            LongSupplier nanoClock,
            Listener listener) {
        this.cluster = cluster;
        this.clients = clients;
        this.executor = executor;
        this.nanoClock = nanoClock;
        this.listener = listener;
    }

    /** Sets the current nodes, and discards the results of any node whose address has changed. */
    public void updateNodes(List<Node> nodes) {
        Map<NodeId, Endpoint> before = addresses;
        addresses = nodes.stream().collect(Collectors.toMap(Node::id, Node::address));
        for (Map<NodeId, FinishedCall> calls : List.of(lastCalls, lastVerifyCalls)) {
            calls.keySet().removeIf(node -> !Objects.equals(before.get(node), addresses.get(node)));
        }
    }

    /** Sends the request, unless it is in flight, has completed, is backing off, or its action has no URL. */
    public void send(Request request, WebhookSettings settings, ClusterDriver.CompletionListener completion) {
        Optional<String> url = request.action().url(settings);
        if (url.isEmpty() || !isDue(request)) {
            return;
        }
        NodeId node = request.node().id();
        InFlightCall call =
                new InFlightCall(node, request.action(), request.fencingToken().epoch());
        boolean isBusy = inFlight.stream().anyMatch(other -> other.node().equals(node));
        if ((request.action() == WebhookAction.FENCE || !isBusy) && inFlight.add(call)) {
            HookRequest hookRequest = buildHookRequest(request, settings, url.get());
            executor.execute(() -> {
                try {
                    recordResult(request, hookRequest.send(clients, settings.timeout()), completion);
                } finally {
                    inFlight.remove(call);
                }
            });
        }
    }

    private boolean isDue(Request request) {
        WebhookAction action = request.action();
        long epoch = request.fencingToken().epoch();
        return Optional.ofNullable(callsFor(action).get(request.node().id()))
                .map(call -> call.toLastCall(nanoClock.getAsLong()))
                .filter(last -> last.matches(action, epoch) && (last.done() || last.isBackingOff()))
                .isEmpty();
    }

    private Map<NodeId, FinishedCall> callsFor(WebhookAction action) {
        return action == WebhookAction.VERIFY ? lastVerifyCalls : lastCalls;
    }

    private HookRequest buildHookRequest(Request request, WebhookSettings settings, String url) {
        Node node = request.node();
        long epoch = request.fencingToken().epoch();
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("cluster", cluster.value());
        document.put("node", node.id().value());
        document.put("address", node.address().toString());
        document.put("action", request.action().name());
        document.put("epoch", epoch);
        document.put("step", request.fencingToken().step());
        document.putAll(request.details());
        return new HookRequest(
                url.replace("{node}", node.id().value())
                        .replace("{address}", node.address().toString()),
                settings.authorization(),
                cluster + "-" + epoch + "-" + request.action().name().toLowerCase(Locale.ROOT) + "-" + node.id(),
                document);
    }

    private void recordResult(
            Request request, HookRequest.Result response, ClusterDriver.CompletionListener completion) {
        NodeId node = request.node().id();
        WebhookAction action = request.action();
        long epoch = request.fencingToken().epoch();
        boolean done = COMPLETED_STATUSES.contains(response.status());
        FinishedCall call = new FinishedCall(
                action, request.fencingToken(), new Response(done, response.detail()), nanoClock.getAsLong());
        // The response to an older command must not replace that of a newer one.
        callsFor(action)
                .merge(
                        node,
                        call,
                        (before, now) -> now.fencingToken().compareTo(before.fencingToken()) < 0 ? before : now);
        if (done) {
            lastErrors.remove(node);
            log.info("{} of {}: {} completed in epoch {}: {}", node, cluster, action, epoch, response.detail());
        } else {
            String error = action + ": " + response.detail();
            if (!error.equals(lastErrors.put(node, error))) {
                log.warn("{} of {}: webhook call did not complete in epoch {}: {}", node, cluster, epoch, error);
            }
        }
        completion.onCompleted(done, response.detail());
        listener.onCallFinished(action, done);
    }

    /**
     * Returns the latest response for the action and epoch. Empty if there is none or a newer call for the node has
     * finished.
     */
    public Optional<Response> lastResponse(NodeId node, WebhookAction action, long epoch) {
        return Optional.ofNullable(callsFor(action).get(node))
                .filter(last -> last.action() == action && last.fencingToken().epoch() == epoch)
                .map(FinishedCall::response);
    }

    /** Returns the latest finished call for each node, excluding verification calls. */
    Map<NodeId, LastWebhookCall> latestCalls() {
        long now = nanoClock.getAsLong();
        Map<NodeId, LastWebhookCall> calls = new HashMap<>();
        lastCalls.forEach((node, last) -> calls.put(node, last.toLastCall(now)));
        return calls;
    }

    /** Discards the recorded responses. In-flight calls end within their timeout. */
    void close() {
        lastCalls.clear();
    }
}
