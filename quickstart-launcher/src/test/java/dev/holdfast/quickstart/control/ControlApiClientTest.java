package dev.holdfast.quickstart.control;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class ControlApiClientTest {

    @Test
    void retriesUnavailableWriteWithSameIdempotencyKey() throws Exception {
        List<String> keys = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
            exchange.sendResponseHeaders(keys.size() < 3 ? 502 + keys.size() : 200, -1);
            exchange.close();
        });
        server.start();
        try (HttpClient client = HttpClient.newHttpClient()) {
            URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
            ControlApiClient api = new ControlApiClient(
                    client, address, "token", () -> UUID.randomUUID().toString(), () -> 0);

            api.put("/api/v1/regions/here", JsonMapper.shared().createObjectNode(), Optional.empty());
        } finally {
            server.stop(0);
        }

        assertThat(keys).hasSize(3).containsOnly(keys.getFirst());
    }

    @Test
    void waitsUntilOnlyNotesRemainAndReportsRisksThatLast() throws Exception {
        Queue<String> severities = new ConcurrentLinkedQueue<>(List.of("CRITICAL", "NOTE", "WARNING"));
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/v1/diagnosis", exchange -> {
            byte[] body = """
                    {"items": [{"severity": "%s", "subject": "node db-1", "summary": "The disk is full."}]}""".formatted(severities.remove()).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        try (HttpClient client = HttpClient.newHttpClient()) {
            URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
            ControlApiClient api =
                    new ControlApiClient(client, address, "token", () -> "key", new AtomicLong()::incrementAndGet);

            assertThat(api.awaitNoRisks(Duration.ofMinutes(1))).isEmpty();
            assertThat(api.awaitNoRisks(Duration.ZERO)).containsExactly("WARNING node db-1: The disk is full.");
        } finally {
            server.stop(0);
        }
    }
}
