package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Terminal;
import dev.holdfast.cli.session.Environment;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Runs the command in this JVM against a scripted API on loopback. Time passes only while the command sleeps. */
final class TestRun implements AfterEachCallback {

    static final String TOKEN = "s3cr3t-t0ken";

    static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    /** @param target the method, and the path and query below {@code /api/v1} */
    record Request(
            String target,
            String body,
            @Nullable String authorization,
            @Nullable String idempotencyKey,
            @Nullable String ifMatch) {}

    record Result(int exitCode, String out, String err) {

        Result assertExit(ExitCode expected) {
            assertThat(exitCode).as(out + err).isEqualTo(expected.value());
            return this;
        }
    }

    private record Response(int status, String body) {}

    final Map<String, String> variables = new HashMap<>();
    final List<Request> requests = new CopyOnWriteArrayList<>();
    Optional<Path> home = Optional.empty();
    String input = "";

    private final Map<String, Deque<Response>> responses = new ConcurrentHashMap<>();
    private final HttpServer server;

    TestRun() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::handle);
        server.start();
        variables.putAll(Map.of("HOLDFAST_SERVER", url(), "HOLDFAST_TOKEN", TOKEN));
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /**
     * Queues a response. The last one for a target repeats, and a target without any gets 404.
     *
     * @param status 0 to close the connection without a response
     * @param body JSON in which single quotes stand for double quotes
     */
    TestRun on(String target, int status, String body) {
        responses.computeIfAbsent(target, _ -> new ArrayDeque<>()).add(new Response(status, body.replace('\'', '"')));
        return this;
    }

    TestRun on(String target, String body) {
        return on(target, 200, body);
    }

    /** Runs a command line whose arguments are separated by spaces. */
    Result run(String commandLine) {
        return run(new StringWriter(), commandLine.split(" "));
    }

    Result run(Writer out, String... arguments) {
        StringWriter err = new StringWriter();
        int exitCode = Holdfast.run(environment(new Terminal(new PrintWriter(out), new PrintWriter(err))), arguments);
        return new Result(exitCode, out.toString(), err.toString());
    }

    Environment environment(Terminal terminal) {
        AtomicLong nanos = new AtomicLong();
        return new Environment(
                terminal,
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                variables,
                home,
                InstantSource.fixed(NOW),
                nanos::get,
                duration -> nanos.addAndGet(duration.toNanos()),
                () -> UUID.randomUUID().toString());
    }

    List<String> targets() {
        return requests.stream().map(Request::target).toList();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String target = exchange.getRequestMethod() + " "
                    + exchange.getRequestURI().toString().substring("/api/v1".length());
            requests.add(new Request(
                    target,
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8).replace('"', '\''),
                    exchange.getRequestHeaders().getFirst("Authorization"),
                    exchange.getRequestHeaders().getFirst("Idempotency-Key"),
                    exchange.getRequestHeaders().getFirst("If-Match")));
            Deque<Response> queue = responses.getOrDefault(
                    target,
                    new ArrayDeque<>(List.of(new Response(404, "{\"title\": \"Not scripted: " + target + "\"}"))));
            Response response = queue.size() > 1 ? queue.removeFirst() : queue.getFirst();
            if (response.status() != 0) {
                // Otherwise each request on a reused connection waits for a delayed acknowledgment.
                exchange.getResponseHeaders().set("Connection", "close");
                exchange.getResponseHeaders().set("Location", url() + "/api/v1/elsewhere");
                exchange.sendResponseHeaders(response.status(), 0);
                exchange.getResponseBody().write(response.body().getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    void stopServer() {
        server.stop(0);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        stopServer();
    }
}
