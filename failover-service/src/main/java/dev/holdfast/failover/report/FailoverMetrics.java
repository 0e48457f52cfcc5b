package dev.holdfast.failover.report;

import dev.holdfast.failover.consistency.CheckResult;
import dev.holdfast.failover.promotion.FailoverReadiness;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the failovers that end while this replica keeps their cluster, whoever ended them, and times their outages, as the
 * journal tells them. Used by one thread.
 */
public final class FailoverMetrics {

    /** A failover has about eight events, and between two looks hardly more than one ends. */
    private static final int MAX_EVENTS = 200;

    private final MeterRegistry registry;
    private final ClusterStateStore store;
    private final ServicingMetrics servicing;
    private final ReplicationMetrics replication;
    private final ReadinessMetrics readiness;
    private final Map<ClusterId, Kept> kept = new HashMap<>();

    /** @param counted the version of the primary up to which ended failovers are counted */
    private record Kept(AtomicLong epoch, Gauge gauge, Revision counted) {}

    public FailoverMetrics(MeterRegistry registry, ClusterStateStore store) {
        this.registry = registry;
        this.store = store;
        this.servicing = new ServicingMetrics(registry);
        this.replication = new ReplicationMetrics(registry);
        this.readiness = new ReadinessMetrics(registry);
    }

    /** Notes the primary of a cluster that is kept here, as stored. What had ended at the first call is not counted. */
    public void keeps(ClusterPrimary primary) {
        servicing.keeps(primary);
        Kept before = kept.computeIfAbsent(primary.cluster(), cluster -> begin(cluster, primary.version()));
        before.epoch().set(primary.record().number().epoch());
        if (primary.version().isAfter(before.counted())) {
            count(primary, before.counted());
            kept.put(primary.cluster(), new Kept(before.epoch(), before.gauge(), primary.version()));
        }
    }

    /**
     * Notes how far the standbys of a cluster that is kept here are behind.
     *
     * @param bytes by node, of those of which it is known
     */
    public void lag(ClusterState.Members members, Map<NodeId, Long> bytes) {
        replication.lag(members, bytes);
    }

    /** Exports the current failover readiness of a cluster that this replica owns. */
    public void readiness(ClusterId cluster, FailoverReadiness current) {
        readiness.update(cluster, current);
    }

    /** The cluster is not kept here any more. */
    public void leaves(ClusterId cluster) {
        replication.leaves(cluster);
        readiness.remove(cluster);
        servicing.leaves(cluster);
        Optional.ofNullable(kept.remove(cluster)).ifPresent(known -> registry.remove(known.gauge()));
    }

    private Kept begin(ClusterId cluster, Revision version) {
        AtomicLong epoch = new AtomicLong();
        Gauge gauge = Gauge.builder("holdfast.failover.epoch", epoch, AtomicLong::get)
                .description("The epoch of a cluster that this replica keeps")
                .tag("cluster", cluster.value())
                .register(registry);
        return new Kept(epoch, gauge, version);
    }

    private void count(ClusterPrimary primary, Revision counted) {
        List<FailoverReport> reports =
                store.read(view -> FailoverReports.read(view, Optional.of(primary.cluster()), MAX_EVENTS));
        reports.stream()
                .filter(report -> report.endedAt().isPresent())
                .filter(report ->
                        report.newest().isAfter(counted) && !report.newest().isAfter(primary.version()))
                .forEach(this::ended);
        reports.forEach(report -> report.lost().stream()
                .filter(lost -> lost.revision() > counted.value()
                        && lost.revision() <= primary.version().value())
                .forEach(lost -> lost(report.cluster(), lost)));
    }

    private void lost(ClusterId cluster, FailoverReport.Lost lost) {
        lost.bytes()
                .ifPresent(bytes -> Counter.builder("holdfast.failover.lost.log")
                        .description("Bytes of the log that failovers have lost, as far as it is known")
                        .baseUnit("bytes")
                        .tag("cluster", cluster.value())
                        .register(registry)
                        .increment(bytes));
        lost.transactions()
                .ifPresent(transactions -> Counter.builder("holdfast.failover.lost.transactions")
                        .description("Committed transactions that failovers have lost, as far as it is known")
                        .tag("cluster", cluster.value())
                        .register(registry)
                        .increment(transactions));
    }

    /** Counts what a check of consistency has shown. */
    public void checked(ClusterId cluster, CheckResult check) {
        Counter.builder("holdfast.failover.checks")
                .description("Checks of consistency after failovers and switchovers")
                .tag("cluster", cluster.value())
                .tag("check", check.name())
                .tag("outcome", check.outcome().name().toLowerCase(Locale.ROOT))
                .register(registry)
                .increment();
    }

    /** Counts a hook whose call has ended. */
    public void hookEnded(ClusterId cluster, HookRun run, boolean succeeded) {
        Counter.builder("holdfast.failover.hooks")
                .description("Hooks of failovers and switchovers whose call has ended")
                .tag("cluster", cluster.value())
                .tag("hook", run.hook())
                .tag("when", run.when().name().toLowerCase(Locale.ROOT))
                .tag("outcome", succeeded ? "called" : "failed")
                .register(registry)
                .increment();
    }

    /** Counts a call of a webhook cluster's service that has ended. Safe for use by many threads. */
    public void webhookEnded(ClusterId cluster, String action, boolean done) {
        Counter.builder("holdfast.failover.webhook.calls")
                .description("Calls that fence, promote, verify or rejoin a node of a webhook cluster")
                .tag("cluster", cluster.value())
                .tag("action", action.toLowerCase(Locale.ROOT))
                .tag("outcome", done ? "done" : "failed")
                .register(registry)
                .increment();
    }

    private void ended(FailoverReport report) {
        String cluster = report.cluster().value();
        String kind = report.kind().toLowerCase(Locale.ROOT);
        Counter.builder("holdfast.failover.ended")
                .description("Failovers and switchovers that have ended")
                .tag("cluster", cluster)
                .tag("kind", kind)
                .tag("outcome", report.state().name().toLowerCase(Locale.ROOT))
                .register(registry)
                .increment();
        report.outage()
                .ifPresent(outage -> Timer.builder("holdfast.failover.outage")
                        .description("How long writes were not acknowledged")
                        .tag("cluster", cluster)
                        .tag("kind", kind)
                        .register(registry)
                        .record(outage));
    }
}
