package dev.holdfast.endtoend;

import static java.util.Objects.requireNonNull;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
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
import org.webjars.WebJarVersionLocator;
import tools.jackson.databind.json.JsonMapper;

/** Serves the console, and API responses that default to those in {@code console/responses.json}. */
final class FakeControlPort implements AutoCloseable {

    static final String TOKEN = "first-token";

    /** Same as the gateway's policy, which QuickstartConsoleIT tests against a real gateway. */
    private static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self';"
            + " img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none'";

    private static final Map<String, String> CONTENT_TYPES =
            Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

    private static final String API = "/api/v1";
    private static final WebJarVersionLocator WEBJARS = new WebJarVersionLocator();

    private final Path home = Path.of(System.getProperty("holdfast.home", ".."));
    private final Path files = home.resolve("gateway-service/src/main/resources/control-plane");
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<OutputStream> listeners = new ArrayList<>();
    private final Map<String, StubResponse> responses = new ConcurrentHashMap<>();
    private final Map<String, StubResponse> writeResponses = new ConcurrentHashMap<>();
    private final List<RecordedRequest> requests = new CopyOnWriteArrayList<>();
    private final HttpServer server;
    private String status = FakeStatus.DEFAULT;
    private boolean streaming = true;
    private volatile String token = TOKEN;

    record StubResponse(int code, String body) {}

    /** A recorded write request, which may be a dry run. */
    record RecordedRequest(String target, String body, String key) {}

    FakeControlPort() {
        try (InputStream defaults = resource("console/responses.json")) {
            JsonMapper.shared().readTree(defaults).forEachEntry((path, body) -> respond(path, 200, body.toString()));
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(threads);
        server.createContext("/", this::handleFile);
        server.createContext("/login.json", exchange -> send(exchange, new StubResponse(200, "{}")));
        server.createContext(API, this::handleApi);
        server.start();
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    /**
     * Stubs the response to a GET request. Other targets return 404.
     *
     * @param target a path below {@code /api/v1}; without a query, it also matches any query
     */
    void respond(String target, int code, String body) {
        responses.put(target, new StubResponse(code, body));
    }

    /** Stubs the same response for a write request and its dry run. */
    void accept(String path, String body) {
        respondToWrite(path + "?dryRun=true", 200, body);
        respondToWrite(path, 202, body);
    }

    void respondToWrite(String target, int code, String body) {
        writeResponses.put(target, new StubResponse(code, body));
    }

    /** Rejects all other tokens from now on. Open streams stay open, as they do on a gateway. */
    void replaceToken(String newToken) {
        token = newToken;
    }

    /** Closes the status streams, and rejects new ones until the next status is published. */
    synchronized void interruptStreams() throws IOException {
        streaming = false;
        for (OutputStream listener : listeners) {
            listener.close();
        }
        listeners.clear();
    }

    List<RecordedRequest> requests() {
        return List.copyOf(requests);
    }

    /** Sends the status to every open page. */
    synchronized void publishStatus(String newStatus) throws IOException {
        status = newStatus;
        streaming = true;
        for (OutputStream listener : listeners) {
            sendStatus(listener);
        }
    }

    private void sendStatus(OutputStream listener) throws IOException {
        listener.write(("data: " + status.replace("\n", "") + "\n\n").getBytes(StandardCharsets.UTF_8));
        listener.flush();
    }

    private synchronized void handleStream(HttpExchange exchange) throws IOException {
        if (!streaming) {
            send(exchange, new StubResponse(503, "{}"));
            return;
        }
        exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
        exchange.sendResponseHeaders(200, 0);
        listeners.add(exchange.getResponseBody());
        sendStatus(exchange.getResponseBody());
    }

    private void handleApi(HttpExchange exchange) throws IOException {
        String target = exchange.getRequestURI().toString().substring(API.length());
        String path = exchange.getRequestURI().getPath().substring(API.length());
        StubResponse notFound = new StubResponse(404, "{\"detail\": \"There is no " + target + ".\"}");
        if (!("Bearer " + token).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            send(exchange, new StubResponse(401, "{}"));
        } else if (path.equals("/status/stream")) {
            handleStream(exchange);
        } else if (exchange.getRequestMethod().equals("GET")) {
            send(exchange, responses.getOrDefault(target, responses.getOrDefault(path, notFound)));
        } else {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            requests.add(new RecordedRequest(
                    target, body, String.valueOf(exchange.getRequestHeaders().getFirst("Idempotency-Key"))));
            send(exchange, writeResponses.getOrDefault(target, notFound));
        }
    }

    private void handleFile(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String name = path.equals("/") ? "index.html" : path.substring(1);
        exchange.getResponseHeaders().set("Content-Security-Policy", CONTENT_SECURITY_POLICY);
        String type = CONTENT_TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "text/plain");
        try (InputStream content = name.startsWith("webjars/")
                ? webJar(name)
                : Files.newInputStream((name.endsWith(".md") ? home.resolve("docs") : files).resolve(name))) {
            send(exchange, 200, type + ";charset=utf-8", content.readAllBytes());
        }
    }

    private static InputStream webJar(String name) {
        String[] parts = name.split("/", 3);
        return resource(requireNonNull(WEBJARS.fullPath(parts[1], parts[2]), name));
    }

    private static InputStream resource(String name) {
        return requireNonNull(FakeControlPort.class.getResourceAsStream("/" + name), name);
    }

    private static void send(HttpExchange exchange, StubResponse response) throws IOException {
        send(exchange, response.code(), "application/json", response.body().getBytes(StandardCharsets.UTF_8));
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
