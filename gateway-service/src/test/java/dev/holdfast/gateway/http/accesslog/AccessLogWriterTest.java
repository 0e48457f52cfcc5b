package dev.holdfast.gateway.http.accesslog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessLogWriterTest {

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private static AccessLogEntry entry(String target) {
        AccessLogEntry entry = new AccessLogEntry(0, 0, null);
        entry.recordRequest(new RequestSummary("GET", "shop", target, "HTTP/1.1"));
        return entry;
    }

    private double dropped() {
        return meters.get("holdfast.gateway.access.log.dropped").counter().count();
    }

    @Test
    void dropsOverflowWhileDestinationBlocksAndFlushesRestOnClose() {
        CompletableFuture<Boolean> blocked = new CompletableFuture<>();
        CompletableFuture<ByteArrayOutputStream> released = new CompletableFuture<>();
        LogDestination slow = () -> {
            blocked.complete(true);
            return released.join();
        };
        try (AccessLogWriter writer = new AccessLogWriter(slow, meters)) {
            writer.add(entry("/"));
            writer.start();
            blocked.join();
            for (int i = 0; i < AccessLogWriter.CAPACITY + 7; i++) {
                writer.add(entry("/"));
            }
            released.complete(output);
        }
        assertThat(dropped()).isEqualTo(7);
        assertThat(output.toString(UTF_8)).hasLineCount(AccessLogWriter.CAPACITY + 1);
    }

    @Test
    void countsLinesOfFailedWriteAndRecovers() {
        List<String> writes = new ArrayList<>();
        OutputStream failsSecondWrite = new OutputStream() {
            @Override
            public void write(int single) {
                throw new AssertionError("writes must be batched");
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                writes.add(new String(bytes, offset, length, UTF_8));
                if (writes.size() == 2) {
                    throw new IOException("No space left on device");
                }
            }
        };
        try (AccessLogWriter writer = new AccessLogWriter(() -> failsSecondWrite, meters)) {
            for (int i = 0; i < 100; i++) {
                writer.add(entry("/"));
            }
            writer.flush();
            writer.add(entry("/later"));
        }
        assertThat(writes.getFirst()).endsWith("}\n").hasSizeBetween(3000, AccessLogWriter.MAX_WRITE_BYTES);
        assertThat((long) dropped()).isEqualTo(100 - writes.getFirst().lines().count());
        assertThat(writes.getLast()).startsWith("\n{").contains("/later");
    }

    @Test
    void escapesAndTruncatesClientInput() {
        String path = "/\"\n\\" + "x".repeat(5000);
        try (AccessLogWriter writer = new AccessLogWriter(() -> output, meters)) {
            writer.add(entry(path));
        }
        assertThat(output.toString(UTF_8)).hasLineCount(1);
        assertThat(HoldfastJson.jsonMapper()
                        .readTree(output.toByteArray())
                        .path("path")
                        .asString())
                .isEqualTo(path.substring(0, 1024));
    }

    @Test
    void keepsFourRotatedFiles(@TempDir Path directory) {
        try (AccessLogWriter writer = new AccessLogWriter(new RotatingFile(directory.resolve("log"), 1), meters)) {
            for (int i = 1; i <= 7; i++) {
                writer.add(entry("/page-" + i));
                writer.flush();
            }
        }
        assertThat(directory.toFile().list()).containsOnly("log", "log.1", "log.2", "log.3", "log.4");
        assertThat(directory.resolve("log")).content().contains("/page-7");
        assertThat(directory.resolve("log.4")).content().contains("/page-3");
    }

    @ParameterizedTest
    @CsvSource({
        "00-0123456789abcdef0123456789abcdef-0123456789abcdef-01, true",
        "01-0123456789abcdef0123456789abcdef-0123456789abcdef-01-more, true",
        "00-0123456789abcdef0123456789abcdef-0123456789abcdef-01-more, false",
        "ff-0123456789abcdef0123456789abcdef-0123456789abcdef-01, false",
        "00-0123456789ABCDEF0123456789abcdef-0123456789abcdef-01, false",
        "00-00000000000000000000000000000000-0123456789abcdef-01, false",
        "00-0123456789abcdef0123456789abcdef-0000000000000000-01, false",
        "00-01, false"
    })
    void takesTraceIdOnlyFromValidHeader(String header, boolean valid) {
        assertThat(TraceParent.traceId(header)).isEqualTo(valid ? "0123456789abcdef".repeat(2) : null);
    }
}
