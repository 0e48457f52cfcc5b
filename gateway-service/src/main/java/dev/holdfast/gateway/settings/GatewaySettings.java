package dev.holdfast.gateway.settings;

import dev.holdfast.gateway.client.TrustedAddresses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * General settings of the gateway.
 *
 * @param dataPort port for client traffic; 0 selects a free port
 * @param controlPort port for the control API and the console; 0 selects a free port
 * @param snapshotFile file that stores the last known good routing state. Each gateway needs its own, on persistent
 *     storage
 * @param trustedProxies addresses and CIDR ranges of proxies whose forwarding headers are trusted
 * @param upstream connection pool settings
 * @param limits limits of the data port
 */
@ConfigurationProperties("holdfast.gateway")
public record GatewaySettings(
        @DefaultValue("8080") int dataPort,
        @DefaultValue("9000") int controlPort,
        @DefaultValue("data/gateway-snapshot.json") Path snapshotFile,
        @DefaultValue List<String> trustedProxies,
        @DefaultValue Upstream upstream,
        @DefaultValue DataPlaneLimits limits) {

    public GatewaySettings {
        trustedProxies = List.copyOf(trustedProxies);
        // Fail at startup if a range is invalid.
        var _ = parseTrustedProxies(trustedProxies);
    }

    /** Returns the trusted proxies in front of the data port. */
    public TrustedAddresses parseTrustedProxies() {
        return parseTrustedProxies(trustedProxies);
    }

    private static TrustedAddresses parseTrustedProxies(List<String> ranges) {
        return new TrustedAddresses("holdfast.gateway.trusted-proxies", ranges);
    }

    /**
     * Settings for connections to nodes.
     *
     * @param connectTimeout timeout for connecting, and again for the TLS handshake, after which another node is tried
     * @param maxConnections maximum connections per node; each streaming response uses one. Requests that cannot be
     *     retried have a second pool of this size, and WebSockets do not count
     * @param maxWaiting maximum requests per node that wait for a connection
     * @param maxWait how long a request waits for a connection when the pool is exhausted
     * @param maxIdle time after which an idle connection is closed. It must be shorter than the keep-alive timeout of
     *     the nodes, commonly 5 s or more, or a request can be lost
     */
    public record Upstream(
            @DefaultValue("1s") Duration connectTimeout,
            @DefaultValue("10000") int maxConnections,
            @DefaultValue("1000") int maxWaiting,
            @DefaultValue("1s") Duration maxWait,
            @DefaultValue("4s") Duration maxIdle) {

        public Upstream {
            requirePositive("connect-timeout", connectTimeout);
            requirePositive("max-wait", maxWait);
            requirePositive("max-idle", maxIdle);
            if (maxConnections < 1 || maxWaiting < 1) {
                throw new IllegalArgumentException(
                        "holdfast.gateway.upstream.max-connections and max-waiting must be at least 1 (got "
                                + maxConnections + ", " + maxWaiting + ")");
            }
        }

        private static void requirePositive(String name, Duration value) {
            if (value.toMillis() < 1) {
                throw new IllegalArgumentException(
                        "holdfast.gateway.upstream." + name + " must be at least 1ms (got " + value + ")");
            }
        }
    }
}
