package dev.holdfast.quickstart.control;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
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
}
