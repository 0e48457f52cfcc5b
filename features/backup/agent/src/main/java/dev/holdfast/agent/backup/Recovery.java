package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.ProgressListener;
import dev.holdfast.agent.backup.storage.Repository;
import dev.holdfast.agent.backup.storage.WalFiles;
import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.ControlFile;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.clone.DataDirectorySwap;
import dev.holdfast.agent.postgres.clone.StagedRestore;
import dev.holdfast.agent.postgres.config.DataDirectory;
import dev.holdfast.agent.postgres.config.SettingOverrides;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.wal.SegmentScan;
import dev.holdfast.agent.postgres.wal.TimelineHistory;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.api.VisibleText;
import dev.holdfast.model.backup.ClockSkewPeriod;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.recovery.RecoveryPlan;
import dev.holdfast.model.recovery.RecoveryTarget;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Restores a backup into an {@link IsolatedServer} and replays WAL to a target. It succeeds only if the target was
 * reached, and leaves the copy promoted and cleanly stopped.
 */
final class Recovery {

    /** The node's own server shares the disk, and must not run out of space. */
    static final long RESERVED_BYTES = 256L << 20;

    private static final int MAX_NAME_LENGTH = 130;

    /** An invalid record can span segments, and PostgreSQL fetches its first one again before it gives up. */
    private static final int SUSPECT_SEGMENTS = 4;

    /**
     * Serves exactly the planned files. PostgreSQL would otherwise continue on an ancestor timeline, and would treat a
     * failure as the end of the archive unless the exit code is above 125. An empty or unreadable history file counts as
     * missing, so that PostgreSQL reads the one that was written from the plan.
     */
    private static final String FETCH_SCRIPT = """
            work=${0%/*}
            grep -qxF "$1" "$work/planned" || exit 1
            case $1 in *.history) ;; *) echo "$1" >"$work/current" ;; esac
            sh "$work/restore" "$1" "$2" >"$work/output" 2>&1
            case $?/$1 in
              0/*.history) [ -s "$2" ]; exit ;;
              0/*) exit 0 ;;
              */*.history) exit 1 ;;
            esac
            echo "Cannot fetch $1 from the archive: $(cat "$work/output")" >"$work/error"
            exit 127
            """;

    private final LocalServer local;
    private final PostgresBinaries binaries;
    private final Repository repository;
    private final IsolatedServer server;
    private final InstantSource clock;
    private final ProgressListener progress;
    private final NavigableSet<String> suspects = new TreeSet<>();

    Recovery(
            LocalServer local,
            PostgresBinaries binaries,
            Repository repository,
            IsolatedServer server,
            InstantSource clock,
            ProgressListener progress) {
        this.local = local;
        this.binaries = binaries;
        this.repository = repository;
        this.server = server;
        this.clock = clock;
        this.progress = progress;
    }

    /**
     * A finished recovery.
     *
     * @param summary a phrase that says where it ended
     */
    record Result(Lsn end, String summary) {}

    /** Returns the names of the segments at which {@link #run} could not read on, in replay order. */
    List<String> suspectSegments() {
        return List.copyOf(suspects);
    }

    private void suspect(RecoveryPlan plan, long from) {
        LongStream.range(from, from + SUSPECT_SEGMENTS)
                .filter(segment -> plan.firstSegment() <= segment && segment <= plan.lastSegment())
                .mapToObj(plan::segmentName)
                .forEach(suspects::add);
    }

    /**
     * Runs the recovery.
     *
     * @param skews the periods of clock skew that affect the target time
     * @param reservedTimeline the copy continues on the next timeline after this one
     * @param parameters server parameters in addition to the recovery settings
     */
    Result run(
            RecoveryPlan plan,
            RecoveryTarget target,
            List<ClockSkewPeriod> skews,
            int reservedTimeline,
            Map<String, String> parameters)
            throws IOException, PostgresException, InterruptedException {
        server.discard();
        long size = plan.backup().databaseBytes();
        new DataDirectorySwap(local.settings().data()).requireSpace(size + size / 10 + RESERVED_BYTES);
        requireNoTablespaces(local.settings().data());
        binaries.createDirectory(server.directory());
        binaries.createDirectory(server.data());
        repository.restore(plan.backup(), server.data(), progress);
        StagedRestore.removeMarker(server.data());
        requireNoTablespaces(server.data());
        int version = new DataDirectory(server.data(), server.data()).majorVersion();
        if (version != binaries.majorVersion()) {
            throw new PostgresException("The backup is from PostgreSQL " + version + ", but node "
                    + local.settings().node() + " runs version " + binaries.majorVersion());
        }
        Path autoConfiguration = server.data().resolve(SettingOverrides.FILE);
        if (FileTree.exists(autoConfiguration)) {
            new SettingOverrides(new DataDirectory(server.data(), server.data())).removeRecoverySettings();
            Files.move(autoConfiguration, server.directory().resolve(SettingOverrides.FILE));
        }
        // The type xid has only the lower 32 bits.
        long firstNewTransaction = ControlFile.readCheckpoint(server.data()).nextTransactionId() & 0xFFFF_FFFFL;
        Optional<SegmentScan.Commit> stop = findStop(plan, target, skews);
        RecoveryPlan needed = target.time().isPresent()
                ? plan.endingAt(stop.map(SegmentScan.Commit::end).orElse(Lsn.ZERO))
                : plan;
        writeScripts(needed);
        List<Path> placeholders = reserveTimelines(needed.timeline().id(), reservedTimeline);
        Map<String, String> settings = new HashMap<>(parameters);
        settings.putAll(recoverySettings(needed, target, stop));
        Files.deleteIfExists(server.data().resolve("standby.signal"));
        DurableFile.write(server.data().resolve("recovery.signal"), "");
        // A tablespace that was created after the backup would be linked to the source's own files.
        Path tablespaces = server.data().resolve("pg_tblspc");
        binaries.runSystemCommand(
                List.of("chmod", "u-w", tablespaces.toString()),
                local.timeouts().start());
        replay(needed, target, settings);
        binaries.runSystemCommand(
                List.of("chmod", "u+w", tablespaces.toString()),
                local.timeouts().start());
        for (Path placeholder : placeholders) {
            Files.delete(placeholder);
        }
        Lsn end = endOfRecovery();
        if (target.replaysAllWal()) {
            try {
                requireEndOfArchive(plan, end);
            } catch (PostgresException e) {
                suspect(plan, end.value() / plan.segmentSize());
                throw e;
            }
        }
        String summary = "LSN " + end
                + (target.replaysAllWal()
                        ? ", with every commit up to " + plan.archivedUntil()
                        : stop.map(commit -> ", after the commit at " + commit.time())
                                .orElse(""));
        return new Result(end, summary + checkDatabases(target, firstNewTransaction));
    }

    private Optional<SegmentScan.Commit> findStop(RecoveryPlan plan, RecoveryTarget target, List<ClockSkewPeriod> skews)
            throws IOException, PostgresException, InterruptedException {
        if (target.time().isEmpty()) {
            return Optional.empty();
        }
        Instant time = target.time().get();
        progress.report("Looking for the last commit before the target");
        try (ArchivedWal wal = new ArchivedWal(local, binaries, repository, server.data(), plan.segmentSize())) {
            return StopPoint.find(plan, time, clock.instant(), skews, new StopPoint.Scanner() {
                @Override
                public SegmentScan scan(long segment, Instant limit)
                        throws IOException, PostgresException, InterruptedException {
                    try {
                        return wal.scan(plan::segmentName, segment, plan.lastSegment(), limit);
                    } catch (PostgresException e) {
                        suspect(plan, segment);
                        throw e;
                    }
                }

                @Override
                public List<SegmentScan.Commit> readCommits(long segment)
                        throws IOException, PostgresException, InterruptedException {
                    return wal.readCommits(plan::segmentName, segment, plan.lastSegment());
                }
            });
        }
    }

    /**
     * Fails if recovery stopped inside a {@code DROP DATABASE}, which marks the database as invalid and removes its
     * files before it commits. Returns a remark about invalid databases that no other target would bring back.
     */
    private String checkDatabases(RecoveryTarget target, long firstNewTransaction)
            throws IOException, PostgresException, InterruptedException {
        // The row's xmax is the dropping transaction. It is 0 for an instant, and again once an old row is frozen.
        String isNew = "CASE WHEN xmax = '0' THEN %s ELSE age(xmax) <= age('%d'::xid) END"
                .formatted(target.lsn().isPresent(), firstNewTransaction);
        List<String> rows = server.querySingleUser(
                "list the invalid databases",
                "SELECT " + isNew + ", oid, datname FROM pg_database WHERE datconnlimit = -2");
        List<String> names = new ArrayList<>();
        for (String row : rows) {
            String[] fields = row.split("\t", 3);
            String name = VisibleText.sanitize(
                    new String(fields[2].getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8),
                    MAX_NAME_LENGTH);
            if (fields[0].equals("t") && !target.replaysAllWal() && !isStillInvalid(fields[1])) {
                throw new PostgresException(("Database %s was being dropped at %s, and is invalid in the restored data."
                                + " Choose a time before the DROP DATABASE began.")
                        .formatted(name, target.describe()));
            }
            names.add(name);
        }
        return names.isEmpty() ? "" : "; an unfinished DROP DATABASE has left " + names + " invalid";
    }

    /** A drop that was interrupted long ago must not prevent every restore. */
    private boolean isStillInvalid(String oid) throws PostgresException {
        return local.isReady()
                && local.queryValue("SELECT 1 FROM pg_database WHERE oid = ?::oid AND datconnlimit = -2", oid)
                        .isPresent();
    }

    /** Puts back the {@code ALTER SYSTEM} settings of the backup, once the isolated server is no longer needed. */
    void restoreAutoConfiguration() throws IOException {
        Path saved = server.directory().resolve(SettingOverrides.FILE);
        if (FileTree.exists(saved)) {
            DurableFile.rename(saved, server.data().resolve(SettingOverrides.FILE));
        }
    }

    /** Replay creates a tablespace at its original path, and would then write to the files of the node's own server. */
    private static void requireNoTablespaces(Path data) throws PostgresException {
        if (new DataDirectory(data, data).hasTablespaces()) {
            throw new PostgresException("Holdfast cannot restore or verify a database with tablespaces."
                    + " Run pgbackrest restore with --tablespace-map on another host");
        }
    }

    private void writeScripts(RecoveryPlan plan) throws IOException {
        Stream<String> history =
                Stream.of(TimelineHistory.fileName(plan.timeline().id()));
        DurableFile.write(
                server.directory().resolve("planned"),
                Stream.concat(history, plan.segmentNames()).collect(Collectors.joining("\n", "", "\n")));
        DurableFile.write(server.directory().resolve("restore"), repository.restoreScript(server.data()));
        DurableFile.write(server.directory().resolve("fetch"), FETCH_SCRIPT);
        if (plan.timeline().lineage().size() > 1) {
            // PostgreSQL falls back on this file if the archive has lost its own.
            DurableFile.write(
                    server.data()
                            .resolve("pg_wal")
                            .resolve(TimelineHistory.fileName(plan.timeline().id())),
                    TimelineHistory.format(plan.timeline()));
        }
    }

    /** PostgreSQL takes the first timeline ID that has no history file, which the cluster may not have archived yet. */
    private List<Path> reserveTimelines(int current, int reserved) throws IOException {
        List<Path> placeholders = new ArrayList<>();
        for (int timeline = current + 1; timeline <= reserved; timeline++) {
            placeholders.add(server.data().resolve("pg_wal").resolve(TimelineHistory.fileName(timeline)));
            DurableFile.write(placeholders.getLast(), "");
        }
        return placeholders;
    }

    private static Map<String, String> recoverySettings(
            RecoveryPlan plan, RecoveryTarget target, Optional<SegmentScan.Commit> stop) {
        Map<String, String> settings = new HashMap<>();
        int timeline = plan.timeline().id();
        settings.put("restore_command", "sh ../fetch %f %p");
        settings.put("recovery_target_timeline", timeline == plan.backup().timeline() ? "current" : "" + timeline);
        settings.put("recovery_target_action", "promote");
        target.lsn()
                .or(() -> stop.map(SegmentScan.Commit::start))
                .ifPresent(lsn -> settings.put("recovery_target_lsn", lsn.toString()));
        target.restorePoint().ifPresent(name -> settings.put("recovery_target_name", name));
        if (target.snapshot().isPresent() || (target.time().isPresent() && stop.isEmpty())) {
            settings.put("recovery_target", "immediate");
        }
        return settings;
    }

    private void replay(RecoveryPlan plan, RecoveryTarget target, Map<String, String> settings)
            throws IOException, PostgresException, InterruptedException {
        progress.report("Replaying WAL", Optional.of(0));
        try {
            startWithSourceLimits(plan, settings);
        } catch (PostgresException e) {
            currentSegment(plan).ifPresent(segment -> suspect(plan, segment - 1));
            String cause = ScriptOutput.read(server.directory().resolve("error"))
                    .orElseGet(() -> explain(plan, String.valueOf(e.getMessage())));
            throw new PostgresException("Recovery did not reach " + target.describe() + ". " + cause.strip(), e);
        }
        progress.report("Writing a checkpoint");
        server.stop();
    }

    /**
     * The source may have raised a limit after the backup, and then needed it for prepared transactions. Replay has copied
     * the new limit to the control file by the time it fails, and resumes from its last restartpoint.
     */
    private void startWithSourceLimits(RecoveryPlan plan, Map<String, String> settings)
            throws IOException, PostgresException, InterruptedException {
        Set<Map<String, String>> attempted = new HashSet<>(Set.of(ControlFile.readLimits(server.data())));
        while (true) {
            server.configure(settings);
            try {
                server.start(() -> monitor(plan));
                return;
            } catch (PostgresException e) {
                Map<String, String> limits = ControlFile.readLimits(server.data());
                if (limits.keySet().stream().noneMatch(String.valueOf(e.getMessage())::contains)
                        || !attempted.add(limits)) {
                    throw e;
                }
                server.kill();
            }
        }
    }

    private static String explain(RecoveryPlan plan, String log) {
        if (!log.contains("recovery ended before configured recovery target")) {
            return log;
        }
        return plan.missingSegment()
                        .map(name -> "WAL segment " + name + " is missing from the archive or unusable. ")
                        .orElse("The archive ends or is damaged before the target, or does not contain it; choose an"
                                + " earlier target, or omit it to restore everything. ")
                + "Server log: " + log;
    }

    private void monitor(RecoveryPlan plan) throws PostgresException {
        try {
            if (Files.getFileStore(server.directory()).getUsableSpace() < RESERVED_BYTES) {
                throw new PostgresException("The disk of " + server.directory() + " is almost full.");
            }
            Optional<Long> current = currentSegment(plan);
            if (current.isPresent()) {
                long done = current.get() - plan.firstSegment();
                progress.report("Replaying WAL", Optional.of((int)
                        (100 * done / (plan.lastSegment() - plan.firstSegment() + 1))));
            }
        } catch (IOException e) {
            throw new PostgresException("Cannot monitor " + server.directory() + ": " + e, e);
        }
    }

    /** Returns the segment that the server asked for last. */
    private Optional<Long> currentSegment(RecoveryPlan plan) throws IOException {
        return ScriptOutput.read(server.directory().resolve("current"))
                .filter(name -> name.matches("[0-9A-F]{24}"))
                .map(name -> WalFiles.segmentNumber(name, plan.segmentSize()));
    }

    private Lsn endOfRecovery() throws PostgresException {
        return new WalDirectory(server.data())
                .forkLsn(ControlFile.read(server.data()).timeline())
                .orElseThrow(() -> new PostgresException("The recovered database has no timeline history"));
    }

    /** Without a target, PostgreSQL treats a damaged record as the end of the WAL, and promotes without an error. */
    private void requireEndOfArchive(RecoveryPlan plan, Lsn end)
            throws IOException, PostgresException, InterruptedException {
        // The last record may continue in a segment that was never archived, so the end can be anywhere in the last
        // one.
        long reached = Math.min(end.value() / plan.segmentSize(), plan.lastSegment());
        if (reached < plan.lastSegment()) {
            throw new PostgresException(
                    "Recovery stopped at LSN %s in WAL segment %s, which is damaged. The archive extends to LSN %s."
                            .formatted(end, plan.segmentName(reached), plan.endLsn()));
        }
        if (end.isBefore(plan.endLsn())) {
            String name = plan.segmentName(reached);
            Path fetched = server.directory().resolve("last-segment");
            binaries.runIn(
                    server.data(),
                    List.of("sh", "../restore", name, fetched.toString()),
                    local.timeouts().copy());
            repository.verifySegment(name, fetched);
            // The segment may have been damaged before it was archived, or be from another server.
            try (ArchivedWal wal = new ArchivedWal(local, binaries, repository, server.data(), plan.segmentSize())) {
                if (wal.scan(plan::segmentName, reached, reached, Instant.MAX)
                        .last()
                        .filter(commit -> end.isBefore(commit.end()))
                        .isPresent()) {
                    throw new PostgresException("Recovery stopped at LSN %s, before the last commit in WAL segment %s."
                            .formatted(end, name));
                }
            }
        }
    }
}
