package dev.holdfast.quickstart.node;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One node of the sample cluster. It responds to every request with its name. {@code /health} serves health checks, and
 * {@code /slow?ms=N} sends a body that takes N ms.
 *
 * <p>{@code POST /faults?status=503} makes it return that status for everything except health checks, and
 * {@code ?health=503} for health checks only. {@code ?status=none} and {@code ?health=none} clear the faults.
 * {@code GET /faults} returns the number of requests and of faulty responses.
 */
public final class SampleNode {

    private static final String NO_FAULT = "none";

    private static final int MAX_SLOW_MILLIS = 120_000;

    /** How long in-flight requests may take during shutdown. */
    private static final int DRAIN_SECONDS = 10;

    private final String name;
    private final String zone;
    private final HttpServer server;
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong faultyResponses = new AtomicLong();
    private volatile Optional<Integer> fault = Optional.empty();
    private volatile Optional<Integer> healthFault = Optional.empty();
    private volatile int delayMillis;

    /**
     * Binds the port. Port 0 selects a free one.
     *
     * @throws IOException if the port cannot be bound on the loopback address, as when it is in use
     */
    public SampleNode(String name, String zone, int port) throws IOException {
        this(name, zone, new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    private SampleNode(String name, String zone, InetSocketAddress address) throws IOException {
        this.name = name;
        this.zone = zone;
        this.server = HttpServer.create(address, 1024);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::handle);
    }

    /**
     * Runs a node. The arguments are name, zone and port. The environment variable {@code BIND_ADDRESS} sets the listen
     * address (default: loopback), {@code FAULT} an error status to respond with from the start, and
     * {@code DELAY_MILLIS} a delay before each response except health checks.
     *
     * @throws IOException if the address cannot be resolved or bound, as when the port is in use
     */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 3) {
            System.err.println("usage: SampleNode NAME ZONE PORT");
            System.exit(2);
        }
        String host = System.getenv().getOrDefault("BIND_ADDRESS", "");
        int port = Integer.parseInt(arguments[2]);
        SampleNode node = host.isEmpty()
                ? new SampleNode(arguments[0], arguments[1], port)
                : new SampleNode(arguments[0], arguments[1], new InetSocketAddress(host, port));
        node.fault = Optional.ofNullable(System.getenv("FAULT"))
                .filter(SampleNode::isStatusOrNone)
                .flatMap(SampleNode::statusOrNone);
        node.delayMillis = Integer.parseInt(System.getenv().getOrDefault("DELAY_MILLIS", "0"));
        Runtime.getRuntime().addShutdownHook(new Thread(node::stop));
        node.start();
        System.out.println(node.name + " is listening on port " + node.port());
    }

    public void start() {
        server.start();
    }

    /** Stops accepting connections, and drains in-flight requests. */
    public void stop() {
        server.stop(DRAIN_SECONDS);
    }

    public int port() {
        return server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().set("x-served-by", name);
            switch (exchange.getRequestURI().getPath()) {
                case "/health" -> send(exchange, healthFault.orElse(200), "checked\n");
                case "/faults" -> handleFaults(exchange);
                case "/slow" -> sendSlowly(exchange);
                default -> sendDefaultResponse(exchange);
            }
        }
    }

    private void sendDefaultResponse(HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        sleep(delayMillis);
        Optional<Integer> current = fault;
        if (current.isPresent()) {
            faultyResponses.incrementAndGet();
            send(exchange, current.get(), name + " responds with " + current.get() + " (injected fault)\n");
        } else {
            send(exchange, 200, "Hello from " + name + " in zone " + zone + "\n");
        }
    }

    private void handleFaults(HttpExchange exchange) throws IOException {
        if (exchange.getRequestMethod().equals("GET")) {
            send(
                    exchange,
                    200,
                    "{\"requests\": %d, \"faultyResponses\": %d}\n".formatted(requests.get(), faultyResponses.get()));
            return;
        }
        Optional<String> status = queryParameter(exchange, "status").filter(SampleNode::isStatusOrNone);
        Optional<String> health = queryParameter(exchange, "health").filter(SampleNode::isStatusOrNone);
        if (!exchange.getRequestMethod().equals("POST") || (status.isEmpty() && health.isEmpty())) {
            send(exchange, 400, "POST /faults?status=503 or ?health=503 (400 to 599), or =none\n");
            return;
        }
        status.ifPresent(value -> fault = statusOrNone(value));
        health.ifPresent(value -> healthFault = statusOrNone(value));
        send(exchange, 200, name + " updated its fault settings\n");
    }

    private static Optional<Integer> statusOrNone(String value) {
        return Optional.of(value).filter(status -> !status.equals(NO_FAULT)).map(Integer::valueOf);
    }

    private static boolean isStatusOrNone(String status) {
        return status.equals(NO_FAULT) || status.matches("[45]\\d\\d");
    }

    /** Starts the response immediately and finishes it later, like a download. */
    private void sendSlowly(HttpExchange exchange) throws IOException {
        Optional<String> requested = queryParameter(exchange, "ms").filter(value -> value.matches("\\d{1,6}"));
        if (requested.isEmpty() || Integer.parseInt(requested.get()) > MAX_SLOW_MILLIS) {
            send(exchange, 400, "/slow?ms=N, with N from 0 to " + MAX_SLOW_MILLIS + "\n");
            return;
        }
        int millis = Integer.parseInt(requested.get());
        exchange.getResponseHeaders().set("Content-Type", "text/plain");
        exchange.sendResponseHeaders(200, 0);
        try (OutputStream body = exchange.getResponseBody()) {
            body.write((name + " begins\n").getBytes(StandardCharsets.UTF_8));
            body.flush();
            sleep(millis);
            body.write((name + " ends after " + millis + " ms\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Is not shortened by a shutdown, so that stopping the node before its requests have drained is visible. */
    private static void sleep(int millis) throws IOException {
        try {
            new CountDownLatch(1).await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static Optional<String> queryParameter(HttpExchange exchange, String name) {
        return Optional.ofNullable(exchange.getRequestURI().getQuery())
                .filter(query -> query.startsWith(name + "="))
                .map(query -> query.substring(name.length() + 1));
    }

    private static void send(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }
}
