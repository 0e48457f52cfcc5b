package dev.holdfast.gateway.http.accesslog;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import org.slf4j.LoggerFactory;

/**
 * Makes the application log asynchronous. An access log can fill the pipe behind standard output, and a warning would
 * then block the event loop that logs it.
 */
public final class NonBlockingConsole {

    static final int CAPACITY = 1024;

    private final Counter dropped;

    NonBlockingConsole(MeterRegistry meters) {
        this.dropped = Counter.builder("holdfast.gateway.application.log.dropped")
                .description(
                        "Application log lines dropped because standard output, shared with the access log, was too slow")
                .register(meters);
    }

    /** Call this after the last application context has started, because each one resets logging. */
    public void install() {
        install((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME));
    }

    void install(Logger root) {
        Appender<ILoggingEvent> console = root.getAppender("CONSOLE");
        if (console == null) {
            return; // The user has replaced the logging configuration.
        }
        AsyncAppender async = new AsyncAppender() {
            // Called only when the queue is full.
            @Override
            protected boolean isDiscardable(ILoggingEvent event) {
                dropped.increment();
                return true;
            }
        };
        async.setContext(root.getLoggerContext());
        async.setQueueSize(CAPACITY);
        async.setDiscardingThreshold(1);
        async.setNeverBlock(true);
        async.addAppender(console);
        async.start();
        root.addAppender(async);
        root.detachAppender(console);
    }
}
