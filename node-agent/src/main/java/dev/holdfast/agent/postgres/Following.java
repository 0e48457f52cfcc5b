package dev.holdfast.agent.postgres;

import dev.holdfast.agent.postgres.PostgresEngine.Done;
import dev.holdfast.model.replication.DivergedTail;
import dev.holdfast.model.replication.Lsn;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.SlotName;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.topology.Endpoint;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the server a standby of another, by the least that it takes, and takes it away from one. */
final class Following {

    private static final Logger log = LoggerFactory.getLogger(Following.class);

    /** So many looks, one after the other, have to find no WAL receiver. */
    private static final int QUIET_LOOKS = 2;

    private final LocalServer local;
    private final Replacement replacement;
    private final StandbyCopies copies;
    private final InPlaceRewind inPlace;
    private final LostLog lostLog;
    private final InstantSource clock;

    Following(
            LocalServer local,
            Replacement replacement,
            StandbyCopies copies,
            InPlaceRewind inPlace,
            LostLog lostLog,
            InstantSource clock) {
        this.local = local;
        this.replacement = replacement;
        this.copies = copies;
        this.inPlace = inPlace;
        this.lostLog = lostLog;
        this.clock = clock;
    }

    Done follow(Endpoint upstream, OrderNumber number) throws PostgresException, InterruptedException {
        replacement.recover();
        DataDirectory data = local.data();
        if (local.unusableData().isSet()) {
            return reinitialise(upstream, number);
        }
        if (!data.exists()) {
            local.requireNoData();
            return reinitialise(upstream, number);
        }
        stopPrimary();
        boolean continues = local.isRunning() || data.control().state().wasStandby() || data.isFreshCopy();
        data.putStandbySignal();
        try (Server source = local.at(upstream).keepingSessions()) {
            return follow(upstream, source, continues, number);
        }
    }

    private Done follow(Endpoint upstream, Server source, boolean continues, OrderNumber number)
            throws PostgresException, InterruptedException {
        DataDirectory data = local.data();
        // Looked at before the upstream is: while both receive, the one that is looked at later is ahead.
        Optional<Observation> own = local.isRunning() ? Optional.of(local.awaitObservation()) : Optional.empty();
        Observation primary = await(
                source,
                seen -> !seen.inRecovery()
                        || own.filter(before -> isReadyFor(before, seen)).isPresent());
        String system = data.control().systemIdentifier();
        if (!primary.systemIdentifier().equals(system)) {
            throw new PostgresException(
                    "the upstream " + upstream + " is another database system (" + primary.systemIdentifier()
                            + ") than this node's (" + system + "); only reinitialising replaces it");
        }
        local.makeSlot(source, SlotName.of(local.settings().node()));
        if (primary.inRecovery()) {
            local.apply(local.asStandby(Optional.of(upstream)), false);
            awaitStreaming(upstream);
            return Done.with("streams from " + upstream + ", a standby that has all that this one had");
        }
        if (!local.isRunning() && (continues || !mayHaveDiverged(source, primary))) {
            local.configure(local.asStandby(Optional.of(upstream)), false);
            local.start();
        }
        if (local.isRunning() && !hasDiverged(source, primary, local.awaitObservation())) {
            local.apply(local.asStandby(Optional.of(upstream)), false);
            boolean restored = restoreWhatIsGone(upstream, source, primary);
            awaitStreaming(upstream);
            return Done.with("streams from " + upstream + (restored ? ", after log came from the archive" : ""));
        }
        return replaceDiverged(upstream, source, primary, number);
    }

    /**
     * Whether the upstream is a standby that has all that this one had. Then this one can receive from it: to go over to its new
     * timeline with it when it is promoted, so that writes wait for that much less, or to get what it lacks to be promoted itself.
     */
    private static boolean isReadyFor(Observation own, Observation upstream) {
        return own.inRecovery()
                && own.endKnown()
                && upstream.systemIdentifier().equals(own.systemIdentifier())
                && upstream.timeline() == own.timeline()
                && own.flushed().orElse(Lsn.ZERO).compareTo(upstream.flushed().orElse(Lsn.ZERO)) <= 0;
    }

    /**
     * Lets a standby that is too far behind to stream catch up from the archive, and says whether it was. Only log of the
     * upstream's own timeline is certain to be the upstream's: of an older one, a former primary may have archived more than
     * the histories share.
     */
    private boolean restoreWhatIsGone(Endpoint upstream, Server source, Observation primary)
            throws PostgresException, InterruptedException {
        Optional<String> command = local.settings().restoreCommand();
        Observation own = local.awaitObservation();
        if (command.isEmpty() || own.timeline() != primary.timeline() || !lacksLogFor(own, source, primary)) {
            return false;
        }
        OwnedSettings settings = local.asStandby(Optional.of(upstream));
        local.apply(settings.restoringBy(command.get()), false);
        try {
            boolean streams =
                    local.patience().until(local.limits().copy(), () -> comesCloser(upstream, source, primary));
            if (!streams) {
                throw new PostgresException("it takes too long to restore log from the archive");
            }
        } catch (PostgresException e) {
            local.apply(settings, false);
            throw e;
        }
        local.apply(settings, false);
        return true;
    }

    private boolean lacksLogFor(Observation standby, Server upstream, Observation primary) throws PostgresException {
        Lsn next = standby.flushed().orElse(Lsn.ZERO);
        if (next.compareTo(primary.written().orElseThrow()) >= 0) {
            return false;
        }
        String file = LogDirectory.segment(primary.timeline(), next.value(), primary.segmentSize());
        return upstream.ask(local.limits().call(), "SELECT (pg_stat_file(?, true)).size", "pg_wal/" + file)
                .isEmpty();
    }

    /** Returns whether the standby streams, after a while in which it has applied more log; one that hasn't is stuck. */
    private boolean comesCloser(Endpoint upstream, Server source, Observation primary)
            throws PostgresException, InterruptedException {
        Lsn before = local.observe().replayed().orElse(Lsn.ZERO);
        boolean moves = local.patience().until(local.limits().stream(), () -> {
            Observation now = local.observe();
            return now.replayed().orElse(Lsn.ZERO).compareTo(before) > 0 || streamsOn(now, upstream, source, primary);
        });
        if (!moves) {
            throw new PostgresException("log that " + upstream + " has removed isn't in the archive either, as far as"
                    + " restore-command tells; the standby has to be reinitialised");
        }
        return streamsOn(local.observe(), upstream, source, primary);
    }

    /** A receiver takes itself for streaming until it is told that what it asked for is gone. */
    private boolean streamsOn(Observation standby, Endpoint upstream, Server source, Observation primary)
            throws PostgresException {
        return standby.isStreamingFrom(upstream) && !lacksLogFor(standby, source, primary);
    }

    /** Clones the upstream and streams from it; what was here is kept beside it. */
    Done reinitialise(Endpoint upstream, OrderNumber number) throws PostgresException, InterruptedException {
        if (local.unusableData().isSet()) {
            inPlace.killOrphan();
        }
        stopPrimary();
        try (Server source = local.at(upstream).keepingSessions()) {
            Observation primary = awaitPrimary(source);
            local.makeSlot(source, SlotName.of(local.settings().node()));
            lostLog.measure(source, primary, number);
            copies.makeRoom(source);
            leaveSlot();
            try {
                copies.clone(upstream, source);
            } catch (PostgresException e) {
                receiveAgain(upstream, e);
                throw e;
            }
            local.parameters().cloneFrom(source.ceilings(local.limits().call()));
        }
        return putInPlace(upstream, "cloned from " + upstream, Optional.of(number));
    }

    /** The copy is made through the slot that a running standby receives through. It stays up for its readers if it can. */
    private void leaveSlot() throws PostgresException, InterruptedException {
        if (!local.isRunning()) {
            return;
        }
        boolean isLeft;
        try {
            local.apply(local.asStandby(Optional.empty()), false);
            isLeft = receivesNoMore();
        } catch (PostgresException e) {
            log.info(
                    "the standby that is to be replaced is stopped, as it can't be told to receive no more: {}",
                    e.getMessage());
            isLeft = false;
        }
        if (!isLeft) {
            local.stop();
        }
    }

    /** What there is no new copy for is still a standby. One that was stopped is started as that by the guard. */
    private void receiveAgain(Endpoint upstream, PostgresException why) throws InterruptedException {
        try {
            if (local.isRunning()) {
                local.apply(local.asStandby(Optional.of(upstream)), false);
            }
        } catch (PostgresException e) {
            why.addSuppressed(e);
        }
    }

    /**
     * Stops receiving and returns when what the server has is known; starts it first, from nobody receiving, when it doesn't
     * run. The empty {@code primary_conninfo} is on disk before anything else, so that no restart begins to receive again.
     *
     * @param synchronous whom commits wait for once the server is promoted
     */
    void detach(Synchronous synchronous) throws PostgresException, InterruptedException {
        local.endIfStopping();
        local.requireStandby();
        local.apply(local.asStandby(Optional.empty()).promisedTo(synchronous), false);
        if (!local.isRunning()) {
            local.start();
        }
        // From here on the process that asks for WAL receivers has been sent the new setting, and reads it before it
        // next decides where to read from. One that it had asked for before is there by now, or is before the second
        // look.
        if (!receivesNoMore()) {
            throw new PostgresException("the WAL receiver doesn't end");
        }
        // After a restart nothing is known as received; what there is shows when it has been applied.
        if (!ReplayWait.until(
                local, local.limits().start(), () -> local.observe().endKnown())) {
            throw new PostgresException("it takes too long to apply the log that is there");
        }
    }

    boolean isDetached(Observation seen) throws PostgresException {
        return seen.inRecovery()
                && seen.receiver().isEmpty()
                && seen.endKnown()
                && local.data().hasStandbySignal()
                && local.isApplied(local.asStandby(Optional.empty()).releasedBy(seen.synchronousStandbyNames()), seen);
    }

    boolean follows(Endpoint upstream, Observation seen) throws PostgresException {
        return seen.inRecovery()
                && seen.isStreamingFrom(upstream)
                && local.data().hasStandbySignal()
                && local.isApplied(local.asStandby(Optional.of(upstream)), seen);
    }

    /** A frozen primary doesn't answer, and has to be stopped all the same; so has one that is being stopped already. */
    private void stopPrimary() throws PostgresException, InterruptedException {
        DataDirectory data = local.data();
        boolean mayBePrimary = local.isStopping()
                || (local.isRunning()
                        && (!data.hasStandbySignal()
                                || !local.awaitObservation().inRecovery()));
        if (mayBePrimary) {
            local.awaitArchiver();
            data.putStandbySignal();
            local.stop(Postmaster.Manner.FAST);
        }
    }

    private boolean receivesNoMore() throws PostgresException, InterruptedException {
        List<Boolean> quiet = new ArrayList<>();
        return ReplayWait.until(local, local.limits().stream(), () -> {
            boolean none = endsNoReceiver();
            if (!none) {
                quiet.clear();
            }
            return none && quiet.add(true) && quiet.size() >= QUIET_LOOKS;
        });
    }

    /** Ends a WAL receiver, and says whether there was none. One that is still connecting is a process only. */
    private boolean endsNoReceiver() throws PostgresException {
        return local.sql().ask(local.limits().call(), """
                        SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE backend_type = 'walreceiver'
                        UNION ALL SELECT false FROM pg_stat_wal_receiver""").isEmpty();
    }

    private Done replaceDiverged(Endpoint upstream, Server source, Observation primary, OrderNumber number)
            throws PostgresException, InterruptedException {
        local.stop();
        Optional<DivergedTail.Extent> diverged = lostLog.measure(source, primary, number);
        Optional<OrderNumber> clonedBy = local.clonedBy();
        Optional<String> failure;
        if (diverged.isPresent() && inPlace.isSafe(source, diverged.get().from())) {
            Path saved = inPlace.saveDivergedWal(diverged.get(), primary.segmentSize(), clock.instant());
            failure = inPlace.rewind(upstream, source, saved);
            if (failure.isEmpty()) {
                return startRewound(upstream, saved, clonedBy);
            }
        } else {
            failure = copies.rewind(upstream, source);
            if (failure.isEmpty()) {
                return putInPlace(upstream, "rewound to " + upstream, clonedBy);
            }
        }
        log.warn("Cloning {}, because {}", upstream, failure.get());
        copies.makeRoom(source);
        copies.clone(upstream, source);
        local.parameters().cloneFrom(source.ceilings(local.limits().call()));
        return putInPlace(upstream, "cloned from " + upstream + ", because " + failure.get(), Optional.of(number));
    }

    /** {@code pg_rewind} has replaced the configuration files with the primary's. */
    private Done startRewound(Endpoint upstream, Path saved, Optional<OrderNumber> clonedBy)
            throws PostgresException, InterruptedException {
        DataDirectory data = local.data();
        data.putStandbySignal();
        data.keepSettingsOf(saved);
        data.markCloned(local.settings().node(), clonedBy);
        local.configure(local.asStandby(Optional.of(upstream)), false);
        String how = "rewound in place to " + upstream;
        lostLog.keptIn(Optional.of(saved), how);
        local.unusableData().clear();
        local.start();
        awaitStreaming(upstream);
        return new Done(how + "; the diverged WAL is in " + saved, Optional.of(saved));
    }

    /** @param clonedBy goes into place together with the data; a copy has that of the server that it was made of */
    private Done putInPlace(Endpoint upstream, String how, Optional<OrderNumber> clonedBy)
            throws PostgresException, InterruptedException {
        EngineSettings settings = local.settings();
        DataDirectory draft =
                new DataDirectory(replacement.draft(), settings.configuration().orElse(replacement.draft()));
        // An unfinished rewind may have replaced the node's own files with the primary's.
        Optional<Path> saved = local.unusableData().saved();
        if (local.data().exists()) {
            draft.keepSettingsOf(saved.orElse(settings.data()));
        }
        draft.putStandbySignal();
        draft.markCloned(settings.node(), clonedBy);
        local.configure(draft, local.asStandby(Optional.of(upstream)), false);
        local.stop();
        copies.keepWalLink(local.unusableData());
        Optional<Path> kept = replacement.putDraftInPlace(clock.instant());
        local.unusableData().clear();
        lostLog.keptIn(saved.or(() -> kept), how);
        local.start();
        awaitStreaming(upstream);
        return new Done(how + kept.map(path -> "; the old data are in " + path).orElse(""), kept);
    }

    private Observation awaitPrimary(Server source) throws PostgresException, InterruptedException {
        return await(source, seen -> !seen.inRecovery());
    }

    /** @param suitable whether the upstream is of use */
    private Observation await(Server source, Predicate<Observation> suitable)
            throws PostgresException, InterruptedException {
        List<PostgresException> failures = new ArrayList<>();
        List<Observation> seen = new ArrayList<>();
        boolean found = local.patience().until(local.limits().stream(), () -> {
            try {
                seen.add(source.observe(local.limits().call()));
                return suitable.test(seen.getLast());
            } catch (PostgresException e) {
                failures.clear(); // Only the last one tells anything.
                return !failures.add(e);
            }
        });
        if (!found) {
            throw seen.isEmpty() ? failures.getLast() : new PostgresException("the upstream isn't a primary");
        }
        return seen.getLast();
    }

    private void awaitStreaming(Endpoint upstream) throws PostgresException, InterruptedException {

        if (!ReplayWait.until(
                local, local.limits().stream(), () -> local.awaitObservation().isStreamingFrom(upstream))) {
            throw new PostgresException(
                    "the standby doesn't stream from " + upstream + "; see its log: the upstream may"
                            + " have removed log that it needs, then it has to be reinitialised");
        }
        local.sql().ask(local.limits().call(), """
                SELECT count(pg_drop_replication_slot(slot_name)) FROM pg_replication_slots
                WHERE slot_type = 'physical' AND NOT active AND starts_with(slot_name, ?)""", SlotName.PREFIX);
        LogicalSlots.dropOrphans(local);
    }

    /** For a server that runs as a standby. */
    private boolean hasDiverged(Server source, Observation primary, Observation own) throws PostgresException {
        Lsn end = own.flushed().orElse(Lsn.ZERO);
        return diverged(source, primary, new Divergence.Local(own.timeline(), end, false));
    }

    /**
     * For a stopped former primary. One that wasn't shut down has to read its log first when it starts; if that goes no further
     * than the upstream's history, it can follow as it is, and that is looked at again once it runs.
     */
    private boolean mayHaveDiverged(Server source, Observation primary) throws PostgresException {
        ControlFile control = local.data().control();
        return control.state() == ControlFile.State.SHUT_DOWN
                ? diverged(source, primary, new Divergence.Local(control.timeline(), control.checkpoint(), true))
                : lostLog.mayLack(source, primary);
    }

    private boolean diverged(Server source, Observation primary, Divergence.Local own) throws PostgresException {
        TimelineHistory history = source.history(local.limits().call(), primary.timeline());
        // What was just received may be ahead of what was seen of the upstream a moment ago.
        Lsn end = source.observe(local.limits().call()).written().orElseThrow();
        boolean diverged =
                Divergence.compare(own, new Divergence.Upstream(history, end)) == Divergence.Finding.DIVERGED;
        if (diverged && own.timeline() == primary.timeline()) {
            // A rewind or clone could destroy the only copy of acknowledged writes.
            String problem = "This node is ahead of the primary on timeline " + own.timeline() + ", at LSN " + own.end()
                    + ", so the primary may have been rolled back. Fail over, or reinitialize this node to discard its data";
            local.drift().record(problem, false);
            throw new PostgresException(problem);
        }
        return diverged;
    }
}
