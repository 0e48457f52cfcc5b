package dev.holdfast.agent.postgres.replication;

import dev.holdfast.agent.disk.JsonFile;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.agent.postgres.wal.TimelineHistory;
import dev.holdfast.model.postgres.DivergedWal;
import dev.holdfast.model.postgres.DivergedWal.Extent;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.replication.FencingToken;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures and records the WAL that a server has beyond the timeline history that replaces its own. */
public final class DivergedWalTracker {

    private static final Logger log = LoggerFactory.getLogger(DivergedWalTracker.class);

    /**
     * After an outage, the controller looks for the entry of its epoch. More replacements than this are unlikely before
     * it returns.
     */
    private static final int MAX_ENTRIES = 8;

    /** In characters. Every report includes all entries, and tools can be verbose. The log has the full text. */
    private static final int MAX_METHOD_LENGTH = 500;

    private final JsonFile<DivergedWal[]> file;
    private final LocalServer local;

    /** Stores the most recent entries in the file, which must be outside the data directory. */
    public DivergedWalTracker(Path file, LocalServer local) {
        this.file = new JsonFile<>(file, DivergedWal[].class);
        this.local = local;
    }

    /**
     * Measures the diverged WAL before a stopped server's data is replaced. A failure is only logged, and the data is
     * still replaced, because the cluster needs its standby and the old data is retained.
     */
    Optional<Extent> measure(PostgresClient source, ServerObservation primary, FencingToken token)
            throws PostgresException {
        if (!local.dataDirectory().mayExist()
                || local.isRunning()
                || local.unusableDataMarker().isSet()) {
            return Optional.empty();
        }
        Optional<Extent> extent = measureExtent(source, primary);
        record(extent, token);
        return extent;
    }

    /** Records that the data is about to be replaced, with an empty extent if its diverged WAL cannot be measured. */
    void record(Optional<Extent> extent, FencingToken token) throws PostgresException {
        // Discard earlier measurements of data that has not been replaced since.
        List<DivergedWal> wals = new ArrayList<>(recentDivergences());
        wals.removeIf(wal -> wal.retainedDirectory().isEmpty());
        wals.add(new DivergedWal(token.epoch(), extent, Optional.empty()));
        save(wals.subList(Math.max(0, wals.size() - MAX_ENTRIES), wals.size()));
    }

    /** Returns whether the server, which was not shut down cleanly, may have WAL that the upstream lacks. */
    boolean mayHaveDiverged(PostgresClient source, ServerObservation primary) {
        try {
            Optional<Lsn> from = findFork(source, primary);
            return from.isEmpty() || local.walDirectory().hasRecordAt(from.get());
        } catch (PostgresException e) {
            log.warn("Cannot determine whether this server's WAL has diverged from the upstream: {}", e.getMessage());
            return true;
        }
    }

    private Optional<Extent> measureExtent(PostgresClient source, ServerObservation primary) {
        try {
            Optional<Lsn> from = findFork(source, primary);
            if (from.isEmpty()) {
                log.warn("Cannot determine where the upstream's timeline forked from this server's");
                return Optional.empty();
            }
            Extent found = local.walDirectory().scanFrom(from.get());
            log.info(
                    "Found {} bytes of diverged WAL from LSN {}, with {} committed transactions",
                    found.bytes(),
                    found.from(),
                    found.transactions());
            return Optional.of(found);
        } catch (PostgresException e) {
            log.warn("Cannot measure the diverged WAL: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Returns where the upstream's history forked from this server's. Later WAL exists only in the data that is about
     * to be replaced.
     */
    private Optional<Lsn> findFork(PostgresClient source, ServerObservation primary) throws PostgresException {
        Optional<TimelineHistory> own = localHistory();
        return own.isEmpty() ? Optional.empty() : own.get().commonEnd(upstreamHistory(source, primary));
    }

    /**
     * Returns whether {@code pg_rewind} may keep diverged changes. It relies on the recorded switch points, which can
     * be too late after a restore (PostgreSQL 18.6).
     */
    boolean mayMisleadRewind(PostgresClient source, ServerObservation primary) {
        try {
            Optional<TimelineHistory> own = localHistory();
            return own.isPresent() && own.get().misstatesCommonEnd(upstreamHistory(source, primary));
        } catch (PostgresException e) {
            log.warn("Cannot compare this server's timeline history with the upstream's: {}", e.getMessage());
            return true;
        }
    }

    private Optional<TimelineHistory> localHistory() throws PostgresException {
        Optional<Long> timeline = local.walDirectory().newestTimeline();
        return timeline.isEmpty() ? Optional.empty() : local.walDirectory().readHistory(timeline.get());
    }

    private TimelineHistory upstreamHistory(PostgresClient source, ServerObservation primary) throws PostgresException {
        return source.queryTimelineHistory(local.timeouts().call(), primary.timeline());
    }

    /** Adds the location of the retained data and the rejoin method to the last measurement. */
    void recordRetained(Optional<Path> directory, String rejoinMethod) throws PostgresException {
        List<DivergedWal> wals = new ArrayList<>(recentDivergences());
        if (directory.isPresent()
                && !wals.isEmpty()
                && wals.getLast().retainedDirectory().isEmpty()) {
            wals.set(
                    wals.size() - 1,
                    wals.getLast().withRetainedDirectory(directory.get().toString(), truncate(rejoinMethod)));
            save(wals);
        }
    }

    private static String truncate(String rejoinMethod) {
        return rejoinMethod.length() <= MAX_METHOD_LENGTH
                ? rejoinMethod
                : rejoinMethod.substring(0, MAX_METHOD_LENGTH) + "…";
    }

    /**
     * Returns the stored entries, oldest first.
     *
     * @throws PostgresException if their file exists but cannot be read or parsed
     */
    public List<DivergedWal> recentDivergences() throws PostgresException {
        try {
            return file.read().map(List::of).orElse(List.of());
        } catch (IOException e) {
            throw new PostgresException("Cannot read " + file.path() + ": " + e.getMessage(), e);
        }
    }

    private void save(List<DivergedWal> wals) throws PostgresException {
        try {
            file.write(wals.toArray(DivergedWal[]::new));
        } catch (IOException e) {
            throw new PostgresException("Cannot write " + file.path() + ": " + e.getMessage(), e);
        }
    }
}
