package dev.holdfast.gateway.http.accesslog;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/**
 * Formats and writes entries on its own thread, which polls so that requests never pay for waking it. Entries that
 * cannot be queued or written are dropped and counted. Thread-safe.
 */
final class AccessLogWriter implements AutoCloseable {

    static final int CAPACITY = 16_384;

    /** PIPE_BUF on Linux: a write of up to this size is not interleaved with the application log. */
    static final int MAX_WRITE_BYTES = 4096;

    private static final long FLUSH_INTERVAL_MILLIS = 50;
    private static final long CLOSE_TIMEOUT_SECONDS = 5;

    private static final Logger log = LoggerFactory.getLogger(AccessLogWriter.class);

    private static final JsonFactory JSON = JsonFactory.builder()
            .rootValueSeparator("")
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .build();

    private final BlockingQueue<AccessLogEntry> queue = new ArrayBlockingQueue<>(CAPACITY);
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("access-log").daemon().factory());
    private final LogDestination destination;
    private final Counter dropped;

    /** Whether the last flush failed. Confined to the writing thread. */
    private boolean failing;

    AccessLogWriter(LogDestination destination, MeterRegistry meters) {
        this.destination = destination;
        this.dropped = Counter.builder("holdfast.gateway.access.log.dropped")
                .description("Access log lines dropped because the destination was too slow or a write failed")
                .register(meters);
    }

    void start() {
        var _ = executor.scheduleWithFixedDelay(this::flush, 0, FLUSH_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Queues an entry without waiting for the destination. */
    void add(AccessLogEntry entry) {
        if (!queue.offer(entry)) {
            dropped.increment();
        }
    }

    /** Writes the entries that are queued now. Must not be called concurrently. */
    void flush() {
        int unwritten = queue.size();
        if (unwritten == 0) {
            return;
        }
        List<AccessLogEntry> entries = new ArrayList<>(unwritten);
        queue.drainTo(entries, unwritten);
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        ByteArrayOutputStream batch = new ByteArrayOutputStream(MAX_WRITE_BYTES);
        if (failing) {
            // The failed write may have left part of a line.
            batch.write('\n');
        }
        try (OutputStream output = destination.open();
                JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), line)) {
            for (int i = 0; i < entries.size(); i++) {
                line.reset();
                entries.get(i).writeTo(json);
                json.writeRaw('\n').flush();
                if (batch.size() + line.size() > MAX_WRITE_BYTES) {
                    batch.writeTo(output);
                    batch.reset();
                    unwritten = entries.size() - i;
                }
                line.writeTo(batch);
            }
            batch.writeTo(output);
            unwritten = 0;
            failing = false;
        } catch (IOException | RuntimeException e) {
            dropped.increment(unwritten);
            if (!failing) {
                log.warn("Cannot write the access log; lines are dropped until a write succeeds", e);
            }
            failing = true;
        }
    }

    /** Writes the remaining entries. Gives up after five seconds, without logging, which could block as well. */
    @Override
    public void close() {
        executor.execute(this::flush);
        executor.shutdown();
        try {
            if (!executor.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                dropped.increment(queue.drainTo(new ArrayList<>()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
