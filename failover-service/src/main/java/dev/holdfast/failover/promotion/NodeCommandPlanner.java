package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.model.AgentReport;
import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.SlotName;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.PrimaryState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Derives the commands to send to the nodes from a stored record. */
record NodeCommandPlanner(FailoverConditions failoverConditions) {

    List<NodeCommand> planCommands() {
        List<NodeCommand> commands = new ArrayList<>();
        if (failoverConditions.staleRecordRejection().isPresent()) {
            return commands;
        }
        switch (failoverConditions.record().phase()) {
            case FENCING -> addFencingCommands(commands);
            case PROMOTING -> addPromotionCommands(commands);
            case VERIFYING -> {
                addSteadyStateCommands(commands);
                // The test write could block on the very settings that are being changed.
                if (commands.stream().noneMatch(NodeCommand.Synchronize.class::isInstance)) {
                    commands.add(new NodeCommand.Verify(failoverConditions.primary(), fencingToken()));
                }
            }
            case STEADY, SUSPECTED, BLOCKED, REPOINTING, RECOVERING -> {
                if (failoverConditions.primaryState().confirmed()) {
                    addSteadyStateCommands(commands);
                } else {
                    resumeUnconfirmedPrimary(commands);
                }
            }
        }
        return commands;
    }

    private FencingToken fencingToken() {
        return failoverConditions.record().fencingToken();
    }

    private void addFencingCommands(List<NodeCommand> commands) {
        if (failoverConditions.isSwitchover()) {
            commands.addAll(new SwitchoverPreparation(failoverConditions).commands());
            return;
        }
        if (failoverConditions.usesFenceHook()) {
            commands.add(new NodeCommand.Fence(
                    failoverConditions.primary(), fencingToken(), NodeCommand.ShutdownMode.IMMEDIATE));
            return;
        }
        boolean waitsForLease = failoverConditions.reliesOnLease() && !failoverConditions.isOldPrimaryUnableToCommit();
        if (waitsForLease) {
            // Fencing a stopped primary prevents it from starting, so there is no need to wait for its lease.
            failoverConditions
                    .freshReport(failoverConditions.primary())
                    .filter(report -> report.isDown() || failoverConditions.isPrimaryStuck())
                    .ifPresent(report -> commands.add(
                            new NodeCommand.Fence(report.node(), fencingToken(), NodeCommand.ShutdownMode.IMMEDIATE)));
        }
        // Standbys keep streaming until the lease expires, because any WAL that they receive is not lost.
        Set<NodeId> toDetach = new HashSet<>(waitsForLease ? Set.of() : failoverConditions.standbysToDetach());
        if (!failoverConditions.primaryState().confirmed()) {
            toDetach.add(failoverConditions.primary());
        }
        for (Member member : failoverConditions.snapshot().members()) {
            NodeId node = member.id();
            boolean isStalePrimary = !node.equals(failoverConditions.primary())
                    && failoverConditions
                            .latestReport(node)
                            .filter(AgentReport::isPrimary)
                            .isPresent();
            if (isStalePrimary) {
                commands.add(new NodeCommand.Fence(node, fencingToken(), NodeCommand.ShutdownMode.IMMEDIATE));
            } else if (toDetach.contains(node)) {
                new StandbyCatchUp(failoverConditions)
                        .detachOrFollowCommand(node)
                        .ifPresent(commands::add);
            }
        }
    }

    /**
     * The old primary can no longer acknowledge writes; stopping it ends the sessions that are blocked on it. The other
     * standbys are repointed to the candidate in advance, but only if no earlier primary can have used the timeline ID
     * that it will create. Nodes of a webhook cluster are repointed only after the promotion.
     */
    private void addPromotionCommands(List<NodeCommand> commands) {
        Optional<AgentReport> candidate = failoverConditions.freshReport(failoverConditions.primary());
        candidate.ifPresent(report -> renewLeaseIfDue(commands, report));
        if (failoverConditions.primaryState().lease().isEmpty()
                || candidate.filter(this::hasValidLease).isPresent()) {
            commands.add(new NodeCommand.Promote(
                    failoverConditions.primary(),
                    fencingToken(),
                    failoverConditions.primaryState().desired()));
        }
        for (NodeId node : failoverConditions.otherNodes()) {
            boolean mayBePrimary = failoverConditions
                            .record()
                            .activeFailover()
                            .filter(failover -> failover.formerPrimary().equals(node))
                            .isPresent()
                    || failoverConditions
                            .latestReport(node)
                            .filter(AgentReport::isPrimary)
                            .isPresent();
            if (mayBePrimary) {
                if (!failoverConditions.isFenced(node)) {
                    commands.add(new NodeCommand.Fence(node, fencingToken(), NodeCommand.ShutdownMode.IMMEDIATE));
                }
            } else if (!failoverConditions.usesFenceHook()
                    && failoverConditions.primaryState().opensNewTimeline()
                    && failoverConditions.freshReport(node).isPresent()
                    && !failoverConditions.isFollowingPrimary(node)
                    && !failoverConditions.record().pendingReinit().contains(node)) {
                commands.add(new NodeCommand.Follow(node, fencingToken(), failoverConditions.primary()));
            }
        }
    }

    /**
     * Handles a designated node that was promoted without being observed. It is the only possible primary and must
     * accept the current epoch. Its lease is renewed until it is found healthy.
     */
    private void resumeUnconfirmedPrimary(List<NodeCommand> commands) {
        failoverConditions
                .freshReport(failoverConditions.primary())
                .filter(report -> report.role() == AgentReport.Role.PRIMARY)
                .ifPresent(report -> {
                    if (report.isDown() || !failoverConditions.isInCurrentEpoch(report)) {
                        addResumeCommand(commands, report);
                    } else {
                        renewLeaseIfDue(commands, report);
                    }
                });
    }

    private void addResumeCommand(List<NodeCommand> commands, AgentReport report) {
        if (report.isPrimary() && !failoverConditions.isInCurrentEpoch(report)) {
            // This comes first, because the agent may be about to stop the server for a command of the previous epoch.
            commands.add(new NodeCommand.Resume(report.node(), fencingToken()));
            return;
        }
        renewLeaseIfDue(commands, report);
        RollbackCheck rollback = new RollbackCheck(failoverConditions);
        if ((failoverConditions.primaryState().lease().isEmpty() || hasValidLease(report)) && !rollback.mustWait()) {
            commands.add(new NodeCommand.Resume(report.node(), fencingToken(), rollback.minimumPosition()));
        }
    }

    /** Renews the lease after a quarter of its duration, so that several renewals can be lost. */
    private void renewLeaseIfDue(List<NodeCommand> commands, AgentReport report) {
        failoverConditions.primaryState().lease().ifPresent(lease -> {
            Duration declared = failoverConditions.policy().timing().lease();
            Duration granted = declared.compareTo(lease.maxDuration()) < 0 ? declared : lease.maxDuration();
            boolean due = report.exposure()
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

    private boolean hasValidLease(AgentReport report) {
        return failoverConditions.isInCurrentEpoch(report)
                && report.exposure()
                        .leaseRemaining()
                        .filter(Duration::isPositive)
                        .isPresent();
    }

    private void addSteadyStateCommands(List<NodeCommand> commands) {
        Optional<AgentReport> primary = failoverConditions.freshReport(failoverConditions.primary());
        primary.ifPresent(report -> addPrimaryCommands(commands, report));
        new ParameterRollout(failoverConditions).nextCommand().ifPresent(commands::add);
        for (NodeId node : failoverConditions.otherNodes()) {
            if (failoverConditions.freshReport(node).isEmpty()) {
                continue;
            }
            Optional<MaintenanceTasks.Restart> restart =
                    failoverConditions.record().maintenanceTasks().pendingRestart(node);
            if (failoverConditions.record().pendingReinit().contains(node)) {
                if (NodeMaintenancePlanner.canReinitializeNow(failoverConditions, node)) {
                    commands.add(new NodeCommand.Reinitialize(
                            node,
                            fencingToken(),
                            failoverConditions.primary(),
                            NodeMaintenancePlanner.minimumCloneToken(failoverConditions.record(), node)));
                }
            } else if (restart.isPresent()) {
                // A restarting standby gets no follow command, because that would cancel the restart.
                commands.add(new NodeCommand.Restart(
                        node, fencingToken(), restart.get().id()));
            } else if (!failoverConditions.isFollowingPrimary(node)) {
                commands.add(new NodeCommand.Follow(node, fencingToken(), failoverConditions.primary()));
            }
        }
    }

    /** Returns the slots of nodes that have left the cluster and the quorum. They retain WAL needlessly. */
    private Set<String> orphanedSlots(AgentReport primary) {
        Set<NodeId> retained = new HashSet<>(failoverConditions.otherNodes());
        retained.addAll(failoverConditions.primaryState().guaranteed().standbys());
        retained.addAll(failoverConditions.primaryState().desired().standbys());
        Set<String> orphaned = new HashSet<>(primary.maintenance().slots());
        retained.forEach(node -> orphaned.remove(SlotName.of(node)));
        return orphaned;
    }

    private void addPrimaryCommands(List<NodeCommand> commands, AgentReport report) {
        boolean inOlderEpoch = report.acceptedToken().epoch() < fencingToken().epoch();
        // The server was restarted externally while marked as a standby. Nothing else would make it a primary again.
        boolean demoted = report.role() == AgentReport.Role.STANDBY;
        // An agent restarts only once per command, so a server that has exited since then must be resumed instead.
        Optional<MaintenanceTasks.Restart> restart = failoverConditions
                .record()
                .maintenanceTasks()
                .pendingRestart(report.node())
                .filter(requested -> failoverConditions.isPrimaryBeingRestarted());
        if (restart.isPresent()) {
            renewLeaseIfDue(commands, report);
            commands.add(new NodeCommand.Restart(
                    report.node(), fencingToken(), restart.get().id()));
        } else if (report.isDown() || inOlderEpoch || demoted) {
            addResumeCommand(commands, report);
        } else {
            renewLeaseIfDue(commands, report);
        }
        PrimaryState primaryState = failoverConditions.primaryState();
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
        if (failoverConditions.record().phase() == FailoverPhase.STEADY && report.isPrimary() && !orphaned.isEmpty()) {
            commands.add(new NodeCommand.DropSlots(report.node(), fencingToken(), orphaned));
        }
        if (primaryState.lease().isEmpty() && report.hasLease()) {
            commands.add(new NodeCommand.Release(report.node(), fencingToken()));
        }
    }
}
