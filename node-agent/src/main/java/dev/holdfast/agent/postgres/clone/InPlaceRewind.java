package dev.holdfast.agent.postgres.clone;

import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.DataDirectory;
import dev.holdfast.agent.postgres.config.ManagedSettings;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.DivergedWal;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.SlotName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Rewinds the data directory itself, which needs no second copy and keeps tablespaces and a {@code pg_wal} link.
 *
 * <p>The diverged WAL, WAL that was not archived, and the node's configuration files are saved first.
 */
public final class InPlaceRewind {

    /** After a failover, the other standbys connect within this time. */
    private static final Duration SECOND_COPY_TIMEOUT = Duration.ofSeconds(5);

    private final LocalServer local;

    private final PostgresBinaries binaries;

    private final DataDirectorySwap swap;

    private final DataDirectoryCopier copier;

    public InPlaceRewind(
            LocalServer local, PostgresBinaries binaries, DataDirectorySwap swap, DataDirectoryCopier copier) {
        this.local = local;
        this.binaries = binaries;
        this.swap = swap;
        this.copier = copier;
    }

    /**
     * Returns whether {@code pg_rewind} is installed, and another standby has flushed the primary's WAL beyond the
     * fork.
     *
     * @throws PostgresException if the primary cannot be queried
     * @throws InterruptedException if interrupted while waiting for another standby to catch up
     */
    public boolean isSafe(PostgresClient primary, Lsn fork) throws PostgresException, InterruptedException {
        String ownSlot = SlotName.of(local.settings().node());
        String otherSlots =
                "SELECT 1 FROM pg_replication_slots AS s LEFT JOIN pg_stat_replication AS r ON r.pid = s.active_pid"
                        + " WHERE starts_with(s.slot_name, '" + SlotName.PREFIX + "') AND s.slot_name <> ?";
        String caughtUp =
                otherSlots + " AND r.state = 'streaming' AND r.application_name <> ? AND r.flush_lsn > ?::pg_lsn";
        Duration call = local.timeouts().call();
        Poller.Condition hasSecondCopy =
                () -> primary.queryValue(call, caughtUp, ownSlot, PostgresClient.APPLICATION_NAME, fork.toString())
                        .isPresent();
        return binaries.has("pg_rewind")
                && primary.queryValue(call, otherSlots, ownSlot).isPresent()
                && local.poller().pollUntil(SECOND_COPY_TIMEOUT, hasSecondCopy);
    }

    /**
     * Saves what the rewind destroys, and returns the directory that holds it. The server must be stopped.
     *
     * @param diverged the WAL that the primary lacks
     * @throws PostgresException if the files cannot be listed, copied or flushed, or the copy cannot be renamed. The
     *     data directory is unchanged, and must not be rewound
     * @throws InterruptedException if interrupted while the files are copied or flushed; the data directory is
     *     unchanged
     */
    public Path saveDivergedWal(DivergedWal.Extent diverged, long segmentSize, Instant now)
            throws PostgresException, InterruptedException {
        Path data = local.dataDirectory().path();
        List<String> files = new ArrayList<>();
        local.walDirectory()
                .filesCovering(diverged.from(), diverged.end(), segmentSize)
                .forEach(name -> files.add("pg_wal/" + name));
        // An earlier attempt saved the WAL before crash recovery could recycle any of it.
        Optional<Path> earlier = swap.newestRetained()
                .filter(retained -> Files.notExists(retained.resolve("PG_VERSION")))
                .filter(retained -> !DataDirectorySwap.holdsOnlyUnarchivedWal(retained))
                .filter(retained -> !files.isEmpty() && Files.exists(retained.resolve(files.getLast())));
        if (earlier.isPresent()) {
            return earlier.get();
        }
        for (String name : LeftoverWalArchiver.unarchivedFiles(data)) {
            files.addAll(List.of("pg_wal/" + name, "pg_wal/archive_status/" + name + ".ready"));
        }
        files.addAll(DataDirectory.USER_CONFIGURATION_FILES);
        swap.discardStaging();
        binaries.createDirectory(swap.stagingDirectory());
        List<String> command = new ArrayList<>(List.of(
                "cp", "--parents", "--target-directory", swap.stagingDirectory().toString()));
        files.stream()
                .distinct()
                // A file that cannot be examined fails the copy, and so prevents the rewind.
                .filter(name -> !Files.notExists(data.resolve(name)))
                .forEach(command::add);
        binaries.runIn(data, command, local.timeouts().copy());
        binaries.runSystemCommand(
                List.of("sync", "--file-system", swap.stagingDirectory().toString()),
                local.timeouts().copy());
        return swap.retain(swap.stagingDirectory(), now);
    }

    /**
     * Runs {@code pg_rewind}, and leaves the marker set for the caller to clear when the directory is configured.
     *
     * @param saved the result of {@link #saveDivergedWal}
     * @return the error; empty on success
     * @throws PostgresException if the settings, the marker or {@code standby.signal} cannot be written, or the
     *     checkpoint on the primary fails. A failure of {@code pg_rewind} itself is returned instead
     * @throws InterruptedException if interrupted while {@code pg_rewind} runs. The marker stays set, so the node must
     *     be cloned
     */
    public Optional<String> rewind(Endpoint upstream, PostgresClient primary, Path saved)
            throws PostgresException, InterruptedException {
        EngineSettings settings = local.settings();
        DataDirectory data = local.dataDirectory();
        // If anyone starts it while standby.signal is missing, its commits wait forever.
        ManagedSettings fenced = local.configuration().standbySettings(Optional.empty());
        local.configuration()
                .configure(
                        settings.effectiveRestoreCommand()
                                .map(fenced::withRestoreCommand)
                                .orElse(fenced),
                        false);

        if (settings.configuration()
                .filter(directory -> !directory.equals(data.path()))
                .isPresent()) {
            data.configureAsCopy(settings.configurationDirectory(), settings.effectiveRestoreCommand());
        }
        DataDirectoryCopier.SourceWal sourceWal = copier.checkpoint(primary);
        local.unusableDataMarker().set(Optional.of(saved));
        try {
            copier.runRewind(data, upstream);
        } catch (PostgresException e) {
            data.createStandbySignal();
            if (DataDirectoryCopier.failedBeforeChanges(e)) {
                local.unusableDataMarker().clear();
            }
            return Optional.of("the rewind failed: " + e.getMessage());
        }
        try {
            copier.completeWal(data, sourceWal);
            return Optional.empty();
        } catch (PostgresException e) {
            data.createStandbySignal();
            return Optional.of("the rewind failed: " + e.getMessage());
        }
    }

    /** Kills a {@code pg_rewind} that has outlived its agent, because it would write into the directory that replaces its target. */
    public void killOrphan() {
        String target = "--target-pgdata=" + local.dataDirectory().path();
        ProcessHandle.allProcesses()
                .filter(process -> process.info()
                        .arguments()
                        .filter(arguments -> List.of(arguments).contains(target))
                        .isPresent())
                .forEach(ProcessHandle::destroyForcibly);
    }
}
