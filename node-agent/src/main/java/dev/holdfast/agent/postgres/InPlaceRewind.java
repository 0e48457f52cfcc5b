package dev.holdfast.agent.postgres;

import dev.holdfast.model.replication.DivergedTail;
import dev.holdfast.model.replication.Lsn;
import dev.holdfast.model.replication.SlotName;
import dev.holdfast.model.topology.Endpoint;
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
final class InPlaceRewind {

    /** After a failover, the other standbys connect within this time. */
    private static final Duration SECOND_COPY_TIMEOUT = Duration.ofSeconds(5);

    private final LocalServer local;

    private final Programs programs;

    private final Replacement replacement;

    private final StandbyCopies copies;

    InPlaceRewind(LocalServer local, Programs programs, Replacement replacement, StandbyCopies copies) {
        this.local = local;
        this.programs = programs;
        this.replacement = replacement;
        this.copies = copies;
    }

    /** Returns whether {@code pg_rewind} is installed, and another standby has flushed the primary's WAL beyond the fork. */
    boolean isSafe(Server primary, Lsn fork) throws PostgresException, InterruptedException {
        String ownSlot = SlotName.of(local.settings().node());
        String otherSlots =
                "SELECT 1 FROM pg_replication_slots AS s LEFT JOIN pg_stat_replication AS r ON r.pid = s.active_pid"
                        + " WHERE starts_with(s.slot_name, '" + SlotName.PREFIX + "') AND s.slot_name <> ?";
        String caughtUp =
                otherSlots + " AND r.state = 'streaming' AND r.application_name <> ? AND r.flush_lsn > ?::pg_lsn";
        Duration call = local.limits().call();
        return programs.has("pg_rewind")
                && primary.ask(call, otherSlots, ownSlot).isPresent()
                && local.patience()
                        .until(
                                SECOND_COPY_TIMEOUT,
                                () -> primary.ask(call, caughtUp, ownSlot, Server.APPLICATION, fork.toString())
                                        .isPresent());
    }

    /**
     * Saves what the rewind destroys, and returns the directory that holds it. The server must be stopped.
     *
     * @param diverged the WAL that the primary lacks
     */
    Path saveDivergedWal(DivergedTail.Extent diverged, long segmentSize, Instant now)
            throws PostgresException, InterruptedException {
        Path data = local.data().folder();
        List<String> files = new ArrayList<>();
        local.log()
                .filesCovering(diverged.from(), diverged.end(), segmentSize)
                .forEach(name -> files.add("pg_wal/" + name));
        // An earlier attempt saved the WAL before crash recovery could recycle any of it.
        Optional<Path> earlier = replacement.kept().reversed().stream()
                .findFirst()
                .filter(kept -> Files.notExists(kept.resolve("PG_VERSION")))
                .filter(kept -> !files.isEmpty() && Files.exists(kept.resolve(files.getLast())));
        if (earlier.isPresent()) {
            return earlier.get();
        }
        for (String name : LateArchiving.unarchived(data)) {
            files.addAll(List.of("pg_wal/" + name, "pg_wal/archive_status/" + name + ".ready"));
        }
        files.addAll(DataDirectory.OF_THE_USER);
        replacement.discardDraft();
        programs.makeFolder(replacement.draft());
        List<String> command = new ArrayList<>(List.of(
                "cp", "--parents", "--target-directory", replacement.draft().toString()));
        files.stream()
                .distinct()
                .filter(name -> Files.exists(data.resolve(name)))
                .forEach(command::add);
        programs.runIn(data, command, local.limits().copy());
        programs.runPlain(
                List.of("sync", "--file-system", replacement.draft().toString()),
                local.limits().copy());
        return replacement.keepDraft(now);
    }

    /**
     * Runs {@code pg_rewind}, and leaves the marker set for the caller to clear when the directory is configured.
     *
     * @param saved the result of {@link #saveDivergedWal}
     * @return the error; empty on success
     */
    Optional<String> rewind(Endpoint upstream, Server primary, Path saved)
            throws PostgresException, InterruptedException {
        DataDirectory data = local.data();
        // If anyone starts it while standby.signal is missing, its commits wait forever.
        OwnedSettings fenced = local.asStandby(Optional.empty());
        local.configure(
                local.settings().restoreCommand().map(fenced::restoringBy).orElse(fenced), false);

        if (local.settings()
                .configuration()
                .filter(directory -> !directory.equals(data.folder()))
                .isPresent()) {
            data.configureAsCopy(
                    local.settings().configurationFolder(), local.settings().restoreCommand());
        }
        copies.checkpoint(primary);
        local.unusableData().set(Optional.of(saved));
        try {
            copies.runRewind(data, upstream);
            return Optional.empty();
        } catch (PostgresException e) {
            data.putStandbySignal();
            if (StandbyCopies.failedBeforeChanges(e)) {
                local.unusableData().clear();
            }
            return Optional.of("it couldn't be rewound: " + e.getMessage());
        }
    }

    /** Kills a {@code pg_rewind} that has outlived its agent, because it would write into the directory that replaces its target. */
    void killOrphan() {
        String target = "--target-pgdata=" + local.data().folder();
        ProcessHandle.allProcesses()
                .filter(process -> process.info()
                        .arguments()
                        .filter(arguments -> List.of(arguments).contains(target))
                        .isPresent())
                .forEach(ProcessHandle::destroyForcibly);
    }
}
