package dev.holdfast.benchmarks.soak;

import dev.holdfast.benchmarks.Wrk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Generates half of the gateway's maximum request rate, spread over all routed clusters. */
final class SoakLoad {

    private static final int CONNECTIONS = 64;

    /** Each wrk run opens new connections. */
    private static final int SECONDS_PER_RUN = 30;

    private static final int MILLIS_PER_SECOND = 1000;

    private final String gateway;
    private final Path directory;
    private final List<Wrk.Result> results = new ArrayList<>();
    private volatile boolean stopped;

    SoakLoad(String gateway, Path directory) {
        this.gateway = gateway;
        this.directory = directory;
    }

    /** Saturates the gateway and returns the requests per second. */
    long measureMaxRate(int seconds) throws IOException, InterruptedException {
        return run(seconds, 0).requestsPerSecond();
    }

    /** Sends requests at half of {@code maxRate} until {@link #stop} is called. */
    CompletableFuture<Void> start(long maxRate) {
        int delayMillis = Math.toIntExact(2L * MILLIS_PER_SECOND * CONNECTIONS / Math.max(1, maxRate));
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        while (!stopped) {
                            results.add(run(SECONDS_PER_RUN, delayMillis));
                        }
                    } catch (IOException | InterruptedException e) {
                        throw new CompletionException(e);
                    }
                },
                work -> Thread.ofPlatform().name("load").daemon().start(work));
    }

    /** Stops the load within 30 seconds. The future returned by {@link #start} then completes. */
    void stop() {
        stopped = true;
    }

    /** Returns the number of requests, including failed ones. Call only after the load has stopped. */
    long requests() {
        return results.stream().mapToLong(Wrk.Result::requests).sum();
    }

    long failed() {
        return results.stream().mapToLong(Wrk.Result::failed).sum();
    }

    private Wrk.Result run(int seconds, int delayMillis) throws IOException, InterruptedException {
        Path script = directory.resolve("soak.lua");
        Files.writeString(
                script, """
            local number = 0
            local order = string.rep("x", 2000)
            request = function()
              number = number + 1
              local kind = number %% 4
              if kind == 0 then return wrk.format("GET", "/pages/" .. number %% 5000) end
              if kind == 1 then return wrk.format("GET", "/streams/" .. number) end
              if kind == 2 then return wrk.format("GET", "/shop/" .. number) end
              return wrk.format("POST", "/shop/order", nil, order)
            end
            %s
            """.formatted(delayMillis == 0 ? "" : "delay = function() return " + delayMillis + " end"));
        return Wrk.run(gateway, CONNECTIONS, seconds, Optional.of(script));
    }
}
