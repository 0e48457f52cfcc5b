package dev.holdfast.failover.storecluster.config;

import dev.holdfast.failover.agent.NodeAddresses;
import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Settings for running the store as a highly available cluster. They must be the same on every replica.
 *
 * @param nodes the store's three nodes; empty if the store is external or a single server
 * @param timeout the timeout of a request to etcd or the Kubernetes API
 */
@ConfigurationProperties("holdfast.store-cluster")
@Validated
record StoreClusterSettings(
        @DefaultValue List<@Valid StoreNode> nodes,
        @DefaultValue @Valid Etcd etcd,
        @DefaultValue @Valid Kubernetes kubernetes,

        @DefaultValue("1s") @NotNull @DurationMin(millis = 100) @DurationMax(seconds = 30)
        Duration timeout) {

    static final String PREFIX = "holdfast.store-cluster";

    private static final int NODES = 3;

    StoreClusterSettings {
        if (nodes.size() != NODES) {
            throw new IllegalArgumentException(
                    PREFIX + ".nodes must list " + NODES + " nodes (got " + nodes.size() + ")");
        }
        requireDistinct(nodes, "id", StoreNode::id);
        requireDistinct(nodes, "address", StoreNode::address);
        requireDistinct(nodes, "agent", StoreNode::agent);
        if (etcd.endpoints().isEmpty() == kubernetes.configMap().isEmpty()) {
            throw new IllegalArgumentException(
                    PREFIX + " must set exactly one of etcd.endpoints and kubernetes.config-map");
        }
    }

    /**
     * A node of the store.
     *
     * @param id the {@code holdfast.agent.node} of its agent
     * @param address its PostgreSQL server, as {@code host:port}
     * @param agent its agent, as {@code host:port}
     * @param region its region, for readiness reports
     * @param zone its zone, for readiness reports
     */
    record StoreNode(
            @NotNull NodeId id,
            @NotBlank String address,
            @NotBlank String agent,
            @DefaultValue("unknown") @NotNull RegionId region,
            @DefaultValue("unknown") @NotNull ZoneId zone) {}

    /**
     * Keeps the store's primary record in etcd.
     *
     * @param endpoints the client URLs of the etcd members
     * @param key the key of the record; unique for each installation
     * @param sslBundle the SSL bundle with the authority of {@code https} endpoints, and any client certificate
     * @param username the etcd user, if authentication is enabled
     * @param password that user's password
     */
    record Etcd(
            @DefaultValue List<URI> endpoints,
            @DefaultValue("/holdfast/store") @NotBlank String key,
            Optional<String> sslBundle,
            Optional<String> username,
            Optional<String> password) {

        Etcd {
            String scheme = sslBundle.isPresent() ? "https" : "http";
            if (endpoints.stream()
                    .anyMatch(
                            url -> !scheme.equals(url.getScheme()) || url.getPort() < 0 || url.getUserInfo() != null)) {
                throw new IllegalArgumentException(PREFIX
                        + ".etcd.endpoints must be http://HOST:PORT, or https://HOST:PORT if etcd.ssl-bundle is set");
            }
            if (username.isPresent() != password.isPresent()) {
                throw new IllegalArgumentException(PREFIX + ".etcd.username and password must be set together");
            }
        }

        /** Omits the password. */
        @Override
        public String toString() {
            return "Etcd[endpoints=" + endpoints + ", key=" + key + "]";
        }
    }

    /**
     * Keeps the store's primary record in the Kubernetes API.
     *
     * @param configMap the name of an existing ConfigMap, which failover-service must be allowed to get and patch
     * @param namespace the namespace of that ConfigMap
     */
    record Kubernetes(
            Optional<String> configMap,
            @DefaultValue("default") @NotBlank String namespace) {}

    List<Member> members() {
        return nodes.stream()
                .map(node -> new Member(node.id(), node.region(), node.zone(), 1, false))
                .toList();
    }

    /** Returns whether every node has a region and a zone other than the default. */
    boolean hasPlacement() {
        return nodes.stream()
                .noneMatch(node -> node.region().value().equals("unknown")
                        || node.zone().value().equals("unknown"));
    }

    NodeAddresses addresses() {
        return NodeAddresses.of(
                ClusterId.STORE, endpoints("agent", StoreNode::agent), endpoints("address", StoreNode::address));
    }

    private Map<NodeId, Endpoint> endpoints(String field, Function<StoreNode, String> value) {
        try {
            return nodes.stream().collect(Collectors.toMap(StoreNode::id, value.andThen(Endpoint::parse)));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(PREFIX + ".nodes[]." + field + ": " + e.getMessage(), e);
        }
    }

    private static void requireDistinct(List<StoreNode> nodes, String field, Function<StoreNode, Object> value) {
        List<Object> values = nodes.stream().map(value).toList();
        if (values.stream().distinct().count() < values.size()) {
            throw new IllegalArgumentException(
                    PREFIX + ".nodes[]." + field + " must differ for each node (got " + values + ")");
        }
    }
}
