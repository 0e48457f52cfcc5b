package dev.holdfast.gateway.balancing.hints;

import dev.holdfast.api.gateway.NodeFailureHint;
import dev.holdfast.model.id.NodeId;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.LoopResources;
import tools.jackson.databind.json.JsonMapper;

/**
 * Notifies all observers that requests to a node have failed, at most once per interval and node. Sends on its own
 * thread, because the request threads are busy with retries. A hint that cannot be sent is counted and dropped.
 * Thread-safe.
 */
public final class HintSender implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(HintSender.class);

    /** Beyond this, the observers are slow, and more calls would not make them check any sooner. */
    private static final int MAX_IN_FLIGHT = 64;

    private final HintSettings settings;
    private final LoopResources eventLoop = LoopResources.create("hints", 1, true);
    private final HttpClient http;
    private final JsonMapper json;
    private final LongSupplier nanoClock;
    private final Counter sent;
    private final Counter failed;
    private final Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
    private final Map<NodeId, Pending> pending = new ConcurrentHashMap<>();

    /** The failures since the last hint, and the time of that hint. */
    private record Pending(int failures, long lastHint) {}

    public HintSender(
            HintSettings settings, HttpClient http, JsonMapper json, MeterRegistry meters, LongSupplier nanoClock) {
        this.settings = settings;
        this.http = http.runOn(eventLoop).responseTimeout(settings.timeout());
        this.json = json;
        this.nanoClock = nanoClock;
        this.sent = registerCounter(meters, "sent");
        this.failed = registerCounter(meters, "failed");
    }

    private static Counter registerCounter(MeterRegistry meters, String outcome) {
        return Counter.builder("holdfast.gateway.hints")
                .description("Hints sent to observers about failed requests to a node. Outcomes: sent, failed")
                .tag("outcome", outcome)
                .register(meters);
    }

    /** Reports a failed request to the node. Does not block. */
    public void reportFailure(NodeId node, String kind) {
        long now = nanoClock.getAsLong();
        long interval = settings.interval().toNanos();
        Pending counted = pending.merge(
                node,
                new Pending(1, now - interval),
                (existing, first) -> new Pending(existing.failures() + 1, existing.lastHint()));
        // The thread that resets the count sends the hint. Other threads' failures are in this hint or the next.
        if (now - counted.lastHint() >= interval && pending.replace(node, counted, new Pending(0, now))) {
            NodeFailureHint hint = new NodeFailureHint(Optional.of(counted.failures()), Optional.of(kind));
            eventLoop.onClient(LoopResources.DEFAULT_NATIVE).next().execute(() -> notifyObservers(node, hint));
        }
    }

    private void notifyObservers(NodeId node, NodeFailureHint hint) {
        byte[] body = json.writeValueAsBytes(hint);
        settings.observers().get().forEach(observer -> send(observer, node, body));
    }

    /** Discards the state of a removed node. */
    public void remove(NodeId node) {
        pending.remove(node);
    }

    private void send(URI observer, NodeId node, byte[] hint) {
        if (!permits.tryAcquire()) {
            failed.increment();
            return;
        }
        http.headers(headers -> headers.set(
                                HttpHeaderNames.AUTHORIZATION,
                                "Bearer " + settings.serviceToken().get())
                        .set(HttpHeaderNames.CONTENT_TYPE, "application/json")
                        .set(HttpHeaderNames.CONTENT_LENGTH, hint.length))
                .post()
                .uri(hintsUrl(observer, node))
                .send(Mono.fromSupplier(() -> Unpooled.wrappedBuffer(hint)))
                .response()
                .timeout(settings.timeout())
                .doFinally(signal -> permits.release())
                .subscribe(
                        response -> recordResponse(observer, response.status().code()), e -> {
                            failed.increment();
                            log.debug("Failed to send a hint to {}", observer, e);
                        });
    }

    /** The base URL may include a path, with or without a trailing slash. */
    private static String hintsUrl(URI observer, NodeId node) {
        return observer.toString().replaceFirst("/+$", "") + "/api/v1/nodes/" + node + "/hints";
    }

    private void recordResponse(URI observer, int status) {
        if (status / 100 == 2) {
            sent.increment();
        } else {
            failed.increment();
            log.debug("Observer {} responded to a hint with status {}", observer, status);
        }
    }

    /** Stops the sender. Call this only after all requests have ended. */
    @Override
    public void close() {
        eventLoop.dispose();
    }
}
