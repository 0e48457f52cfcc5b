package dev.holdfast.failover.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.version.Version;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.discovery.ServiceId;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.client.RestClient;

class MovedReportsControllerTest {

    private final List<HttpServer> servers = new ArrayList<>();

    @AfterEach
    void stopServers() {
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void forwardsRequestWithCallersTokenToAReplicaThatCanServeIt() throws Exception {
        ResponseEntity<byte[]> response = forward(
                URI.create("http://127.0.0.1:1"), replica("0.1.0", 404), replica("0.2.0", 503), replica("0.2.0", 403));

        assertThat(response.getStatusCode().value()).isEqualTo(403);
        assertThat(response.getHeaders().getContentType()).isEqualTo(MediaType.APPLICATION_PROBLEM_JSON);
        assertThat(response.getBody())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("/api/v1/incidents?cluster=db Bearer team");
    }

    @Test
    void isUnavailableWhileEveryReplicaIsOlder() throws Exception {
        URI older = replica("0.1.0", 404);

        assertThatThrownBy(() -> forward(older))
                .isInstanceOfSatisfying(
                        ProblemException.class, e -> assertThat(e.code()).isEqualTo(ProblemCode.SERVICE_UNAVAILABLE));
    }

    private static ResponseEntity<byte[]> forward(URI... replicas) {
        ServiceDirectory services = Mockito.mock();
        Mockito.when(services.addresses(ServiceId.HEALTH)).thenReturn(() -> List.of(replicas));
        Credentials own = new Credentials(() -> Optional.of("service-token"), Optional.empty());
        HttpClients clients = new HttpClients(RestClient.builder(), Duration.ofSeconds(5), own);
        MockHttpServletRequest request = new MockHttpServletRequest("GET", "/api/v1/incidents");
        request.setQueryString("cluster=db");
        request.addHeader("Authorization", "Bearer team");
        return new MovedReportsController(clients, services, new SimpleMeterRegistry()).forward(request);
    }

    /** Starts a server that echoes the request's target and token. */
    private URI replica(String version, int status) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                String echo = exchange.getRequestURI() + " "
                        + exchange.getRequestHeaders().getFirst("Authorization");
                exchange.getResponseHeaders().set("Content-Type", "application/problem+json");
                exchange.getResponseHeaders().set(Version.HEADER, version);
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(echo.getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        servers.add(server);
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }
}
