package dev.holdfast.model.topology;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.replication.FailoverHook;
import dev.holdfast.model.replication.FailoverPolicy;
import dev.holdfast.model.replication.PostgresSettings;
import dev.holdfast.model.replication.WebhookSettings;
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
        Optional<NodeTls> tls) {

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

    @SuppressWarnings("OptionalAssignedToNull") // Absent in JSON written by an older version.
    public ClusterSettings {
        routes = List.copyOf(routes);
        protocol = requireNonNullElse(protocol, NodeProtocol.HTTP1);
        limits = requireNonNullElse(limits, Limits.NONE);
        publish = requireNonNullElse(publish, Optional.empty());
        webhook = requireNonNullElse(webhook, Optional.empty());
        spares = requireNonNullElse(spares, Optional.empty());
        cache = requireNonNullElse(cache, Optional.empty());
        mirror = requireNonNullElse(mirror, Optional.empty());
        tls = requireNonNullElse(tls, Optional.empty());
    }

    /** Returns a builder that is initialized with these settings. */
    public Builder toBuilder() {
        return new Builder(this);
    }

    /** Returns the failover policy; empty if the cluster has no primary. */
    public Optional<FailoverPolicy> failover() {
        return postgresql
                .map(PostgresSettings::failover)
                .or(() -> webhook.filter(any -> redundancy == Redundancy.ACTIVE_PASSIVE)
                        .map(WebhookSettings::failover));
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

    /** Returns a copy with secrets masked. */
    public ClusterSettings withMaskedSecrets() {
        return toBuilder()
                .check(check.withMaskedSecret())
                .restart(restart.map(RestartHook::withMaskedSecret))
                .postgresql(postgresql.map(
                        settings -> settings.with(settings.failover().withMaskedSecrets())))
                .webhook(webhook.map(settings -> settings.withMaskedSecret()
                        .with(settings.failover().withMaskedSecrets().hooks())))
                .build();
    }

    /** Returns a copy with these failover hooks. Has no effect on a cluster without a primary. */
    public ClusterSettings withHooks(List<FailoverHook> hooks) {
        return toBuilder()
                .postgresql(postgresql.map(
                        settings -> settings.with(settings.failover().with(hooks))))
                .webhook(webhook.map(settings -> settings.with(hooks)))
                .build();
    }

    /** Builds settings. Every field starts with a value. */
    public static final class Builder {

        private Redundancy redundancy;
        private List<Route> routes;
        private NodeProtocol protocol;
        private HealthCheck check;
        private Balancing balancing;
        private Retries retries;
        private Ejection ejection;
        private Limits limits;
        private Duration drainTimeout;
        private Optional<SynchronizationHook> synchronization;
        private Optional<RestartHook> restart;
        private Optional<PostgresSettings> postgresql;
        private Optional<Publication> publish;
        private Optional<WebhookSettings> webhook;
        private Optional<SpareSettings> spares;
        private Optional<CacheSettings> cache;
        private Optional<MirrorSettings> mirror;
        private Optional<NodeTls> tls;

        private Builder(ClusterSettings from) {
            this.redundancy = from.redundancy;
            this.routes = from.routes;
            this.protocol = from.protocol;
            this.check = from.check;
            this.balancing = from.balancing;
            this.retries = from.retries;
            this.ejection = from.ejection;
            this.limits = from.limits;
            this.drainTimeout = from.drainTimeout;
            this.synchronization = from.synchronization;
            this.restart = from.restart;
            this.postgresql = from.postgresql;
            this.publish = from.publish;
            this.webhook = from.webhook;
            this.spares = from.spares;
            this.cache = from.cache;
            this.mirror = from.mirror;
            this.tls = from.tls;
        }

        public ClusterSettings build() {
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

        public Builder redundancy(Redundancy value) {
            this.redundancy = value;
            return this;
        }

        public Builder routes(List<Route> value) {
            this.routes = value;
            return this;
        }

        public Builder protocol(NodeProtocol value) {
            this.protocol = value;
            return this;
        }

        public Builder check(HealthCheck value) {
            this.check = value;
            return this;
        }

        public Builder balancing(Balancing value) {
            this.balancing = value;
            return this;
        }

        public Builder retries(Retries value) {
            this.retries = value;
            return this;
        }

        public Builder ejection(Ejection value) {
            this.ejection = value;
            return this;
        }

        public Builder limits(Limits value) {
            this.limits = value;
            return this;
        }

        public Builder drainTimeout(Duration value) {
            this.drainTimeout = value;
            return this;
        }

        public Builder synchronization(Optional<SynchronizationHook> value) {
            this.synchronization = value;
            return this;
        }

        public Builder restart(Optional<RestartHook> value) {
            this.restart = value;
            return this;
        }

        public Builder postgresql(Optional<PostgresSettings> value) {
            this.postgresql = value;
            return this;
        }

        public Builder publish(Optional<Publication> value) {
            this.publish = value;
            return this;
        }

        public Builder webhook(Optional<WebhookSettings> value) {
            this.webhook = value;
            return this;
        }

        public Builder spares(Optional<SpareSettings> value) {
            this.spares = value;
            return this;
        }

        public Builder cache(Optional<CacheSettings> value) {
            this.cache = value;
            return this;
        }

        public Builder mirror(Optional<MirrorSettings> value) {
            this.mirror = value;
            return this;
        }

        public Builder tls(Optional<NodeTls> value) {
            this.tls = value;
            return this;
        }
    }
}
