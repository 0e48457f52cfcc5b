package dev.holdfast.failover.report;

import dev.holdfast.api.report.ConsistencyCheckResult;
import dev.holdfast.api.report.FailoverReport;
import dev.holdfast.failover.availability.AvailabilityRecorder;
import dev.holdfast.failover.promotion.model.FailoverReadiness;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.signal.SignalSource;
import dev.holdfast.platform.store.ClusterStateStore;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.stereotype.Component;

/**
 * Exports failover counts and outage durations from the journal. A failover is counted if it ends while this replica
 * owns the cluster, regardless of which replica ended it. Calls for one cluster must not overlap.
 */
@Component
public final class FailoverMetrics implements SignalSource {

    /** A failover has about eight events, and rarely more than one failover ends between two updates. */
    private static final int MAX_EVENTS = 200;

    private final MeterRegistry registry;
    private final ClusterStateStore store;
    private final AvailabilityRecorder availability;
    private final MaintenanceMetrics maintenance;
    private final ReplicationMetrics replication;
    private final ReadinessMetrics readiness;
    private final SlotMetrics slots;
    private final Map<ClusterId, TrackedCluster> tracked = new ConcurrentHashMap<>();
    private final Map<ClusterId, FailoverSignals> observations = new ConcurrentHashMap<>();

    /**
     * The metric state of an owned cluster.
     *
     * @param countedRevision the version of the primary state up to which ended failovers have been counted
     */
    private record TrackedCluster(AtomicLong epoch, Gauge gauge, Revision countedRevision) {}

    public FailoverMetrics(MeterRegistry registry, ClusterStateStore store, AvailabilityRecorder availability) {
        this.availability = availability;
        this.registry = registry;
        this.store = store;
        this.maintenance = new MaintenanceMetrics(registry);
        this.replication = new ReplicationMetrics(registry);
        this.readiness = new ReadinessMetrics(registry);
        this.slots = new SlotMetrics(registry);
    }

    /** Updates the metrics of an owned cluster. Failovers that ended before the first call are not counted. */
    public void update(ClusterPrimary stored) {
        maintenance.update(stored);
        TrackedCluster before =
                tracked.computeIfAbsent(stored.cluster(), cluster -> register(cluster, stored.version()));
        before.epoch().set(stored.record().fencingToken().epoch());
        // Reading the journal would delay the next step of a failover.
        boolean restoringWrites = switch (stored.record().phase()) {
            case SUSPECTED, FENCING, PROMOTING, REPOINTING, VERIFYING -> true;
            case STEADY, RECOVERING, BLOCKED -> false;
        };
        if (!restoringWrites && stored.version().isAfter(before.countedRevision())) {
            countEndedFailovers(stored, before.countedRevision());
            tracked.put(stored.cluster(), new TrackedCluster(before.epoch(), before.gauge(), stored.version()));
        }
    }

    /** Returns the recorder of the owned clusters' writable time. */
    public AvailabilityRecorder availability() {
        return availability;
    }

    /** Updates the replication lag of the standbys of an owned cluster for which it is known. */
    public void updateLag(ClusterSnapshot snapshot, Map<NodeId, Long> bytes) {
        replication.updateLag(snapshot, bytes);
    }

    /** Exports the current failover readiness of a cluster that this replica owns. */
    public void updateReadiness(ClusterId cluster, FailoverReadiness current) {
        readiness.update(cluster, current);
    }

    /** Replaces the observation of an owned cluster from which its alert signals and slot metrics are derived. */
    public void updateSignals(FailoverSignals observation) {
        observations.put(observation.snapshot().cluster().id(), observation);
        slots.update(observation);
    }

    @Override
    public List<Signal> signals() {
        return observations.values().stream()
                .flatMap(observation -> observation.toSignals().stream())
                .toList();
    }

    /** Removes the gauges of a cluster that this replica no longer owns. */
    public void remove(ClusterId cluster) {
        observations.remove(cluster);
        replication.remove(cluster);
        readiness.remove(cluster);
        slots.remove(cluster);
        maintenance.remove(cluster);
        Optional.ofNullable(tracked.remove(cluster)).ifPresent(known -> registry.remove(known.gauge()));
    }

    private TrackedCluster register(ClusterId cluster, Revision version) {
        AtomicLong epoch = new AtomicLong();
        Gauge gauge = Gauge.builder("holdfast.failover.epoch", epoch, AtomicLong::get)
                .description("Current epoch of a cluster that this replica owns")
                .tag("cluster", cluster.value())
                .register(registry);
        return new TrackedCluster(epoch, gauge, version);
    }

    private void countEndedFailovers(ClusterPrimary stored, Revision countedRevision) {
        List<FailoverReport> reports =
                store.read(view -> view.failoverReports(Optional.of(stored.cluster()), MAX_EVENTS));
        reports.stream()
                .filter(report -> report.endedAt().isPresent())
                .filter(report -> report.lastRevision().isAfter(countedRevision)
                        && !report.lastRevision().isAfter(stored.version()))
                .forEach(this::recordFailover);
        reports.forEach(report -> report.dataLoss().stream()
                .filter(dataLoss -> dataLoss.revision() > countedRevision.value()
                        && dataLoss.revision() <= stored.version().value())
                .forEach(dataLoss -> recordDataLoss(report.cluster(), dataLoss)));
    }

    private void recordDataLoss(ClusterId cluster, FailoverReport.DataLoss dataLoss) {
        dataLoss.bytes()
                .ifPresent(bytes -> Counter.builder("holdfast.failover.lost.wal")
                        .description("WAL lost in failovers, counted when the former primary returns")
                        .baseUnit("bytes")
                        .tag("cluster", cluster.value())
                        .register(registry)
                        .increment(bytes));
        dataLoss.transactions()
                .ifPresent(transactions -> Counter.builder("holdfast.failover.lost.transactions")
                        .description("Committed transactions known to have been lost in failovers")
                        .tag("cluster", cluster.value())
                        .register(registry)
                        .increment(transactions));
    }

    public void recordConsistencyCheck(ClusterId cluster, ConsistencyCheckResult check) {
        Counter.builder("holdfast.failover.checks")
                .description("Consistency checks after failovers. Outcomes: same, undecided, different, failed;"
                        + " alert on the last two")
                .tag("cluster", cluster.value())
                .tag("check", check.name())
                .tag("outcome", check.outcome().name().toLowerCase(Locale.ROOT))
                .register(registry)
                .increment();
    }

    public void recordHookCall(ClusterId cluster, HookRun run, boolean succeeded) {
        Counter.builder("holdfast.failover.hooks")
                .description("Completed failover and switchover hook calls. Outcomes: succeeded, failed")
                .tag("cluster", cluster.value())
                .tag("hook", run.hook())
                .tag("when", run.when().name().toLowerCase(Locale.ROOT))
                .tag("outcome", succeeded ? "succeeded" : "failed")
                .register(registry)
                .increment();
    }

    /** Counts a completed call to the service of a webhook cluster. Thread-safe. */
    public void recordWebhookCall(ClusterId cluster, String action, boolean succeeded) {
        Counter.builder("holdfast.failover.webhook.calls")
                .description("Calls that fence, promote, verify or rejoin a node of a webhook cluster. Outcomes:"
                        + " done, failed (includes calls still in progress)")
                .tag("cluster", cluster.value())
                .tag("action", action.toLowerCase(Locale.ROOT))
                .tag("outcome", succeeded ? "done" : "failed")
                .register(registry)
                .increment();
    }

    private void recordFailover(FailoverReport report) {
        String cluster = report.cluster().value();
        String kind = report.kind().toLowerCase(Locale.ROOT);
        Counter.builder("holdfast.failover.ended")
                .description("Failovers and switchovers that have ended. Kinds: automatic_failover, manual_failover,"
                        + " switchover. Outcomes: completed, consistency_check_failed, interrupted, cancelled,"
                        + " aborted")
                .tag("cluster", cluster)
                .tag("kind", kind)
                .tag("outcome", report.state().name().toLowerCase(Locale.ROOT))
                .register(registry)
                .increment();
        report.outage()
                .ifPresent(outage -> Timer.builder("holdfast.failover.outage")
                        .description(
                                "Upper bound of the write outage: time from when the primary was last known to accept writes, or from the"
                                        + " operator's request, to the first verified write on the new primary")
                        .tag("cluster", cluster)
                        .tag("kind", kind)
                        .register(registry)
                        .record(outage));
    }
}
