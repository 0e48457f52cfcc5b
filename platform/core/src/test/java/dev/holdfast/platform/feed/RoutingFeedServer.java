package dev.holdfast.platform.feed;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.api.feed.RoutingPoll;
import dev.holdfast.api.feed.RoutingUpdate;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.json.LaterVersion;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

/** Serves the routing feed of a store on a loopback port, in place of a control service. Accepts any token. */
public final class RoutingFeedServer implements AutoCloseable {

    private static final JsonMapper JSON = HoldfastJson.writingSecrets(HoldfastJson.jsonMapper(), Secret::storedForm);
    private static final Pattern QUERY =
            Pattern.compile("gateway=(.*)&applied=(.*)&stream=(.*)&after=(\\d*)(&filters=false)?");

    static {
        // Otherwise, delayed ACKs add 40 ms to a response.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final RoutingFeed feed;
    private final HttpServer server;
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger updates = new AtomicInteger();
    private volatile JsonMapper json = JSON;
    private volatile boolean frozen;
    private volatile Revision acknowledged = Revision.NONE;

    public RoutingFeedServer(ClusterStateStore store) {
        feed = new RoutingFeed(store, Optional.empty(), () -> UUID.randomUUID().toString(), System::nanoTime);
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(threads);
        server.createContext(RoutingUpdate.PATH, this::handle);
        server.start();
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** Returns the revision that the last poll acknowledged. */
    public Revision acknowledged() {
        return acknowledged;
    }

    public int requests() {
        return requests.get();
    }

    /** Returns how many more updates have been sent than requests received. */
    public int updatesWithoutRequest() {
        return updates.get() - requests.get();
    }

    /** Adds an unknown field to every object in the responses to later polls. */
    public void imitateLaterVersion() {
        json = JSON.rebuild().addModule(LaterVersion.module()).build();
    }

    /** Stops responding, but keeps all connections open. */
    public void freeze() {
        frozen = true;
    }

    private void handle(HttpExchange exchange) throws IOException {
        Matcher query = QUERY.matcher(exchange.getRequestURI().getQuery());
        try (exchange) {
            if (!query.matches()) {
                exchange.sendResponseHeaders(400, -1);
                return;
            }
            requests.incrementAndGet();
            acknowledged = new Revision(Long.parseLong(query.group(2)));
            respond(
                    exchange,
                    new RoutingPoll(
                            query.group(1),
                            acknowledged,
                            query.group(3),
                            new Revision(Long.parseLong(query.group(4)))));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void respond(HttpExchange exchange, RoutingPoll poll) throws IOException, InterruptedException {
        try {
            RoutingUpdate first = poll(poll);
            exchange.sendResponseHeaders(200, 0);
            UpdateStream.write(poll, first, () -> Optional.of(poll(poll)), json, exchange.getResponseBody());
        } catch (ProblemException | StoreUnavailableException e) {
            exchange.sendResponseHeaders(503, -1);
        }
    }

    private RoutingUpdate poll(RoutingPoll poll) throws InterruptedException {
        RoutingUpdate update = feed.poll(poll);
        updates.incrementAndGet();
        if (frozen) {
            new CountDownLatch(1).await();
        }
        return update;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        feed.close();
    }
}
