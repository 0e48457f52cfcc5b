package dev.holdfast.endtoend;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Serves the files of the status page and stubbed API responses. */
final class FakeControlPort implements AutoCloseable {

    /** Same as the gateway's policy, which StatusPageIT tests against a real gateway. */
    private static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self';"
            + " img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none'";

    private static final Map<String, String> CONTENT_TYPES =
            Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

    private final Path files = Path.of(System.getProperty("holdfast.home", ".."))
            .resolve("gateway-service/src/main/resources/control-plane");
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<OutputStream> listeners = new ArrayList<>();
    private final Map<String, StubResponse> responses = new ConcurrentHashMap<>();
    private final List<RecordedRequest> requests = new CopyOnWriteArrayList<>();
    private final HttpServer server;
    private String status;

    record StubResponse(int code, String body) {}

    /** A recorded POST request, which may be a dry run. */
    record RecordedRequest(String target, String body, String key) {}

    FakeControlPort(String status) {
        this.status = status;
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(threads);
        server.createContext("/", this::handleFile);
        server.createContext("/api/v1/status/stream", this::handleStream);
        server.createContext("/api/v1/", this::respond);
        server.start();
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    /** Stubs the response for {@code target}, a path with its query. Other targets return 404. */
    void respond(String target, int code, String body) {
        responses.put(target, new StubResponse(code, body));
    }

    List<RecordedRequest> requests() {
        return List.copyOf(requests);
    }

    /** Sends the status to every open page. */
    synchronized void publishStatus(String newStatus) throws IOException {
        status = newStatus;
        for (OutputStream listener : listeners) {
            sendStatus(listener);
        }
    }

    private void sendStatus(OutputStream listener) throws IOException {
        listener.write(("data: " + status.replace("\n", "") + "\n\n").getBytes(StandardCharsets.UTF_8));
        listener.flush();
    }

    private synchronized void handleStream(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
        exchange.sendResponseHeaders(200, 0);
        listeners.add(exchange.getResponseBody());
        sendStatus(exchange.getResponseBody());
    }

    private void respond(HttpExchange exchange) throws IOException {
        String target = exchange.getRequestURI().toString();
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        if (exchange.getRequestMethod().equals("POST")) {
            requests.add(new RecordedRequest(
                    target, body, String.valueOf(exchange.getRequestHeaders().getFirst("Idempotency-Key"))));
        }
        StubResponse response =
                responses.getOrDefault(target, new StubResponse(404, "{\"detail\": \"There is no " + target + ".\"}"));
        send(exchange, response.code(), "application/json", response.body().getBytes(StandardCharsets.UTF_8));
    }

    private void handleFile(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String name = path.equals("/") ? "index.html" : path.substring(1);
        exchange.getResponseHeaders().set("Content-Security-Policy", CONTENT_SECURITY_POLICY);
        String type = CONTENT_TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "text/plain");
        send(exchange, 200, type + ";charset=utf-8", Files.readAllBytes(files.resolve(name)));
    }

    private static void send(HttpExchange exchange, int code, String type, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(code, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
