package dev.holdfast.agent.order;

import dev.holdfast.agent.lease.PrimaryLease;
import dev.holdfast.agent.postgres.Observation;
import dev.holdfast.agent.postgres.PostgresEngine;
import dev.holdfast.agent.postgres.PostgresEngine.Done;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.api.agent.AgentOrder;
import dev.holdfast.api.agent.OrderAction;
import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.Position;
import dev.holdfast.model.topology.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Carries orders out on the node's server. */
public final class PostgresWork implements OrderWork {

    private final PostgresEngine engine;
    private final PrimaryLease lease;

    public PostgresWork(PostgresEngine engine, PrimaryLease lease) {
        this.engine = engine;
        this.lease = lease;
    }

    @Override
    public boolean holds(AgentOrder order, AgentRecord record) throws PostgresException {
        long epoch = order.number().epoch();
        return switch (order.action()) {
            case OrderAction.Create _, OrderAction.Promote _ ->
                record.isOf(epoch, Assignment::primarySince) && runsAs(PostgresRole.PRIMARY);
            case OrderAction.Detach _ ->
                !record.mayBePromoted()
                        && record.assignment().flatMap(Assignment::detachedIn).isPresent()
                        && engine.isDetached();
            case OrderAction.Prepare(var synchronous) -> record.countsAsPrepared() && engine.isPrepared(synchronous);
            case OrderAction.Follow(var _, var address) -> !record.mayBePromoted() && engine.follows(address);
            case OrderAction.Reinitialise(var _, var address, var since) ->
                isCloned(epoch, since) && engine.follows(address);
            case OrderAction.Fence _ -> engine.isFenced();
            case OrderAction.Resume _ ->
                record.assignment().isPresent()
                        && !record.mayBePromoted()
                        && runsAs(record.assignment().get().role())
                        && (!record.servesAsPrimary()
                                || engine.isPrimaryOnDisk(
                                        record.assignment().get().synchronous()))
                        && !engine.keepsClientsOut();
            case OrderAction.Synchronise(var synchronous) -> record.servesAsPrimary() && engine.areInForce(synchronous);
            case OrderAction.Verify _ -> record.isDone(order) && engine.hasLedgerRow(order.number());
            case OrderAction.Configure(var parameters) -> engine.isConfigured(parameters);
            case OrderAction.DropSlots(var names) ->
                engine.observe().slots().stream().noneMatch(names::contains);
            case OrderAction.Restart(var id) ->
                engine.restartedFor().filter(id::equals).isPresent()
                        && record.assignment().isPresent()
                        && runsAs(record.assignment().get().role())
                        && !engine.keepsClientsOut();
            case OrderAction.Lease _, OrderAction.Release _ -> false;
        };
    }

    @Override
    public Result carryOut(AgentOrder order, AgentRecord record) throws PostgresException, InterruptedException {
        if (record.mayBePromoted() && takesBackAPromotion(order.action())) {
            engine.callOffPromotion();
        }
        return switch (order.action()) {
            case OrderAction.Create _ -> primary(engine.create());
            case OrderAction.Detach(var synchronous) -> standby(engine.detach(synchronous));
            case OrderAction.Prepare(var synchronous) ->
                standby(engine.prepare(
                        synchronous,
                        record.assignment()
                                .flatMap(Assignment::upstream)
                                .map(Assignment.Upstream::address)
                                .orElseThrow()));
            case OrderAction.Promote(var synchronous) -> {
                requireLease(record);
                yield primary(engine.promote(synchronous));
            }
            case OrderAction.Follow(var _, var address) -> standby(engine.follow(address, order.number()));
            case OrderAction.Reinitialise(var _, var address, var since) ->
                standby(reinitialise(order.number(), address, since));
            case OrderAction.Synchronise(var synchronous) -> {
                requireLease(record);
                yield primary(engine.synchronise(synchronous));
            }
            case OrderAction.Verify _ -> primary(engine.verify(order.number()));
            case OrderAction.Resume(var minimumPosition) -> resume(record, minimumPosition);
            case OrderAction.DropSlots(var names) -> primary(engine.dropSlots(names));
            case OrderAction.Configure(var parameters) -> {
                Done done = engine.configure(
                        parameters,
                        record.assignment().flatMap(Assignment::upstream).map(Assignment.Upstream::address));
                yield new Result(done.detail(), done.kept(), Optional.empty());
            }
            case OrderAction.Restart(var id) -> {
                engine.stopToRestart(id);
                yield resume(record, Optional.empty());
            }
            case OrderAction.Lease(var instance, var until) -> take(instance, until);
            case OrderAction.Release _ -> release();
            case OrderAction.Fence(var mode) -> {
                Done done = switch (mode) {
                    case FAST -> engine.giveWay(record.leasedIn().map(_ -> lease.left()));
                    case IMMEDIATE -> engine.fence(false);
                };
                yield new Result(done.detail(), done.kept(), Optional.empty());
            }
        };
    }

    @Override
    public void fence() throws PostgresException, InterruptedException {
        engine.fence(true);
    }

    private static boolean takesBackAPromotion(OrderAction action) {
        return switch (action) {
            case OrderAction.Detach _, OrderAction.Prepare _, OrderAction.Follow _, OrderAction.Reinitialise _ -> true;
            case OrderAction.Create _,
                    OrderAction.Promote _,
                    OrderAction.Synchronise _,
                    OrderAction.Verify _,
                    OrderAction.Resume _,
                    OrderAction.Restart _,
                    OrderAction.Configure _,
                    OrderAction.DropSlots _,
                    OrderAction.Lease _,
                    OrderAction.Release _,
                    OrderAction.Fence _ -> false;
        };
    }

    private Done reinitialise(OrderNumber number, Endpoint address, Optional<OrderNumber> since)
            throws PostgresException, InterruptedException {
        return isCloned(number.epoch(), since) ? engine.follow(address, number) : engine.reinitialise(address, number);
    }

    /** What was cloned in this epoch, and not before it was asked for, is above doubt, and needn't be cloned again. */
    private boolean isCloned(long epoch, Optional<OrderNumber> since) throws PostgresException {
        return engine.clonedBy()
                .filter(by -> by.epoch() == epoch)
                .filter(by -> since.filter(asked -> by.compareTo(asked) < 0).isEmpty())
                .isPresent();
    }

    /** A node that no order has given a role has the one that its data have; so has one whose promotion nobody saw the end of. */
    private Result resume(AgentRecord record, Optional<Position> minimumPosition)
            throws PostgresException, InterruptedException {
        boolean byData = record.assignment().isEmpty() || record.mayBePromoted();
        boolean primary = byData ? engine.isPrimaryByItsData() : record.servesAsPrimary();
        if (primary) {
            requireLease(record);
        }
        return primary
                ? primary(engine.resumePrimary(record.assignment().flatMap(Assignment::synchronous), minimumPosition))
                : standby(engine.resumeStandby(
                        record.assignment().flatMap(Assignment::upstream).map(Assignment.Upstream::address)));
    }

    private void requireLease(AgentRecord record) throws PostgresException {
        if (record.leasedIn().isPresent() && !lease.runs()) {
            throw new PostgresException("the server may run as the primary only under a lease, and none runs");
        }
    }

    private Result take(String instance, Duration until) throws PostgresException {
        try {
            lease.take(instance, until);
            return new Result("runs until " + until + " of the agent's uptime", Optional.empty(), Optional.empty());
        } catch (IOException e) {
            throw new PostgresException("the lease is not taken: " + e.getMessage(), e);
        }
    }

    /** What it left behind is taken away once the record says that no lease is needed. */
    private static Result release() {
        return new Result("no lease is needed", Optional.empty(), Optional.empty());
    }

    private boolean runsAs(PostgresRole role) throws PostgresException {
        return engine.isRunning() && role(engine.observe()) == role;
    }

    private static PostgresRole role(Observation seen) {
        return seen.inRecovery() ? PostgresRole.STANDBY : PostgresRole.PRIMARY;
    }

    private static Result primary(Done done) {
        return new Result(done.detail(), done.kept(), Optional.of(PostgresRole.PRIMARY));
    }

    private static Result standby(Done done) {
        return new Result(done.detail(), done.kept(), Optional.of(PostgresRole.STANDBY));
    }
}
