package dev.holdfast.quickstart.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RequestLoopTest {

    @Test
    void countsErrorStatusesAndRefusedConnectionsAsFailures() throws Exception {
        AtomicInteger status = new AtomicInteger(200);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status.getAndSet(503), -1);
            exchange.close();
        });
        server.start();
        List<String> log = new ArrayList<>();
        try (HttpClient client = HttpClient.newHttpClient()) {
            URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
            RequestLoop requests = new RequestLoop(client, url, log::add);
            try {
                requests.send();
                requests.send();
            } finally {
                server.stop(0);
            }
            requests.send();

            assertThat(requests.sent()).isEqualTo(3);
            assertThat(requests.failed()).isEqualTo(2);
        }
        assertThat(log).containsExactly("request failed: status 503");
    }
}
