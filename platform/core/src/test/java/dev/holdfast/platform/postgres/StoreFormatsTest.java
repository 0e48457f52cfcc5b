package dev.holdfast.platform.postgres;

import dev.holdfast.api.json.StoredFormat;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.PendingSpareWork;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.ScheduledSwitchover;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.platform.declaration.AppliedBackups;
import dev.holdfast.platform.declaration.Ownership;
import dev.holdfast.platform.store.operation.OperationStep;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Pins the documents in the store's jsonb columns. */
class StoreFormatsTest {

    @Test
    void topologyFormatsAreUnchanged() {
        StoredFormat.verify(
                "topology",
                Map.of(
                        "cluster.settings", ClusterSpec.class,
                        "node.failover", FailoverTraits.class,
                        "routing_control.control", RoutingControl.class));
    }

    @Test
    void healthFormatsAreUnchanged() {
        StoredFormat.verify("health", Map.of("opinion.evidence", ProbeResult.class));
    }

    @Test
    void failoverFormatsAreUnchanged() {
        StoredFormat.verify(
                "failover",
                Map.of(
                        "cluster_primary.record",
                        PrimaryRecord.class,
                        "cluster_primary.paused",
                        ClusterPrimary.Pause.class,
                        "cluster_primary.scheduled",
                        ScheduledSwitchover.class,
                        "cluster_primary.hooks",
                        HookRuns.class,
                        "cluster_primary.holds",
                        Hold[].class,
                        "cluster_spares.active",
                        ClusterSpares.Activation[].class,
                        "cluster_spares.failing",
                        ClusterSpares.FailingNode[].class,
                        "cluster_spares.paused",
                        ClusterPrimary.Pause.class,
                        "cluster_spares.pending_work",
                        PendingSpareWork.class,
                        "failover_pause.pause",
                        ClusterPrimary.Pause.class));
    }

    @Test
    void declarationFormatsAreUnchanged() {
        StoredFormat.verify(Ownership.TYPE.kind(), Ownership.class);
        StoredFormat.verify(AppliedBackups.TYPE.kind(), AppliedBackups.class);
    }

    @Test
    void operationFormatsAreUnchanged() {
        StoredFormat.verify(
                "operation", Map.of("operation.steps", OperationStep[].class, "operation.locks", String[].class));
    }
}
