package dev.holdfast.platform.feed;

import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.hook.SynchronizationHook;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.PostgresSettings;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.PendingSpareWork;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Selects what gateways may know about a cluster. This is an allowlist: a setting that is not copied here has its
 * default value on every gateway.
 */
final class RoutingProjection {

    /** Routing depends only on whether a cluster has a synchronization hook. */
    private static final SynchronizationHook ANY_SYNCHRONIZATION_HOOK =
            new SynchronizationHook("/", Duration.ZERO, Duration.ZERO);

    /** Routing depends only on whether a cluster fails over through webhooks. */
    private static final WebhookSettings ANY_WEBHOOK = new WebhookSettings(
            Optional.empty(),
            "",
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Duration.ZERO,
            Optional.empty(),
            FailoverPolicy.Timing.DEFAULT,
            FailoverPolicy.Flapping.DEFAULT,
            List.of());

    private RoutingProjection() {}

    static ClusterSnapshot of(ClusterSnapshot stored) {
        Cluster cluster = stored.cluster();
        return new ClusterSnapshot(
                new Cluster(cluster.id(), settings(cluster.settings()), cluster.version()),
                stored.nodes(),
                stored.health(),
                stored.primary().map(RoutingProjection::primary),
                stored.spares().map(RoutingProjection::spares),
                stored.cachePurge(),
                stored.off());
    }

    private static ClusterSettings settings(ClusterSettings stored) {
        return ClusterSettings.DEFAULT.toBuilder()
                .redundancy(stored.redundancy())
                .routes(stored.routes())
                .protocol(stored.protocol())
                .check(check(stored.check()))
                .balancing(stored.balancing())
                .retries(stored.retries())
                .ejection(stored.ejection())
                .limits(stored.limits())
                .synchronization(stored.synchronization().map(_ -> ANY_SYNCHRONIZATION_HOOK))
                .postgresql(stored.postgresql()
                        .map(postgresql -> new PostgresSettings(FailoverPolicy.DEFAULT, postgresql.listeners())))
                .webhook(stored.webhook().map(_ -> ANY_WEBHOOK))
                .cache(stored.cache())
                .mirror(stored.mirror())
                .tls(stored.tls())
                .build();
    }

    /** Hedging uses the timing and probes the path, whose query may hold a key. The status shows the dependencies. */
    private static HealthCheck check(HealthCheck stored) {
        HealthCheck defaults = HealthCheck.DEFAULT;
        return new HealthCheck(
                stored.type(),
                stored.path().split("\\?", 2)[0],
                defaults.expectedStatus(),
                defaults.port(),
                defaults.tlsVerify(),
                stored.interval(),
                stored.fastInterval(),
                stored.timeout(),
                defaults.rise(),
                stored.fall(),
                defaults.jitter(),
                defaults.degradedAfter(),
                defaults.authorization(),
                defaults.http(),
                defaults.tcp(),
                defaults.certificate(),
                defaults.grpc(),
                defaults.redis(),
                defaults.dns(),
                defaults.heartbeat(),
                defaults.flapDamping(),
                stored.dependsOn(),
                defaults.serverName(),
                defaults.postgresql(),
                Map.of());
    }

    /** The failure of a rollout or restart can quote the values of PostgreSQL parameters. */
    private static ClusterPrimary primary(ClusterPrimary stored) {
        return new ClusterPrimary(
                stored.cluster(),
                stored.record()
                        .with(MaintenanceTasks.NONE)
                        .withBlocked(stored.record().blocked().map(RoutingProjection::rejection)),
                stored.paused(),
                stored.scheduled(),
                HookRuns.NONE,
                stored.version());
    }

    /** A failed verification quotes the response of the hook or the agent. */
    private static Rejection rejection(Rejection stored) {
        return stored.code() == Rejection.Code.VERIFICATION_FAILED
                ? new Rejection(stored.code(), "the new primary could not be verified; see the journal for details")
                : stored;
    }

    private static ClusterSpares spares(ClusterSpares stored) {
        // The reason why a takeover is blocked quotes the response of the hook.
        List<PendingSpareWork.Takeover> takeovers = stored.pendingWork().takeovers().stream()
                .map(takeover -> takeover.blocked().isEmpty()
                        ? takeover
                        : takeover.blockedBy("the webhook has not succeeded; see the journal for details"))
                .toList();
        return new ClusterSpares(
                stored.cluster(),
                stored.epoch(),
                stored.active(),
                stored.shortfall(),
                stored.paused(),
                new PendingSpareWork(takeovers, List.of(), List.of()),
                stored.version());
    }
}
