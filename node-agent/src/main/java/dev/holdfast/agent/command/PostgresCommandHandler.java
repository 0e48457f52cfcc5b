package dev.holdfast.agent.command;

import dev.holdfast.agent.lease.PrimaryLease;
import dev.holdfast.agent.postgres.ActionResult;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.FencingToken;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/** Executes commands on the node's PostgreSQL server. */
public final class PostgresCommandHandler implements CommandHandler {

    private final PostgresEngine engine;
    private final PrimaryLease lease;
    private final InstantSource storeClock;

    public PostgresCommandHandler(PostgresEngine engine, PrimaryLease lease, InstantSource storeClock) {
        this.engine = engine;
        this.lease = lease;
        this.storeClock = storeClock;
    }

    @Override
    public boolean isSatisfied(AgentCommand command, AgentRecord record)
            throws PostgresException, InterruptedException {
        long epoch = command.fencingToken().epoch();
        return switch (command.action()) {
            case CommandAction.Create _, CommandAction.Promote _ ->
                record.hasEpoch(epoch, RoleAssignment::primarySince) && isRunningAs(PostgresRole.PRIMARY);
            case CommandAction.Restore(var job, var _, var _) ->
                engine.stagedRestore().isInstalled(job) && isRunningAs(PostgresRole.PRIMARY);
            case CommandAction.Detach _ ->
                !record.mayBePromoted()
                        && record.assignment()
                                .flatMap(RoleAssignment::detachedIn)
                                .isPresent()
                        && engine.isDetached();
            case CommandAction.Prepare(var quorum) -> record.countsAsPrepared() && engine.isPrepared(quorum);
            case CommandAction.Follow(var _, var address) -> !record.mayBePromoted() && engine.isFollowing(address);
            case CommandAction.Reinitialize(var _, var address, var since) ->
                isCloned(epoch, since) && engine.isFollowing(address);
            case CommandAction.Fence _ -> engine.queries().isFenced();
            case CommandAction.Resume _ ->
                record.assignment().isPresent()
                        && !record.mayBePromoted()
                        && isRunningAs(record.assignment().get().role())
                        && (!record.servesAsPrimary()
                                || engine.isConfiguredAsPrimary(
                                        record.assignment().get().synchronous()))
                        && !engine.queries().areClientsBlocked();
            case CommandAction.Synchronize(var quorum) -> record.servesAsPrimary() && engine.isQuorumInEffect(quorum);
            case CommandAction.Verify _ -> record.isDone(command) && engine.hasLedgerRow(command.fencingToken());
            case CommandAction.Configure(var parameters) -> engine.isConfigured(parameters);
            case CommandAction.DropSlots(var names) ->
                engine.localServer().observe().slots().stream().noneMatch(names::contains);
            case CommandAction.Restart(var id) ->
                engine.lastRestartId().filter(id::equals).isPresent()
                        && record.assignment().isPresent()
                        && isRunningAs(record.assignment().get().role())
                        && !engine.queries().areClientsBlocked();
            case CommandAction.Lease _, CommandAction.Release _ -> false;
        };
    }

    @Override
    public Result execute(AgentCommand command, AgentRecord record) throws PostgresException, InterruptedException {
        if (record.mayBePromoted() && cancelsPromotion(command.action())) {
            engine.cancelPromotion();
        }
        return switch (command.action()) {
            case CommandAction.Create(var parameters, var initdb) -> {
                if (record.assignment().isPresent() && !engine.queries().hasData()) {
                    throw new PostgresException("No database is created, because this node had a database. Mount its"
                            + " volume, or move the agent's state directory aside to start over");
                }
                yield primaryResult(engine.create(parameters, initdb));
            }
            case CommandAction.Restore(var job, var parameters, var quorum) ->
                primaryResult(engine.installRestore(job, storeClock.instant(), parameters, quorum));
            case CommandAction.Detach(var quorum) -> standbyResult(engine.detachStandby(quorum));
            case CommandAction.Prepare(var quorum) ->
                standbyResult(
                        engine.preparePromotion(quorum, record.upstreamAddress().orElseThrow()));
            case CommandAction.Promote(var quorum) -> {
                requireLease(record);
                yield primaryResult(engine.promote(quorum));
            }
            case CommandAction.Follow(var _, var address) ->
                standbyResult(engine.follow(address, command.fencingToken()));
            case CommandAction.Reinitialize(var _, var address, var since) ->
                standbyResult(reinitialize(command.fencingToken(), address, since));
            case CommandAction.Synchronize(var quorum) -> {
                requireLease(record);
                yield primaryResult(engine.applyQuorum(quorum));
            }
            case CommandAction.Verify _ -> primaryResult(engine.verifyWrite(command.fencingToken()));
            case CommandAction.Resume(var minimumPosition) -> resume(record, minimumPosition);
            case CommandAction.DropSlots(var names) -> primaryResult(engine.dropSlots(names));
            case CommandAction.Configure(var parameters) -> {
                ActionResult result = engine.applyParameters(parameters, record.upstreamAddress());
                yield new Result(result.detail(), result.retainedDirectory(), Optional.empty());
            }
            case CommandAction.Restart(var id) -> {
                engine.stopForRestart(id);
                yield resume(record, Optional.empty());
            }
            case CommandAction.Lease(var instance, var until) -> acquireLease(instance, until);
            // The executor releases the lease after it has persisted that none is required.
            case CommandAction.Release _ -> new Result("no lease is required", Optional.empty(), Optional.empty());
            case CommandAction.Fence(var mode) -> {
                ActionResult result = switch (mode) {
                    case FAST -> engine.stepDown(record.leasedIn().map(_ -> lease.remainingTime()));
                    case IMMEDIATE -> engine.fence(false);
                };
                yield new Result(result.detail(), result.retainedDirectory(), Optional.empty());
            }
        };
    }

    @Override
    public void fence() throws PostgresException, InterruptedException {
        engine.fence(true);
    }

    @Override
    public void releaseLease() {
        try {
            lease.release();
        } catch (IOException e) {
            engine.problems().recordFailure("delete the unneeded lease", String.valueOf(e.getMessage()));
        }
    }

    private static boolean cancelsPromotion(CommandAction action) {
        return switch (action) {
            case CommandAction.Detach _,
                    CommandAction.Prepare _,
                    CommandAction.Follow _,
                    CommandAction.Reinitialize _ -> true;
            case CommandAction.Create _,
                    CommandAction.Restore _,
                    CommandAction.Promote _,
                    CommandAction.Synchronize _,
                    CommandAction.Verify _,
                    CommandAction.Resume _,
                    CommandAction.Restart _,
                    CommandAction.Configure _,
                    CommandAction.DropSlots _,
                    CommandAction.Lease _,
                    CommandAction.Release _,
                    CommandAction.Fence _ -> false;
        };
    }

    private ActionResult reinitialize(FencingToken token, Endpoint address, Optional<FencingToken> since)
            throws PostgresException, InterruptedException {
        return isCloned(token.epoch(), since) ? engine.follow(address, token) : engine.reinitialize(address, token);
    }

    /** Returns whether the data was cloned in this epoch and not before the request, so no new clone is needed. */
    private boolean isCloned(long epoch, Optional<FencingToken> since) throws PostgresException {
        return engine.localServer()
                .clonedBy()
                .filter(by -> by.epoch() == epoch)
                .filter(by -> since.filter(requestedAt -> by.compareTo(requestedAt) < 0)
                        .isEmpty())
                .isPresent();
    }

    /** Starts the server. Its data determines the role if none is assigned or a promotion's outcome is unknown. */
    private Result resume(AgentRecord record, Optional<WalPosition> minimumPosition)
            throws PostgresException, InterruptedException {
        boolean roleFromDataDirectory = record.assignment().isEmpty() || record.mayBePromoted();
        boolean primary = roleFromDataDirectory ? engine.queries().hasPrimaryData() : record.servesAsPrimary();
        if (primary) {
            requireLease(record);
        }
        return primary
                ? primaryResult(engine.resumePrimary(record.syncQuorum(), minimumPosition))
                : standbyResult(engine.resumeStandby(record.upstreamAddress()));
    }

    private void requireLease(AgentRecord record) throws PostgresException {
        if (record.leasedIn().isPresent() && !lease.isValid()) {
            throw new PostgresException("Cannot run as the primary without a valid lease");
        }
    }

    private Result acquireLease(String instance, Duration until) throws PostgresException {
        try {
            lease.acquire(instance, until);
            return new Result("lease valid until agent uptime " + until, Optional.empty(), Optional.empty());
        } catch (IOException e) {
            throw new PostgresException("Cannot acquire the lease: " + e.getMessage(), e);
        }
    }

    private boolean isRunningAs(PostgresRole role) throws PostgresException {
        return engine.localServer().isRunning()
                && engine.localServer().observe().role() == role;
    }

    /** Also ends the mark of a new database: from now on, the data may be used and then become stale. */
    private Result primaryResult(ActionResult result) throws PostgresException {
        engine.localServer().dataDirectory().markNew(false);
        return new Result(result.detail(), result.retainedDirectory(), Optional.of(PostgresRole.PRIMARY));
    }

    private static Result standbyResult(ActionResult result) {
        return new Result(result.detail(), result.retainedDirectory(), Optional.of(PostgresRole.STANDBY));
    }
}
