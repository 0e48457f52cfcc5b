package dev.holdfast.agent.command;

import dev.holdfast.agent.command.AgentRecord.Fenced;
import dev.holdfast.agent.command.RoleAssignment.Upstream;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandAction.Configure;
import dev.holdfast.api.agent.CommandAction.Create;
import dev.holdfast.api.agent.CommandAction.Detach;
import dev.holdfast.api.agent.CommandAction.DropSlots;
import dev.holdfast.api.agent.CommandAction.Fence;
import dev.holdfast.api.agent.CommandAction.Follow;
import dev.holdfast.api.agent.CommandAction.Lease;
import dev.holdfast.api.agent.CommandAction.Prepare;
import dev.holdfast.api.agent.CommandAction.Promote;
import dev.holdfast.api.agent.CommandAction.Reinitialize;
import dev.holdfast.api.agent.CommandAction.Release;
import dev.holdfast.api.agent.CommandAction.Restart;
import dev.holdfast.api.agent.CommandAction.Restore;
import dev.holdfast.api.agent.CommandAction.Resume;
import dev.holdfast.api.agent.CommandAction.Synchronize;
import dev.holdfast.api.agent.CommandAction.Verify;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.SyncQuorum;
import java.util.Optional;

/** Decides which commands are executed, and how they change the agent record. */
final class CommandDecider {

    private CommandDecider() {}

    /** Decides how to handle a command, given the one that is {@code running}, if any. */
    static CommandDecision decide(AgentRecord record, Optional<AgentCommand> running, AgentCommand command) {
        if (!command.cluster().equals(record.cluster()) || !command.node().equals(record.node())) {
            return new CommandDecision.Rejected(
                    ProblemCode.WRONG_NODE,
                    "The command is for node " + command.node() + " of cluster " + command.cluster()
                            + ". This is the agent of node " + record.node() + " of cluster " + record.cluster() + ".");
        }
        if (command.fencingToken().compareTo(record.accepted()) < 0) {
            return new CommandDecision.Rejected(
                    ProblemCode.STALE_COMMAND,
                    "The command is stale: its fencing token is step "
                            + command.fencingToken().step() + " of epoch "
                            + command.fencingToken().epoch() + ", but this node has accepted step "
                            + record.accepted().step() + " of epoch "
                            + record.accepted().epoch() + ".");
        }
        if (running.filter(current -> isRepeatOf(command, current)).isPresent()) {
            return new CommandDecision.Joined(record.withFencingTokenOf(command));
        }
        Optional<String> reason = findUnmetPrecondition(record, command);
        if (reason.isPresent()) {
            // The running command continues, because it is still valid.
            CommandResponse response = CommandResponse.of(command, CommandOutcome.FAILED, reason.get());
            return new CommandDecision.Declined(
                    record.withDeclined(command, running.isPresent() ? Optional.empty() : Optional.of(response)),
                    reason.get());
        }
        if (command.action() instanceof Lease) {
            return new CommandDecision.Immediate(record.withDeclined(command, Optional.empty())
                    .withLeasedIn(record.leasedIn()
                            .or(() -> Optional.of(command.fencingToken().epoch()))));
        }
        if (command.action() instanceof Release) {
            return new CommandDecision.Immediate(
                    record.withDeclined(command, Optional.empty()).withLeasedIn(Optional.empty()));
        }
        if (running.filter(current -> !supersedes(command, current)).isPresent()) {
            return new CommandDecision.Rejected(
                    ProblemCode.COMMAND_IN_PROGRESS,
                    "Another command of the same epoch (step "
                            + running.get().fencingToken().step() + ") is in progress. Retry when it has finished.");
        }
        return new CommandDecision.Accepted(recordBeforeExecution(record, command));
    }

    /**
     * Returns whether a command repeats the running one, possibly with a higher step. In another epoch the upstream may
     * be in a different state, so the same action starts again. A verification writes its fencing token to the row, so
     * it is a repeat only with the same token.
     */
    private static boolean isRepeatOf(AgentCommand command, AgentCommand current) {
        return command.action().equals(current.action())
                && command.fencingToken().epoch() == current.fencingToken().epoch()
                && (command.fencingToken().equals(current.fencingToken()) || !(command.action() instanceof Verify));
    }

    private static boolean supersedes(AgentCommand command, AgentCommand current) {
        if (command.fencingToken().epoch() > current.fencingToken().epoch()) {
            return true;
        }
        return switch (command.action()) {
            case Fence _ -> true;
            case Detach _, Promote _, Follow _, Reinitialize _ ->
                command.fencingToken().step() > current.fencingToken().step() && !(current.action() instanceof Fence);
            // A command that waits for unavailable standbys may need a different quorum.
            case Synchronize _ ->
                switch (current.action()) {
                    case Resume _, Synchronize _, Verify _, Restart _, Configure _, DropSlots _ -> true;
                    case Create _,
                            Restore _,
                            Detach _,
                            Prepare _,
                            Promote _,
                            Follow _,
                            Fence _,
                            Reinitialize _,
                            Lease _,
                            Release _ -> false;
                };
            case Create _,
                    Restore _,
                    Prepare _,
                    Resume _,
                    Verify _,
                    Restart _,
                    Configure _,
                    DropSlots _,
                    Lease _,
                    Release _ -> false;
        };
    }

    private static Optional<String> findUnmetPrecondition(AgentRecord record, AgentCommand command) {
        long epoch = command.fencingToken().epoch();
        Optional<Fenced> fenced = record.fenced().filter(fence -> fence.epoch() == epoch);
        return switch (command.action()) {
            case Create _ ->
                record.assignment().isPresent() && !record.hasEpoch(epoch, RoleAssignment::primarySince)
                        ? Optional.of("The node already has a role.")
                        : Optional.empty();
            case Detach _ ->
                record.servesAsPrimary()
                        ? Optional.of("The node is a primary; only a standby can be detached.")
                        : Optional.empty();
            case Prepare _ ->
                record.assignment().flatMap(RoleAssignment::upstream).isEmpty()
                        ? Optional.of("The node is not a standby with an upstream.")
                        : declineIfFenced(record.fenced());
            case Promote _ ->
                record.hasEpoch(epoch, RoleAssignment::promotableEpoch)
                                || record.hasEpoch(epoch, RoleAssignment::primarySince)
                        ? declineIfFenced(fenced)
                        : Optional.of(
                                "The node is not a standby that was detached or prepared in epoch " + epoch + ".");
            case Synchronize _, Verify _, DropSlots _ ->
                record.assignment().isPresent() && !record.servesAsPrimary() && !record.mayBePromoted()
                        ? Optional.of("The node is a standby; this command applies only to a primary.")
                        : declineIfFenced(record.fenced());
            case Follow(var upstream, var _) -> declineIfSelf(record, upstream);
            case Reinitialize(var upstream, var _, var _) -> declineIfSelf(record, upstream);
            case Restart _, Configure _ ->
                record.assignment().isEmpty()
                        ? Optional.of("The node has no role yet.")
                        : declineIfFenced(record.fenced());
            case Lease _ ->
                record.servesAsPrimary() || record.mayBePromoted() || record.hasEpoch(epoch, RoleAssignment::detachedIn)
                        ? Optional.empty()
                        : Optional.of("The node is neither a primary nor a standby that was detached in epoch " + epoch
                                + ".");
            case Release _ ->
                record.servesAsPrimary() ? Optional.empty() : Optional.of("The node is a standby and holds no lease.");
            case Fence _, Resume _, Restore _ -> Optional.empty();
        };
    }

    private static Optional<String> declineIfFenced(Optional<Fenced> fenced) {
        return fenced.map(fence -> "The node is fenced in epoch " + fence.epoch() + ": " + fence.reason() + ".");
    }

    private static AgentRecord withPrimaryRole(AgentRecord record, SyncQuorum quorum, long epoch) {
        return record.hasEpoch(epoch, RoleAssignment::primarySince)
                ? record
                : record.withAssignment(RoleAssignment.primary(Optional.of(quorum), epoch));
    }

    private static Optional<String> declineIfSelf(AgentRecord record, NodeId upstream) {
        return upstream.equals(record.node()) ? Optional.of("A node cannot be its own upstream.") : Optional.empty();
    }

    /**
     * Returns the record to persist before execution. A command removes a role immediately, but assigns the primary
     * role only after it has completed, so that an agent that is killed midway never starts a primary on its own. A
     * requested promotion is also recorded, because it may complete unobserved.
     */
    private static AgentRecord recordBeforeExecution(AgentRecord record, AgentCommand command) {
        Optional<RoleAssignment> role = record.assignment();
        Optional<SyncQuorum> promotion =
                role.filter(RoleAssignment::mayBePromoted).flatMap(RoleAssignment::synchronous);
        Optional<Fenced> notFenced = Optional.empty();
        return switch (command.action()) {
            case Create _,
                    Prepare _,
                    Synchronize _,
                    Resume _,
                    Verify _,
                    Restart _,
                    Configure _,
                    DropSlots _,
                    Lease _,
                    Release _ -> record.withAccepted(command, role, notFenced);
            // Without a role, the agent neither starts the old data nor the new.
            case Restore _ ->
                record.hasEpoch(command.fencingToken().epoch(), RoleAssignment::primarySince)
                        ? record.withAccepted(command, role, notFenced)
                        : record.withAccepted(command, Optional.empty(), notFenced)
                                .withLeasedIn(Optional.empty());
            case Promote(var quorum) ->
                record.withAccepted(
                        command,
                        record.servesAsPrimary() ? role : role.map(standby -> standby.withPendingPromotion(quorum)),
                        notFenced);
            // Detach does not stop a server that turns out to be promoted, and the controller relies on its lease.
            case Detach _ ->
                record.withAccepted(
                                command,
                                Optional.of(RoleAssignment.standby(
                                        Optional.empty(), role.flatMap(RoleAssignment::detachedIn), promotion)),
                                notFenced)
                        .withLeasedIn(record.mayRunPromoted() ? record.leasedIn() : Optional.empty());
            case Follow(var node, var address) ->
                record.withAccepted(command, standbyOf(new Upstream(node, address), promotion), notFenced)
                        .withLeasedIn(Optional.empty());
            case Reinitialize(var node, var address, var _) ->
                record.withAccepted(command, standbyOf(new Upstream(node, address), promotion), notFenced)
                        .withLeasedIn(Optional.empty());
            case Fence _ ->
                record.withAccepted(
                        command,
                        role,
                        Optional.of(new Fenced(command.fencingToken().epoch(), "requested by the control plane")));
        };
    }

    private static Optional<RoleAssignment> standbyOf(Upstream upstream, Optional<SyncQuorum> promotion) {
        return Optional.of(RoleAssignment.standby(Optional.of(upstream), Optional.empty(), promotion));
    }

    /** Returns the record after the command has completed. */
    static AgentRecord recordAfterExecution(
            AgentRecord record, AgentCommand command, Optional<PostgresRole> runningRole) {
        long epoch = command.fencingToken().epoch();
        Optional<RoleAssignment> role = record.assignment();
        return switch (command.action()) {
            case Create _ -> withPrimaryRole(record, SyncQuorum.NONE, epoch);
            case Restore restore -> withPrimaryRole(record, restore.synchronous(), epoch);
            case Promote(var quorum) -> withPrimaryRole(record, quorum, epoch);
            case Synchronize(var quorum) ->
                record.withAssignment(RoleAssignment.primary(
                        Optional.of(quorum),
                        role.flatMap(RoleAssignment::primarySince).orElse(epoch)));
            // The lease of a canceled promotion ends. Any other was acquired during the command, and remains.
            case Detach _ ->
                record.withAssignment(RoleAssignment.standby(Optional.empty(), Optional.of(epoch), Optional.empty()))
                        .withLeasedIn(record.mayBePromoted() ? Optional.empty() : record.leasedIn());
            case Prepare _ ->
                role.map(standby -> record.withAssignment(standby.preparedIn(epoch)))
                        .orElse(record);
            case Follow _, Reinitialize _ ->
                record.withAssignment(RoleAssignment.standby(
                        role.flatMap(RoleAssignment::upstream), Optional.empty(), Optional.empty()));
            // The server may turn out to be a primary, by its data directory or by a promotion that completed
            // unobserved.
            case Resume _, Verify _ ->
                runningRole.filter(PostgresRole.PRIMARY::equals).isPresent() && !record.servesAsPrimary()
                        ? record.withAssignment(RoleAssignment.primary(
                                role.flatMap(RoleAssignment::synchronous),
                                role.flatMap(RoleAssignment::promotableEpoch).orElse(epoch)))
                        : record;
            case Fence _, Restart _, Configure _, DropSlots _, Lease _, Release _ -> record;
        };
    }

    /**
     * Returns whether an agent that was killed during the action resumes it. Only actions that cannot create a primary
     * are resumed. For the others, the control plane must repeat the command, because it may have abandoned it.
     */
    static boolean isResumedAfterRestart(CommandAction action) {
        return switch (action) {
            case Detach _, Follow _, Reinitialize _, Fence _ -> true;
            case Create _,
                    Restore _,
                    Prepare _,
                    Promote _,
                    Resume _,
                    Synchronize _,
                    Verify _,
                    Restart _,
                    Configure _,
                    DropSlots _,
                    Lease _,
                    Release _ -> false;
        };
    }
}
