package dev.holdfast.quickstart.demo;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Sends one {@code GET} request after another until its thread is interrupted. Any thread may read the counts. */
final class RequestLoop implements Runnable {

    private static final Duration INTERVAL = Duration.ofMillis(10);

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final HttpClient client;
    private final HttpRequest request;
    private final Consumer<String> log;
    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();
    private final AtomicLong slowestNanos = new AtomicLong();

    /** {@code log} receives the first failure. Any status other than 200 is one. */
    RequestLoop(HttpClient client, URI url, Consumer<String> log) {
        this.client = client;
        this.request = HttpRequest.newBuilder(url).timeout(TIMEOUT).build();
        this.log = log;
    }

    @Override
    public void run() {
        try {
            while (true) {
                send();
                new CountDownLatch(1).await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void send() throws InterruptedException {
        long startedAt = System.nanoTime();
        try {
            int status = client.send(request, BodyHandlers.discarding()).statusCode();
            if (status != 200) {
                recordFailure("status " + status);
            }
        } catch (IOException e) {
            recordFailure(e.toString());
        }
        slowestNanos.accumulateAndGet(System.nanoTime() - startedAt, Math::max);
        sent.incrementAndGet();
    }

    private void recordFailure(String reason) {
        if (failed.incrementAndGet() == 1) {
            log.accept("request failed: " + reason);
        }
    }

    int sent() {
        return sent.get();
    }

    int failed() {
        return failed.get();
    }

    Duration slowest() {
        return Duration.ofNanos(slowestNanos.get());
    }
}
