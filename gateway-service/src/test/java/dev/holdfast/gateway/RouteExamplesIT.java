package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.gateway.http.tls.PlainHttpServer;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.ClusterSpec;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import tools.jackson.databind.JsonNode;

/** Runs the manifests in {@code examples/routes} on a gateway that serves both HTTP and HTTPS. */
class RouteExamplesIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String HSTS = "Strict-Transport-Security";
    private static final String SOCIAL = "social.example.com";

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static TestGateway gateway;

    @SuppressWarnings("NullAway.Init") // Created before all tests.
    private static HttpClient https;

    private final List<TestNode> nodes = new ArrayList<>();

    private record Response(int status, HttpHeaders headers, String body) {}

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Path keys = directory.resolve("keys.p12");
        TestKeys.create(keys, SOCIAL);
        gateway = TestGateway.start(
                directory,
                "--spring.ssl.bundle.jks.web.keystore.location=" + keys,
                "--spring.ssl.bundle.jks.web.keystore.password=" + TestKeys.PASSWORD,
                "--holdfast.gateway.tls.bundle=web",
                "--holdfast.gateway.tls.redirect-port=0");
        SslContext trusting = SslContextBuilder.forClient()
                .trustManager(new TrustAllManager())
                .build();
        https = client(gateway.process().dataPort()).secure(tls -> tls.sslContext(trusting));
    }

    @AfterEach
    void deleteClusters() {
        gateway.deleteClusters();
        nodes.forEach(TestNode::close);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void servesApplicationUnderStrippedPrefixWithErrorPage() throws IOException {
        declare("prefix.yaml");
        nodes.getFirst()
                .setBehavior((request, response) -> response.sendString(Mono.just(request.uri()
                        + request.requestHeaders().getAll("X-Script-Name")
                        + request.requestHeaders().getAll("X-Scheme"))));
        HttpClient printer = with(with(https, "Host", "printer.example.com"), "X-Scheme", "forged");

        assertThat(get(printer, "/app/files/a%20b?x=1").body()).isEqualTo("/files/a%20b?x=1[/app][https]");
        assertThat(get(printer, "/").headers().get("Location")).isEqualTo("/app/");
        assertThat(get(printer, "/other").status()).isEqualTo(404);

        nodes.getFirst().kill();
        Response page = get(printer, "/app/");
        assertThat(page.status()).isEqualTo(503);
        assertThat(page.headers().get("Content-Type")).startsWith("text/html");
        assertThat(page.body()).isEqualTo("<h1>The printer is offline</h1>");
    }

    @Test
    void servesSiteWithHstsAndAcmeException() throws IOException {
        declare("site.yaml");
        HttpClient site = with(https, "Host", SOCIAL);
        HttpClient plain = with(plainClient(), "Host", SOCIAL);

        assertThat(get(site, "/home").headers().getAll(HSTS)).containsExactly("max-age=31536000; includeSubDomains");
        assertThat(get(site, "/metrics").status()).isEqualTo(403);
        assertThat(get(plain, "/.well-known/acme-challenge/token").body())
                .isEqualTo("social GET /.well-known/acme-challenge/token");
        for (String path : List.of("/home?a=b", "/.well-known/acme-challenge/../../home?a=b")) {
            Response redirect = get(with(plain, "X-Forwarded-Proto", "https"), path);
            assertThat(redirect.status()).isEqualTo(308);
            assertThat(redirect.headers().get("Location")).isEqualTo("https://" + SOCIAL + "/home?a=b");
        }
    }

    @Test
    void servesAcmeChallengesOfTheGuideBesideNamedHosts() throws IOException {
        String guide = Files.readString(Path.of("../docs/guides/routes.md"));
        int start = guide.indexOf("kind: Cluster", guide.indexOf("### ACME challenges"));
        declareDocuments(guide.substring(start, guide.indexOf("```", start)));
        String challenge = "/.well-known/acme-challenge/token";

        for (String host : List.of("shop.example.com", "www.shop.example.com")) {
            HttpClient plain = with(plainClient(), "Host", host);

            assertThat(get(plain, challenge).body()).isEqualTo("acme GET " + challenge);
            assertThat(get(plain, "/cart").headers().get("Location")).isEqualTo("https://" + host + "/cart");
        }
        assertThat(get(with(https, "Host", "shop.example.com"), "/cart").body()).isEqualTo("shop GET /cart");
        assertThat(get(with(https, "Host", "www.shop.example.com"), "/cart")
                        .headers()
                        .get("Location"))
                .isEqualTo("https://shop.example.com/cart");
    }

    @Test
    void redirectsBetweenSchemesWithoutLoop() {
        nodes.add(new TestNode("site"));
        gateway.declare(TestSettings.withRoutes("""
            {allowHttp: true, filters: ['RequestRedirect=301, https', PrefixPath=/app]},
            {pathPrefix: /plain, filters: ['RequestRedirect=302, http']},
            {pathPrefix: /port, filters: [{name: RequestRedirect, args: {port: 8443}}]}"""), nodes);
        HttpClient site = with(https, "Host", "a.test:443");

        assertThat(get(with(plainClient(), "Host", "a.test"), "/a?b").headers().get("Location"))
                .isEqualTo("https://a.test/a?b");
        assertThat(get(site, "/a?b").body()).isEqualTo("site GET /app/a?b");
        assertThat(get(site, "/plain").headers().get("Location")).isEqualTo("http://a.test/plain");
        assertThat(get(site, "/port").headers().get("Location")).isEqualTo("https://a.test:8443/port");
    }

    @Test
    void servesWebSocketPathFromSecondCluster() throws IOException {
        declare("site.yaml");
        nodes.getLast()
                .setBehavior((request, response) -> response.sendWebsocket(
                        (in, out) -> out.sendString(in.receive().asString().map(text -> "echo " + text))));

        String received = with(https, "Host", SOCIAL)
                .websocket()
                .uri("/streaming/public")
                .handle((in, out) -> out.sendString(Mono.just("hello"))
                        .then()
                        .then(in.receive().asString().next())
                        .map(text -> text + ", " + in.headers().get(HSTS)))
                .blockFirst(TIMEOUT);

        assertThat(received).startsWith("echo hello, max-age=31536000");
    }

    @Test
    void splitsByHeaderQueryAndMethod() throws IOException {
        declare("split.yaml");
        HttpClient api = with(https, "Host", "api.example.com");
        HttpClient tester = with(api, "X-Channel", "beta");

        Response preview = get(tester, "/orders/7?preview=true");
        assertThat(preview.body()).isEqualTo("api-next GET /v2/orders/7?preview=true");
        assertThat(preview.headers().get("Cache-Control")).isEqualTo("private, no-cache");
        assertThat(get(api, "/orders/7?preview=true").body()).startsWith("api GET /orders/7");
        assertThat(get(tester, "/orders/7?preview").body()).startsWith("api GET");
        assertThat(send(tester, HttpMethod.POST, "/orders/7?preview=true").body())
                .startsWith("api POST");
        assertThat(get(api, "/search").status()).isEqualTo(200);
    }

    /** Declares each cluster of a manifest with one node, which is named after it. */
    private void declare(String manifest) throws IOException {
        declareDocuments(Files.readString(Path.of("../examples/routes", manifest)));
    }

    private void declareDocuments(String manifest) {
        for (String document : manifest.split("\n---\n", -1)) {
            JsonNode parsed = HoldfastJson.yamlMapper().readTree(document);
            ClusterSpec declared = HoldfastJson.yamlMapper().treeToValue(parsed.required("spec"), ClusterSpec.class);
            ClusterId id = new ClusterId(parsed.required("id").asString());
            nodes.add(new TestNode(id.value()));
            gateway.declare(id, declared.withIdAndNodes(Optional.empty(), List.of()), List.of(nodes.getLast()));
        }
    }

    private static HttpClient plainClient() {
        return client(
                gateway.process().dataPlane().getBean(PlainHttpServer.class).port());
    }

    private static HttpClient client(int port) {
        return HttpClient.newConnection().host("127.0.0.1").port(port);
    }

    private static HttpClient with(HttpClient client, String header, String value) {
        return client.headers(headers -> headers.set(header, value));
    }

    private static Response get(HttpClient client, String target) {
        return send(client, HttpMethod.GET, target);
    }

    private static Response send(HttpClient client, HttpMethod method, String target) {
        return client.request(method)
                .uri(target)
                .responseSingle((head, body) -> body.asString()
                        .defaultIfEmpty("")
                        .map(text -> new Response(head.status().code(), head.responseHeaders(), text)))
                .blockOptional(TIMEOUT)
                .orElseThrow();
    }
}
