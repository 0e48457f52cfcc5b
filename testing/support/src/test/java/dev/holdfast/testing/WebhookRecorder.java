package dev.holdfast.testing;

import static java.util.Objects.requireNonNullElse;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP server that records the requests that it accepts. Thread-safe. */
public final class WebhookRecorder implements AutoCloseable {

    /** @param signature the {@code X-Holdfast-Signature} header; empty if there is none */
    public record Request(String body, String signature) {}

    private final HttpServer server;
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private volatile int status = 200;

    public WebhookRecorder(String address, int port) throws IOException {
        server = HttpServer.create(new InetSocketAddress(address, port), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                int responseStatus = status;
                String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                if (responseStatus == 200) {
                    requests.add(new Request(
                            body,
                            requireNonNullElse(exchange.getRequestHeaders().getFirst("X-Holdfast-Signature"), "")));
                }
                exchange.sendResponseHeaders(responseStatus, -1);
            }
        });
        server.start();
    }

    public WebhookRecorder() throws IOException {
        this("127.0.0.1", 0);
    }

    public URI url() {
        return URI.create("http://" + server.getAddress().getHostString() + ":"
                + server.getAddress().getPort() + "/");
    }

    public void respondWith(int newStatus) {
        status = newStatus;
    }

    public List<Request> requests() {
        return List.copyOf(requests);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
