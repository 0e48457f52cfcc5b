package dev.holdfast.failover.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.api.NodeProbeApi;
import dev.holdfast.api.NodesApi;
import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.api.gateway.GatewayNodeView;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.failover.maintenance.AdminStateClient;
import dev.holdfast.failover.maintenance.NodeProbeClient;
import dev.holdfast.failover.maintenance.RestartHookClient;
import dev.holdfast.failover.maintenance.decision.Action;
import dev.holdfast.failover.maintenance.decision.OperationObservations.RestartResult;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.hook.RestartHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.operation.OperationId;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;

/** Tests the clients against real local servers. */
class ClientsTest {

    private static final NodeId NODE = new NodeId("node-1");
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private static final String NODE_VIEW = """
            {"id":"node-1","version":8,"spec":{"cluster":"shop"},"status":{"adminState":"DRAINING"}}""";

    private static final String PROBE = """
            {"outcome":"SUCCESS","at":"2026-01-01T00:00:00Z","latency":"3ms","detail":"200 from GET /"}""";

    private final HttpClients clients = new HttpClients(
            RestClient.builder()
                    .configureMessageConverters(converters -> converters.withJsonConverter(
                            new JacksonJsonHttpMessageConverter(HoldfastJson.jsonMapper()))),
            TIMEOUT,
            new Credentials(() -> Optional.of("secret"), Optional.empty()));

    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<RecordedRequest> requests = new CopyOnWriteArrayList<>();

    /** A request received by a server. */
    private record RecordedRequest(String server, String line, String body, Headers headers) {}

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable closeable : resources) {
            closeable.close();
        }
    }

    @Test
    void adminStateRequestCarriesVersionUserAndServiceToken() throws IOException {
        List<URI> addresses = List.of(server("region", 200, NODE_VIEW));
        AdminStateClient client = new AdminStateClient(
                clients.replicatedClient(NodesApi.class, () -> addresses, TIMEOUT, new SimpleMeterRegistry()));
        assertThat(client.setAdminState(setAdminStateAction(), "alice").version())
                .isEqualTo(new Revision(8));
        RecordedRequest request = requests.getFirst();
        assertThat(request.line()).isEqualTo("PUT /api/v1/nodes/node-1/admin-state?force=true");
        assertThat(request.body()).isEqualTo("{\"adminState\":\"DRAINING\",\"reason\":\"why\"}");
        assertThat(request.headers().getFirst("If-Match")).isEqualTo("\"7\"");
        assertThat(request.headers().getFirst("X-Holdfast-On-Behalf-Of")).isEqualTo("alice");
        assertThat(request.headers().getFirst("Authorization")).isEqualTo("Bearer secret");
    }

    @Test
    void triesNextReplicaWhenOneIsDownUnresponsiveOrFailing() throws IOException {
        List<URI> addresses =
                List.of(closedPort(), unresponsiveServer(), server("broken", 503, ""), server("alive", 200, NODE_VIEW));
        AdminStateClient client = new AdminStateClient(
                clients.replicatedClient(NodesApi.class, () -> addresses, TIMEOUT, new SimpleMeterRegistry()));
        client.setAdminState(setAdminStateAction(), "alice");
        client.setAdminState(setAdminStateAction(), "alice");
        assertThat(requests.stream().map(RecordedRequest::server))
                .as("the second call goes to the replica that responded")
                .containsExactly("broken", "alive", "alive");
    }

    @Test
    void doesNotRetryClientErrorOnAnotherReplica() throws IOException {
        String problem = """
                {"type":"urn:holdfast:problem:stale-version","title":"t","status":412,"detail":"It is at 9 now.",
                 "code":"stale-version","errors":[]}""";
        List<URI> addresses = List.of(server("first", 412, problem), server("second", 200, NODE_VIEW));
        AdminStateClient client = new AdminStateClient(
                clients.replicatedClient(NodesApi.class, () -> addresses, TIMEOUT, new SimpleMeterRegistry()));
        assertThatThrownBy(() -> client.setAdminState(setAdminStateAction(), "alice"))
                .isInstanceOfSatisfying(
                        HttpClientErrorException.class,
                        e -> assertThat(CallFailures.describe(e)).startsWith("412 "));
        assertThat(requests).hasSize(1);
    }

    @Test
    void failsWhenNoReplicaResponds() throws IOException {
        List<URI> addresses = List.of(unresponsiveServer(), closedPort());
        AdminStateClient client = new AdminStateClient(
                clients.replicatedClient(NodesApi.class, () -> addresses, TIMEOUT, new SimpleMeterRegistry()));
        assertThatThrownBy(() -> client.setAdminState(setAdminStateAction(), "alice"))
                .isInstanceOfSatisfying(
                        ResourceAccessException.class,
                        e -> assertThat(CallFailures.describe(e)).isNotBlank());
    }

    @Test
    void probesNodeAndQueriesGateway() throws IOException {
        URI health = server("health", 200, PROBE);
        NodeProbeClient probes = new NodeProbeClient(timeout -> clients.replicatedClient(
                NodeProbeApi.class, () -> List.of(health), TIMEOUT, new SimpleMeterRegistry()));
        assertThat(probes.check(new Action.CheckNode(NODE, Duration.ofSeconds(1), TIMEOUT))
                        .outcome())
                .isEqualTo(ProbeOutcome.SUCCESS);
        URI gateway = server("gateway", 200, """
                {"node":"node-1","tableRevision":8,"inTable":true,"takesTraffic":false,"outstanding":2}""");
        assertThat(clients.newClient(GatewayApi.class, gateway, TIMEOUT).node(NODE))
                .isEqualTo(new GatewayNodeView(NODE, new Revision(8), true, false, 2, 0, Optional.empty()));
        assertThat(requests.stream().map(RecordedRequest::line))
                .containsExactly("POST /api/v1/nodes/node-1/probe", "GET /api/v1/gateway/nodes/node-1");
    }

    @Test
    void restartHookReceivesNodeDetailsAndOnlyItsOwnSecret() throws IOException {
        URI hook = server("hook", 200, "");
        assertThat(restart(hook)).isEqualTo(new RestartResult.Completed());
        RecordedRequest request = requests.getFirst();
        assertThat(request.line()).isEqualTo("POST /restart/node-1");
        assertThat(HoldfastJson.jsonMapper().readTree(request.body()))
                .isEqualTo(HoldfastJson.jsonMapper().readTree("""
                {"operation":"00000000-0000-0000-0000-000000000001","cluster":"shop","node":"node-1",
                 "address":"127.0.0.1:8081"}"""));
        assertThat(request.headers().getFirst("Idempotency-Key"))
                .isEqualTo("00000000-0000-0000-0000-000000000001-node-1");
        assertThat(request.headers().get("Authorization")).containsExactly("Bearer hook-secret");
    }

    @Test
    void distinguishesCompletedFromInProgressRestart() throws IOException {
        assertThat(restart(server("a", 200, "node-1 runs"))).isEqualTo(new RestartResult.Completed());
        assertThat(restart(server("b", 204, ""))).isEqualTo(new RestartResult.Completed());
        assertThat(restart(server("c", 202, "soon"))).isEqualTo(new RestartResult.InProgress());
        assertThat(restart(server("d", 201, ""))).isInstanceOf(RestartResult.Rejected.class);
    }

    @Test
    void readsOnlyPrefixOfResponseBody() throws Exception {
        CountDownLatch disconnected = new CountDownLatch(1);
        HttpServer endless = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        endless.createContext("/", exchange -> {
            exchange.sendResponseHeaders(403, 0);
            byte[] chunk = "no ".repeat(10_000).getBytes(StandardCharsets.UTF_8);
            try (OutputStream body = exchange.getResponseBody()) {
                while (true) {
                    body.write(chunk);
                }
            } catch (IOException e) {
                disconnected.countDown();
            }
        });
        endless.start();
        resources.add(() -> endless.stop(0));
        RestartResult response =
                restart(URI.create("http://127.0.0.1:" + endless.getAddress().getPort()), Duration.ofHours(1));
        assertThat(response)
                .isInstanceOfSatisfying(
                        RestartResult.Rejected.class,
                        rejected -> assertThat(rejected.reason())
                                .startsWith("403 no no")
                                .hasSizeLessThan(400));
        disconnected.await();
    }

    @Test
    void distinguishesRejectionFromRetryableFailure() throws IOException {
        assertThat(restart(server("a", 403, "not today"))).isEqualTo(new RestartResult.Rejected("403 not today"));
        assertThat(restart(server("b", 302, ""))).isInstanceOf(RestartResult.Rejected.class);
        assertThat(restart(server("c", 409, "busy"))).isEqualTo(new RestartResult.Unknown("409 busy"));
        assertThat(restart(server("d", 500, ""))).isInstanceOf(RestartResult.Unknown.class);
        assertThat(restart(closedPort())).isInstanceOf(RestartResult.Unknown.class);
        assertThat(restart(unresponsiveServer())).isInstanceOf(RestartResult.Unknown.class);
    }

    @Test
    void reportsArbitraryResponseBodies() throws IOException {
        assertThat(restart(server("a", 403, "null"))).isEqualTo(new RestartResult.Rejected("403 null"));
        assertThat(restart(server("b", 403, "no\0way"))).isEqualTo(new RestartResult.Rejected("403 no\uFFFDway"));
    }

    private RestartResult restart(URI hook) {
        return restart(hook, TIMEOUT);
    }

    private RestartResult restart(URI hook, Duration timeout) {
        return new RestartHookClient(new HookClientFactory(clients::unauthenticatedClient, SecretFiles.NONE))
                .call(
                        new OperationId(new UUID(0, 1)),
                        new Action.CallRestartHook(
                                NODE,
                                new ClusterId("shop"),
                                new Endpoint("127.0.0.1", 8081),
                                new RestartHook(
                                        hook + "/restart/{node}",
                                        timeout,
                                        Optional.of(Secret.of("Bearer hook-secret")))));
    }

    private static Action.SetAdminState setAdminStateAction() {
        return new Action.SetAdminState(NODE, AdminState.DRAINING, new Revision(7), true, "why");
    }

    private URI server(String name, int status, String response) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> respond(name, status, response, exchange));
        server.start();
        resources.add(() -> server.stop(0));
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private void respond(String name, int status, String response, HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            requests.add(new RecordedRequest(
                    name,
                    exchange.getRequestMethod() + " " + exchange.getRequestURI(),
                    body,
                    exchange.getRequestHeaders()));
            byte[] bytes = response.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders()
                    .set("Content-Type", response.startsWith("{") ? "application/json" : "text/plain");
            exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    /** Accepts connections, as the kernel does for a suspended process, but never responds. */
    private URI unresponsiveServer() throws IOException {
        ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        resources.add(socket);
        return URI.create("http://127.0.0.1:" + socket.getLocalPort());
    }

    /** Returns an address on which nothing listens. */
    private static URI closedPort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return URI.create("http://127.0.0.1:" + socket.getLocalPort());
        }
    }
}
