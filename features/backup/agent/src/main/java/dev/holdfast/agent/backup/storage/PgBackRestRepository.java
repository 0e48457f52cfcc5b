package dev.holdfast.agent.backup.storage;

import static dev.holdfast.agent.backup.storage.PgBackRestCommand.UNLIMITED;

import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.DataDirectory;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.PgBackRestOptions;
import dev.holdfast.model.backup.Shell;
import dev.holdfast.model.postgres.Timeline;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.BackupDefect;
import dev.holdfast.model.recovery.RetentionPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * A pgBackRest repository. All options are passed in the environment, so no
 * configuration file of the host applies, and other users cannot read the secrets. See https://pgbackrest.org/command.html.
 */
final class PgBackRestRepository implements Repository {

    private static final Logger log = LoggerFactory.getLogger(PgBackRestRepository.class);
    private static final Pattern MANIFEST = Pattern.compile("backup\\.manifest(\\.copy)?");
    private static final Pattern ARCHIVE_ID = Pattern.compile("[0-9.]+-\\d+");
    private static final Pattern WAL_DIRECTORY = Pattern.compile("[0-9A-F]{16}");

    /** The status codes of {@code info} for a stanza that works, does not exist, or has no backup. */
    private static final Set<Integer> READABLE = Set.of(0, 1, 2, 3);

    /** Ends a listing that hangs on a network file system. S3 needs one request for every 256 segments. */
    static final Duration LISTING_TIMEOUT = Duration.ofHours(6);

    /** With asynchronous archiving, a segment counts as missing this long after a later one was uploaded. */
    private static final Duration UPLOAD_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration UPLOAD_POLL_INTERVAL = Duration.ofSeconds(1);

    /** Wraps {@code pgbackrest --no-config repo-put PATH}. pgBackRest prefers the copy to an incomplete result. */
    private static final String PUT_FROM_COPY =
            "\"$0\" \"$1\" repo-get --raw --log-level-console=off \"$3.copy\" | \"$0\" \"$@\" --raw";

    /** An empty file has the owner in its name, which can be read without the repository's key. */
    private static final String OWNER_PREFIX = "holdfast-owner-";

    private static final Pattern OWNER = Pattern.compile(OWNER_PREFIX + "[a-z0-9-]+");

    private static final int LABEL_ATTEMPTS = 3;

    private final String executable;
    private final BackupLocation location;
    private final EngineSettings settings;
    private final PgBackRestCommand pgbackrest;
    private final PgBackRestFiles stanzaFiles;
    private final PgBackRestVerifier verifier;
    private final FileCache<Timeline> histories;
    private final FileCache<String> manifests;
    private final Poller poller;
    private final InstantSource clock;

    PgBackRestRepository(
            String executable,
            BackupLocation location,
            EngineSettings settings,
            PostgresBinaries binaries,
            FileCache<Timeline> histories,
            FileCache<String> manifests,
            Poller poller,
            InstantSource clock) {
        this.executable = executable;
        this.location = location;
        this.settings = settings;
        this.pgbackrest = new PgBackRestCommand(executable, location, settings, binaries);
        this.stanzaFiles = new PgBackRestFiles(pgbackrest, location);
        this.verifier = new PgBackRestVerifier(pgbackrest);
        this.histories = histories;
        this.manifests = manifests;
        this.poller = poller;
        this.clock = clock;
    }

    @Override
    public Summary summarize() throws IOException, PostgresException, InterruptedException {
        JsonNode stanza = info();
        if (stanza.path("db").isEmpty()) {
            requireNoContent();
            return new Summary(Optional.empty(), Set.of());
        }
        JsonNode database = PgBackRestInfo.currentDatabase(stanza);
        return new Summary(
                Optional.of(database.path("system-id").asString()),
                stanza.path("backup")
                        .valueStream()
                        .filter(backup -> backup.at("/database/id").equals(database.path("id")))
                        .map(backup -> backup.path("label").asString())
                        .collect(Collectors.toSet()));
    }

    @Override
    public BackupCatalog list() throws IOException, PostgresException, InterruptedException {
        JsonNode stanza = info();
        if (stanza.path("db").isEmpty()) {
            requireNoContent();
            return BackupCatalog.EMPTY;
        }
        JsonNode database = PgBackRestInfo.currentDatabase(stanza);
        List<JsonNode> backups = stanza.path("backup")
                .valueStream()
                .filter(backup -> backup.at("/database/id").equals(database.path("id")))
                .toList();
        String archive = stanzaFiles.archivePath(database);
        long segmentSize = PgBackRestInfo.segmentSize(backups);
        List<Backup> listed = backups.stream().map(PgBackRestInfo::toBackup).toList();
        PgBackRestArchive wal = listWal(archive, segmentSize, listed);
        List<Timeline> timelines = new ArrayList<>();
        for (var file : wal.historyFiles().entrySet()) {
            String path = archive + "/" + file.getKey();
            timelines.add(histories.get(
                    location + " " + archive + " " + file.getValue(),
                    () -> WalFiles.timeline(file.getKey(), pgbackrest.query("repo-get", path))));
        }
        wal.emptyHistoryFiles().forEach(name -> timelines.add(WalFiles.lostTimeline(name)));
        timelines.sort(Comparator.comparingInt(Timeline::id));
        return new BackupCatalog(
                        Optional.of(database.path("system-id").asString()),
                        segmentSize,
                        checkFiles(listed),
                        wal.ranges(),
                        timelines)
                .withUnusable(wal.damaged())
                .withTablespaces(wal.tablespaceUses());
    }

    /** Asynchronous uploads finish in any order, so this waits for a segment that has only just been overtaken. */
    private PgBackRestArchive listWal(String path, long segmentSize, List<Backup> backups)
            throws IOException, PostgresException, InterruptedException {
        List<String> listing =
                List.of("repo-ls", "--recurse", "--sort=asc", "--output=json", "--log-level-console=error", path);
        PgBackRestArchive wal = new PgBackRestArchive(segmentSize);
        while (true) {
            Instant startedAt = clock.instant();
            pgbackrest.run(List.of(), listing, LISTING_TIMEOUT, wal::add);
            // A segment that arrived during a long listing is newer than its start.
            if (!archivesAsynchronously()
                    || wal.lastOvertakenAt(backups)
                            .filter(startedAt.minus(UPLOAD_TIMEOUT)::isBefore)
                            .filter(clock.instant().plus(UPLOAD_TIMEOUT)::isAfter)
                            .isEmpty()) {
                return wal;
            }
            poller.sleep(UPLOAD_POLL_INTERVAL);
            wal = wal.repeat();
        }
    }

    private boolean archivesAsynchronously() {
        return location.settings()
                .pgbackrest()
                .filter(PgBackRestOptions::archiveAsync)
                .isPresent();
    }

    /** {@code info} reports a stanza that has lost its index in the same way as one that is being created. */
    private void requireNoContent() throws IOException, PostgresException, InterruptedException {
        if (!stanzaFiles.backupDirectories().isEmpty()
                || !stanzaFiles
                        .names("archive/" + location.stanza(), ARCHIVE_ID)
                        .isEmpty()) {
            throw new PostgresException("backup.info is missing, although the " + location
                    + " has backups or WAL; put the file back, or declare another location");
        }
    }

    private List<Backup> checkFiles(List<Backup> backups) throws IOException, PostgresException, InterruptedException {
        if (backups.isEmpty()) {
            return backups;
        }
        PgBackRestInventory inventory = new PgBackRestInventory();
        pgbackrest.run(
                List.of(),
                List.of("repo-ls", "--recurse", "--output=json", "--log-level-console=error", stanzaFiles.backupPath()),
                LISTING_TIMEOUT,
                inventory::add);
        for (Backup backup : backups) {
            Optional<String> version = inventory.manifestVersion(backup);
            if (version.isPresent()) {
                try {
                    manifests.get(location + " " + version.get(), () -> verifier.loadManifest(backup));
                } catch (PostgresException e) {
                    log.warn("Cannot load the manifest of backup {}: {}", backup.label(), e.getMessage());
                    inventory.addManifestFailure(backup, e);
                }
            }
        }
        List<Backup> assessed = inventory.assess(backups);
        if (assessed.stream().noneMatch(Backup::corrupt)) {
            return assessed;
        }
        // A backup that was deleted during the listing is not a damaged one.
        List<String> remaining = listedLabels();
        return assessed.stream()
                .filter(backup -> remaining.contains(backup.label()))
                .toList();
    }

    private List<String> listedLabels() throws IOException, PostgresException, InterruptedException {
        return info().path("backup")
                .valueStream()
                .map(backup -> backup.path("label").asString())
                .toList();
    }

    /** {@code info} exits with 0 even if it cannot read the repository. */
    private JsonNode info() throws IOException, PostgresException, InterruptedException {
        JsonNode stanza = pgbackrest.queryJson("info").path(0);
        JsonNode status = stanza.at("/repo/0/status");
        if (!READABLE.contains(status.path("code").asInt(-1))) {
            throw pgbackrest.failure("info", status.path("message").asString(""));
        }
        if (!stanza.path("db").isEmpty()) {
            // Listings are frequent, so only backups and restores check the owner again.
            manifests.get(location + " " + OWNER_PREFIX + stanza.path("db"), () -> Boolean.toString(isClaimed()));
        }
        return stanza;
    }

    @Override
    public void claim() throws IOException, PostgresException, InterruptedException {
        if (!isClaimed()) {
            stanzaFiles.putEmpty(ownerDirectory() + "/" + OWNER_PREFIX + location.cluster());
        }
    }

    /**
     * Returns whether the stanza has the cluster as its owner, and false if it has none.
     *
     * @throws PostgresException if it has another
     */
    private boolean isClaimed() throws IOException, PostgresException, InterruptedException {
        List<String> owners = stanzaFiles.names(ownerDirectory(), OWNER);
        if (!owners.isEmpty() && !owners.contains(OWNER_PREFIX + location.cluster())) {
            throw new PostgresException(("The %s belongs to another cluster; declare another stanza or location."
                            + " To transfer it, delete the file %s/%s* in the repository")
                    .formatted(location, ownerDirectory(), OWNER_PREFIX));
        }
        return !owners.isEmpty();
    }

    private String ownerDirectory() {
        return "archive/" + location.stanza();
    }

    @Override
    public void initialize() throws IOException, PostgresException, InterruptedException {
        pgbackrest.query("stanza-create");
    }

    @Override
    public String archiveScript() throws IOException {
        StringBuilder script = new StringBuilder(exports(settings.data()));
        // With this option in the server's environment, pgBackRest would drop WAL and report success.
        script.append("unset PGBACKREST_ARCHIVE_PUSH_QUEUE_MAX\nmode=--no-archive-async\n");
        if (archivesAsynchronously()) {
            // The asynchronous process uploads exactly the files that are marked as ready in the data directory. The
            // agent also archives files of a former primary, which are elsewhere, or only some of those.
            script.append("if [ \"$1\" = \"pg_wal/$2\" ] && [ -e \"pg_wal/archive_status/$2.ready\" ]")
                    .append(" && [ ! -e standby.signal ]; then\n")
                    .append("  mode='--archive-async --process-max=" + pgbackrest.processes() + "'\nfi\n");
        }
        // Failed requests are retried until this timeout, during which the other repository gets no WAL.
        script.append("export PGBACKREST_IO_TIMEOUT=15\n");
        // With a relative path, pgBackRest insists on the configured spelling of the working directory.
        return script + "case $1 in /*) ;; *) set -- \"$PWD/$1\" ;; esac\n" + Shell.quote(executable)
                + " --no-config archive-push $mode \"$1\"\n";
    }

    @Override
    public String restoreScript(Path data) throws IOException {
        return exports(data) + "case $2 in /*) ;; *) set -- \"$1\" \"$PWD/$2\" ;; esac\n" + Shell.quote(executable)
                + " --no-config archive-get \"$1\" \"$2\"\n";
    }

    private String exports(Path data) throws IOException {
        return pgbackrest.options(data).entrySet().stream()
                .map(option -> "export " + option.getKey() + "=" + Shell.quote(option.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    @Override
    public void backUp(BackupType type, Map<String, String> annotations, ProgressListener progress)
            throws IOException, PostgresException, InterruptedException {
        claim();
        Optional<Duration> offset = Optional.empty();
        BackupType effective = type;
        for (int attempt = 1; ; attempt++) {
            // The primary's clients take precedence.
            List<String> prefix = List.of("nice");
            if (offset.isPresent()) {
                Path zone = settings.backupDirectory().resolve("label-time-zone");
                LabelConflict.writeTimeZone(zone, offset.get());
                prefix = List.of("env", "TZ=:" + zone, "nice");
            }
            try {
                runBackup(prefix, effective, annotations, progress);
                return;
            } catch (PostgresException e) {
                Optional<LabelConflict> conflict = LabelConflict.parse(String.valueOf(e.getMessage()));
                if (conflict.isEmpty() || attempt == LABEL_ATTEMPTS) {
                    throw e;
                }
                log.warn(
                        "The label {} is in the future, so the new backup gets a later one",
                        conflict.get().latest());
                offset = Optional.of(conflict.get().nextOffset(offset, clock.instant()));
                effective = conflict.get().needsFullBackup() ? BackupType.FULL : effective;
            }
        }
    }

    private void runBackup(
            List<String> prefix, BackupType type, Map<String, String> annotations, ProgressListener progress)
            throws IOException, PostgresException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(
                "backup",
                switch (type) {
                    case FULL -> "--type=full";
                    case DIFFERENTIAL -> "--type=diff";
                    case INCREMENTAL -> "--type=incr";
                },
                "--start-fast",
                "--repo1-bundle",
                "--no-expire-auto",
                "--no-resume",
                "--archive-timeout=600"));
        annotations.forEach((name, value) -> arguments.add("--annotation=" + name + "=" + value));
        List<String> earlier = stanzaFiles.backupDirectories();
        try {
            pgbackrest.transfer(prefix, arguments, "Copying files to the repository", progress);
        } catch (PostgresException failure) {
            try {
                deleteIncomplete(earlier);
            } catch (IOException | PostgresException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        }
    }

    /**
     * Deletes the directory of the backup that has just failed. pgBackRest keeps it until the next backup, and if it has
     * filled the repository, it blocks WAL archiving. With several new directories, another host is writing too. After a
     * demotion, even a single one may belong to the new primary.
     */
    private void deleteIncomplete(List<String> earlier) throws IOException, PostgresException, InterruptedException {
        List<String> created = stanzaFiles.backupDirectories().stream()
                .filter(name -> !earlier.contains(name))
                .toList();
        boolean demoted = new DataDirectory(settings.data(), settings.data()).mayHaveStandbySignal();
        if (!demoted && created.size() == 1 && !listedLabels().contains(created.getFirst())) {
            String directory = stanzaFiles.backupPath() + "/" + created.getFirst();
            if (pgbackrest.query("repo-ls", directory).lines().noneMatch("backup.manifest"::equals)) {
                stanzaFiles.remove(directory);
            }
        }
    }

    @Override
    public void restore(Backup backup, Path target, ProgressListener progress)
            throws IOException, PostgresException, InterruptedException {
        var _ = isClaimed();
        List<String> arguments = List.of(
                "restore",
                "--set=" + backup.label(),
                "--pg1-path=" + target,
                // With "none", pgBackRest 2.55.1 rejects a backup that the highest timeline does not descend from.
                "--type=immediate",
                // Otherwise tablespaces are restored to their original locations.
                "--tablespace-map-all=" + target.resolveSibling("tablespaces"));
        try {
            pgbackrest.transfer(List.of(), arguments, "Copying files from backup " + backup.label(), progress);
        } catch (PostgresException e) {
            progress.report("Looking for damaged files");
            verifier.loadManifest(backup);
            // A restore that cannot decompress a file does not name it.
            DamagedBackupException damage = verifier.verify(backup).damage().orElseThrow(() -> e);
            damage.initCause(e);
            throw damage;
        }
    }

    @Override
    public void verifyFiles(Backup backup) throws IOException, PostgresException, InterruptedException {
        verifier.verifyFiles(backup);
    }

    @Override
    public void markSegment(String name, boolean damaged) throws IOException, PostgresException, InterruptedException {
        if (damaged) {
            putMark(name + WalFiles.DAMAGE_MARK);
        } else {
            pgbackrest.query("repo-rm", directoryOf(name) + "/" + name + WalFiles.DAMAGE_MARK);
        }
    }

    @Override
    public void putMark(String name) throws IOException, PostgresException, InterruptedException {
        stanzaFiles.putEmpty(directoryOf(name) + "/" + name);
    }

    private String directoryOf(String segment) throws IOException, PostgresException, InterruptedException {
        return stanzaFiles.archivePath(PgBackRestInfo.currentDatabase(info())) + "/" + segment.substring(0, 16);
    }

    /** {@code archive-get} does not compare a segment with the checksum in its file name. */
    @Override
    public void verifySegment(String name, Path fetched) throws IOException, PostgresException, InterruptedException {
        String expected = name + "-" + Checksums.of(fetched, "SHA-1");
        if (pgbackrest
                .query("repo-ls", "--filter=^" + expected, directoryOf(name))
                .isBlank()) {
            throw new PostgresException("WAL segment " + name + " is damaged: its checksum is wrong");
        }
    }

    @Override
    public Backup explain(Backup backup) throws IOException, PostgresException, InterruptedException {
        if (!backup.hasDefect(BackupDefect.Kind.INVALID_PAGES)) {
            return backup;
        }
        String files = pgbackrest
                .queryJson("info", "--set=" + backup.label())
                .at("/0/backup/0/error-list")
                .valueStream()
                .limit(5)
                .map(JsonNode::asString)
                .collect(Collectors.joining(", "));
        return backup.withDefect(Optional.of(
                new BackupDefect(BackupDefect.Kind.INVALID_PAGES, "It has invalid pages in " + files + ".")));
    }

    @Override
    public void annotate(Backup backup, String name, String value)
            throws IOException, PostgresException, InterruptedException {
        pgbackrest.query("annotate", "--set=" + backup.label(), "--annotation=" + name + "=" + value);
    }

    /** pgBackRest 2.55.1 restores from a manifest's copy, but deletes a backup that has only the copy. */
    @Override
    public void protectDamaged(BackupCatalog catalog) throws IOException, PostgresException, InterruptedException {
        for (Backup backup : catalog.backups()) {
            String directory = stanzaFiles.backupPath() + "/" + backup.label();
            if (backup.hasDefect(BackupDefect.Kind.DAMAGED_FILES)
                    && stanzaFiles.names(directory, MANIFEST).equals(List.of("backup.manifest.copy"))) {
                log.warn("Restoring the missing manifest of backup {} from its copy", backup.label());
                pgbackrest.run(
                        List.of("sh", "-c", PUT_FROM_COPY),
                        List.of("repo-put", directory + "/backup.manifest"),
                        UNLIMITED,
                        _ -> {});
            }
        }
    }

    /**
     * By default, pgBackRest 2.55.1 keeps the manifest of every deleted backup in {@code backup.history}. Its history
     * retention spares labels in the future, and new labels must sort after those.
     */
    @Override
    public void delete(Backup backup) throws IOException, PostgresException, InterruptedException {
        String label = backup.label();
        pgbackrest.query(
                "repo-rm",
                "%s/backup.history/%s/%s.manifest.gz"
                        .formatted(stanzaFiles.backupPath(), label.substring(0, 4), label));
        pgbackrest.run(
                List.of(),
                List.of(
                        "expire",
                        "--repo1-retention-full=9999999",
                        "--repo1-retention-history=0",
                        "--set=" + backup.label()),
                UNLIMITED,
                _ -> {});
    }

    /**
     * pgBackRest's own archive retention is not used. It orders WAL by name regardless of the history, deletes the
     * history files of kept backups, and deletes the WAL of earlier major versions.
     */
    @Override
    public void deleteWal(RetentionPlan plan, long segmentSize)
            throws IOException, PostgresException, InterruptedException {
        String archive = stanzaFiles.archivePath(PgBackRestInfo.currentDatabase(info()));
        long perDirectory = (1L << 32) / segmentSize;
        for (String prefix : stanzaFiles.names(archive, WAL_DIRECTORY)) {
            String directory = archive + "/" + prefix;
            long timeline = WalDirectory.timelineOf(prefix);
            long first = WalFiles.segmentNumber(prefix + "00000000", segmentSize);
            long kept = LongStream.range(first, first + perDirectory)
                    .filter(segment -> plan.keepsWal(timeline, segment))
                    .count();
            if (kept == perDirectory) {
                continue;
            }
            List<String> files =
                    pgbackrest.query("repo-ls", "--sort=asc", directory).lines().toList();
            if (kept == 0 && files.stream().noneMatch(WalFiles::isPermanent)) {
                stanzaFiles.remove(directory);
            } else {
                for (String name : files) {
                    if (WalFiles.isExpired(name, plan, segmentSize)) {
                        stanzaFiles.remove(directory + "/" + name);
                    }
                }
            }
        }
    }
}
