package dev.holdfast.gateway.http.accesslog;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configures the access log.
 *
 * @param enabled whether to write one line of JSON for each request on the data port
 * @param file the file to append to instead of standard output; rotated at 100 MiB, and four rotated files are kept
 */
@ConfigurationProperties("holdfast.gateway.access-log")
public record AccessLogSettings(
        @DefaultValue("false") boolean enabled, @Nullable Path file) {}
