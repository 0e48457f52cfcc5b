package dev.holdfast.failover.drplan;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.api.ApplicationScale;
import dev.holdfast.api.RoutingControlRequest;
import dev.holdfast.api.RoutingControlView;
import dev.holdfast.api.VersionTag;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.failover.drplan.decision.RoutingControlState;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.platform.store.ClusterStateStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Serves the requests of {@code RegionServiceApi} over HTTP, with the preconditions and idempotency keys of
 * region-service, and a hook at {@code /hook}. Routing controls are written to the store.
 */
final class FakeRegionService implements AutoCloseable {

    private static final JsonMapper JSON = HoldfastJson.jsonMapper();

    private record Response(int status, Object body) {}

    /** The changes that were applied, oldest first. */
    final List<String> changes = new CopyOnWriteArrayList<>();

    /** The idempotency key and the authorization of each request to the hook. */
    final List<String> hookCalls = new CopyOnWriteArrayList<>();

    volatile int hookStatus = 200;
    volatile int nodes = 1;
    volatile boolean regionFailed;
    volatile boolean rejectsControls;
    volatile String phase = "ENDED";

    private final ClusterStateStore store;
    private final HttpServer server;
    private final Map<String, Response> responses = new HashMap<>();
    volatile List<String> remainingPrimaries = List.of();
    final AtomicInteger evacuationReads = new AtomicInteger();
    private volatile String evacuationReason = "";

    FakeRegionService(ClusterStateStore store) {
        this.store = store;
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::handle);
        server.start();
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        JsonNode body = JSON.readTree(exchange.getRequestBody().readAllBytes());
        String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
        String authorization = exchange.getRequestHeaders().getFirst("Authorization");
        Response response;
        if (path.equals("/hook")) {
            hookCalls.add(key + " " + authorization);
            response = new Response(hookStatus, "echo " + authorization);
        } else if (exchange.getRequestMethod().equals("GET")) {
            response = read(path);
        } else {
            response = responses.get(Objects.requireNonNull(key));
            if (response == null) {
                response = write(path, body, exchange.getRequestHeaders().getFirst("If-Match"));
            }
            if (response.status() == 200) {
                responses.put(key, response);
            }
        }
        byte[] bytes = JSON.writeValueAsBytes(response.body());
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.getResponseHeaders().add("Connection", "close");
        exchange.sendResponseHeaders(response.status(), bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private Response read(String path) {
        if (path.endsWith("/scale")) {
            return new Response(200, new ApplicationScale(nodes));
        }
        if (!path.endsWith("/health")) {
            return evacuation();
        }
        Map<String, Object> health = new HashMap<>(Map.of("nodes", 1, "impact", Map.of("overloaded", List.of())));
        if (regionFailed) {
            health.put("failure", "all nodes are down");
        }
        if (!phase.equals("ENDED") && path.contains("/eu/")) {
            health.put("evacuation", "eu-1");
        }
        return new Response(200, health);
    }

    private Response evacuation() {
        evacuationReads.incrementAndGet();
        int moved = phase.equals("EVACUATED") || phase.equals("FAILING_BACK") ? 100 : 0;
        return new Response(
                200,
                Map.of(
                        "id",
                        "eu-1",
                        "phase",
                        phase,
                        "moved",
                        moved,
                        "status",
                        "ok",
                        "remainingPrimaries",
                        remainingPrimaries,
                        "reason",
                        evacuationReason));
    }

    private Response write(String path, JsonNode body, @Nullable String ifMatch) {
        String last = path.substring(path.lastIndexOf('/') + 1);
        if (path.startsWith("/api/v1/routing-controls/")) {
            RoutingControlId id = new RoutingControlId(path.substring("/api/v1/routing-controls/".length()));
            RoutingControlRequest request = JSON.treeToValue(body, RoutingControlRequest.class);
            if (rejectsControls || !VersionTag.of(control(id.value()).version()).equals(ifMatch)) {
                return new Response(rejectsControls ? 409 : 412, "rejected");
            }
            RoutingControlState setting =
                    new RoutingControlState(request.state(), request.share().orElse(100));
            setControl(id.value(), setting, request.reason().orElseThrow());
            changes.add(id + " " + setting);
            phase = id.value().equals("eu") ? "ENDED" : phase;
            return new Response(200, Map.of());
        }
        if (last.equals("scale")) {
            nodes = body.path("nodes").asInt();
            changes.add("scale " + nodes);
            return new Response(200, body);
        }
        changes.add(last);
        phase = Objects.requireNonNull(Map.of("evacuations", "DRAINING", "abort", "ENDED", "failback", "FAILING_BACK")
                .get(last));
        evacuationReason = body.path("reason").asString();
        return evacuation();
    }

    RoutingControlView control(String id) {
        return store.read(view -> RoutingControlState.read(view, new RoutingControlId(id)));
    }

    void setControl(String name, RoutingControlState setting, String reason) {
        RoutingControlId id = new RoutingControlId(name);
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.ROUTING_CONTROL_CHANGED).about(id.region()));
            return change.put(new RoutingControl(
                    id,
                    setting.state(),
                    setting.share(),
                    change.now(),
                    change.now(),
                    "bob",
                    Optional.of(reason),
                    RoutingControlState.read(change, id).version()));
        });
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
