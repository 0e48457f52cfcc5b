package dev.holdfast.quickstart.sample;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.quickstart.process.ProcessFailedException;
import dev.holdfast.quickstart.process.ProcessSupervisor;
import dev.holdfast.quickstart.region.Layout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The launcher's HTTP server.
 *
 * <ul>
 *   <li>{@code POST /nodes/NAME/restart} restarts a sample node, or starts one that has exited. Holdfast calls it
 * during a rolling restart. It returns 200 only when the old process has exited and the new one is listening, so it
 * never returns 202.
 *   <li>{@code POST /processes/NAME/stop} and {@code /start} stop and start any process, to simulate an outage.
 *   <li>{@code POST /regions/NAME/kill} kills all processes of a region at once, and {@code /start} restarts them.
 *   <li>{@code GET /sample-node.jar} serves the sample artifact to hosts, and needs no token.
 * </ul>
 *
 * <p>Callers send the token as a bearer token or, for convenience with curl, as {@code ?token=T}.
 */
public final class RestartHookServer implements AutoCloseable {

    private static final Pattern PATH =
            Pattern.compile("/(nodes|processes)/(?<name>[a-z0-9-]{1,63})/(?<action>restart|stop|start)");

    private static final Pattern REGION = Pattern.compile("/regions/(?<name>[a-z]{1,63})/(?<action>kill|start)");

    private static final String ARTIFACT_PATH = "/sample-node.jar";

    private static final String BEARER = "Bearer ";

    private static final String QUERY = "?token=";

    private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(2);

    private final HttpServer server;
    private final Path artifact;
    private final Layout layout;
    private final ProcessSupervisor supervisor;
    private final byte[] token;
    private final Consumer<String> progress;
    /** The idempotency key of each process's last restart, so that a repeated call has no effect. */
    private final Map<String, String> lastIdempotencyKeys = new ConcurrentHashMap<>();

    private final ReentrantLock lock = new ReentrantLock();

    /**
     * Binds the port and starts serving. The artifact is the jar of the sample nodes.
     *
     * @throws IOException if the port cannot be bound on the loopback address, as when it is in use
     */
    public RestartHookServer(
            int port,
            String token,
            Path artifact,
            Layout layout,
            ProcessSupervisor supervisor,
            Consumer<String> progress)
            throws IOException {
        this.artifact = artifact;
        this.layout = layout;
        this.supervisor = supervisor;
        this.token = token.getBytes(StandardCharsets.UTF_8);
        this.progress = progress;
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::handle);
        server.createContext(ARTIFACT_PATH, this::sendArtifact);
        server.start();
    }

    /** Returns the URL template with which a cluster declares this hook. */
    public static String url(int port) {
        return "http://127.0.0.1:" + port + "/nodes/{node}/restart";
    }

    /** Returns the URL from which hosts download the sample artifact. */
    public static URI artifactUrl(int port) {
        return URI.create("http://127.0.0.1:" + port + ARTIFACT_PATH);
    }

    /** Returns the URL with which a user kills or starts a region. */
    public static String regionUrl(int port, String region, String action, String token) {
        return "http://127.0.0.1:" + port + "/regions/" + region + "/" + action + QUERY + token;
    }

    /** Returns the authorization value with which a cluster declares this hook. */
    public static String authorizationHeader(String token) {
        return BEARER + token;
    }

    /** Returns the URL that starts a process unless it is running. */
    public static URI startUrl(int port, String process, String token) {
        return URI.create("http://127.0.0.1:" + port + "/processes/" + process + "/start" + QUERY + token);
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            Matcher path = PATH.matcher(exchange.getRequestURI().getPath());
            Matcher region = REGION.matcher(exchange.getRequestURI().getPath());
            if (!isAuthorized(exchange)) {
                send(exchange, 401, "the token (Authorization: Bearer … or ?token=…) is missing or invalid");
            } else if (exchange.getRequestMethod().equals("POST")
                    && region.matches()
                    && layout.regionNames().contains(region.group("name"))) {
                performAction(
                        exchange, region.group("name"), region.group("action").equals("kill"));
            } else if (!exchange.getRequestMethod().equals("POST") || !path.matches()) {
                send(exchange, 404, "POST /nodes/NAME/restart, /processes/NAME/stop or /processes/NAME/start");
            } else if (!supervisor.names().contains(path.group("name"))) {
                send(exchange, 404, "unknown process " + path.group("name"));
            } else {
                Optional<String> key =
                        Optional.ofNullable(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
                performAction(exchange, path.group("name"), path.group("action"), key);
            }
        }
    }

    private void performAction(HttpExchange exchange, String name, String action, Optional<String> key)
            throws IOException {
        lock.lock();
        try {
            if (key.isPresent() && key.equals(Optional.ofNullable(lastIdempotencyKeys.get(name)))) {
                send(exchange, 200, name + " was already restarted for this Idempotency-Key");
            } else if (action.equals("stop")) {
                progress.accept("stopping " + name + " on request");
                supervisor.stop(name);
                send(exchange, 200, name + " is stopped");
            } else if (action.equals("start") && supervisor.pid(name).isPresent()) {
                supervisor.awaitReady(name, RESTART_TIMEOUT);
                send(exchange, 200, name + " is already running");
            } else {
                progress.accept((action.equals("start") ? "starting " : "restarting ") + name + " on request");
                supervisor.restart(name, RESTART_TIMEOUT);
                key.ifPresent(done -> lastIdempotencyKeys.put(name, done));
                send(exchange, 200, name + " is running");
            }
        } catch (ProcessFailedException e) {
            send(exchange, 500, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            send(exchange, 503, "interrupted");
        } finally {
            lock.unlock();
        }
    }

    private void sendArtifact(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(200, Files.size(artifact));
            Files.copy(artifact, exchange.getResponseBody());
        }
    }

    private void performAction(HttpExchange exchange, String region, boolean kill) throws IOException {
        List<String> processes = layout.processesIn(region).stream()
                .filter(supervisor.names()::contains)
                .toList();
        lock.lock();
        try {
            progress.accept((kill ? "killing" : "starting") + " all processes in region " + region + " on request");
            if (kill) {
                supervisor.kill(processes);
            } else {
                for (String process : processes) {
                    if (supervisor.pid(process).isEmpty()) {
                        supervisor.restart(process, RESTART_TIMEOUT);
                    }
                }
            }
            send(exchange, 200, String.join(", ", processes) + (kill ? " were killed" : " are running"));
        } catch (ProcessFailedException e) {
            send(exchange, 500, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            send(exchange, 503, "interrupted");
        } finally {
            lock.unlock();
        }
    }

    private boolean isAuthorized(HttpExchange exchange) {
        String query = "?" + exchange.getRequestURI().getQuery();
        String header = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        return isToken(query, QUERY) || isToken(header, BEARER);
    }

    private boolean isToken(String text, String prefix) {
        return text.startsWith(prefix)
                && MessageDigest.isEqual(token, text.substring(prefix.length()).getBytes(StandardCharsets.UTF_8));
    }

    private static void send(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = (text + "\n").getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }
}
