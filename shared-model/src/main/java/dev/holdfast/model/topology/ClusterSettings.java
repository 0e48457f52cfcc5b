package dev.holdfast.model.topology;

import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.hook.RestartHook;
import dev.holdfast.model.hook.SynchronizationHook;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.Pooler;
import dev.holdfast.model.policy.PostgresSettings;
import dev.holdfast.model.policy.WebhookSettings;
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
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * All declared settings of a cluster except its nodes.
 *
 * @param protocol default {@link NodeProtocol#HTTP1}
 * @param limits the limits on in-flight requests; default: none
 * @param drainTimeout how long a draining node may take to complete its requests
 * @param synchronization polled before a node receives traffic; if absent, passing the health checks is sufficient
 * @param restart called to restart a node during a rolling restart; if absent, an operator confirms each restart
 * @param postgresql present if and only if the nodes are PostgreSQL servers managed by Holdfast
 * @param publish additional targets to which the primary and standbys are published
 * @param webhook present if and only if this is an active-passive cluster of a generic service, or an N+1 cluster whose
 *     spares are activated through webhooks
 * @param spares the settings of an N+1 cluster; default {@link SpareSettings#DEFAULT}
 * @param cache present if gateways cache responses
 * @param mirror present if requests are mirrored to another cluster
 * @param tls how HTTPS nodes are verified; default {@link NodeTls#DEFAULT}
 */
@RecordBuilder
public record ClusterSettings(
        Redundancy redundancy,
        List<Route> routes,
        NodeProtocol protocol,
        HealthCheck check,
        Balancing balancing,
        Retries retries,
        Ejection ejection,
        Limits limits,
        Duration drainTimeout,
        Optional<SynchronizationHook> synchronization,
        Optional<RestartHook> restart,
        Optional<PostgresSettings> postgresql,
        Optional<Publication> publish,
        Optional<WebhookSettings> webhook,
        Optional<SpareSettings> spares,
        Optional<CacheSettings> cache,
        Optional<MirrorSettings> mirror,
        Optional<NodeTls> tls)
        implements ClusterSettingsBuilder.With {

    public static final Duration DEFAULT_DRAIN_TIMEOUT = Duration.ofSeconds(30);

    /** The settings of an active-active cluster with all defaults and no routes. */
    public static final ClusterSettings DEFAULT = new ClusterSettings(
            Redundancy.ACTIVE_ACTIVE,
            List.of(),
            NodeProtocol.HTTP1,
            HealthCheck.DEFAULT,
            Balancing.DEFAULT,
            Retries.DEFAULT,
            Ejection.DEFAULT,
            Limits.NONE,
            DEFAULT_DRAIN_TIMEOUT,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    public ClusterSettings {
        routes = List.copyOf(routes);
    }

    /** Returns a builder that is initialized with these settings. */
    public ClusterSettingsBuilder toBuilder() {
        return with();
    }

    /** Returns the failover policy; empty if the cluster has no primary. */
    public Optional<FailoverPolicy> failoverPolicy() {
        return postgresql
                .map(PostgresSettings::failover)
                .or(() -> webhook.filter(any -> redundancy == Redundancy.ACTIVE_PASSIVE)
                        .map(WebhookSettings::toFailoverPolicy));
    }

    /**
     * Returns whether only the primary receives requests. For services other than PostgreSQL, it is unknown whether
     * standbys can serve reads.
     */
    public boolean routesToPrimaryOnly() {
        return webhook.isPresent() && redundancy == Redundancy.ACTIVE_PASSIVE;
    }

    /** Returns the hooks that are called before and after a failover or spare activation. */
    public List<FailoverHook> hooks() {
        return postgresql
                .map(settings -> settings.failover().hooks())
                .or(() -> webhook.map(WebhookSettings::hooks))
                .orElse(List.of());
    }

    /** Returns a copy with these failover hooks. Has no effect on a cluster without a primary. */
    public ClusterSettings withHooks(List<FailoverHook> hooks) {
        return toBuilder()
                .postgresql(postgresql.map(
                        settings -> settings.with(settings.failover().with(hooks))))
                .webhook(webhook.map(settings -> settings.with(hooks)))
                .build();
    }

    /** Returns the backup settings; empty unless this is a PostgreSQL cluster with backups. */
    public Optional<BackupSettings> backup() {
        return postgresql.flatMap(PostgresSettings::backup);
    }

    /** Returns the connection poolers that are paused during a switchover. */
    public List<Pooler> poolers() {
        return postgresql.map(PostgresSettings::poolers).orElse(List.of());
    }
}
