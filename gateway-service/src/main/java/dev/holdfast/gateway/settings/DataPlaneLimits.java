package dev.holdfast.gateway.settings;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Size limits and idle timeouts of the data port.
 *
 * @param requestLine maximum length of a request line or status line, up to 16MB
 * @param headers maximum size of the request or response headers, up to 16MB. A larger response becomes a 502
 * @param body maximum size of a request body, unless the cluster sets {@code limits.bodySize}; larger requests get 413.
 *     Unlimited if unset, because bodies are streamed
 * @param maxBufferedBody maximum body size of a GET, HEAD or DELETE request, which is buffered in memory; up to 16MB
 * @param clientIdleTimeout how long a connection may wait for the complete headers of its next request. Keep it longer
 *     than the idle timeout of load balancers in front of the gateway
 * @param bodyIdleTimeout how long a client may stall while sending a request body before it gets 408
 * @param streamIdleTimeout how long a response or WebSocket may transfer no data in either direction. Streams that are
 *     quiet for longer must send keep-alive messages
 */
public record DataPlaneLimits(
        @DefaultValue("16KB") DataSize requestLine,
        @DefaultValue("64KB") DataSize headers,
        @Nullable DataSize body,
        @DefaultValue("1MB") DataSize maxBufferedBody,
        @DefaultValue("75s") Duration clientIdleTimeout,
        @DefaultValue("30s") Duration bodyIdleTimeout,
        @DefaultValue("5m") Duration streamIdleTimeout) {

    private static final DataSize MAX_SIZE = DataSize.ofMegabytes(16);

    public DataPlaneLimits {
        Map.of("request-line", requestLine, "headers", headers, "max-buffered-body", maxBufferedBody)
                .forEach(DataPlaneLimits::requireSize);
        if (body != null && body.toBytes() < 1) {
            throw new IllegalArgumentException("holdfast.gateway.limits.body must be at least 1B (got " + body + ")");
        }
        Map.of(
                        "client-idle-timeout", clientIdleTimeout,
                        "body-idle-timeout", bodyIdleTimeout,
                        "stream-idle-timeout", streamIdleTimeout)
                .forEach(DataPlaneLimits::requirePositive);
    }

    private static void requireSize(String name, DataSize size) {
        if (size.toBytes() < 1 || size.compareTo(MAX_SIZE) > 0) {
            throw new IllegalArgumentException("holdfast.gateway.limits." + name + " must be between 1B and "
                    + MAX_SIZE.toMegabytes() + "MB (got " + size + ")");
        }
    }

    private static void requirePositive(String name, Duration time) {
        if (time.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "holdfast.gateway.limits." + name + " must be at least 1ms (got " + time + ")");
        }
    }
}
