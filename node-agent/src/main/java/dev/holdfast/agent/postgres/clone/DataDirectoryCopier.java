package dev.holdfast.agent.postgres.clone;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.InternalRole;
import dev.holdfast.agent.postgres.LibpqQuoting;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.DataDirectory;
import dev.holdfast.agent.postgres.config.ManagedSettings;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.agent.postgres.process.UnusableDataMarker;
import dev.holdfast.agent.postgres.wal.TimelineHistory;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.SlotName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates a cloned or rewound copy in the staging directory. The existing data directory is only read. */
public final class DataDirectoryCopier {

    private final EngineSettings settings;
    private final PostgresBinaries binaries;
    private final DataDirectorySwap swap;
    private final EngineSettings.Timeouts timeouts;

    public DataDirectoryCopier(EngineSettings settings, PostgresBinaries binaries, DataDirectorySwap swap) {
        this.settings = settings;
        this.binaries = binaries;
        this.swap = swap;
        this.timeouts = settings.timeouts();
    }

    /**
     * Discards any previous copy, and checks that the upstream can be cloned.
     *
     * @throws PostgresException if the previous copy cannot be deleted, the upstream cannot be queried or has
     *     tablespaces, the copy would not fit, or the data directory is a mount point
     */
    public void prepareClone(PostgresClient source) throws PostgresException {
        swap.discardStaging();
        BaseBackup.requireNoTablespaces(source, timeouts.call());
        swap.requireSpace(databaseSize(source));
    }

    /**
     * Clones the upstream to the staging directory. The space must have been checked, and this node's slot must exist
     * to retain WAL.
     *
     * @throws PostgresException if the staging directory cannot be created, or copying fails or times out. The partial
     *     copy is deleted
     * @throws InterruptedException if interrupted while copying; the partial copy remains until the next attempt
     *     discards it
     */
    public void clone(Endpoint upstream, PostgresClient source) throws PostgresException, InterruptedException {
        try {
            copy(upstream, source);
        } catch (PostgresException e) {
            swap.discardStaging(); // It may have filled the disk.
            throw e;
        }
    }

    private void copy(Endpoint upstream, PostgresClient source) throws PostgresException, InterruptedException {
        binaries.createDirectory(swap.stagingDirectory());
        if (!binaries.has("pg_basebackup")) {
            BaseBackup.copy(source, timeouts.copy(), swap.stagingDirectory(), BaseBackup.Inspector.NONE, _ -> {});
            return;
        }
        List<String> arguments =
                new ArrayList<>(List.of("-D", swap.stagingDirectory().toString(), "-d", conninfo(upstream)));
        arguments.addAll(List.of("-X", "stream", "-S", SlotName.of(settings.node()), "-c", "fast", "--no-password"));
        binaries.run("pg_basebackup", arguments, passwordEnvironment(), timeouts.copy());
    }

    /**
     * Copies the stopped server's data to the staging directory, and rewinds the copy. Returns the reason for a
     * failure, or empty on success.
     *
     * @throws PostgresException if the tablespaces cannot be listed, or the previous copy cannot be deleted
     * @throws InterruptedException if interrupted while copying or rewinding; the partial copy remains until the next
     *     attempt discards it
     */
    public Optional<String> rewindCopy(Endpoint upstream, PostgresClient source)
            throws PostgresException, InterruptedException {
        if (new DataDirectory(settings.data(), settings.configurationDirectory()).hasTablespaces()) {
            // The copy would link to the same files, so pg_rewind would modify data that must be retained.
            return Optional.of("the data directory has tablespaces");
        }
        if (!binaries.has("pg_rewind")) {
            return Optional.of("pg_rewind is not installed");
        }
        swap.discardStaging();
        try {
            if (!swap.supportsReflinks()) {
                swap.requireSpace(databaseSize(source));
            }
            Path target = swap.stagingDirectory();
            binaries.createDirectory(target);
            binaries.runSystemCommand(
                    List.of("cp", "-a", "--reflink=auto", settings.data() + "/.", target.toString()), timeouts.copy());
            copyLinkedWal();
            DataDirectory staging = new DataDirectory(target, target);
            staging.configureAsCopy(settings.configurationDirectory(), settings.effectiveRestoreCommand());
            SourceWal sourceWal = checkpoint(source);
            runRewind(staging, upstream);
            completeWal(staging, sourceWal);
            return Optional.empty();
        } catch (PostgresException e) {
            return Optional.of("the rewind failed: " + e.getMessage());
        }
    }

    /** The WAL that the source has written before a rewind. The node's slot retains all later WAL. */
    record SourceWal(TimelineHistory history, Lsn end, long segmentSize) {}

    /** Must precede a rewind: before version 16, pg_rewind takes the source's timeline from its last checkpoint. */
    SourceWal checkpoint(PostgresClient source) throws PostgresException {
        source.execute(timeouts.start(), "CHECKPOINT");
        ServerObservation observed = source.observe(timeouts.call());
        return new SourceWal(
                source.queryTimelineHistory(timeouts.call(), observed.timeline()),
                observed.flushed().orElseThrow(),
                observed.segmentSize());
    }

    /** Must follow a rewind: pg_rewind succeeds even if the source has removed WAL that the target must replay. */
    void completeWal(DataDirectory target, SourceWal source) throws PostgresException, InterruptedException {
        new WalFetcher(settings, binaries)
                .completeWal(target.path(), source.history(), source.end(), source.segmentSize());
    }

    /** Runs {@code pg_rewind} on a stopped directory, which has no {@code standby.signal} afterward. */
    void runRewind(DataDirectory target, Endpoint upstream) throws PostgresException, InterruptedException {
        // pg_rewind completes crash recovery in single-user mode, which a standby does not support.
        target.removeStandbySignal();
        List<String> arguments = new ArrayList<>(
                List.of("--progress", "--target-pgdata=" + target.path(), "--source-server=" + conninfo(upstream)));
        if (settings.effectiveRestoreCommand().isPresent()) {
            arguments.add("--restore-target-wal");
        }
        Map<String, String> environment = new HashMap<>(passwordEnvironment());
        environment.put("LANGUAGE", "C");
        binaries.run("pg_rewind", arguments, environment, timeouts.copy());
        // This node's unarchived WAL has been saved, and the upstream archives its own.
        LeftoverWalArchiver.markAllArchived(target.path());
    }

    /** Returns whether {@link #runRewind} certainly failed before it changed the target, which it announces first. */
    static boolean failedBeforeChanges(PostgresException failure) {
        String output = String.valueOf(failure.getMessage());
        return output.contains("pg_rewind: error")
                && Stream.of("need to copy", "copied", "…").noneMatch(output::contains);
    }

    /**
     * If {@code pg_wal} is a link, moves the old WAL into the old data directory, and the staging copy's WAL to the
     * link's target. Leaves the marker set. The server must be stopped.
     *
     * @throws PostgresException if the marker cannot be read or set, or WAL cannot be copied, deleted or linked. The
     *     old WAL is saved before the target is emptied, and a repeated call continues the move
     * @throws InterruptedException if interrupted while WAL is copied or flushed; a repeated call continues the move
     */
    public void preserveWalLink(UnusableDataMarker marker) throws PostgresException, InterruptedException {
        try {
            Optional<Path> target = marker.walLinkTarget();
            if (target.isEmpty()) {
                return;
            }
            saveLinkedWal(target.get(), marker);
            Path stagingWal = swap.stagingDirectory().resolve("pg_wal");
            Path copied = swap.stagingDirectory().resolve("pg_wal.copied");
            // After an interruption, the target may already hold the only complete copy of the new WAL.
            if (!FileTree.isSymbolicLink(stagingWal) && FileTree.exists(stagingWal)) {
                for (Path entry : FileTree.list(target.get()).stream()
                        .filter(path -> !path.endsWith("lost+found"))
                        .toList()) {
                    FileTree.delete(entry);
                }
                copyDurably(stagingWal, target.get());
                DurableFile.rename(stagingWal, copied);
            }
            if (!FileTree.isSymbolicLink(stagingWal)) {
                binaries.runSystemCommand(
                        List.of("ln", "-s", target.get().toString(), stagingWal.toString()), timeouts.call());
            }
            FileTree.delete(copied);
            binaries.runSystemCommand(List.of("sync", swap.stagingDirectory().toString()), timeouts.copy());
        } catch (IOException e) {
            throw new PostgresException("Cannot move the WAL to the target of the pg_wal link: " + e, e);
        }
    }

    /** Replaces the old data's link with a copy of its WAL, unless a rewind has already saved what it needs. */
    private void saveLinkedWal(Path target, UnusableDataMarker marker)
            throws IOException, PostgresException, InterruptedException {
        Path link = settings.data().resolve("pg_wal");
        Path saved = settings.data().resolve("pg_wal.saved");
        if (FileTree.isSymbolicLink(link)) {
            if (!marker.isSet()) {
                FileTree.delete(saved);
                try {
                    copyDurably(target, saved);
                } catch (PostgresException e) {
                    FileTree.delete(saved); // It may have filled the disk.
                    throw e;
                }
                marker.set(Optional.empty());
            }
            // The old data must not point at the new WAL.
            Files.delete(link);
        }
        if (FileTree.exists(saved) && !FileTree.exists(link)) {
            DurableFile.rename(saved, link);
        }
    }

    /** Skips {@code lost+found}, which only root can read where the WAL has a file system of its own. */
    private void copyDurably(Path from, Path to) throws PostgresException, InterruptedException {
        String script =
                "mkdir -p \"$1\" && find \"$0\" -mindepth 1 -maxdepth 1 ! -name lost+found -exec cp -a --reflink=auto -t \"$1\" {} + && sync --file-system \"$1\"";
        binaries.runSystemCommand(List.of("sh", "-c", script, from.toString(), to.toString()), timeouts.copy());
    }

    /** Replaces a {@code pg_wal} link with a copy, or pg_rewind would modify WAL that must be retained. */
    private void copyLinkedWal() throws PostgresException, InterruptedException {
        Path wal = swap.stagingDirectory().resolve("pg_wal");
        try {
            if (!FileTree.isSymbolicLink(wal)) {
                return;
            }
            Files.delete(wal);
        } catch (IOException e) {
            throw new PostgresException("Cannot delete the link " + wal + ": " + e.getMessage(), e);
        }
        copyDurably(settings.data().resolve("pg_wal/."), wal);
    }

    /** Returns the total size of the upstream's databases in bytes, excluding WAL. */
    private long databaseSize(PostgresClient source) throws PostgresException {
        return source.queryValue(timeouts.start(), "SELECT sum(pg_database_size(oid)) FROM pg_database")
                .map(Long::parseLong)
                .orElse(0L);
    }

    private String conninfo(Endpoint upstream) {
        return "host=" + LibpqQuoting.quote(upstream.host()) + " port=" + upstream.port() + " user="
                + LibpqQuoting.quote(settings.credentials().usernameFor(InternalRole.AGENT)) + " dbname=postgres"
                + " connect_timeout=5 application_name=" + PostgresClient.APPLICATION_NAME
                + settings.credentials().tls().libpqOptions() + ManagedSettings.KEEPALIVES;
    }

    /** Passes the password in the environment, which, unlike a command line, other users cannot read. */
    private Map<String, String> passwordEnvironment() {
        return Map.of("PGPASSWORD", settings.credentials().peerPassword());
    }
}
