package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeCommand.ShutdownMode;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.reconfiguration.NodeMaintenancePlanner;
import dev.holdfast.failover.promotion.reconfiguration.ParameterRollout;
import dev.holdfast.failover.promotion.safety.FailoverConditions;
import dev.holdfast.failover.promotion.safety.RollbackCheck;
import dev.holdfast.failover.promotion.safety.StandbyCatchUp;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.SlotName;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.ServerRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Derives the commands to send to the nodes from a stored record. */
record NodeCommandPlanner(FailoverConditions conditions) {

    List<NodeCommand> planCommands() {
        List<NodeCommand> commands = new ArrayList<>();
        if (conditions.rejections().staleRecordRejection().isPresent()) {
            return commands;
        }
        if (conditions.rollback().isPresent() && !conditions.isFenced(conditions.primary())) {
            commands.add(new NodeCommand.Fence(conditions.primary(), fencingToken(), ShutdownMode.IMMEDIATE));
        }
        switch (conditions.record().phase()) {
            case FENCING -> addFencingCommands(commands);
            case PROMOTING -> addPromotionCommands(commands);
            case VERIFYING -> {
                addSteadyStateCommands(commands);
                // The test write could block on the very settings that are being changed.
                if (commands.stream().noneMatch(NodeCommand.Synchronize.class::isInstance)) {
                    commands.add(new NodeCommand.Verify(conditions.primary(), fencingToken()));
                }
            }
            case STEADY, SUSPECTED, BLOCKED, REPOINTING, RECOVERING -> {
                if (conditions.primaryState().confirmed()) {
                    addSteadyStateCommands(commands);
                } else {
                    resumeUnconfirmedPrimary(commands);
                }
            }
        }
        return commands;
    }

    private FencingToken fencingToken() {
        return conditions.record().fencingToken();
    }

    private void addFencingCommands(List<NodeCommand> commands) {
        if (conditions.isSwitchover()) {
            commands.addAll(new SwitchoverPreparation(conditions).commands());
            return;
        }
        if (conditions.usesFenceHook()) {
            commands.add(new NodeCommand.Fence(conditions.primary(), fencingToken(), ShutdownMode.IMMEDIATE));
            return;
        }
        boolean waitsForLease = conditions.reliesOnLease() && !conditions.isOldPrimaryUnableToCommit();
        if (waitsForLease) {
            // Fencing a stopped primary prevents it from starting, so there is no need to wait for its lease.
            conditions
                    .freshReport(conditions.primary())
                    .filter(report -> report.isDown() || conditions.isPrimaryStuck())
                    .ifPresent(report ->
                            commands.add(new NodeCommand.Fence(report.node(), fencingToken(), ShutdownMode.IMMEDIATE)));
        }
        // Standbys keep streaming until the lease expires, because any WAL that they receive is not lost.
        Set<NodeId> toDetach = new HashSet<>(waitsForLease ? Set.of() : conditions.standbysToDetach());
        if (!conditions.primaryState().confirmed()) {
            toDetach.add(conditions.primary());
        }
        for (Member member : conditions.snapshot().members()) {
            NodeId node = member.id();
            boolean isStalePrimary = !node.equals(conditions.primary())
                    && conditions
                            .latestReport(node)
                            .filter(NodeObservation::isPrimary)
                            .isPresent();
            if (isStalePrimary) {
                commands.add(new NodeCommand.Fence(node, fencingToken(), ShutdownMode.IMMEDIATE));
            } else if (toDetach.contains(node)) {
                new StandbyCatchUp(conditions).detachOrFollowCommand(node).ifPresent(commands::add);
            }
        }
    }

    /**
     * The old primary can no longer acknowledge writes; stopping it ends the sessions that are blocked on it. The other
     * standbys are repointed to the candidate in advance, but only if no earlier primary can have used the timeline ID
     * that it will create. Nodes of a webhook cluster are repointed only after the promotion.
     */
    private void addPromotionCommands(List<NodeCommand> commands) {
        Optional<NodeObservation> candidate = conditions.freshReport(conditions.primary());
        candidate.ifPresent(report -> renewLeaseIfDue(commands, report));
        if (conditions.primaryState().lease().isEmpty()
                || candidate.filter(this::hasValidLease).isPresent()) {
            commands.add(new NodeCommand.Promote(
                    conditions.primary(),
                    fencingToken(),
                    conditions.primaryState().desired()));
        }
        for (NodeId node : conditions.otherNodes()) {
            boolean mayBePrimary = conditions
                            .record()
                            .activeFailover()
                            .filter(failover -> failover.formerPrimary().equals(node))
                            .isPresent()
                    || conditions
                            .latestReport(node)
                            .filter(NodeObservation::isPrimary)
                            .isPresent();
            if (mayBePrimary) {
                if (!conditions.isFenced(node)) {
                    commands.add(new NodeCommand.Fence(node, fencingToken(), ShutdownMode.IMMEDIATE));
                }
            } else if (!conditions.usesFenceHook()
                    && conditions.primaryState().opensNewTimeline()
                    && conditions.freshReport(node).isPresent()
                    && !conditions.isFollowingPrimary(node)
                    && !conditions.record().pendingReinit().contains(node)) {
                commands.add(new NodeCommand.Follow(node, fencingToken(), conditions.primary()));
            }
        }
    }

    /**
     * Handles a designated node that was promoted without being observed. It is the only possible primary and must
     * accept the current epoch. Its lease is renewed until it is found healthy.
     */
    private void resumeUnconfirmedPrimary(List<NodeCommand> commands) {
        conditions
                .freshReport(conditions.primary())
                .filter(report -> report.role() == ServerRole.PRIMARY)
                .ifPresent(report -> {
                    if (report.isDown() || !conditions.isInCurrentEpoch(report)) {
                        addResumeCommand(commands, report);
                    } else {
                        renewLeaseIfDue(commands, report);
                    }
                });
    }

    private void addResumeCommand(List<NodeCommand> commands, NodeObservation report) {
        if (report.isPrimary() && !conditions.isInCurrentEpoch(report)) {
            // This comes first, because the agent may be about to stop the server for a command of the previous epoch.
            commands.add(new NodeCommand.Resume(report.node(), fencingToken()));
            return;
        }
        renewLeaseIfDue(commands, report);
        RollbackCheck rollback = new RollbackCheck(conditions);
        if ((conditions.primaryState().lease().isEmpty() || hasValidLease(report)) && !rollback.mustWait()) {
            commands.add(new NodeCommand.Resume(report.node(), fencingToken(), rollback.minimumPosition()));
        }
    }

    /** Renews the lease after a quarter of its duration, so that several renewals can be lost. */
    private void renewLeaseIfDue(List<NodeCommand> commands, NodeObservation report) {
        conditions.primaryState().lease().ifPresent(lease -> {
            Duration declared = conditions.policy().timing().lease();
            Duration granted = declared.compareTo(lease.maxDuration()) < 0 ? declared : lease.maxDuration();
            // A stopped primary is resumed only under a lease of the current epoch, however long the last one lasts.
            boolean due = !conditions.isInCurrentEpoch(report)
                    || report.exposure()
                            .leaseRemaining()
                            .filter(remaining ->
                                    remaining.compareTo(granted.multipliedBy(3).dividedBy(4)) >= 0)
                            .isEmpty();
            if (due) {
                commands.add(new NodeCommand.Lease(
                        report.node(),
                        fencingToken(),
                        report.clock().instance(),
                        report.clock().reading().plus(granted)));
            }
        });
    }

    private boolean hasValidLease(NodeObservation report) {
        return conditions.isInCurrentEpoch(report)
                && report.exposure()
                        .leaseRemaining()
                        .filter(Duration::isPositive)
                        .isPresent();
    }

    private void addSteadyStateCommands(List<NodeCommand> commands) {
        if (conditions.rollback().isPresent()) {
            return;
        }
        Optional<NodeObservation> primary = conditions.freshReport(conditions.primary());
        primary.ifPresent(report -> addPrimaryCommands(commands, report));
        new ParameterRollout(conditions).nextCommand().ifPresent(commands::add);
        for (NodeId node : conditions.otherNodes()) {
            if (conditions.freshReport(node).isEmpty()) {
                continue;
            }
            Optional<MaintenanceTasks.Restart> restart =
                    conditions.record().maintenanceTasks().pendingRestart(node);
            if (conditions.record().pendingReinit().contains(node)) {
                if (NodeMaintenancePlanner.canReinitializeNow(conditions, node)) {
                    commands.add(new NodeCommand.Reinitialize(
                            node,
                            fencingToken(),
                            conditions.primary(),
                            NodeMaintenancePlanner.minimumCloneToken(conditions.record(), node)));
                }
            } else if (restart.isPresent()) {
                // A restarting standby gets no follow command, because that would cancel the restart.
                commands.add(new NodeCommand.Restart(
                        node, fencingToken(), restart.get().id()));
            } else if (!conditions.isFollowingPrimary(node)) {
                commands.add(new NodeCommand.Follow(node, fencingToken(), conditions.primary()));
            }
        }
    }

    /** Returns the slots of nodes that have left the cluster and the quorum. They retain WAL needlessly. */
    private Set<String> orphanedSlots(NodeObservation primary) {
        if (conditions.member(primary.node()).isEmpty()) {
            return Set.of(); // A list of nodes that lacks even the primary does not show that a standby has left.
        }
        Set<NodeId> retained = new HashSet<>(conditions.otherNodes());
        retained.addAll(conditions.primaryState().guaranteed().standbys());
        retained.addAll(conditions.primaryState().desired().standbys());
        Set<String> orphaned = new HashSet<>(primary.maintenance().slots());
        retained.forEach(node -> orphaned.remove(SlotName.of(node)));
        return Collections.unmodifiableSet(orphaned);
    }

    private void addPrimaryCommands(List<NodeCommand> commands, NodeObservation report) {
        boolean inOlderEpoch = report.acceptedToken().epoch() < fencingToken().epoch();
        // The server was restarted externally while marked as a standby. Nothing else would make it a primary again.
        boolean demoted = report.role() == ServerRole.STANDBY;
        // An agent restarts only once per command, so a server that has exited since then must be resumed instead.
        Optional<MaintenanceTasks.Restart> restart = conditions
                .record()
                .maintenanceTasks()
                .pendingRestart(report.node())
                .filter(requested -> conditions.isPrimaryBeingRestarted());
        if (restart.isPresent()) {
            renewLeaseIfDue(commands, report);
            commands.add(new NodeCommand.Restart(
                    report.node(), fencingToken(), restart.get().id()));
        } else if (report.isDown() || inOlderEpoch || demoted) {
            addResumeCommand(commands, report);
        } else {
            renewLeaseIfDue(commands, report);
        }
        PrimaryState primaryState = conditions.primaryState();
        boolean quorumApplied = report.acceptedToken()
                                .compareTo(new FencingToken(fencingToken().epoch(), primaryState.desiredSinceStep()))
                        >= 0
                && report.sender()
                        .filter(sender -> sender.effective().equals(primaryState.desired()))
                        .isPresent();
        if (report.isPrimary() && !quorumApplied) {
            commands.add(new NodeCommand.Synchronize(report.node(), fencingToken(), primaryState.desired()));
        }
        Set<String> orphaned = orphanedSlots(report);
        if (conditions.record().phase() == FailoverPhase.STEADY && report.isPrimary() && !orphaned.isEmpty()) {
            commands.add(new NodeCommand.DropSlots(report.node(), fencingToken(), orphaned));
        }
        if (primaryState.lease().isEmpty() && report.hasLease()) {
            commands.add(new NodeCommand.Release(report.node(), fencingToken()));
        }
    }
}
