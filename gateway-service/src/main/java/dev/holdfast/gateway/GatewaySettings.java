package dev.holdfast.gateway;

import dev.holdfast.gateway.client.TrustedAddresses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How this gateway runs.
 *
 * @param dataPort where users' requests come in; 0 for any free port
 * @param controlPort where operators come in; 0 for any free port
 * @param snapshotFile where the last good cluster state is kept
 * @param trustedProxies addresses and ranges of the proxies in front of the data port that are believed when they tell who asks
 * @param upstream how connections to nodes are kept
 * @param limits of the data port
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
        // A range that can't be read stops the start.
        var _ = trusted(trustedProxies);
    }

    /** The proxies in front of the data port that are believed. */
    public TrustedAddresses trusted() {
        return trusted(trustedProxies);
    }

    private static TrustedAddresses trusted(List<String> written) {
        return new TrustedAddresses("holdfast.gateway.trusted-proxies", written);
    }

    /**
     * Connections to nodes.
     *
     * @param connectTimeout after which another node is tried; default 1 s
     * @param maxConnections to one node; each streaming response occupies one; default 10000
     * @param maxWaiting requests that may wait for a connection to one node; default 1000
     * @param maxWait for a connection when all are in use; default 1 s
     * @param maxIdle after which an unused connection is closed: before the nodes close it, or a request could be lost
     *     on the way; default 4 s, as common servers keep a connection for 5 s or more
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
                        "holdfast.gateway.upstream: max-connections and max-waiting are 1 or more");
            }
        }

        private static void requirePositive(String name, Duration value) {
            if (value.toMillis() < 1) {
                throw new IllegalArgumentException(
                        "holdfast.gateway.upstream." + name + " is 1ms or more, not " + value);
            }
        }
    }
}
