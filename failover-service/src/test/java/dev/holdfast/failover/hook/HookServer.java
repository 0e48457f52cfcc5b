package dev.holdfast.failover.hook;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.api.json.HoldfastJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import tools.jackson.core.type.TypeReference;

/** A real HTTP server for hooks that records the calls it receives. */
public final class HookServer implements AutoCloseable {

    private static final TypeReference<Map<String, Object>> DOCUMENT = new TypeReference<>() {};

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Call> calls = new CopyOnWriteArrayList<>();
    private volatile Function<Call, Integer> status = call -> 200;
    private volatile String body = "";

    /** A received call. */
    public record Call(String path, String key, Optional<String> authorization, Map<String, Object> document) {

        public String field(String name) {
            return String.valueOf(document.get(name));
        }
    }

    public HookServer() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    public String url(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    /** Sets the function that determines the response status. It may block. */
    public void respondWith(Function<Call, Integer> statusFunction) {
        status = statusFunction;
    }

    public void setResponseBody(String content) {
        body = content;
    }

    /** Returns the calls received so far, oldest first. */
    public List<Call> calls() {
        return List.copyOf(calls);
    }

    public List<Call> calls(String path) {
        return calls.stream().filter(call -> call.path().equals(path)).toList();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Call call = new Call(
                    exchange.getRequestURI().getPath(),
                    exchange.getRequestHeaders().getFirst("Idempotency-Key"),
                    Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization")),
                    HoldfastJson.jsonMapper().readValue(exchange.getRequestBody(), DOCUMENT));
            calls.add(call);
            byte[] content = body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status.apply(call), content.length == 0 ? -1 : content.length);
            if (content.length > 0) {
                exchange.getResponseBody().write(content);
            }
        }
    }

    /** Returns {@code status} after {@code delay}. */
    public static int delayedStatus(Duration delay, int status) {
        try {
            Thread.sleep(delay);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return status;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
