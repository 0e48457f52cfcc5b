package dev.holdfast.agent.postgres.engine;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.clone.DataDirectorySwap;
import dev.holdfast.agent.postgres.clone.LeftoverWalArchiver;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.ServerLog;
import dev.holdfast.agent.postgres.process.ServerObservation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the storage of the node, and removes or archives what earlier actions have left on it. */
public final class DataMaintenance {

    private static final Logger log = LoggerFactory.getLogger(DataMaintenance.class);

    private final LocalServer local;
    private final DataDirectorySwap swap;
    private final LeftoverWalArchiver walArchiver;
    private final InstantSource clock;

    private volatile Optional<Integer> diskUsedPercent = Optional.empty();
    private volatile boolean isDiskFull;

    DataMaintenance(LocalServer local, DataDirectorySwap swap, LeftoverWalArchiver walArchiver, InstantSource clock) {
        this.local = local;
        this.swap = swap;
        this.walArchiver = walArchiver;
        this.clock = clock;
    }

    /**
     * Writes and flushes a small file beside the data and the WAL. Blocks for as long as storage does. Safe at any
     * time.
     *
     * @throws IOException if the server is running, and an existing probe file cannot be written or flushed
     */
    public void probeStorage() throws IOException {
        // A stopped server's directory may be in the middle of a copy or rewind.
        if (local.isRunning()) {
            local.dataDirectory().probeStorage();
        }
    }

    /** Measures the disk usage, also of a stopped server. Blocks for as long as storage does. Safe at any time. */
    public void measureDiskUsage() {
        diskUsedPercent = local.dataDirectory().diskUsedPercent();
        isDiskFull = local.dataDirectory().isDiskFull();
    }

    /** Returns whether the last {@link #measureDiskUsage} found no room for tables to grow. */
    public boolean isDiskFull() {
        return isDiskFull;
    }

    /** Returns the result of the last {@link #measureDiskUsage}, without blocking. */
    public Optional<Integer> diskUsedPercent() {
        return diskUsedPercent;
    }

    /**
     * Returns the replaced data directories and the directories with saved WAL, oldest first.
     *
     * @throws PostgresException if the parent of the data directory cannot be listed
     */
    public List<Path> retainedDirectories() throws PostgresException {
        return swap.retainedDirectories();
    }

    /**
     * Deletes replaced data directories that exceed the retention time or the number of copies, oldest first. Deletes
     * nothing until the current data has proven usable, and no directory until {@link #archiveLeftoverWal} has
     * archived its WAL. Blocks until the files are deleted.
     *
     * @throws PostgresException if the directories cannot be listed, the running server cannot be queried, or a
     *     directory cannot be deleted. The next call completes a partial deletion
     */
    public void deleteReplaced(Duration retention, int copies) throws PostgresException {
        swap.finishDeleting();
        // List them first, so that a directory that is replaced after this point is never included.
        List<Path> expired = swap.expiredDirectories(retention, copies, clock.instant()).stream()
                .filter(walArchiver::isComplete)
                .toList();
        if (expired.isEmpty() || !local.isRunning()) {
            return;
        }
        ServerObservation observed = local.observe();
        for (Path path : expired) {
            // Archived WAL may be what keeps a standby on a full disk from streaming.
            if (observed.isStreaming() || !observed.inRecovery() || DataDirectorySwap.holdsOnlyUnarchivedWal(path)) {
                log.info("Deleting the replaced data directory {}", path);
                swap.delete(path);
            }
        }
    }

    /**
     * Archives WAL that a former primary had completed but not archived, whether that was this node or its predecessor.
     * Call it from one thread; it blocks for as long as the archive does.
     *
     * @throws PostgresException if the server or the files that the pass needs are inaccessible; see
     *     {@link LeftoverWalArchiver#archiveLeftovers}. Files that the archive rejects are reported by
     *     {@link #archivingError} instead
     * @throws InterruptedException if interrupted while a file is copied, archived or fetched; the next call repeats
     *     that file
     */
    public void archiveLeftoverWal() throws PostgresException, InterruptedException {
        walArchiver.archiveLeftovers();
    }

    /** Returns which leftover WAL cannot be archived and why, or empty if there is no error. */
    public Optional<String> archivingError() {
        return walArchiver.lastError();
    }

    /**
     * Rotates the server log, so that it does not grow without limit.
     *
     * @throws PostgresException if the log cannot be truncated, or its end cannot be saved
     */
    public void rotateLog() throws PostgresException {
        new ServerLog(local.settings().logFile()).rotate();
    }
}
