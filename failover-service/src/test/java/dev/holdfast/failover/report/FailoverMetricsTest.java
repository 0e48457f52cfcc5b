package dev.holdfast.failover.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.availability.AvailabilityRecorder;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.memory.InMemoryAvailabilityHistory;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FailoverMetricsTest {

    private static final ClusterId DB = new ClusterId("db");
    private static final NodeId A = new NodeId("db-a");
    private static final NodeId B = new NodeId("b");

    private Instant now = Instant.parse("2026-01-02T03:04:05Z");
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> now);
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final FailoverMetrics metrics =
            new FailoverMetrics(registry, store, new AvailabilityRecorder(new InMemoryAvailabilityHistory()));

    FailoverMetricsTest() {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(DB));
            change.put(StoreFixtures.cluster(DB.value()));
            return change.put(new ClusterPrimary(
                    DB, PrimaryRecord.initial(A, 1, SyncQuorum.NONE, now), Optional.empty(), Revision.NONE));
        });
    }

    private ClusterPrimary event(EventType type, long epoch) {
        now = now.plusMillis(100);
        return store.change(change -> {
            change.record(JournalEntry.of(type, "failover-service", "test event")
                    .about(DB, A)
                    .with(Map.of("epoch", epoch, "primary", A.value(), "kind", "SWITCHOVER")));
            ClusterPrimary stored = change.primary(DB).orElseThrow();
            return change.put(stored.with(stored.record().withFencingToken(new FencingToken(epoch, 1))));
        });
    }

    private void failover(long epoch, EventType end) {
        for (EventType type : List.of(EventType.FAILOVER_STARTED, EventType.FAILOVER_RECOVERING, end)) {
            metrics.update(event(type, epoch));
        }
    }

    @Test
    void exportsKnownLagUntilOwnershipIsLost() {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED));
            change.put(StoreFixtures.region("eu", "a"));
            return change.put(StoreFixtures.node("b", "db", "eu", "a"));
        });
        ClusterState.ClusterSnapshot clusterSnapshot = store.<Optional<ClusterState.ClusterSnapshot>>read(
                        view -> view.clusterSnapshot(DB))
                .orElseThrow();
        metrics.updateLag(clusterSnapshot, Map.of(B, 4096L));
        assertThat(registry.get("holdfast.replication.lag")
                        .tags("cluster", "db", "node", "b", "region", "eu")
                        .gauge()
                        .value())
                .isEqualTo(4096);
        metrics.updateLag(clusterSnapshot, Map.of(B, 0L));
        assertThat(registry.get("holdfast.replication.lag").gauge().value()).isZero();
        metrics.updateLag(clusterSnapshot, Map.of());
        assertThat(registry.find("holdfast.replication.lag").gauge()).isNull();
        metrics.updateLag(clusterSnapshot, Map.of(B, 1L));
        metrics.remove(DB);
        assertThat(registry.find("holdfast.replication.lag").gauge()).isNull();
    }

    private double endedCount(String outcome) {
        return registry.get("holdfast.failover.ended")
                .tags("cluster", "db", "kind", "switchover", "outcome", outcome)
                .counter()
                .count();
    }

    @Test
    void countsEndedFailoverOnceWithOutage() {
        failover(2, EventType.FAILOVER_COMPLETED);
        metrics.update(
                store.<Optional<ClusterPrimary>>read(view -> view.primary(DB)).orElseThrow());
        failover(3, EventType.FAILOVER_COMPLETED);
        metrics.update(event(EventType.FAILOVER_STARTED, 4));
        metrics.update(event(EventType.FAILOVER_CANCELLED, 4));

        assertThat(endedCount("completed")).isEqualTo(2);
        assertThat(endedCount("cancelled")).isOne();
        assertThat(registry.get("holdfast.failover.outage")
                        .tags("cluster", "db", "kind", "switchover")
                        .timer()
                        .totalTime(TimeUnit.MILLISECONDS))
                .isEqualTo(200.0);
        assertThat(registry.get("holdfast.failover.epoch").gauge().value()).isEqualTo(4);
    }

    @Test
    void countsDataLossOnceMeasured() {
        failover(2, EventType.FAILOVER_COMPLETED);
        now = now.plusMillis(100);
        metrics.update(store.change(change -> {
            change.record(JournalEntry.of(EventType.DATA_LOSS_MEASURED, "failover-service", "70 bytes")
                    .about(DB, A)
                    .with(Map.of("lostInEpoch", "2", "formerPrimary", A.value(), "bytes", "70", "transactions", "3")));
            ClusterPrimary stored = change.primary(DB).orElseThrow();
            return change.put(stored.with(stored.record().withFencingToken(new FencingToken(2, 2))));
        }));
        metrics.update(event(EventType.REPLICATION_CHANGED, 2));

        assertThat(registry.get("holdfast.failover.lost.wal").counter().count()).isEqualTo(70);
        assertThat(registry.get("holdfast.failover.lost.transactions").counter().count())
                .isEqualTo(3);
        assertThat(endedCount("completed")).isOne();
    }

    @Test
    void ignoresFailoverThatEndedUnderAnotherOwner() {
        event(EventType.FAILOVER_STARTED, 2);
        metrics.update(event(EventType.FAILOVER_COMPLETED, 2));
        metrics.update(event(EventType.REPLICATION_CHANGED, 2));

        assertThat(registry.find("holdfast.failover.ended").counter()).isNull();
    }

    private double gaugeValue(String gauge) {
        return registry.get("holdfast.failover." + gauge)
                .tag("cluster", "db")
                .gauge()
                .value();
    }

    @Test
    void exportsPendingMaintenanceOfOwnedCluster() {
        ClusterPrimary stored = event(EventType.REPLICATION_CHANGED, 1);
        metrics.update(stored);
        assertThat(gaugeValue("nodes.pending.reinit")).isZero();
        assertThat(gaugeValue("nodes.restarting")).isZero();
        assertThat(gaugeValue("parameters.stopped")).isZero();

        PrimaryRecord record = stored.record()
                .withPendingReinit(Set.of(B))
                .with(MaintenanceTasks.NONE
                        .withRestart(B, MaintenanceTasks.Restart.requested("one", "alice", now))
                        .with(new MaintenanceTasks.Rollout(
                                "digest", Set.of(), MaintenanceTasks.Rollout.Stage.STOPPED, "why")));
        metrics.update(stored.with(record));
        assertThat(gaugeValue("nodes.pending.reinit")).isOne();
        assertThat(gaugeValue("nodes.restarting")).isOne();
        assertThat(gaugeValue("parameters.stopped")).isOne();

        metrics.remove(DB);
        assertThat(registry.find("holdfast.failover.nodes.pending.reinit").gauge())
                .isNull();
    }

    @Test
    void removesEpochGaugeWhenOwnershipIsLost() {
        metrics.update(event(EventType.REPLICATION_CHANGED, 1));
        assertThat(registry.find("holdfast.failover.epoch").gauge()).isNotNull();

        metrics.remove(DB);

        assertThat(registry.find("holdfast.failover.epoch").gauge()).isNull();
    }
}
