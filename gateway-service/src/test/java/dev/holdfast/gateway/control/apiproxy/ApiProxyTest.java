package dev.holdfast.gateway.control.apiproxy;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.sun.net.httpserver.HttpExchange;
import dev.holdfast.api.version.Version;
import dev.holdfast.gateway.control.ControlPlaneFixture;
import dev.holdfast.gateway.control.FakeNodeActivity;
import dev.holdfast.gateway.control.FakeUpstream;
import dev.holdfast.gateway.control.FakeUpstream.RecordedRequest;
import dev.holdfast.platform.discovery.ServiceId;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.cloud.gateway.event.RefreshRoutesEvent;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.test.web.reactive.server.WebTestClient.ResponseSpec;
import org.springframework.web.reactive.function.BodyInserters;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

@Tag("integration")
class ApiProxyTest {

    private static volatile RouteLocator routes = Flux::empty;
    private static ControlPlaneFixture sharedPlane;

    private final List<AutoCloseable> opened = new ArrayList<>();

    @BeforeAll
    static void startSharedPlane() {
        BeanPostProcessor replaceRoutes = new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                return name.equals("apiProxyRoutes") ? (RouteLocator) () -> routes.getRoutes() : bean;
            }
        };
        sharedPlane = ControlPlaneFixture.start(
                new InMemoryClusterStateStore(InstantSource.system()),
                new FakeNodeActivity(),
                context -> context.getBeanFactory().addBeanPostProcessor(replaceRoutes));
    }

    @AfterAll
    static void stopSharedPlane() {
        sharedPlane.close();
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable closeable : opened.reversed()) {
            closeable.close();
        }
    }

    private FakeUpstream upstream(String name) {
        FakeUpstream upstream = FakeUpstream.named(name);
        opened.add(upstream);
        return upstream;
    }

    private FakeUpstream upstreamWithoutStore() {
        FakeUpstream upstream = upstream("without-store");
        upstream.setHandler(exchange -> {
            exchange.getResponseHeaders().set("Retry-After", "1");
            FakeUpstream.json(exchange, 503, "{\"code\":\"store-unavailable\"}");
        });
        return upstream;
    }

    /** Gives the shared control plane new routes to these replicas, and returns a client of it. */
    private static WebTestClient gateway(String service, List<URI> replicas, String... settings) {
        ApiProxySettings bound = new Binder(Objects.requireNonNull(
                        ConfigurationPropertySource.from(new SimpleCommandLinePropertySource(settings))))
                .bindOrCreate("holdfast.gateway.api-proxy", ApiProxySettings.class);
        routes = ApiProxyConfiguration.routes(
                id -> () -> id.name().equalsIgnoreCase(service) ? replicas : List.of(),
                bound,
                Mono.never(),
                new SimpleMeterRegistry());
        sharedPlane.publish(new RefreshRoutesEvent(routes));
        return sharedPlane.clientWithScope("admin");
    }

    private static String getBody(WebTestClient client, String path) {
        return String.valueOf(client.get()
                .uri(path)
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody(String.class)
                .returnResult()
                .getResponseBody());
    }

    private static void expectUnavailable(ResponseSpec response, String service) {
        response.expectStatus()
                .isEqualTo(503)
                .expectHeader()
                .contentType(MediaType.APPLICATION_PROBLEM_JSON)
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("service-unavailable")
                .jsonPath("$.traceId")
                .isNotEmpty()
                .jsonPath("$.detail")
                .value(detail -> assertThat((String) detail).contains(service));
    }

    @Test
    void balancesReplicasRoundRobin() {
        WebTestClient client = gateway(
                "region", List.of(upstream("one").address(), upstream("two").address()));

        List<String> responses = List.of(
                getBody(client, "/api/v1/regions"),
                getBody(client, "/api/v1/regions"),
                getBody(client, "/api/v1/regions"));

        assertThat(responses).containsExactly("{\"from\":\"one\"}", "{\"from\":\"two\"}", "{\"from\":\"one\"}");
    }

    @Test
    void forwardsRequestWithoutOnBehalfOfHeader() {
        FakeUpstream health = upstream("health");
        WebTestClient client = gateway("health", List.of(health.address()));

        client.post()
                .uri("/api/v1/nodes/node-1/probe?deep={text}", "a b")
                .header("X-Holdfast-On-Behalf-Of", "someone-else")
                .header("If-Match", "\"42\"")
                .contentType(MediaType.APPLICATION_JSON)
                .bodyValue("{\"why\":\"because\"}")
                .exchange()
                .expectStatus()
                .isOk();

        RecordedRequest request = health.requests().getFirst();
        assertThat(request.method()).isEqualTo("POST");
        assertThat(request.uri()).hasToString("/api/v1/nodes/node-1/probe?deep=a%20b");
        assertThat(request.body()).isEqualTo("{\"why\":\"because\"}");
        assertThat(request.header("Authorization")).contains("Bearer admin-token");
        assertThat(request.header("If-Match")).contains("\"42\"");
        assertThat(request.header("X-Holdfast-On-Behalf-Of")).isEmpty();
        assertThat(request.header("Traceparent")).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"0.1.0, failover", "0.2.0, health"})
    void asksFailoverServiceForIncidentsIfHealthServiceIsOlder(String version, String responder) {
        FakeUpstream health = upstream("health");
        health.setHandler(exchange -> {
            exchange.getResponseHeaders().set(Version.HEADER, version);
            FakeUpstream.json(exchange, version.equals("0.1.0") ? 404 : 200, "{\"from\":\"health\"}");
        });
        URI failover = upstream("failover").address();
        routes = ApiProxyConfiguration.routes(
                id -> () -> List.of(id == ServiceId.HEALTH ? health.address() : failover),
                new Binder().bindOrCreate("holdfast.gateway.api-proxy", ApiProxySettings.class),
                Mono.never(),
                new SimpleMeterRegistry());
        sharedPlane.publish(new RefreshRoutesEvent(routes));

        assertThat(getBody(sharedPlane.clientWithScope("read"), "/api/v1/incidents?cluster=db"))
                .isEqualTo("{\"from\":\"" + responder + "\"}");
    }

    @Test
    void retriesAnyMethodAfterConnectionRefused() {
        FakeUpstream alive = upstream("alive");
        WebTestClient client = gateway("region", List.of(FakeUpstream.unusedAddress(), alive.address()));

        client.put()
                .uri("/api/v1/clusters/shop")
                .contentType(MediaType.APPLICATION_JSON)
                .bodyValue("{\"nodes\":[]}")
                .exchange()
                .expectStatus()
                .isOk();

        assertThat(alive.requests()).hasSize(1);
        assertThat(alive.requests().getFirst().body()).isEqualTo("{\"nodes\":[]}");
    }

    @Test
    void retriesOnlySafeMethodsAfterConnectionClosed() {
        FakeUpstream breaking = upstream("breaking");
        breaking.setHandler(exchange -> exchange.close());
        FakeUpstream alive = upstream("alive");
        WebTestClient client = gateway(
                "region",
                List.of(breaking.address(), alive.address()),
                "--holdfast.gateway.api-proxy.avoid-failed-for=0s");

        ResponseSpec changed = client.delete().uri("/api/v1/clusters/shop").exchange();
        expectUnavailable(changed, "region-service");
        assertThat(alive.requests()).isEmpty();

        getBody(client, "/api/v1/clusters");
        assertThat(getBody(client, "/api/v1/clusters")).isEqualTo("{\"from\":\"alive\"}");
    }

    @Test
    void retriesOnNextReplicaAfterTimeout() {
        FakeUpstream hanging = upstream("hanging");
        hanging.setHandler(exchange -> {});
        WebTestClient client = gateway(
                "region",
                List.of(hanging.address(), upstream("alive").address()),
                "--holdfast.gateway.api-proxy.per-try-timeout=200ms");

        assertThat(getBody(client, "/api/v1/journal")).isEqualTo("{\"from\":\"alive\"}");
        assertThat(getBody(client, "/api/v1/journal")).isEqualTo("{\"from\":\"alive\"}");
        assertThat(getBody(client, "/api/v1/journal")).isEqualTo("{\"from\":\"alive\"}");
        assertThat(hanging.requests()).hasSize(1);
    }

    @Test
    void avoidsReplicaAfterWriteRequestTimesOut() {
        FakeUpstream hanging = upstream("hanging");
        hanging.setHandler(exchange -> {});
        FakeUpstream alive = upstream("alive");
        WebTestClient client = gateway(
                "failover",
                List.of(hanging.address(), alive.address()),
                "--holdfast.gateway.api-proxy.per-try-timeout=100ms",
                "--holdfast.gateway.api-proxy.request-timeout=1s",
                "--holdfast.gateway.api-proxy.avoid-failed-for=1m");

        expectUnavailable(client.post().uri("/api/v1/nodes/node-1/drain").exchange(), "failover-service");
        for (int i = 0; i < 3; i++) {
            client.post()
                    .uri("/api/v1/nodes/node-1/drain")
                    .exchange()
                    .expectStatus()
                    .isOk();
        }
        assertThat(hanging.requests()).hasSize(1);
    }

    @Test
    void retriesReadOnNextReplicaAfter503() {
        WebTestClient client = gateway(
                "region",
                List.of(upstreamWithoutStore().address(), upstream("alive").address()));

        client.get()
                .uri("/api/v1/regions")
                .exchange()
                .expectStatus()
                .isOk()
                .expectHeader()
                .doesNotExist("Retry-After")
                .expectBody()
                .jsonPath("$.from")
                .isEqualTo("alive");
    }

    @Test
    void avoidsReplicaAfter503WithoutResendingWriteRequest() {
        FakeUpstream alive = upstream("alive");
        WebTestClient client = gateway(
                "region",
                List.of(upstreamWithoutStore().address(), alive.address()),
                "--holdfast.gateway.api-proxy.avoid-failed-for=1m");

        for (int status : List.of(503, 200, 200)) {
            client.delete().uri("/api/v1/regions/eu").exchange().expectStatus().isEqualTo(status);
        }
        assertThat(alive.requests()).hasSize(2);
    }

    @Test
    void forwards503OfLastReplica() {
        WebTestClient client = gateway(
                "region",
                List.of(upstreamWithoutStore().address(), upstreamWithoutStore().address()));

        client.get()
                .uri("/api/v1/regions")
                .exchange()
                .expectStatus()
                .isEqualTo(503)
                .expectHeader()
                .valueEquals("Retry-After", "1")
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("store-unavailable");
    }

    @Test
    void doesNotResendWriteRequestAfterConnectionReset() throws Exception {
        ResettingReplica resetting = new ResettingReplica();
        opened.add(resetting);
        WebTestClient client = gateway("failover", List.of(resetting.address()));

        client.post()
                .uri("/api/v1/nodes/node-1/drain")
                .exchange()
                .expectStatus()
                .isOk();
        expectUnavailable(client.post().uri("/api/v1/nodes/node-2/drain").exchange(), "failover-service");
        assertThat(resetting.requestCount()).isEqualTo(2);
    }

    @Test
    void namesUnavailableServiceInProblem() {
        WebTestClient client = gateway("failover", List.of(FakeUpstream.unusedAddress(), FakeUpstream.unusedAddress()));

        expectUnavailable(client.get().uri("/api/v1/operations").exchange(), "failover-service");
        expectUnavailable(client.post().uri("/api/v1/nodes/node-1/drain").exchange(), "failover-service");
    }

    @Test
    void logsWhyReplicaDidNotRespond() {
        WebTestClient client = gateway("region", List.of(FakeUpstream.unusedAddress()));
        Logger logger = (Logger) LoggerFactory.getLogger(ReplicaAttempts.class);
        ListAppender<ILoggingEvent> appender = new ListAppender<>();
        appender.start();
        logger.addAppender(appender);
        opened.add(() -> logger.detachAppender(appender));

        expectUnavailable(client.get().uri("/api/v1/regions").exchange(), "region-service");

        assertThat(appender.list.getFirst().getFormattedMessage()).contains("ConnectException");
    }

    @Test
    void timesOutWhenServiceNeverResponds() {
        FakeUpstream hanging = upstream("hanging");
        hanging.setHandler(exchange -> {});
        WebTestClient client =
                gateway("region", List.of(hanging.address()), "--holdfast.gateway.api-proxy.request-timeout=300ms");

        expectUnavailable(client.get().uri("/api/v1/regions").exchange(), "region-service");
    }

    @Test
    void forwardsErrorResponseWithoutRetry() {
        FakeUpstream region = upstream("region");
        region.setHandler(exchange -> {
            exchange.getResponseHeaders().set("ETag", "\"7\"");
            FakeUpstream.json(exchange, 409, "{\"code\":\"region-in-use\"}");
        });
        WebTestClient client = gateway("region", List.of(region.address(), region.address()));

        client.delete()
                .uri("/api/v1/regions/eu")
                .exchange()
                .expectStatus()
                .isEqualTo(409)
                .expectHeader()
                .valueEquals("ETag", "\"7\"")
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("region-in-use");
        assertThat(region.requests()).hasSize(1);
    }

    @Test
    void rejectsOversizedBodyWithoutForwarding() {
        FakeUpstream region = upstream("region");
        WebTestClient client =
                gateway("region", List.of(region.address()), "--holdfast.gateway.api-proxy.max-body=1KB");

        ResponseSpec declared = client.put()
                .uri("/api/v1/clusters/shop")
                .contentType(MediaType.APPLICATION_JSON)
                .bodyValue("x".repeat(1025))
                .exchange();
        Flux<byte[]> chunks = Flux.range(0, 20).map(i -> "x".repeat(100).getBytes(StandardCharsets.UTF_8));
        ResponseSpec chunked = client.put()
                .uri("/api/v1/clusters/shop")
                .contentType(MediaType.APPLICATION_OCTET_STREAM)
                .body(BodyInserters.fromDataBuffers(chunks.map(DefaultDataBufferFactory.sharedInstance::wrap)))
                .exchange();

        for (ResponseSpec response : List.of(declared, chunked)) {
            response.expectStatus()
                    .isEqualTo(413)
                    .expectBody()
                    .jsonPath("$.code")
                    .isEqualTo("document-too-large");
        }
        assertThat(region.requests()).isEmpty();
    }

    @Test
    @Tag("system")
    void keepsStreamsOpenBeyondTimeouts() {
        FakeUpstream region = upstream("region");
        region.setHandler(ApiProxyTest::beginStream);
        WebTestClient client = gateway(
                "region",
                List.of(region.address(), region.address()),
                "--holdfast.gateway.api-proxy.request-timeout=1s",
                "--holdfast.gateway.api-proxy.per-try-timeout=500ms");

        for (MediaType accepted : List.of(MediaType.TEXT_EVENT_STREAM, MediaType.ALL)) {
            Flux<String> events = client.get()
                    .uri("/api/v1/journal")
                    .accept(accepted)
                    .exchange()
                    .expectStatus()
                    .isOk()
                    .returnResult(String.class)
                    .getResponseBody();
            StepVerifier.create(events)
                    .expectNext("first")
                    .expectNoEvent(Duration.ofMillis(1_500))
                    .thenCancel()
                    .verify();
        }
    }

    @Test
    void retriesOnNextReplicaWhenStreamDoesNotStart() {
        FakeUpstream hanging = upstream("hanging");
        hanging.setHandler(exchange -> {});
        FakeUpstream alive = upstream("alive");
        alive.setHandler(ApiProxyTest::beginStream);
        WebTestClient client = gateway(
                "region",
                List.of(hanging.address(), alive.address()),
                "--holdfast.gateway.api-proxy.per-try-timeout=200ms");

        StepVerifier.create(stream(client)).expectNext("first").thenCancel().verify(Duration.ofSeconds(10));
        assertThat(hanging.requests()).hasSize(1);
    }

    @Test
    void timesOutWhenStreamNeverStarts() {
        FakeUpstream hanging = upstream("hanging");
        hanging.setHandler(exchange -> {});
        WebTestClient client =
                gateway("region", List.of(hanging.address()), "--holdfast.gateway.api-proxy.request-timeout=300ms");

        ResponseSpec response = client.get()
                .uri("/api/v1/journal/stream")
                .accept(MediaType.TEXT_EVENT_STREAM)
                .exchange();
        expectUnavailable(response, "region-service");
    }

    @Test
    void completesStreamsOnShutdown() {
        FakeUpstream region = upstream("region");
        region.setHandler(ApiProxyTest::beginStream);
        ControlPlaneFixture plane = ControlPlaneFixture.start(
                new InMemoryClusterStateStore(InstantSource.system()),
                new FakeNodeActivity(),
                "--holdfast.services.region=" + region.address());
        opened.add(plane);

        StepVerifier.create(stream(plane.clientWithScope("read")))
                .expectNext("first")
                .then(plane::close)
                .expectComplete()
                .verify(Duration.ofSeconds(10));
    }

    private static Flux<String> stream(WebTestClient client) {
        return client.get()
                .uri("/api/v1/journal/stream")
                .accept(MediaType.TEXT_EVENT_STREAM)
                .exchange()
                .expectStatus()
                .isOk()
                .returnResult(String.class)
                .getResponseBody();
    }

    /** Sends one event and leaves the stream open. */
    private static void beginStream(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write("data: first\n\n".getBytes(StandardCharsets.UTF_8));
        exchange.getResponseBody().flush();
    }

    @Test
    void rejectsUnauthorizedRequestsWithoutForwarding() {
        FakeUpstream region = upstream("region");
        FakeUpstream failover = upstream("failover");
        ControlPlaneFixture plane = ControlPlaneFixture.start(
                new InMemoryClusterStateStore(InstantSource.system()),
                new FakeNodeActivity(),
                "--holdfast.services.region=" + region.address(),
                "--holdfast.services.failover=" + failover.address());
        opened.add(plane);

        String cluster = "/api/v1/clusters/shop";
        String drain = "/api/v1/nodes/node-1/drain";
        plane.anonymousClient().get().uri(cluster).exchange().expectStatus().isUnauthorized();
        for (String scope : List.of("gateway", "gateway-stats")) {
            WebTestClient client = plane.clientWithScope(scope);
            client.get().uri(cluster).exchange().expectStatus().isForbidden();
            client.delete().uri(cluster).exchange().expectStatus().isForbidden();
        }
        WebTestClient stats = plane.clientWithScope("gateway-stats");
        stats.get().uri("/api/v1/gateway/traffic").exchange().expectStatus().isOk();
        plane.clientWithScope("wrong")
                .get()
                .uri(cluster)
                .exchange()
                .expectStatus()
                .isUnauthorized();
        plane.clientWithScope("gateway")
                .post()
                .uri(drain)
                .exchange()
                .expectStatus()
                .isForbidden();
        // The changes of a caller who may read are forwarded, so that the service records their denial.
        plane.clientWithScope("gateway")
                .method(HttpMethod.DELETE)
                .uri(cluster)
                .exchange()
                .expectStatus()
                .isForbidden()
                .expectHeader()
                .contentType(MediaType.APPLICATION_PROBLEM_JSON)
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("forbidden")
                .jsonPath("$.detail")
                .isEqualTo("DELETE /api/v1/clusters/shop requires a token with the admin scope.");
        assertThat(region.requests()).isEmpty();
        assertThat(failover.requests()).isEmpty();

        plane.clientWithScope("read")
                .get()
                .uri(cluster)
                .exchange()
                .expectStatus()
                .isOk();
        plane.clientWithScope("operate")
                .post()
                .uri(drain)
                .exchange()
                .expectStatus()
                .isOk();
        plane.clientWithScope("operate")
                .get()
                .uri(cluster)
                .exchange()
                .expectStatus()
                .isOk();
        plane.clientWithScope("admin")
                .delete()
                .uri(cluster)
                .exchange()
                .expectStatus()
                .isOk();
    }

    @Test
    void rejectsUnknownPathsAndMethods() {
        WebTestClient client = gateway("region", List.of(upstream("region").address()));

        client.get()
                .uri("/api/v1/nothing")
                .exchange()
                .expectStatus()
                .isNotFound()
                .expectHeader()
                .contentType(MediaType.APPLICATION_PROBLEM_JSON)
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("not-found");
        client.post()
                .uri("/api/v1/status")
                .exchange()
                .expectStatus()
                .isEqualTo(405)
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("method-not-allowed");
    }
}
