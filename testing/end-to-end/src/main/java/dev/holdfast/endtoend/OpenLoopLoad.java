package dev.holdfast.endtoend;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends requests at a fixed rate, however slow the responses are. Latency is measured from the scheduled send time, so
 * a stall shows in every request that it delayed.
 */
public final class OpenLoopLoad implements AutoCloseable {

    static final int RATE = 300;

    /** Client timeout for each request. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A run is invalid if the machine was too busy to send this fraction of the requests. */
    private static final double MIN_SENT_FRACTION = 0.98;

    private final HttpClient client;
    private final long intervalNanos;
    private final List<HttpRequest> requests;
    private final Queue<Outcome> outcomes = new ConcurrentLinkedQueue<>();
    private final AtomicLong sent = new AtomicLong();
    private final long startNanos = System.nanoTime();
    private final Thread pacer;
    private volatile boolean stopped;

    private OpenLoopLoad(List<String> gateways, int rate, HttpClient client) {
        this.client = client;
        this.intervalNanos = TimeUnit.SECONDS.toNanos(1) / rate;
        this.requests = gateways.stream()
                .map(gateway ->
                        HttpRequest.newBuilder(URI.create(gateway + "/")).build())
                .toList();
        this.pacer = Thread.ofPlatform().name("load").unstarted(this::pace);
    }

    /** Starts sending GET requests for the gateway's root. */
    static OpenLoopLoad start(RunningQuickstart quickstart) {
        return start(quickstart.gateway());
    }

    /** Starts sending requests at the default rate to the gateway at that URL. */
    public static OpenLoopLoad start(String gateway) {
        return start(gateway, RATE);
    }

    /** Starts sending {@code rate} requests per second to the gateway at that URL. */
    public static OpenLoopLoad start(String gateway, int rate) {
        return start(List.of(gateway), rate);
    }

    /**
     * Starts sending {@code rate} requests per second to the gateways in turn. A request moves to the next gateway if
     * its connection fails or there is no response within an equal share of the timeout. Error responses are final.
     */
    public static OpenLoopLoad start(List<String> gateways, int rate) {
        return start(gateways, rate, Http.CLIENT);
    }

    static OpenLoopLoad start(List<String> gateways, int rate, HttpClient client) {
        OpenLoopLoad load = new OpenLoopLoad(gateways, rate, client);
        load.pacer.start();
        return load;
    }

    /** Blocks for the duration while the load continues. */
    OpenLoopLoad runFor(Duration duration) {
        LockSupport.parkNanos(duration.toNanos());
        return this;
    }

    /** Returns the results so far without stopping the load. */
    LoadReport currentReport() {
        return new LoadReport(outcomes);
    }

    /**
     * Stops the load, waits for in-flight requests, and returns the results.
     *
     * @throws IllegalStateException if too few of the scheduled requests were sent, or a request did not complete
     */
    public LoadReport stop() throws InterruptedException {
        close();
        long due = (System.nanoTime() - startNanos) / intervalNanos;
        long deadline = System.nanoTime() + TIMEOUT.plusSeconds(5).toNanos();
        while (outcomes.size() < sent.get() && System.nanoTime() < deadline) {
            TimeUnit.MILLISECONDS.sleep(20);
        }
        if (outcomes.size() != sent.get() || sent.get() < due * MIN_SENT_FRACTION) {
            throw new IllegalStateException("invalid load run: " + due + " requests scheduled, " + sent + " sent, "
                    + outcomes.size() + " completed");
        }
        return new LoadReport(outcomes);
    }

    @Override
    public void close() {
        stopped = true;
        try {
            pacer.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void pace() {
        Instant startedAt = Instant.now();
        for (long number = 0; !stopped; number++) {
            long due = startNanos + number * intervalNanos;
            while (System.nanoTime() < due) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            send(due, startedAt.plusNanos(number * intervalNanos));
        }
    }

    /** The timeout covers the whole response. The HTTP client's own timeout would cover only the headers. */
    private void send(long due, Instant scheduledAt) {
        var _ = attempt(sent.getAndIncrement(), requests.size() - 1).whenComplete((response, failure) -> {
            Duration latency = Duration.ofNanos(System.nanoTime() - due);
            outcomes.add(
                    failure == null
                            ? outcome(scheduledAt, latency, response)
                            : new Outcome(scheduledAt, latency, 0, "", String.valueOf(failure)));
        });
    }

    private CompletableFuture<HttpResponse<String>> attempt(long number, int retries) {
        CompletableFuture<HttpResponse<String>> response = client.sendAsync(
                        requests.get(Math.floorMod(number, requests.size())), BodyHandlers.ofString())
                .orTimeout(TIMEOUT.toMillis() / requests.size(), TimeUnit.MILLISECONDS);
        return retries == 0 ? response : response.exceptionallyCompose(_ -> attempt(number + 1, retries - 1));
    }

    private static Outcome outcome(Instant scheduledAt, Duration latency, HttpResponse<String> response) {
        String servedBy = response.headers().firstValue("x-served-by").orElse("");
        String rpcError = response.headers()
                .firstValue("grpc-status")
                .filter(code -> !code.equals("0"))
                .map("grpc-status "::concat)
                .orElse("");
        return new Outcome(
                scheduledAt,
                latency,
                response.statusCode(),
                servedBy,
                response.statusCode() == 200 ? rpcError : response.body());
    }

    /**
     * The outcome of one request.
     *
     * @param scheduledAt the scheduled send time
     * @param status 0 if there was no response
     * @param servedBy the node that responded, or empty if none did
     * @param error the error that the client saw, or empty on success
     */
    public record Outcome(Instant scheduledAt, Duration latency, int status, String servedBy, String error) {

        Instant completedAt() {
            return scheduledAt.plus(latency);
        }

        /** Returns the latency, or the client timeout if the request failed. */
        public Duration effectiveLatency() {
            return isError() ? TIMEOUT : latency;
        }

        public boolean isError() {
            return status != 200 || !error.isEmpty();
        }
    }
}
