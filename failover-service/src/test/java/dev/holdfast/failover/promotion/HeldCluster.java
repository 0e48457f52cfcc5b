package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.ANY_1;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;

import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.postgres.NodeConditions;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.ReplicationSlot;
import dev.holdfast.model.postgres.ServerParameters;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.Rejection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A healthy cluster with holds, whose primary awaits a restart for {@code shared_buffers}. It puts one request to the real
 * decider.
 */
public final class HeldCluster {

    private final FailoverScenario scenario = new FailoverScenario();

    /**
     * Creates the cluster.
     *
     * @param slots the failover slots of the primary
     * @param synchronizedSlots whether the standbys have them
     */
    public HeldCluster(List<Hold> holds, Set<String> slots, boolean synchronizedSlots) {
        scenario.holds = holds;
        scenario.parameters = Map.of("shared_buffers", "1GB");
        scenario.exposure = exposure(slots);
        scenario.reportPrimary(A, 1, 100, ANY_1);
        reportParameters(A, List.of("shared_buffers"));
        scenario.exposure = exposure(synchronizedSlots ? slots : Set.of());
        for (NodeId standby : List.of(B, C)) {
            scenario.reportFollowing(standby, A, 1, 100);
            reportParameters(standby, List.of());
        }
        // The first decision starts the rollout, and the second records what it waits for.
        scenario.decide();
        scenario.decide();
    }

    private static DataLossExposure exposure(Set<String> slots) {
        NodeConditions conditions = NodeConditions.NONE
                .withLogicalSlots(List.copyOf(slots))
                .withReplicationSlots(Optional.of(slots.stream()
                        .map(name -> new ReplicationSlot(
                                name, ReplicationSlot.Kind.LOGICAL, true, false, true, false, 0, Optional.empty()))
                        .toList()));
        return new DataLossExposure(Optional.empty(), Optional.empty(), List.of(), List.of(), conditions);
    }

    private void reportParameters(NodeId node, List<String> pendingRestart) {
        NodeParameters parameters = new NodeParameters(
                ServerParameters.digest(scenario.parameters),
                Optional.empty(),
                pendingRestart,
                Map.of(),
                List.of(),
                List.of(),
                List.of());
        scenario.reportMaintenance(
                node,
                new NodeObservation.MaintenanceState(
                        Optional.empty(), Optional.empty(), Optional.of(parameters), Set.of()));
    }

    /** Returns whether the parameter rollout switches over. */
    public boolean rollsOut() {
        return new FailoverDecider().primaryUpdate(scenario.snapshot()).isPresent();
    }

    String rolloutDetail() {
        return scenario.record.maintenanceTasks().rollout().orElseThrow().detail();
    }

    public Optional<Rejection> switchOver(boolean force, boolean primaryStopping) {
        return request(new OperatorRequest.Switchover(
                1, "ada", Optional.empty(), "test", Optional.empty(), force, primaryStopping));
    }

    public Optional<Rejection> restartPrimary(boolean force) {
        return restart(A, force);
    }

    Optional<Rejection> restart(NodeId node, boolean force) {
        return request(new OperatorRequest.Restart(1, "ada", node, "1", Duration.ofMinutes(1), force, "test"));
    }

    Optional<Rejection> request(OperatorRequest request) {
        scenario.request = Optional.of(request);
        return scenario.decide().rejection();
    }

    /** Returns whether the most advanced standby is promoted at once, although only the other one has the slots. */
    public boolean failsOverAtOnce() {
        scenario.failPrimary().decide();
        scenario.reportDetached(C, 1, 90);
        scenario.exposure = exposure(Set.of());
        scenario.reportDetached(B, 1, 100);
        return scenario.decide().record().primaryState().primary().equals(B);
    }
}
