package dev.holdfast.gateway.http.accesslog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.AppenderBase;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class NonBlockingConsoleTest {

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void dropsAndCountsLinesWhileTheConsoleIsBlocked() {
        CompletableFuture<Boolean> readable = new CompletableFuture<>();
        AtomicInteger written = new AtomicInteger();
        AppenderBase<ILoggingEvent> console = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                readable.join();
                written.incrementAndGet();
            }
        };
        console.setName("CONSOLE");
        console.start();
        LoggerContext logging = new LoggerContext();
        logging.setMDCAdapter(new LogbackMDCAdapter());
        Logger root = logging.getLogger(Logger.ROOT_LOGGER_NAME);
        root.addAppender(console);
        MeterRegistry meters = new SimpleMeterRegistry();
        new NonBlockingConsole(meters).install(root);
        int lines = 3 * NonBlockingConsole.CAPACITY;

        for (int i = 0; i < lines; i++) {
            root.warn("Line {}", i);
        }
        readable.complete(true);

        int dropped =
                (int) meters.counter("holdfast.gateway.application.log.dropped").count();
        assertThat(dropped).isPositive();
        await().until(() -> written.get() + dropped == lines);
        logging.stop();
    }
}
