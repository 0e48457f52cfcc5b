package dev.holdfast.failover.agent;

import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeCommand.ShutdownMode;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Converts commands and reports between the agent API types and the decider's types. */
final class AgentApiMapper {

    private static final WalPosition UNKNOWN_POSITION = new WalPosition(0, Lsn.ZERO);

    private AgentApiMapper() {}

    static NodeObservation toReport(AgentReport source, NodeObservation.Freshness freshness) {
        return new NodeObservation(
                source.node(),
                source.acceptedToken(),
                toPostgresState(source),
                source.role().filter(PostgresRole.PRIMARY::equals).isPresent()
                        ? ServerRole.PRIMARY
                        : ServerRole.STANDBY,
                source.promotable(),
                new NodeObservation.WalEnd(
                        source.stoppedCleanly() && source.position().isPresent(),
                        source.position().orElse(UNKNOWN_POSITION),
                        source.forkedAt().orElse(Lsn.ZERO),
                        source.replayed()),
                source.upstream(),
                source.sender()
                        .map(sender ->
                                new NodeObservation.Sender(sender.effective(), sender.since(), sender.flushed())),
                new NodeObservation.Clock(source.instance(), source.uptime()),
                source.exposure(),
                new NodeObservation.MaintenanceState(
                        source.clonedBy(), source.lastRestartId(), source.parameters(), Set.copyOf(source.slots())),
                freshness);
    }

    private static ServerState toPostgresState(AgentReport source) {
        return switch (source.state()) {
            case ABSENT -> ServerState.ABSENT;
            case STOPPED -> ServerState.STOPPED;
            case STARTING -> ServerState.STARTING;
            case FENCED -> ServerState.FENCED;
            case CRASHED -> ServerState.CRASHED;
            // The server replicates whether or not it admits clients.
            case RUNNING, CLOSED -> source.position().isPresent() ? ServerState.RUNNING : ServerState.UP;
        };
    }

    /** Returns the API action for a command, or empty if its upstream node is no longer declared. */
    static Optional<CommandAction> toAction(NodeCommand command, Function<NodeId, Optional<Endpoint>> addresses) {
        return switch (command) {
            case NodeCommand.Create create ->
                Optional.of(new CommandAction.Create(create.parameters(), create.initdb()));
            case NodeCommand.Detach detach -> Optional.of(new CommandAction.Detach(detach.syncQuorum()));
            case NodeCommand.Prepare prepare -> Optional.of(new CommandAction.Prepare(prepare.syncQuorum()));
            case NodeCommand.Promote promote -> Optional.of(new CommandAction.Promote(promote.syncQuorum()));
            case NodeCommand.Follow follow ->
                addresses.apply(follow.upstream()).map(address -> new CommandAction.Follow(follow.upstream(), address));
            case NodeCommand.Reinitialize reinitialize ->
                addresses
                        .apply(reinitialize.upstream())
                        .map(address ->
                                new CommandAction.Reinitialize(reinitialize.upstream(), address, reinitialize.since()));
            case NodeCommand.DropSlots drop -> Optional.of(new CommandAction.DropSlots(drop.names()));
            case NodeCommand.Configure configure -> Optional.of(new CommandAction.Configure(configure.parameters()));
            case NodeCommand.Restart restart -> Optional.of(new CommandAction.Restart(restart.id()));
            case NodeCommand.Fence fence -> Optional.of(new CommandAction.Fence(toFenceMode(fence.mode())));
            case NodeCommand.Resume resume -> Optional.of(new CommandAction.Resume(resume.minimumPosition()));
            case NodeCommand.Synchronize synchronize ->
                Optional.of(new CommandAction.Synchronize(synchronize.syncQuorum()));
            case NodeCommand.PausePoolers _ -> throw new IllegalArgumentException("Not an agent command: " + command);
            case NodeCommand.Verify _ -> Optional.of(new CommandAction.Verify());
            case NodeCommand.Lease lease -> Optional.of(new CommandAction.Lease(lease.instance(), lease.until()));
            case NodeCommand.Release _ -> Optional.of(new CommandAction.Release());
        };
    }

    private static CommandAction.FenceMode toFenceMode(ShutdownMode mode) {
        return switch (mode) {
            case FAST -> CommandAction.FenceMode.FAST;
            case IMMEDIATE -> CommandAction.FenceMode.IMMEDIATE;
        };
    }
}
