package dev.holdfast.platform.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentStreamApi;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientResponseException;

class ResponseLimitTest {

    private static final int TOO_MANY = ResponseLimit.MAX_REPORT_BYTES + 1;

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    ResponseLimitTest() throws IOException {}

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void rejectsALargeReport() {
        AgentApi agent = serve(AgentApi.class, 200, "\n".repeat(TOO_MANY) + "{}");

        assertThatThrownBy(() -> agent.state(Optional.empty(), Optional.empty(), Optional.empty()))
                .hasStackTraceContaining("exceeds");
    }

    @Test
    void keepsNoLargeError() {
        AgentStreamApi agent = serve(AgentStreamApi.class, 500, "\n".repeat(TOO_MANY));

        assertThatThrownBy(() -> agent.updates(Optional.empty(), 1))
                .isInstanceOfSatisfying(
                        RestClientResponseException.class,
                        error -> assertThat(error.getResponseBodyAsByteArray()).isEmpty());
    }

    @Test
    void limitsOnlyTheLinesOfAStream() throws IOException {
        AgentStreamApi agent = serve(AgentStreamApi.class, 200, "\n".repeat(TOO_MANY) + " ".repeat(TOO_MANY));

        try (InputStream updates = agent.updates(Optional.empty(), 1)) {
            assertThat(updates.readNBytes(TOO_MANY).length).isEqualTo(TOO_MANY);
            assertThatThrownBy(updates::readAllBytes).hasMessageContaining("exceeds");
        }
    }

    private <T> T serve(Class<T> api, int status, String body) {
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders()
                        .set("Content-Type", api == AgentApi.class ? "application/json" : "application/x-ndjson");
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(body.getBytes(US_ASCII));
            }
        });
        server.start();
        Endpoint address = new Endpoint("127.0.0.1", server.getAddress().getPort());
        return new HttpClients(RestClient.builder(), Duration.ofMinutes(1), Credentials.NONE)
                .agentClients(api, Duration.ofMinutes(1))
                .apply(new AgentAddress.OfNode(new ClusterId("db"), new NodeId("db-1"), address));
    }
}
