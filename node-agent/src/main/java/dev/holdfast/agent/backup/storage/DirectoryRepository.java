package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.clone.BaseBackup;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.backup.Backup;
import dev.holdfast.model.backup.BackupCatalog;
import dev.holdfast.model.backup.BackupIntegrity;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.RetentionPlan;
import dev.holdfast.model.backup.Shell;
import dev.holdfast.model.backup.Timeline;
import dev.holdfast.model.backup.WalRange;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.postgres.Lsn;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The repository of the built-in engine: full base backups and gzip-compressed WAL in a directory.
 *
 * <pre>
 * basebackup/CLUSTER/database.json
 *                    wal/NAME.gz
 *                    backups/LABEL/{backup.json,manifest,data/}
 * </pre>
 *
 * A backup directory gets its name by a rename when it is complete, and loses it first when it is deleted.
 */
final class DirectoryRepository implements Repository {

    private static final JsonMapper MAPPER = HoldfastJson.jsonMapper();
    private static final DateTimeFormatter LABEL =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS'F'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern SEGMENT = Pattern.compile("([0-9A-F]{24})\\.gz");
    private static final Pattern HISTORY = Pattern.compile("[0-9A-F]{8}\\.history\\.gz");
    private static final Pattern START = Pattern.compile("START WAL LOCATION: (\\S+) \\(file (\\w+)\\)");
    private static final String INCOMPLETE = ".incomplete";
    private static final String ALGORITHM = "SHA-256";

    /** Takes the place of a checksum in the manifest, whose lines are a checksum, a space and a path. */
    private static final String DIRECTORY = "directory";

    private static final Duration ARCHIVE_TIMEOUT = Duration.ofMinutes(10);

    private static final String ARCHIVE_SCRIPT = """
            fail() { echo "$*"; exit 1; }
            [ -d "$wal" ] || fail "$wal does not exist"
            case $2 in
              *.*) ;;
              *) id=$(od -An -tu8 -j24 -N8 "$1") || fail "cannot read $1"
                 [ $id = "$system" ] || fail "$2 belongs to another database than $wal"
                 if [ -e "$wal/$2.gz" ]; then
                   gzip -dc "$wal/$2.gz" | cmp -s - "$1" || fail "$wal/$2.gz exists with different content"
                 fi ;;
            esac
            new=$(mktemp "$wal/.$2.XXXXXX") || exit
            gzip -1 <"$1" >"$new" && sync "$new" && mv "$new" "$wal/$2.gz" && sync "$wal" || { rm -f "$new"; exit 1; }
            """;

    private static final String RESTORE_SCRIPT = """
            [ -d "$wal" ] || { echo "$wal does not exist" >&2; exit 2; }
            [ -e "$wal/$1.gz" ] || exit 1
            gzip -dc "$wal/$1.gz" >"$2" || { rm -f "$2"; exit 2; }
            """;

    /** The content of {@code database.json}. */
    record Database(String systemIdentifier, long segmentSize) {}

    private final Path root;
    private final LocalServer local;
    private final PostgresBinaries binaries;
    private final InstantSource clock;

    DirectoryRepository(
            Path directory, ClusterId cluster, LocalServer local, PostgresBinaries binaries, InstantSource clock) {
        this.root = directory.resolve("basebackup").resolve(cluster.value());
        this.local = local;
        this.binaries = binaries;
        this.clock = clock;
    }

    boolean exists() {
        return Files.exists(root.resolve("database.json"));
    }

    @Override
    public Summary summarize() throws IOException {
        if (!exists()) {
            return new Summary(Optional.empty(), Set.of());
        }
        return new Summary(
                Optional.of(database().systemIdentifier()),
                names(root.resolve("backups")).stream()
                        .filter(label -> !label.endsWith(INCOMPLETE))
                        .collect(Collectors.toSet()));
    }

    @Override
    public BackupCatalog list() throws IOException, PostgresException {
        if (!exists()) {
            return BackupCatalog.EMPTY;
        }
        Database database = database();
        List<Backup> backups = new ArrayList<>();
        for (String label : names(root.resolve("backups"))) {
            if (!label.endsWith(INCOMPLETE)) {
                backups.add(read(directoryOf(label).resolve("backup.json"), Backup.class));
            }
        }
        backups.sort(Comparator.comparingInt(Backup::timeline).thenComparing(Backup::startLsn));
        List<WalRange> ranges = new ArrayList<>();
        List<Timeline> timelines = new ArrayList<>();
        for (String name : names(wal())) {
            Matcher segment = SEGMENT.matcher(name);
            if (segment.matches()) {
                Instant archivedAt =
                        Files.getLastModifiedTime(wal().resolve(name)).toInstant();
                WalFiles.addSegment(ranges, segment.group(1), archivedAt, database.segmentSize());
            } else if (HISTORY.matcher(name).matches()) {
                try (InputStream input = new GZIPInputStream(Files.newInputStream(wal().resolve(name)))) {
                    timelines.add(WalFiles.timeline(name, new String(input.readAllBytes(), StandardCharsets.UTF_8)));
                }
            }
        }
        return new BackupCatalog(
                Optional.of(database.systemIdentifier()), database.segmentSize(), backups, ranges, timelines);
    }

    @Override
    public void initialize() throws IOException, PostgresException, InterruptedException {
        if (!exists()) {
            binaries.runSystemCommand(
                    List.of(
                            "mkdir",
                            "-p",
                            "-m",
                            "700",
                            wal().toString(),
                            root.resolve("backups").toString()),
                    local.timeouts().start());
            Database database = new Database(
                    local.dataDirectory().readControlFile().systemIdentifier(),
                    local.observe().segmentSize());
            DurableFile.write(root.resolve("database.json"), MAPPER.writeValueAsString(database));
        }
    }

    @Override
    public String archiveScript() throws IOException {
        return "wal=" + Shell.quote(wal().toString()) + "\nsystem="
                + Shell.quote(database().systemIdentifier()) + "\n" + ARCHIVE_SCRIPT;
    }

    @Override
    public String restoreScript(Path data) {
        return "wal=" + Shell.quote(wal().toString()) + "\n" + RESTORE_SCRIPT;
    }

    @Override
    public void backUp(BackupType type, Map<String, String> annotations, Progress progress)
            throws IOException, PostgresException, InterruptedException {
        deleteIncomplete();
        if (local.dataDirectory().hasTablespaces()) {
            throw new PostgresException("A database with tablespaces can be backed up only with pgBackRest");
        }
        Instant startedAt = clock.instant();
        String label = LABEL.format(startedAt);
        Path directory = directoryOf(label + INCOMPLETE);
        Path data = directory.resolve("data");
        try {
            binaries.createDirectory(directory);
            binaries.createDirectory(data);
            Lsn stop = BaseBackup.copy(
                    local.sqlClient(),
                    local.timeouts().copy(),
                    data,
                    percent -> progress.report("Copying files to the repository", Optional.of(percent)));
            Instant completedAt = clock.instant();
            progress.report("Computing checksums");
            long size = writeManifest(data, directory.resolve("manifest"));
            Matcher start = START.matcher(Files.readString(data.resolve("backup_label")));
            if (!start.find()) {
                throw new PostgresException("The backup label has no start location");
            }
            Backup backup = new Backup(
                    label,
                    BackupType.FULL,
                    startedAt,
                    completedAt,
                    Math.toIntExact(WalDirectory.timelineOf(start.group(2))),
                    Lsn.parse(start.group(1)),
                    stop,
                    size,
                    size,
                    List.of(),
                    Optional.ofNullable(annotations.get(SNAPSHOT)),
                    Optional.empty(),
                    Optional.ofNullable(annotations.get(JOB)),
                    BackupIntegrity.NOT_CHECKED,
                    Optional.empty());
            progress.report("Waiting for the backup's WAL to be archived");
            awaitWal(backup);
            DurableFile.write(directory.resolve("backup.json"), MAPPER.writeValueAsString(backup));
            binaries.runSystemCommand(
                    List.of("sync", "--file-system", directory.toString()),
                    local.timeouts().copy());
            DurableFile.rename(directory, directoryOf(label));
        } finally {
            FileTree.delete(directory); // It may have filled the disk.
        }
    }

    private void awaitWal(Backup backup) throws IOException, PostgresException, InterruptedException {
        String last = WalDirectory.segmentName(
                backup.timeline(), backup.stopLsn().value() - 1, database().segmentSize());
        if (!local.poller().pollUntil(ARCHIVE_TIMEOUT, () -> Files.exists(wal().resolve(last + ".gz")))) {
            throw new PostgresException(
                    "WAL segment " + last + " was not archived within " + ARCHIVE_TIMEOUT.toMinutes() + " min");
        }
    }

    /** Returns the total size of the files in bytes. */
    private static long writeManifest(Path data, Path manifest) throws IOException {
        long size = 0;
        try (Stream<Path> tree = Files.walk(data);
                BufferedWriter lines = Files.newBufferedWriter(manifest, StandardOpenOption.CREATE_NEW)) {
            for (Iterator<Path> paths = tree.skip(1).iterator(); paths.hasNext(); ) {
                Path path = paths.next();
                boolean isDirectory = Files.isDirectory(path);
                size += isDirectory ? 0 : Files.size(path);
                lines.write(
                        (isDirectory ? DIRECTORY : Checksums.of(path, ALGORITHM)) + " " + data.relativize(path) + "\n");
            }
        }
        DurableFile.copyOwner(data, manifest);
        return size;
    }

    @Override
    public void restore(Backup backup, Path target, Progress progress) throws IOException, PostgresException {
        Path source = directoryOf(backup.label()).resolve("data");
        String damaged = "Backup " + backup.label() + " is damaged: ";
        long copied = 0;
        try (BufferedReader lines = Files.newBufferedReader(source.resolveSibling("manifest"))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] fields = line.split(" ", 2);
                Path copy = target.resolve(fields[fields.length - 1]).normalize();
                if (fields.length < 2 || !copy.startsWith(target)) {
                    throw new PostgresException(damaged + "its manifest is malformed");
                }
                if (fields[0].equals(DIRECTORY)) {
                    binaries.createDirectory(copy);
                    continue;
                }
                Path file = source.resolve(fields[1]);
                if (Files.notExists(file)) {
                    throw new PostgresException(damaged + fields[1] + " is missing");
                }
                Files.createFile(
                        copy, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
                DurableFile.copyOwner(target, copy);
                try (OutputStream output =
                        Files.newOutputStream(copy, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
                    if (!Checksums.copy(file, output, ALGORITHM).equals(fields[0])) {
                        throw new PostgresException(damaged + "the checksum of " + fields[1] + " is wrong");
                    }
                }
                copied += Files.size(copy);
                progress.report("Copying files from backup " + backup.label(), Optional.of((int)
                        (100 * copied / backup.databaseBytes())));
            }
        }
        if (copied != backup.databaseBytes()) {
            throw new PostgresException(damaged + "its manifest is incomplete");
        }
    }

    @Override
    public void verifySegment(String name, Path fetched) {
        // gzip has compared the content with its CRC.
    }

    @Override
    public void annotate(Backup backup, String name, String value) throws IOException {
        Path file = directoryOf(backup.label()).resolve("backup.json");
        Backup stored = read(file, Backup.class);
        Optional<String> text = Optional.of(value).filter(present -> !present.isEmpty());
        Backup changed =
                name.equals(SNAPSHOT) ? stored.withSnapshot(text) : stored.withVerifiedAt(text.map(Instant::parse));
        DurableFile.write(file, MAPPER.writeValueAsString(changed));
    }

    @Override
    public void expire(BackupCatalog catalog, RetentionPlan plan) throws IOException {
        for (Backup backup : plan.expired()) {
            DurableFile.rename(directoryOf(backup.label()), directoryOf(backup.label() + INCOMPLETE));
        }
        deleteIncomplete();
        long size = catalog.segmentSize();
        List<Backup> kept = catalog.backups().stream()
                .filter(backup -> !plan.expired().contains(backup))
                .toList();
        // After a restore, a newer backup can start at a lower LSN.
        long continuousFrom = kept.stream()
                .dropWhile(backup -> !backup.equals(plan.continuousFrom()))
                .mapToLong(backup -> backup.startLsn().value() / size)
                .min()
                .orElseThrow();
        for (String name : names(wal())) {
            if (name.matches("[0-9A-F]{24}\\..*")) {
                long segment = WalFiles.segmentNumber(name, size);
                boolean needed = segment >= continuousFrom
                        || kept.stream()
                                .anyMatch(backup -> backup.startLsn().value() / size <= segment
                                        && segment <= backup.stopLsn().value() / size);
                if (!needed) {
                    Files.deleteIfExists(wal().resolve(name));
                }
            }
        }
    }

    private void deleteIncomplete() throws IOException {
        for (String name : names(root.resolve("backups"))) {
            if (name.endsWith(INCOMPLETE)) {
                FileTree.delete(directoryOf(name));
            }
        }
    }

    private Path wal() {
        return root.resolve("wal");
    }

    private Path directoryOf(String label) {
        return root.resolve("backups").resolve(label);
    }

    private Database database() throws IOException {
        return read(root.resolve("database.json"), Database.class);
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> String.valueOf(entry.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    private static <T> T read(Path file, Class<T> type) throws IOException {
        try {
            return MAPPER.readValue(Files.readString(file), type);
        } catch (JacksonException e) {
            throw new IOException(file + " is damaged: " + e.getOriginalMessage(), e);
        }
    }
}
