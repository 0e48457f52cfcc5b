package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.DataDirectory;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.api.VisibleText;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.BackupDefect;
import dev.holdfast.model.recovery.BackupIntegrity;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.PgBackRestOptions;
import dev.holdfast.model.recovery.RetentionPlan;
import dev.holdfast.model.backup.Shell;
import dev.holdfast.model.postgres.Timeline;
import dev.holdfast.model.postgres.Lsn;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A pgBackRest repository. All options are passed in the environment, so no
 * configuration file of the host applies, and other users cannot read the secrets. See https://pgbackrest.org/command.html.
 */
final class PgBackRestRepository implements Repository {

    private static final Logger log = LoggerFactory.getLogger(PgBackRestRepository.class);
    private static final JsonMapper MAPPER = HoldfastJson.jsonMapper();
    private static final Pattern LABEL = Pattern.compile("\\d{8}-\\d{6}F(_\\d{8}-\\d{6}[DI])?");
    private static final Pattern MANIFEST = Pattern.compile("backup\\.manifest(\\.copy)?");
    private static final Pattern ARCHIVE_ID = Pattern.compile("[0-9.]+-\\d+");
    private static final Pattern WAL_DIRECTORY = Pattern.compile("[0-9A-F]{16}");
    private static final Pattern DAMAGED_CONTENT = Pattern.compile("(Format|Checksum|Crypto)Error");
    private static final Pattern LINE = Pattern.compile("\n");

    /** A listing is a single line of JSON, with an entry for each of possibly millions of segments. */
    private static final Pattern LINE_OR_ENTRY = Pattern.compile("\n|\\},");

    private static final Pattern PERCENT = Pattern.compile(", (\\d+)\\.\\d+%\\)");
    private static final Pattern LOG_PREFIX = Pattern.compile("^(P\\d+ +)?(ERROR|WARN|INFO|DETAIL): ");

    /** The status codes of {@code info} for a stanza that works, does not exist, or has no backup. */
    private static final Set<Integer> READABLE = Set.of(0, 1, 2, 3);

    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(25);

    /** Ends a listing that hangs on a network file system. S3 needs one request for every 256 segments. */
    private static final Duration LISTING_TIMEOUT = Duration.ofHours(6);

    /** With asynchronous archiving, a segment counts as missing this long after a later one was uploaded. */
    private static final Duration UPLOAD_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration UPLOAD_POLL_INTERVAL = Duration.ofSeconds(1);

    /** The timeout of the job applies instead. */
    private static final Duration UNLIMITED = Duration.ofDays(365);

    /** Wraps {@code pgbackrest --no-config repo-put PATH}. pgBackRest prefers the copy to an incomplete result. */
    private static final String PUT_FROM_COPY =
            "\"$0\" \"$1\" repo-get --raw --log-level-console=off \"$3.copy\" | \"$0\" \"$@\" --raw";

    /** An empty file has the owner in its name, which can be read without the repository's key. */
    private static final String OWNER_PREFIX = "holdfast-owner-";

    private static final Pattern OWNER = Pattern.compile(OWNER_PREFIX + "[a-z0-9-]+");

    private static final String INVALID_OPTION = "[031]";

    private static final String PUT_EMPTY = "exec \"$0\" \"$@\" </dev/null";

    private static final int LABEL_ATTEMPTS = 3;
    private static final int MAX_ERROR_LENGTH = 1500;
    private static final int MAX_DEFAULT_PROCESSES = 4;

    private final String executable;
    private final BackupLocation location;
    private final EngineSettings settings;
    private final PostgresBinaries binaries;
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
        this.binaries = binaries;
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
        JsonNode database = currentDatabase(stanza);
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
        JsonNode database = currentDatabase(stanza);
        List<JsonNode> backups = stanza.path("backup")
                .valueStream()
                .filter(backup -> backup.at("/database/id").equals(database.path("id")))
                .toList();
        String archive = archivePath(database);
        long segmentSize = segmentSize(backups);
        List<Backup> listed =
                backups.stream().map(PgBackRestRepository::toBackup).toList();
        PgBackRestArchive wal = listWal(archive, segmentSize, listed);
        List<Timeline> timelines = new ArrayList<>();
        for (var file : wal.historyFiles().entrySet()) {
            String path = archive + "/" + file.getKey();
            timelines.add(histories.get(
                    location + " " + archive + " " + file.getValue(),
                    () -> WalFiles.timeline(file.getKey(), query("repo-get", path))));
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
            run(List.of(), listing, LISTING_TIMEOUT, wal::add);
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
        if (!backupDirectories().isEmpty()
                || !names("archive/" + location.stanza(), ARCHIVE_ID).isEmpty()) {
            throw new PostgresException("backup.info is missing, although the " + location
                    + " has backups or WAL; put the file back, or declare another location");
        }
    }

    private List<Backup> checkFiles(List<Backup> backups) throws IOException, PostgresException, InterruptedException {
        if (backups.isEmpty()) {
            return backups;
        }
        PgBackRestInventory inventory = new PgBackRestInventory();
        run(
                List.of(),
                List.of("repo-ls", "--recurse", "--output=json", "--log-level-console=error", backupPath()),
                LISTING_TIMEOUT,
                inventory::add);
        for (Backup backup : backups) {
            Optional<String> version = inventory.manifestVersion(backup);
            if (version.isPresent()) {
                try {
                    manifests.get(location + " " + version.get(), () -> loadManifest(backup));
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

    /**
     * Has pgBackRest load the manifest or its copy, and compare its checksum. {@code info} exits with 0 if it cannot.
     *
     * @return the line with the databases that the manifest lists
     * @throws DamagedBackupException if the content is invalid
     * @throws PostgresException if it cannot be loaded for another reason
     */
    private String loadManifest(Backup backup) throws IOException, PostgresException, InterruptedException {
        List<String> lines = new ArrayList<>();
        run(
                List.of(),
                List.of("info", "--set=" + backup.label(), "--log-level-console=error"),
                LISTING_TIMEOUT,
                line -> lines.add(line.strip()));
        Optional<String> databases =
                lines.stream().filter(line -> line.startsWith("database list:")).findFirst();
        if (databases.isPresent()) {
            return databases.get();
        }
        String output = String.join(" ", lines);
        if (output.contains("unable to load backup manifest")
                && DAMAGED_CONTENT.matcher(output).find()) {
            throw new DamagedBackupException(
                    backup.label(), List.of(backup.label()), "neither its backup.manifest nor the copy is valid");
        }
        throw failure("info", output);
    }

    private List<String> listedLabels() throws IOException, PostgresException, InterruptedException {
        return info().path("backup")
                .valueStream()
                .map(backup -> backup.path("label").asString())
                .toList();
    }

    private String backupPath() {
        return "backup/" + location.stanza();
    }

    private List<String> backupDirectories() throws IOException, PostgresException, InterruptedException {
        return names(backupPath(), LABEL);
    }

    private List<String> names(String directory, Pattern pattern)
            throws IOException, PostgresException, InterruptedException {
        return query("repo-ls", "--sort=asc", directory)
                .lines()
                .filter(pattern.asMatchPredicate())
                .toList();
    }

    /** {@code info} exits with 0 even if it cannot read the repository. */
    private JsonNode info() throws IOException, PostgresException, InterruptedException {
        JsonNode stanza = queryJson("info").path(0);
        JsonNode status = stanza.at("/repo/0/status");
        if (!READABLE.contains(status.path("code").asInt(-1))) {
            throw failure("info", status.path("message").asString(""));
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
            putEmpty(ownerDirectory() + "/" + OWNER_PREFIX + location.cluster());
        }
    }

    /**
     * Returns whether the stanza has the cluster as its owner, and false if it has none.
     *
     * @throws PostgresException if it has another
     */
    private boolean isClaimed() throws IOException, PostgresException, InterruptedException {
        List<String> owners = names(ownerDirectory(), OWNER);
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

    private static JsonNode currentDatabase(JsonNode stanza) {
        return stanza.path("db")
                .valueStream()
                .max(Comparator.comparingInt(database -> database.path("id").asInt()))
                .orElseThrow();
    }

    private String archivePath(JsonNode database) {
        return "archive/%s/%s-%s"
                .formatted(
                        location.stanza(),
                        database.path("version").asString(),
                        database.path("id").asString());
    }

    /** The repository does not state the size, but only one size maps each backup's first LSN to its first segment. */
    private static long segmentSize(List<JsonNode> backups) {
        return LongStream.concat(
                        LongStream.of(BackupCatalog.DEFAULT_SEGMENT_SIZE),
                        LongStream.iterate(1L << 20, size -> size <= 1L << 30, size -> size * 2))
                .filter(size -> backups.stream()
                        .allMatch(backup -> WalFiles.segmentNumber(
                                        backup.at("/archive/start").asString(), size)
                                == Lsn.parse(backup.at("/lsn/start").asString()).value() / size))
                .findFirst()
                .orElse(BackupCatalog.DEFAULT_SEGMENT_SIZE);
    }

    private static Backup toBackup(JsonNode backup) {
        Function<String, Optional<String>> annotation =
                name -> backup.path("annotation").optional(name).map(JsonNode::asString);
        return new Backup(
                backup.path("label").asString(),
                switch (backup.path("type").asString()) {
                    case "full" -> BackupType.FULL;
                    case "diff" -> BackupType.DIFFERENTIAL;
                    default -> BackupType.INCREMENTAL;
                },
                Instant.ofEpochSecond(backup.at("/timestamp/start").asLong()),
                Instant.ofEpochSecond(backup.at("/timestamp/stop").asLong()),
                Math.toIntExact(
                        WalDirectory.timelineOf(backup.at("/archive/start").asString())),
                Lsn.parse(backup.at("/lsn/start").asString()),
                Lsn.parse(backup.at("/lsn/stop").asString()),
                backup.at("/info/size").asLong(),
                backup.at("/info/repository/delta").asLong(),
                Stream.concat(backup.path("reference").valueStream(), Stream.of(backup.path("prior")))
                        .filter(JsonNode::isString)
                        .map(JsonNode::asString)
                        .distinct()
                        .toList(),
                annotation.apply(SNAPSHOT),
                annotation.apply(VERIFIED).map(Instant::parse),
                annotation.apply(JOB),
                annotation.apply(PAGES_CHECKED).isPresent()
                                && backup.path("error").isBoolean()
                        ? BackupIntegrity.CLEAN
                        : BackupIntegrity.NOT_CHECKED,
                backup.path("error").asBoolean(false)
                        ? Optional.of(new BackupDefect(BackupDefect.Kind.INVALID_PAGES, "It has invalid pages."))
                        : annotation.apply(DEFECT).map(Repository::parseDefect));
    }

    @Override
    public void initialize() throws IOException, PostgresException, InterruptedException {
        query("stanza-create");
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
                    .append("  mode='--archive-async --process-max=" + processes() + "'\nfi\n");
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
        return options(data).entrySet().stream()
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
        List<String> earlier = backupDirectories();
        try {
            transfer(prefix, arguments, "Copying files to the repository", progress);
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
        List<String> created = backupDirectories().stream()
                .filter(name -> !earlier.contains(name))
                .toList();
        boolean demoted = new DataDirectory(settings.data(), settings.data()).mayHaveStandbySignal();
        if (!demoted && created.size() == 1 && !listedLabels().contains(created.getFirst())) {
            String directory = backupPath() + "/" + created.getFirst();
            if (query("repo-ls", directory).lines().noneMatch("backup.manifest"::equals)) {
                remove(directory);
            }
        }
    }

    private void remove(String path) throws IOException, PostgresException, InterruptedException {
        run(List.of(), List.of("repo-rm", "--recurse", path), UNLIMITED, _ -> {});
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
            transfer(List.of(), arguments, "Copying files from backup " + backup.label(), progress);
        } catch (PostgresException e) {
            progress.report("Looking for damaged files");
            loadManifest(backup);
            // A restore that cannot decompress a file does not name it.
            DamagedBackupException damage = verify(backup).damage().orElseThrow(() -> e);
            damage.initCause(e);
            throw damage;
        }
    }

    @Override
    public void verifyFiles(Backup backup) throws IOException, PostgresException, InterruptedException {
        loadManifest(backup);
        if (verify(backup).isValid()) {
            return;
        }
        // An interrupted download can look like damage, so one result is not enough.
        PgBackRestVerification repeated = verify(backup);
        if (repeated.damage().isPresent()) {
            throw repeated.damage().get();
        }
        if (!repeated.isValid()) {
            throw failure(
                    "verify",
                    "it did not check backup " + backup.label()
                            + repeated.readError().map(": "::concat).orElse(""));
        }
    }

    private PgBackRestVerification verify(Backup backup) throws IOException, PostgresException, InterruptedException {
        PgBackRestVerification result = new PgBackRestVerification(backup);
        // pgBackRest 2.55.1 waits 15 s before its second retry of each file, which takes hours for an unreadable
        // backup.
        List<String> arguments = List.of(
                "verify",
                "--job-retry=1",
                "--output=text",
                "--verbose",
                "--process-max=" + processes(),
                "--log-level-console=detail");
        try {
            List<String> oneBackup = Stream.concat(arguments.stream(), Stream.of("--set=" + backup.label()))
                    .toList();
            run(List.of("nice"), oneBackup, UNLIMITED, result::add);
        } catch (PostgresException e) {
            if (!String.valueOf(e.getMessage()).contains(INVALID_OPTION)) {
                throw e;
            }
            // Older releases can only read the whole stanza.
            run(List.of("nice"), arguments, UNLIMITED, result::add);
        }
        return result;
    }

    @Override
    public void markSegment(String name, boolean damaged) throws IOException, PostgresException, InterruptedException {
        if (damaged) {
            putMark(name + WalFiles.DAMAGE_MARK);
        } else {
            query("repo-rm", directoryOf(name) + "/" + name + WalFiles.DAMAGE_MARK);
        }
    }

    @Override
    public void putMark(String name) throws IOException, PostgresException, InterruptedException {
        putEmpty(directoryOf(name) + "/" + name);
    }

    private void putEmpty(String path) throws IOException, PostgresException, InterruptedException {
        run(List.of("sh", "-c", PUT_EMPTY), List.of("repo-put", "--raw", path), QUERY_TIMEOUT, _ -> {});
    }

    private String directoryOf(String segment) throws IOException, PostgresException, InterruptedException {
        return archivePath(currentDatabase(info())) + "/" + segment.substring(0, 16);
    }

    /** {@code archive-get} does not compare a segment with the checksum in its file name. */
    @Override
    public void verifySegment(String name, Path fetched) throws IOException, PostgresException, InterruptedException {
        String expected = name + "-" + Checksums.of(fetched, "SHA-1");
        if (query("repo-ls", "--filter=^" + expected, directoryOf(name)).isBlank()) {
            throw new PostgresException("WAL segment " + name + " is damaged: its checksum is wrong");
        }
    }

    @Override
    public Backup explain(Backup backup) throws IOException, PostgresException, InterruptedException {
        if (!backup.hasDefect(BackupDefect.Kind.INVALID_PAGES)) {
            return backup;
        }
        String files = queryJson("info", "--set=" + backup.label())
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
        query("annotate", "--set=" + backup.label(), "--annotation=" + name + "=" + value);
    }

    /** pgBackRest 2.55.1 restores from a manifest's copy, but deletes a backup that has only the copy. */
    @Override
    public void protectDamaged(BackupCatalog catalog) throws IOException, PostgresException, InterruptedException {
        for (Backup backup : catalog.backups()) {
            String directory = backupPath() + "/" + backup.label();
            if (backup.hasDefect(BackupDefect.Kind.DAMAGED_FILES)
                    && names(directory, MANIFEST).equals(List.of("backup.manifest.copy"))) {
                log.warn("Restoring the missing manifest of backup {} from its copy", backup.label());
                run(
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
        query("repo-rm", "%s/backup.history/%s/%s.manifest.gz".formatted(backupPath(), label.substring(0, 4), label));
        run(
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
        String archive = archivePath(currentDatabase(info()));
        long perDirectory = (1L << 32) / segmentSize;
        for (String prefix : names(archive, WAL_DIRECTORY)) {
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
                    query("repo-ls", "--sort=asc", directory).lines().toList();
            if (kept == 0 && files.stream().noneMatch(WalFiles::isPermanent)) {
                remove(directory);
            } else {
                for (String name : files) {
                    if (WalFiles.isExpired(name, plan, segmentSize)) {
                        remove(directory + "/" + name);
                    }
                }
            }
        }
    }

    private void transfer(List<String> prefix, List<String> arguments, String phase, ProgressListener progress)
            throws IOException, PostgresException, InterruptedException {
        List<String> all = new ArrayList<>(arguments);
        all.addAll(List.of("--process-max=" + processes(), "--log-level-console=detail"));
        progress.report(phase, Optional.of(0));
        run(prefix, all, UNLIMITED, line -> {
            if (line.contains("WARN: invalid page checksum")) {
                log.warn("pgBackRest: {}", line.substring(line.indexOf("invalid")));
            }
            Matcher percent = PERCENT.matcher(line);
            if (percent.find()) {
                progress.report(phase, Optional.of(Integer.valueOf(percent.group(1))));
            }
        });
    }

    private int processes() {
        return location.settings()
                .parallelism()
                .orElse(Math.min(Runtime.getRuntime().availableProcessors(), MAX_DEFAULT_PROCESSES));
    }

    private JsonNode queryJson(String... arguments) throws IOException, PostgresException, InterruptedException {
        String output = query(
                Stream.concat(Stream.of(arguments), Stream.of("--output=json")).toArray(String[]::new));
        try {
            return MAPPER.readTree(output);
        } catch (JacksonException e) {
            // With a wrong key, pgBackRest 2.55.1 quotes the decrypted bytes without escaping them.
            throw failure(arguments[0], "invalid JSON: " + output);
        }
    }

    private String query(String... arguments) throws IOException, PostgresException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(arguments));
        // Each failed request is retried until this timeout, which is a minute by default.
        all.addAll(List.of("--io-timeout=5", "--log-level-console=error"));
        StringBuilder output = new StringBuilder();
        run(List.of(), all, QUERY_TIMEOUT, line -> output.append(line).append('\n'));
        return output.toString();
    }

    private void run(List<String> prefix, List<String> arguments, Duration timeout, Consumer<String> output)
            throws IOException, PostgresException, InterruptedException {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of(executable, "--no-config"));
        command.addAll(arguments);
        Map<String, String> environment = new HashMap<>(options(settings.data()));
        environment.putAll(Map.of(
                "PGHOST", "127.0.0.1", "PGPASSWORD", settings.credentials().peerPassword()));
        settings.credentials()
                .tls()
                .clientCertificate()
                .ifPresent(path ->
                        environment.putAll(Map.of("PGSSLMODE", "require", "PGSSLCERT", path, "PGSSLKEY", path)));
        environment.put("PGOPTIONS", PostgresClient.sessionOptions(binaries.majorVersion()));
        Pattern separator = arguments.contains("--recurse") ? LINE_OR_ENTRY : LINE;
        List<String> error = new CopyOnWriteArrayList<>();
        Optional<Integer> exitCode =
                Program.run(binaries.withUserPrefix(command), environment, timeout, separator, line -> {
                    // An error continues on the following lines that have no prefix.
                    boolean hasPrefix = LOG_PREFIX.matcher(line).find();
                    if (error.size() < 10 && (hasPrefix ? line.contains("ERROR: ") : !error.isEmpty())) {
                        error.add(LOG_PREFIX.matcher(line).replaceFirst("").strip());
                    }
                    output.accept(line);
                });
        if (exitCode.isEmpty()) {
            String advice = " s; check that the repository is reachable from node " + settings.node();
            throw failure(arguments.getFirst(), "no result within " + timeout.toSeconds() + advice);
        }
        if (exitCode.get() != 0) {
            throw failure(
                    arguments.getFirst(), error.isEmpty() ? "exit code " + exitCode.get() : String.join(" ", error));
        }
    }

    private PostgresException failure(String command, String output) {
        String text = output.replaceAll("\\s+", " ").strip();
        // Data that is decrypted with the wrong key is reported as malformed, and quoted.
        if (text.contains("CryptoError") || (text.contains("FormatError") && text.contains(".info"))) {
            return new PostgresException(
                    "Cannot read the " + location + ": encryptionKey is wrong, missing or set for an"
                            + " unencrypted repository, or the repository's info files are damaged");
        }
        // After a partial write to a full disk, pgBackRest 2.55.1 reports the error number of an earlier call.
        String hint = text.contains("unable to write") ? ", whose disk or this node's may be full" : "";
        return new PostgresException("pgbackrest " + command + " failed on the " + location + hint + ": "
                + VisibleText.sanitize(text, MAX_ERROR_LENGTH));
    }

    private Map<String, String> options(Path data) throws IOException {
        return PgBackRestEnvironment.of(location, settings, data);
    }
}
