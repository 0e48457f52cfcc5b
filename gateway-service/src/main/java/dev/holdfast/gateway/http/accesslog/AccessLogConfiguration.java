package dev.holdfast.gateway.http.accesslog;

import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Configures the access log if it is enabled. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty("holdfast.gateway.access-log.enabled")
@EnableConfigurationProperties(AccessLogSettings.class)
@Import({AccessLog.class, AccessLogFilter.class})
public class AccessLogConfiguration {

    private static final long MAX_FILE_BYTES = 100L * 1024 * 1024;

    /** Spring closes the writer after it has stopped the servers, so the last requests are logged too. */
    @Bean(initMethod = "start")
    AccessLogWriter accessLogWriter(AccessLogSettings settings, MeterRegistry meters) {
        Path file = settings.file();
        return new AccessLogWriter(file == null ? LogDestination.standardOutput() : writableFile(file), meters);
    }

    private static LogDestination writableFile(Path file) {
        LogDestination destination = new RotatingFile(file, MAX_FILE_BYTES);
        try {
            destination.open().close();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "holdfast.gateway.access-log.file must be a writable file in an existing directory (got " + file
                            + "). Unset it to log to standard output.",
                    e);
        }
        return destination;
    }

    /** Absent if the access log has its own file. */
    @Bean
    @Nullable
    NonBlockingConsole nonBlockingConsole(AccessLogSettings settings, MeterRegistry meters) {
        return settings.file() == null ? new NonBlockingConsole(meters) : null;
    }
}
