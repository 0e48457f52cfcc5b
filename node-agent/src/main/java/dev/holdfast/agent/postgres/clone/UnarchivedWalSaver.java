package dev.holdfast.agent.postgres.clone;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.ControlFile;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.wal.BackupLabel;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.model.postgres.Lsn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves unarchived WAL files in a retained directory, from which they are archived instead, because a standby removes them
 * from {@code pg_wal}. Thread-safe.
 */
final class UnarchivedWalSaver {

    private static final Logger log = LoggerFactory.getLogger(UnarchivedWalSaver.class);

    /** Keeps a command line well below the limit of the operating system. */
    private static final int FILES_PER_COMMAND = 1000;

    /** A standby needs room for the first segments that it receives. */
    private static final long RESERVED_BYTES = 32L << 20;

    /** This much WAL before the redo LSN stays in place, for a lagging standby or a rewind to a slightly earlier point. */
    private static final long RECENT_BYTES = 64L << 20;

    private final LocalServer local;
    private final PostgresBinaries binaries;
    private final DataDirectorySwap swap;
    private final InstantSource clock;
    private final Lock lock = new ReentrantLock();

    UnarchivedWalSaver(LocalServer local, PostgresBinaries binaries, DataDirectorySwap swap, InstantSource clock) {
        this.local = local;
        this.binaries = binaries;
        this.swap = swap;
        this.clock = clock;
    }

    /** Copies the files, and marks the originals as archived. The server may be running. */
    void copy(List<String> files) throws PostgresException, InterruptedException {
        save(files, List.of());
    }

    /**
     * Like {@link #copy}, for a stopped server. Older segments that recovery does not need are moved instead, which takes
     * neither space nor time. They are copied only if they cannot be moved, as when {@code pg_wal} is another file system.
     */
    void moveOrCopy(List<String> files) throws PostgresException, InterruptedException {
        Path data = local.dataDirectory().path();
        Optional<BackupLabel> label = BackupLabel.read(data);
        Lsn redo = label.isPresent()
                ? label.get().start()
                : ControlFile.readCheckpoint(data).redo();
        Lsn recent = new Lsn(Math.max(0, redo.value() - RECENT_BYTES));
        // If the copies of the recent segments do not fit, these are moved too.
        Iterator<List<String>> attempts = Stream.of(recent, redo, Lsn.ZERO)
                .map(limit -> segmentsBefore(files, limit))
                .distinct()
                .toList()
                .iterator();
        while (true) {
            List<String> moved = attempts.next();
            Set<String> excluded = Set.copyOf(moved);
            try {
                save(files.stream().filter(file -> !excluded.contains(file)).toList(), moved);
                return;
            } catch (PostgresException e) {
                if (!attempts.hasNext()) {
                    throw e;
                }
                log.warn(
                        "Cannot save {} unarchived WAL files by moving {} of them: {}",
                        files.size(),
                        moved.size(),
                        e.getMessage());
            }
        }
    }

    private List<String> segmentsBefore(List<String> files, Lsn limit) {
        return files.stream()
                .filter(file -> WalDirectory.isSegmentBefore(file, limit, size(file)))
                .toList();
    }

    /** A file is moved by a link, so that it stays in place until the retained directory is durable. */
    private void save(List<String> copied, List<String> moved) throws PostgresException, InterruptedException {
        Path data = local.dataDirectory().path();
        Path staging = swap.walStagingDirectory();
        List<String> files = new ArrayList<>(copied);
        files.addAll(moved);
        lock.lockInterruptibly();
        try {
            FileTree.delete(staging);
            swap.requireSpace(copied.stream().mapToLong(this::size).sum() + RESERVED_BYTES);
            binaries.createDirectory(staging);
            DurableFile.writeOwnedBy(staging, staging.resolve(DataDirectorySwap.UNARCHIVED_WAL_MARKER), "");
            runCp("--reflink=auto", copied, "pg_wal/%s");
            runCp("--link", moved, "pg_wal/%s");
            runCp("--reflink=auto", files, "pg_wal/archive_status/%s.ready");
            // Commits may wait for this node, so only these files are flushed, and not the whole file system.
            binaries.runSystemCommand(
                    List.of("find", staging.toString(), "-exec", "sync", "{}", "+"),
                    local.timeouts().copy());
            // A segment that the server has recycled in the meantime may have been overwritten while it was copied.
            if (!files.stream().map(this::walFile).allMatch(Files::exists)) {
                throw new PostgresException("The server removed unarchived WAL while it was being saved");
            }
            log.info("Saved {} unarchived WAL files in {}", files.size(), swap.retain(staging, clock.instant()));
            for (String file : moved) {
                DurableFile.delete(walFile(file)); // The server would overwrite both links when it recycles the file.
            }
            for (String file : files) {
                LeftoverWalArchiver.markArchived(data, file);
            }
        } catch (IOException e) {
            throw new PostgresException("Cannot save WAL in " + staging + ": " + e, e);
        } finally {
            lock.unlock();
        }
    }

    private void runCp(String option, List<String> files, String pathFormat)
            throws PostgresException, InterruptedException {
        for (int start = 0; start < files.size(); start += FILES_PER_COMMAND) {
            List<String> command = new ArrayList<>(List.of(
                    "cp", option, "--parents", "-t", swap.walStagingDirectory().toString()));
            files.subList(start, Math.min(files.size(), start + FILES_PER_COMMAND))
                    .forEach(file -> command.add(pathFormat.replace("%s", file)));
            binaries.runIn(
                    local.dataDirectory().path(), command, local.timeouts().copy());
        }
    }

    private Path walFile(String name) {
        return local.dataDirectory().path().resolve("pg_wal").resolve(name);
    }

    private long size(String name) {
        return walFile(name).toFile().length();
    }
}
