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

/** The files of the status page, and answers of the API as a test gives them. */
final class PretendedControlPort implements AutoCloseable {

    /** As the gateway's, which StatusPageIT looks at in place. */
    private static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self';"
            + " img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none'";

    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

    private final Path files = Path.of(System.getProperty("holdfast.home", ".."))
            .resolve("gateway-service/src/main/resources/control-plane");
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<OutputStream> listeners = new ArrayList<>();
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final List<Asked> asked = new CopyOnWriteArrayList<>();
    private final HttpServer server;
    private String status;

    record Answer(int code, String body) {}

    /** A request that is to change something, or to tell what would change. */
    record Asked(String target, String body, String key) {}

    PretendedControlPort(String status) {
        this.status = status;
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(threads);
        server.createContext("/", this::file);
        server.createContext("/api/v1/status/stream", this::stream);
        server.createContext("/api/v1/", this::answer);
        server.start();
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    /** Answers requests for {@code target}, the path with its query; others find nothing. */
    void answer(String target, int code, String body) {
        answers.put(target, new Answer(code, body));
    }

    List<Asked> asked() {
        return List.copyOf(asked);
    }

    /** Shows the status to every page that is open. */
    synchronized void show(String newer) throws IOException {
        status = newer;
        for (OutputStream listener : listeners) {
            tell(listener);
        }
    }

    private void tell(OutputStream listener) throws IOException {
        listener.write(("data: " + status.replace("\n", "") + "\n\n").getBytes(StandardCharsets.UTF_8));
        listener.flush();
    }

    private synchronized void stream(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
        exchange.sendResponseHeaders(200, 0);
        listeners.add(exchange.getResponseBody());
        tell(exchange.getResponseBody());
    }

    private void answer(HttpExchange exchange) throws IOException {
        String target = exchange.getRequestURI().toString();
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        if (exchange.getRequestMethod().equals("POST")) {
            asked.add(new Asked(
                    target, body, String.valueOf(exchange.getRequestHeaders().getFirst("Idempotency-Key"))));
        }
        Answer answer = answers.getOrDefault(target, new Answer(404, "{\"detail\": \"There is no " + target + ".\"}"));
        send(exchange, answer.code(), "application/json", answer.body().getBytes(StandardCharsets.UTF_8));
    }

    private void file(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String name = path.equals("/") ? "index.html" : path.substring(1);
        exchange.getResponseHeaders().set("Content-Security-Policy", CONTENT_SECURITY_POLICY);
        String type = TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "text/plain");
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
