package dev.holdfast.simulation;

import dev.holdfast.failover.promotion.BootstrapDecision;
import dev.holdfast.failover.promotion.FailoverDecider;
import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ServerRole;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An operator who restores the cluster, imports control-plane snapshots and requests switchovers at random while faults
 * are injected, and who follows the runbooks when the cluster is blocked.
 */
final class SimulatedOperator {

    /** An import takes longer than any message of the lost control plane is delayed. */
    private static final int IMPORT_DURATION = 3500;

    private final SimulationWorld world;
    private @Nullable SimulatedRestore restore;
    private int restores;
    private boolean stopped;

    /** The primary in the latest control-plane snapshot. */
    private NodeId exportedPrimary;

    SimulatedOperator(SimulationWorld world) {
        this.world = world;
        this.exportedPrimary = world.nodes.getFirst().id;
    }

    void start() {
        if (world.options.withOperator()) {
            world.scheduler.after(500 + world.random.nextInt(3000), this::act);
        }
    }

    void stop() {
        stopped = true;
    }

    private void act() {
        if (stopped) {
            return;
        }
        PrimaryRecord record = world.store.record();
        switch (world.random.nextInt(12)) {
            case 0, 1, 2, 3 -> startRestore();
            case 4 -> importSnapshot();
            case 5 -> exportedPrimary = record.primaryState().primary();
            default ->
                world.store.request = Optional.of(
                        new OperatorRequest.Switchover(record.fencingToken().epoch(), "alice", Optional.empty(), ""));
        }
        world.scheduler.after(100 + world.random.nextInt(world.random.nextBoolean() ? 800 : 4000), this::act);
    }

    boolean isRestoring() {
        return restore != null && !restore.hasEnded();
    }

    private void startRestore() {
        if (isRestoring()) {
            return;
        }
        List<Member> eligible =
                world.members.stream().filter(member -> !member.nofailover()).toList();
        SimulatedNode node =
                world.node(eligible.get(world.random.nextInt(eligible.size())).id());
        SimulatedRestore started = new SimulatedRestore(world, "restore-" + ++restores, node);
        restore = started;
        if (!stopped && world.random.nextBoolean()) {
            world.scheduler.after(world.random.nextInt(world.random.nextBoolean() ? 1000 : 4000), started::abort);
        }
    }

    /** Loses the store with its operations and controllers, and imports the snapshot into a new one. */
    private void importSnapshot() {
        world.trace.log(
                () -> "the control plane is lost, and a snapshot with primary " + exportedPrimary + " is imported");
        if (restore != null) {
            restore.lose();
        }
        world.controllers.forEach(controller -> controller.crashFor(IMPORT_DURATION));
        world.store.replaceWith(
                new FailoverDecider().decideImport(new ClusterId("db"), exportedPrimary, world.store.clock()));
    }

    /** Lets a controller that can reach the store run the restore, or handle a request of the operator. */
    void runOn(SimulatedController controller) {
        if (restore != null && !restore.hasEnded()) {
            restore.runOn(controller);
        } else if (world.store.isBlockedBy(Rejection.Code.RESTORE_IN_PROGRESS)) {
            startRestore();
        } else if (world.store.isBlockedBy(Rejection.Code.STALE_RECORD)) {
            controller.inTransaction(() -> acknowledge(controller));
        }
    }

    /** A primary that was not stopped cleanly is started as by bootstrap, which declaring the cluster again causes. */
    private void acknowledge(SimulatedController controller) {
        if (!world.store.isBlockedBy(Rejection.Code.STALE_RECORD)) {
            return;
        }
        Instant now = world.store.clock();
        Map<NodeId, NodeObservation> reports = controller.freshReports();
        Map<NodeId, HealthStatus> verdicts =
                world.members.stream().map(Member::id).collect(Collectors.toMap(node -> node, world::verdict));
        if (BootstrapDecision.decideAdoption(now, world.policy, world.members, reports, verdicts)
                instanceof BootstrapDecision.Adopt(var found)) {
            controller.submit(new OperatorRequest.Adopt(
                    world.store.record().fencingToken().epoch(), "alice", found));
        } else {
            controller.send(
                    BootstrapDecision.decide(now, world.policy, world.members, reports, verdicts).command().stream()
                            .toList());
        }
    }

    /** Returns whether only the operator can choose the primary, because the store was lost while roles changed. */
    boolean mustChoosePrimary() {
        return world.store.isBlockedBy(Rejection.Code.STALE_RECORD)
                && world.nodes.stream()
                                .filter(node -> node.role == ServerRole.PRIMARY)
                                .count()
                        != 1;
    }
}
