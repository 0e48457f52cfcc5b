package dev.holdfast.agent.postgres;

import dev.holdfast.agent.postgres.PostgresEngine.Done;
import dev.holdfast.model.replication.Lsn;
import dev.holdfast.model.replication.Position;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.topology.Endpoint;
import java.util.Optional;
import java.util.Set;

/** Makes the server a primary, and lets clients at it or keeps them out. */
final class Primacy {

    private final LocalServer local;
    private final CommitSettings commits;
    private final Runnable onPromotion;

    /** @param onPromotion told as soon as the server has become a primary */
    Primacy(LocalServer local, CommitSettings commits, Runnable onPromotion) {
        this.local = local;
        this.commits = commits;
        this.onPromotion = onPromotion;
    }

    /** Runs a new system, whose commits wait for nobody. */
    void begin() throws PostgresException, InterruptedException {
        local.data().removeStandbySignal();
        local.configure(local.asPrimary(Optional.of(OwnedSettings.names(Synchronous.NONE))), false);
        local.start();
        commits.begunWith(Synchronous.NONE, local.observe());
    }

    /**
     * Readies a standby to become the primary whose commits wait for these standbys. It goes on receiving, and what takes time
     * is done before anybody waits for it.
     */
    Done prepare(Synchronous synchronous, Endpoint upstream) throws PostgresException, InterruptedException {
        if (!local.observe().inRecovery()) {
            throw new PostgresException("the server is a primary");
        }
        local.apply(local.asStandby(Optional.of(upstream)).promisedTo(synchronous), false);
        return Done.with("ready to be promoted");
    }

    static boolean isPrepared(Synchronous synchronous, Observation seen) {
        return seen.inRecovery() && seen.synchronousStandbyNames().equals(OwnedSettings.names(synchronous));
    }

    /** Lets a detached or prepared standby become the primary. Its commits wait for these standbys from the first on. */
    Done promote(Synchronous synchronous) throws PostgresException, InterruptedException {
        Observation before = local.observe();
        if (before.inRecovery()) {
            OwnedSettings settings = local.asPrimary(Optional.of(OwnedSettings.names(synchronous)));
            if (!isPrepared(synchronous, before)) {
                if (!before.primaryConnection().isEmpty() || before.receiver().isPresent()) {
                    throw new PostgresException("the standby is neither detached nor prepared");
                }
                local.apply(settings, false);
            }
            commits.forget();
            local.sql().ask(local.limits().call(), "SELECT pg_promote(false)");
            // Those for commits are in force already, and the others matter when the server is a standby again.
            local.configure(settings, false);
            Observation begun = ReplayWait.find(
                            local,
                            local.limits().promote(),
                            () -> Optional.of(local.observe()).filter(seen -> !seen.inRecovery()))
                    .orElseThrow(() -> new PostgresException("the promotion hangs"));
            onPromotion.run();
            commits.begunWith(synchronous, begun);
            commits.makeSlotsSoon(synchronous);
        } else if (commits.in(before).isEmpty()) {
            // It was promoted, and nobody saw the end of that.
            commits.change(synchronous);
            commits.makeSlots(synchronous);
        }
        return Done.with("promoted");
    }

    /** Ends a promotion that was ordered and may still come about: the next start knows nothing of it. */
    void callOffPromotion() throws PostgresException, InterruptedException {
        local.endIfStopping();
        if (local.isRunning() && local.awaitObservation().inRecovery()) {
            local.stop();
        }
    }

    /**
     * Runs the server as the primary that it was. Clients are let in when so many of the synchronous standbys as commits
     * wait for have all that this server has: after a crash it shows commits that no standby may have.
     *
     * @param synchronous empty leaves the user's setting, and lets clients in at once
     * @param minimumPosition that the WAL of a stopped server must reach
     */
    Done resume(Optional<Synchronous> synchronous, Optional<Position> minimumPosition)
            throws PostgresException, InterruptedException {
        boolean waits =
                synchronous.filter(settings -> !settings.claimsNothing()).isPresent();
        Optional<String> names = synchronous.map(OwnedSettings::names);
        local.endIfStopping();
        if (local.isRunning() && followsNobody(local.awaitObservation())) {
            // While it was down it was marked as a standby, and somebody else has started it. It has received nothing
            // since.
            local.stop();
        }
        if (!local.isRunning()) {
            if (minimumPosition.isPresent()) {
                requireWalUpTo(minimumPosition.get());
            }
            local.configure(local.asPrimary(names), waits);
            local.data().removeStandbySignal();
            local.start();
            Observation begun = local.awaitObservation();
            if (!begun.inRecovery()) {
                synchronous.ifPresent(settings -> commits.begunWith(settings, begun));
            }
        }
        Observation own = local.awaitObservation();
        if (own.inRecovery()) {
            throw new PostgresException("the server is a standby");
        }
        if (!isOnDisk(synchronous)) {
            // Before anything is waited for: with a standby's settings the next reload would hold up all commits.
            local.data().removeStandbySignal();
            local.configure(local.asPrimary(names), local.data().isClosed());
        }
        if (waits) {
            Lsn all = own.written().orElseThrow();
            Synchronous standbys = synchronous.orElseThrow();
            if (!local.patience()
                    .until(local.limits().stream(), () -> local.observe().quorumHas(standbys, all))) {
                throw new PostgresException("clients are kept out: fewer than " + standbys.required()
                        + " synchronous standbys have the log up to " + all);
            }
        }
        local.apply(local.asPrimary(names), false);
        return Done.with("runs as the primary");
    }

    private void requireWalUpTo(Position position) throws PostgresException {
        if (!local.log().reaches(local.data().control().checkpoint(), position)) {
            String problem = "The data directory was rolled back: its WAL ends before LSN " + position
                    + ", which a standby has flushed. The server is not started as the primary";
            // The quorum counts on the former primary to hold every acknowledged write.
            local.drift().record(problem, true);
            throw new PostgresException(problem);
        }
    }

    private static boolean followsNobody(Observation seen) {
        return seen.inRecovery()
                && seen.receiver().isEmpty()
                && seen.primaryConnection().isEmpty();
    }

    /** Whether nothing on disk is a standby's, as a stop that was called off may have left it. */
    boolean isOnDisk(Optional<Synchronous> synchronous) throws PostgresException {
        return !local.data().hasStandbySignal()
                && local.data().hasSettings(local.asPrimary(synchronous.map(OwnedSettings::names)));
    }

    /** Lets commits wait for these standbys. Returns when no commit waits for fewer. */
    Done synchronise(Synchronous synchronous) throws PostgresException, InterruptedException {
        if (local.observe().inRecovery()) {
            throw new PostgresException("the server is a standby");
        }
        commits.makeSlots(synchronous);
        commits.change(synchronous);
        return Done.with("commits wait for: " + OwnedSettings.names(synchronous));
    }

    /** Keeps clients out, and ends the sessions that they have; a wait for a standby is never answered. */
    void keepClientsOut(Optional<Synchronous> synchronous) throws PostgresException, InterruptedException {
        local.apply(local.asPrimary(synchronous.map(OwnedSettings::names)), true);
        local.sql().ask(local.limits().call(), """
                SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
                WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()
                    AND NOT (usename = current_user AND application_name = ?)""", Server.APPLICATION);
    }

    void letClientsIn(Optional<Synchronous> synchronous) throws PostgresException, InterruptedException {
        local.apply(local.asPrimary(synchronous.map(OwnedSettings::names)), false);
    }

    /** A standby that was cut off connects again, and finds no slot. */
    void dropSlots(Set<String> names) throws PostgresException, InterruptedException {
        if (local.observe().inRecovery()) {
            throw new PostgresException("the server is a standby");
        }
        for (String name : names) {
            boolean gone = local.patience().until(local.limits().call(), () -> dropSlot(name));
            if (!gone) {
                throw new PostgresException("the slot " + name + " is in use, and can't be freed");
            }
        }
    }

    private boolean dropSlot(String name) throws PostgresException {
        return local.sql().with(local.limits().call(), connection -> {
            Server.ask(
                    connection,
                    "SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots"
                            + " WHERE slot_name = ? AND slot_type = 'physical' AND active",
                    name);
            Server.ask(
                    connection,
                    "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots"
                            + " WHERE slot_name = ? AND slot_type = 'physical' AND NOT active",
                    name);
            return Server.ask(connection, "SELECT 1 FROM pg_replication_slots WHERE slot_name = ?", name)
                    .isEmpty();
        });
    }
}
