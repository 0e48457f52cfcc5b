package dev.holdfast.model.policy;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The TCP ports on every gateway that route to a PostgreSQL cluster. Ports are unique across clusters.
 *
 * @param readWrite port that routes to the primary. Defaults to none.
 * @param readOnly port that routes to healthy standbys within {@code maximumLag}. Defaults to none.
 * @param holdTimeout time that a new connection waits for a primary. Defaults to {@code 30s}.
 * @param connectTimeout timeout of one connection attempt to a node. Defaults to {@code 1s}.
 * @param idleTimeout time after which an idle connection is closed. {@code 0s} disables it. Defaults to {@code 0s}.
 * @param maxConnections maximum connections per gateway, including waiting ones. Defaults to {@code 1000}.
 * @param maximumLag maximum WAL lag of a standby for read-only connections, in bytes. Defaults to {@code 16777216}.
 * @param proxyProtocol PROXY protocol version sent to the nodes. Disabled by default.
 */
public record Listeners(
        Optional<@Min(1) @Max(65_535) Integer> readWrite,
        Optional<@Min(1) @Max(65_535) Integer> readOnly,

        @DurationMin(millis = 0) @DurationMax(minutes = 10) Duration holdTimeout,

        @DurationMin(millis = 10) @DurationMax(minutes = 1) Duration connectTimeout,

        @DurationMin(millis = 0) @DurationMax(hours = 24 * 7)
        Duration idleTimeout,

        @Min(1) @Max(100_000) Integer maxConnections,
        @Min(0) Long maximumLag,
        Optional<ProxyProtocol> proxyProtocol) {

    /** The version of the PROXY protocol header that passes the client address to a server: text (1) or binary (2). */
    public enum ProxyProtocol {
        V1,
        V2
    }

    @SuppressWarnings("NullAway") // The constructor replaces null with the default.
    public static final Listeners NONE =
            new Listeners(Optional.empty(), Optional.empty(), null, null, null, null, null, Optional.empty());

    public Listeners {
        holdTimeout = requireNonNullElse(holdTimeout, Duration.ofSeconds(30));
        connectTimeout = requireNonNullElse(connectTimeout, Duration.ofSeconds(1));
        idleTimeout = requireNonNullElse(idleTimeout, Duration.ZERO);
        maxConnections = requireNonNullElse(maxConnections, 1000);
        maximumLag = requireNonNullElse(maximumLag, 16L << 20);
    }

    /** Returns all configured ports. */
    public List<Integer> ports() {
        return Stream.concat(readWrite.stream(), readOnly.stream()).toList();
    }
}
