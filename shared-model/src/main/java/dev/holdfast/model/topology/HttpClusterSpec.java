package dev.holdfast.model.topology;

import static dev.holdfast.model.topology.ClusterSpec.LABEL_NAME;
import static dev.holdfast.model.topology.ClusterSpec.LABEL_NAME_MESSAGE;
import static dev.holdfast.model.topology.ClusterSpec.LABEL_VALUE;
import static dev.holdfast.model.topology.ClusterSpec.LABEL_VALUE_MESSAGE;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.hook.RestartHook;
import dev.holdfast.model.hook.SynchronizationHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.CacheSettings;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.model.traffic.Limits;
import dev.holdfast.model.traffic.MirrorSettings;
import dev.holdfast.model.traffic.NodeProtocol;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.model.traffic.Retries;
import dev.holdfast.model.traffic.Route;
import io.soabase.recordbuilder.core.RecordBuilder;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * A cluster of interchangeable HTTP servers, all of which serve unless they are spares.
 *
 * @param id cluster ID. Optional; must match the path.
 * @param routes HTTP routes to this cluster. Defaults to none, so gateways send it no HTTP requests.
 * @param protocol protocol from the gateways to the nodes. gRPC requires {@code H2C} or {@code H2}. Defaults to
 *     {@code HTTP1}.
 * @param tls verification of node certificates when {@code protocol} is {@code HTTPS} or {@code H2}
 * @param check health check. Defaults to an {@code HTTP} check.
 * @param balancing load balancing settings
 * @param retries retry, hedging and timeout settings
 * @param ejection outlier detection settings
 * @param limits concurrency and size limits, applied by each gateway separately
 * @param cache enables response caching in the gateways. Disabled by default.
 * @param mirror mirrors requests to another cluster. Disabled by default.
 * @param drainTimeout time that a drain waits for in-flight requests. Defaults to {@code 30s}.
 * @param synchronization endpoint that must return 200 before a joining node receives traffic. Defaults to none.
 * @param restart hook that restarts a node in a rolling restart. Defaults to none, so an operator restarts and confirms
 *     each node.
 * @param spares makes this an N+1 cluster with spare nodes. Defaults to none, so all nodes serve.
 * @param publish publishes the cluster's endpoints to DNS or Kubernetes. Disabled by default.
 * @param labels labels that grants select, and that notifications carry, such as {@code team: shop}. Defaults to none.
 * @param availability availability objective, which enables the error budget and its alerts. Defaults to none.
 * @param nodes all declared nodes. Declared nodes that are omitted are removed. Defaults to none.
 */
@RecordBuilder
@RecordBuilder.Options(inheritComponentAnnotations = false)
public record HttpClusterSpec(
        Optional<ClusterId> id,
        @Size(max = 250) List<@NotNull @Valid Route> routes,
        NodeProtocol protocol,
        Optional<@Valid NodeTls> tls,
        @Valid HealthCheck check,
        @Valid Balancing balancing,
        @Valid Retries retries,
        @Valid Ejection ejection,
        @Valid Limits limits,
        Optional<@Valid CacheSettings> cache,
        Optional<@Valid MirrorSettings> mirror,
        @DurationMin(millis = 0) @DurationMax(hours = 24) Duration drainTimeout,
        Optional<@Valid SynchronizationHook> synchronization,
        Optional<@Valid RestartHook> restart,
        Optional<@Valid SpareSettings> spares,
        Optional<@Valid Publication> publish,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Size(max = 16)
        Map<
                        @Pattern(regexp = LABEL_NAME, message = LABEL_NAME_MESSAGE) String,
                        @NotNull @Pattern(regexp = LABEL_VALUE, message = LABEL_VALUE_MESSAGE) String>
                labels,

        Optional<@Valid AvailabilityObjective> availability,
        @Size(max = 5000) List<@NotNull @Valid NodeSpec> nodes)
        implements RoutedClusterSpec, HttpClusterSpecBuilder.With {

    /** A cluster with all defaults and no routes. */
    public static final HttpClusterSpec DEFAULT =
            HttpClusterSpecBuilder.builder().build();

    public HttpClusterSpec {
        routes = requireNonNullElse(routes, List.of());
        protocol = requireNonNullElse(protocol, NodeProtocol.HTTP1);
        check = requireNonNullElse(check, HealthCheck.DEFAULT);
        balancing = requireNonNullElse(balancing, Balancing.DEFAULT);
        retries = requireNonNullElse(retries, Retries.DEFAULT);
        ejection = requireNonNullElse(ejection, Ejection.DEFAULT);
        limits = requireNonNullElse(limits, Limits.NONE);
        drainTimeout = requireNonNullElse(drainTimeout, DEFAULT_DRAIN_TIMEOUT);
        labels = requireNonNullElse(labels, Map.of());
        nodes = requireNonNullElse(nodes, List.of());
    }

    @Override
    public HttpClusterSpec withIdAndNodes(Optional<ClusterId> newId, List<NodeSpec> newNodes) {
        return with().id(newId).nodes(newNodes).build();
    }

    @Override
    public Redundancy redundancy() {
        return spares.isPresent() ? Redundancy.N_PLUS_ONE : Redundancy.ACTIVE_ACTIVE;
    }

    @Override
    public Optional<FailoverPolicy> failoverPolicy() {
        return Optional.empty();
    }
}
