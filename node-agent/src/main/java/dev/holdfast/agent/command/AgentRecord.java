package dev.holdfast.agent.command;

import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Identity;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.SyncQuorum;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;
import java.util.function.Function;

/**
 * The agent's durable state, which survives a crash.
 *
 * @param accepted the highest fencing token of all commands, including those that the node's state did not allow
 * @param assignment empty until a command gives the node a role
 * @param fenced why the server must not run, and since which epoch; empty if it may run
 * @param leasedIn the epoch since which the server needs a lease to run as the primary; empty if it needs none
 * @param last the last accepted command and its progress; empty before the first
 */
@RecordBuilder
public record AgentRecord(
        ClusterId cluster,
        NodeId node,
        FencingToken accepted,
        Optional<RoleAssignment> assignment,
        Optional<Fenced> fenced,
        Optional<Long> leasedIn,
        Optional<LastCommand> last)
        implements AgentRecordBuilder.With {

    /** Lower than every issued token. */
    static final FencingToken INITIAL_TOKEN = new FencingToken(0, 0);

    /** The reason why a server must remain stopped. */
    public record Fenced(@Identity long epoch, String reason) {

        /** The reason that is recorded after the server has been killed for lack of a valid lease. */
        public static final String LEASE_EXPIRED = "the primary lease expired";
    }

    /** An accepted command and its progress. */
    public record LastCommand(@Identity AgentCommand command, CommandResponse response) {}

    public static AgentRecord empty(ClusterId cluster, NodeId node) {
        return new AgentRecord(
                cluster, node, INITIAL_TOKEN, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    boolean isDone(AgentCommand command) {
        return last.filter(lastCommand -> lastCommand.command().equals(command))
                .filter(lastCommand -> lastCommand.response().outcome() == CommandOutcome.DONE)
                .isPresent();
    }

    /** Returns a copy with this last command in progress. A repeat that was done stays done, and is rechecked. */
    AgentRecord withAccepted(AgentCommand command, Optional<RoleAssignment> newAssignment, Optional<Fenced> newFenced) {
        Optional<LastCommand> lastCommand = isDone(command)
                ? last
                : Optional.of(new LastCommand(
                        command, CommandResponse.of(command, CommandOutcome.IN_PROGRESS, "in progress")));
        return new AgentRecord(cluster, node, command.fencingToken(), newAssignment, newFenced, leasedIn, lastCommand);
    }

    /** Returns a copy with the fencing token of a command that repeats the running one. */
    AgentRecord withFencingTokenOf(AgentCommand command) {
        return isLast(command) ? this : withAccepted(command, assignment, fenced);
    }

    /** Returns a copy with the fencing token of a command that is not executed. */
    AgentRecord withDeclined(AgentCommand command, Optional<CommandResponse> response) {
        return with().accepted(command.fencingToken())
                .last(response.map(declined -> new LastCommand(command, declined))
                        .or(() -> last))
                .build();
    }

    /** Returns a copy with the response to the last command. A response to an earlier command is ignored. */
    AgentRecord withResponse(AgentCommand command, CommandResponse response) {
        return isLast(command) ? withLast(Optional.of(new LastCommand(command, response))) : this;
    }

    boolean isLast(AgentCommand command) {
        return last.filter(lastCommand -> lastCommand.command().equals(command)).isPresent();
    }

    AgentRecord withAssignment(RoleAssignment newAssignment) {
        return withAssignment(Optional.of(newAssignment));
    }

    AgentRecord withFence(String reason) {
        return withFenced(Optional.of(new Fenced(accepted.epoch(), reason)));
    }

    /** Returns the address of a standby's upstream, or empty if it has none. */
    public Optional<Endpoint> upstreamAddress() {
        return assignment.flatMap(RoleAssignment::upstream).map(RoleAssignment.Upstream::address);
    }

    /** Returns the quorum of the assignment, or empty if no command has set one. */
    public Optional<SyncQuorum> syncQuorum() {
        return assignment.flatMap(RoleAssignment::synchronous);
    }

    /** Returns whether the server needs a valid lease to run as the primary. */
    public boolean needsLease() {
        return leasedIn.isPresent() && (servesAsPrimary() || mayBePromoted());
    }

    /** Returns whether a promotion may have completed unobserved, and the lease has not stopped the server since. */
    boolean mayRunPromoted() {
        return mayBePromoted() && !fenced.map(Fenced::reason).equals(Optional.of(Fenced.LEASE_EXPIRED));
    }

    /** Returns whether the given field of the assignment equals the epoch. */
    boolean hasEpoch(long epoch, Function<RoleAssignment, Optional<Long>> field) {
        return assignment.flatMap(field).filter(in -> in == epoch).isPresent();
    }

    public boolean servesAsPrimary() {
        return assignment.filter(RoleAssignment::servesAsPrimary).isPresent();
    }

    /**
     * Checks that a request is addressed to this node.
     *
     * @throws ProblemException with {@code wrong-node} if it is not
     */
    public void requireNode(ClusterId requestedCluster, NodeId requestedNode) {
        if (!requestedCluster.equals(cluster) || !requestedNode.equals(node)) {
            throw new ProblemException(
                    ProblemCode.WRONG_NODE,
                    "The request is for node " + requestedNode + " of cluster " + requestedCluster
                            + ". This is the agent of node " + node + " of cluster " + cluster + ".");
        }
    }

    public boolean mayBePromoted() {
        return assignment.filter(RoleAssignment::mayBePromoted).isPresent();
    }

    /** Returns whether the node was prepared in the accepted epoch, and no promotion was requested since. */
    public boolean countsAsPrepared() {
        return !mayBePromoted() && hasEpoch(accepted.epoch(), RoleAssignment::preparedIn);
    }

    /** Returns whether detachment was verified in the accepted epoch, and no promotion was requested since. */
    public boolean countsAsDetached() {
        return !mayBePromoted() && hasEpoch(accepted.epoch(), RoleAssignment::detachedIn);
    }
}
