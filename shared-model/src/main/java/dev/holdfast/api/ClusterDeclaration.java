package dev.holdfast.api;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.hook.RestartHook;
import dev.holdfast.model.hook.SynchronizationHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.PostgresSettings;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.model.topology.SpareSettings;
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
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The desired state of a cluster. Omitted fields take their defaults. Nodes that are not listed are removed.
 *
 * @param id cluster ID. Optional; must match the path.
 * @param redundancy redundancy model. Defaults to {@code N_PLUS_ONE} with {@code spares}, {@code ACTIVE_PASSIVE} with
 *     {@code postgresql} or {@code webhook}, otherwise {@code ACTIVE_ACTIVE}.
 * @param routes HTTP routes to this cluster. Defaults to none, so gateways send it no HTTP requests.
 * @param protocol protocol from the gateways to the nodes. gRPC requires {@code H2C} or {@code H2}. Defaults to
 *     {@code HTTP1}.
 * @param check health check. Defaults to a {@code POSTGRESQL} check for PostgreSQL clusters, otherwise an {@code HTTP}
 *     check.
 * @param balancing load balancing settings
 * @param retries retry, hedging and timeout settings
 * @param ejection outlier detection settings
 * @param limits concurrency and size limits, applied by each gateway separately
 * @param drainTimeout time that a drain waits for in-flight requests. Defaults to {@code 30s}.
 * @param synchronization endpoint that must return 200 before a joining node receives traffic. Defaults to none.
 * @param restart hook that restarts a node in a rolling restart. Defaults to none, so an operator restarts and confirms
 *     each node.
 * @param postgresql makes this a managed PostgreSQL cluster
 * @param publish publishes the cluster's endpoints to DNS or Kubernetes. Disabled by default.
 * @param webhook webhooks that fence and promote the nodes of a service other than PostgreSQL. In an N+1 cluster, they
 *     activate spares.
 * @param spares makes this an N+1 cluster with spare nodes
 * @param cache enables response caching in the gateways. Disabled by default.
 * @param mirror mirrors requests to another cluster. Disabled by default.
 * @param tls verification of node certificates when {@code protocol} is {@code HTTPS}
 * @param nodes all declared nodes. Declared nodes that are omitted are removed. Defaults to none.
 */
@RecordBuilder
@RecordBuilder.Options(inheritComponentAnnotations = false)
public record ClusterDeclaration(
        Optional<ClusterId> id,
        Redundancy redundancy,
        @Size(max = 250) List<@NotNull @Valid Route> routes,
        NodeProtocol protocol,
        @Valid HealthCheck check,
        @Valid Balancing balancing,
        @Valid Retries retries,
        @Valid Ejection ejection,
        @Valid Limits limits,
        @DurationMin(millis = 0) @DurationMax(hours = 24) Duration drainTimeout,
        Optional<@Valid SynchronizationHook> synchronization,
        Optional<@Valid RestartHook> restart,
        Optional<@Valid PostgresSettings> postgresql,
        Optional<@Valid Publication> publish,
        Optional<@Valid WebhookSettings> webhook,
        Optional<@Valid SpareSettings> spares,
        Optional<@Valid CacheSettings> cache,
        Optional<@Valid MirrorSettings> mirror,
        Optional<@Valid NodeTls> tls,
        @Size(max = 5000) List<@NotNull @Valid NodeSpec> nodes)
        implements ClusterDeclarationBuilder.With {

    public ClusterDeclaration {
        boolean isPostgres = postgresql.isPresent();
        redundancy = requireNonNullElse(redundancy, redundancy(isPostgres, webhook.isPresent(), spares.isPresent()));
        routes = requireNonNullElse(routes, List.of());
        protocol = requireNonNullElse(protocol, NodeProtocol.HTTP1);
        check = requireNonNullElse(check, isPostgres ? HealthCheck.POSTGRESQL : HealthCheck.DEFAULT);
        balancing = requireNonNullElse(balancing, Balancing.DEFAULT);
        retries = requireNonNullElse(retries, Retries.DEFAULT);
        ejection = requireNonNullElse(ejection, Ejection.DEFAULT);
        limits = requireNonNullElse(limits, Limits.NONE);
        drainTimeout = requireNonNullElse(drainTimeout, ClusterSettings.DEFAULT_DRAIN_TIMEOUT);
        nodes = requireNonNullElse(nodes, List.of());
    }

    private static Redundancy redundancy(boolean isPostgres, boolean hasWebhook, boolean hasSpares) {
        if (hasSpares && !isPostgres) {
            return Redundancy.N_PLUS_ONE;
        }
        return isPostgres || hasWebhook ? Redundancy.ACTIVE_PASSIVE : Redundancy.ACTIVE_ACTIVE;
    }

    public ClusterSettings toSettings() {
        return new ClusterSettings(
                redundancy,
                routes,
                protocol,
                check,
                balancing,
                retries,
                ejection,
                limits,
                drainTimeout,
                synchronization,
                restart,
                postgresql,
                publish,
                webhook,
                spares,
                cache,
                mirror,
                tls);
    }

    /** Returns the failover policy; empty if the cluster has no primary. */
    public Optional<FailoverPolicy> failoverPolicy() {
        return postgresql
                .map(PostgresSettings::failover)
                .or(() -> webhook.filter(any -> redundancy == Redundancy.ACTIVE_PASSIVE)
                        .map(WebhookSettings::toFailoverPolicy));
    }

    /** Returns the declaration that corresponds to these settings and nodes. */
    public static ClusterDeclaration of(ClusterId id, ClusterSettings settings, List<NodeSpec> nodes) {

        return new ClusterDeclaration(
                Optional.of(id),
                settings.redundancy(),
                settings.routes(),
                settings.protocol(),
                settings.check(),
                settings.balancing(),
                settings.retries(),
                settings.ejection(),
                settings.limits(),
                settings.drainTimeout(),
                settings.synchronization(),
                settings.restart(),
                settings.postgresql(),
                settings.publish(),
                settings.webhook(),
                settings.spares(),
                settings.cache(),
                settings.mirror(),
                settings.tls(),
                nodes);
    }
}
