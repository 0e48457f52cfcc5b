package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.disk.JsonFile;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.clone.BaseBackup;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.Shell;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.Timeline;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.BackupDefect;
import dev.holdfast.model.recovery.BackupIntegrity;
import dev.holdfast.model.recovery.RetentionPlan;
import dev.holdfast.model.recovery.UnusableSegment;
import dev.holdfast.model.recovery.WalRange;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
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
import java.util.zip.ZipException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The repository of the built-in engine: full base backups and gzip-compressed WAL in a directory.
 *
 * <pre>
 * basebackup/CLUSTER/database.json
 *                    wal/NAME.{gz,damaged}
 *                    backups/LABEL/{backup.json,manifest,data/}
 * </pre>
 *
 * A backup directory gets its name by a rename when it is complete, and loses it first when it is deleted.
 */
final class DirectoryRepository implements Repository {

    private static final JsonMapper MAPPER = HoldfastJson.tolerantMapper();
    private static final DateTimeFormatter LABEL =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS'F'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern COMPLETE = Pattern.compile("\\d{8}-\\d{6}-\\d{3}F");
    private static final Pattern SEGMENT = Pattern.compile("([0-9A-F]{24})\\.gz");
    private static final Pattern HISTORY = Pattern.compile("[0-9A-F]{8}\\.history\\.gz");
    private static final Pattern START = Pattern.compile("START WAL LOCATION: (\\S+) \\(file (\\w+)\\)");
    private static final String INCOMPLETE = ".incomplete";
    private static final String ALGORITHM = "SHA-256";

    /** Takes the place of a checksum in the manifest, whose lines are a checksum, a space and a path. */
    private static final String DIRECTORY = "directory";

    private static final Pattern MANIFEST_LINE = Pattern.compile("\\w+ [^\\x00\\uFFFD]+");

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

    /** Returns false only for a repository that has no content at all. */
    private boolean exists() throws IOException, PostgresException {
        Path index = root.resolve("database.json");
        boolean hasIndex = !Files.notExists(index);
        for (Path directory : List.of(wal(), root.resolve("backups"))) {
            boolean isMissing = Files.notExists(directory);
            if (hasIndex && isMissing) {
                throw new PostgresException(directory + " is missing, although " + index
                        + " exists; put it back, or declare another location");
            }
            if (!hasIndex && !isMissing && !names(directory).isEmpty()) {
                throw new PostgresException(index + " is missing, although " + directory
                        + " is not empty; put the file back, or declare another location");
            }
        }
        return hasIndex;
    }

    @Override
    public Summary summarize() throws IOException, PostgresException {
        if (!exists()) {
            return new Summary(Optional.empty(), Set.of());
        }
        return new Summary(
                Optional.of(database().systemIdentifier()),
                names(root.resolve("backups")).stream()
                        .filter(COMPLETE.asMatchPredicate())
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
            if (COMPLETE.matcher(label).matches()) {
                Backup backup = inspect(label);
                // A backup that was deleted meanwhile is not a damaged one.
                if (!Files.notExists(directoryOf(label))) {
                    backups.add(backup);
                }
            }
        }
        backups.sort(Comparator.comparingInt(Backup::timeline).thenComparing(Backup::startLsn));
        List<WalRange> ranges = new ArrayList<>();
        List<Timeline> timelines = new ArrayList<>();
        List<UnusableSegment> damaged = new ArrayList<>();
        List<String> files = names(wal());
        for (String name : files) {
            WalFiles.markedBy(name, database.segmentSize()).ifPresent(damaged::add);
            Matcher segment = SEGMENT.matcher(name);
            if (segment.matches()) {
                BasicFileAttributes file = Files.readAttributes(wal().resolve(name), BasicFileAttributes.class);
                WalFiles.addSegment(
                        ranges, segment.group(1), file.lastModifiedTime().toInstant(), database.segmentSize());
                if (WalFiles.isTruncated(name, file.size(), database.segmentSize())) {
                    damaged.add(WalFiles.damaged(segment.group(1), database.segmentSize()));
                }
            } else if (HISTORY.matcher(name).matches()) {
                try (InputStream file = Files.newInputStream(wal().resolve(name));
                        InputStream input = new GZIPInputStream(file)) {
                    timelines.add(WalFiles.timeline(name, new String(input.readAllBytes(), StandardCharsets.UTF_8)));
                } catch (EOFException | ZipException _) {
                    timelines.add(WalFiles.lostTimeline(name));
                }
            }
        }
        return new BackupCatalog(
                        Optional.of(database.systemIdentifier()), database.segmentSize(), backups, ranges, timelines)
                .withUnusable(damaged)
                .withTablespaces(WalFiles.tablespaceUses(files));
    }

    /** Reads the description of a backup, and compares it with the files that exist. */
    private Backup inspect(String label) throws IOException {
        Path directory = directoryOf(label);
        Backup backup;
        try {
            backup = MAPPER.readValue(Files.readAllBytes(directory.resolve("backup.json")), Backup.class);
        } catch (NoSuchFileException | JacksonException e) {
            Instant startedAt = LABEL.parse(label, Instant::from);
            String detail = "Its backup.json is " + (e instanceof JacksonException ? "damaged" : "missing")
                    + ", so retention deletes nothing.";
            return new Backup(
                    label,
                    BackupType.FULL,
                    startedAt,
                    startedAt,
                    1,
                    Lsn.ZERO,
                    Lsn.ZERO,
                    0,
                    0,
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    BackupIntegrity.CORRUPT,
                    Optional.of(new BackupDefect(BackupDefect.Kind.UNREADABLE_METADATA, detail)));
        }
        long missing = backup.databaseBytes() - sizeOf(directory.resolve("data"));
        long manifestBytes = sizeOf(directory.resolve("manifest"));
        if (missing <= 0 && manifestBytes > 0 && manifestBytes >= backup.repositoryBytes() - backup.databaseBytes()) {
            return backup;
        }
        String detail =
                missing > 0 ? missing + " bytes of its files are missing." : "Its manifest is missing or truncated.";
        return backup.withDefect(Optional.of(new BackupDefect(BackupDefect.Kind.DAMAGED_FILES, detail)));
    }

    /** Returns the bytes in a file or a tree; 0 if it does not exist. */
    private static long sizeOf(Path path) throws IOException {
        try {
            BasicFileAttributes attributes =
                    Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (!attributes.isDirectory()) {
                return attributes.size();
            }
            long size = 0;
            for (String name : names(path)) {
                size += sizeOf(path.resolve(name));
            }
            return size;
        } catch (NoSuchFileException _) {
            return 0;
        }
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
    public void backUp(BackupType type, Map<String, String> annotations, ProgressListener progress)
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
            PageVerifier pages = new PageVerifier(Math.toIntExact(setting("block_size")), setting("segment_size"));
            boolean isChecked = annotations.containsKey(PAGES_CHECKED);
            Lsn stop = BaseBackup.copy(
                    local.sqlClient(),
                    local.timeouts().copy(),
                    data,
                    isChecked ? pages : BaseBackup.Inspector.NONE,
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
                    size + Files.size(directory.resolve("manifest")),
                    List.of(),
                    Optional.ofNullable(annotations.get(SNAPSHOT)),
                    Optional.empty(),
                    Optional.ofNullable(annotations.get(JOB)),
                    isChecked ? BackupIntegrity.CLEAN : BackupIntegrity.NOT_CHECKED,
                    Optional.of(pages.invalidPages())
                            .filter(invalid -> !invalid.isEmpty())
                            .map(invalid -> new BackupDefect(
                                    BackupDefect.Kind.INVALID_PAGES,
                                    "It has invalid pages, such as " + String.join(", ", invalid) + ".")));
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

    private long setting(String name) throws PostgresException {
        return Long.parseLong(local.queryValue("SELECT setting FROM pg_settings WHERE name = ?", name)
                .orElseThrow());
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
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        DurableFile.copyOwner(data, manifest);
        return size;
    }

    @Override
    public void restore(Backup backup, Path target, ProgressListener progress) throws IOException, PostgresException {
        readFiles(backup, Optional.of(target), progress);
    }

    @Override
    public void verifyFiles(Backup backup) throws IOException, PostgresException {
        readFiles(backup, Optional.empty(), (_, _) -> {});
    }

    /** Compares each file with the manifest, and copies it to the target if there is one. */
    private void readFiles(Backup backup, Optional<Path> target, ProgressListener progress)
            throws IOException, PostgresException {
        Path source = directoryOf(backup.label()).resolve("data").normalize();
        long read = 0;
        // Unlike Files.newBufferedReader, this reader does not fail on bytes that are not UTF-8.
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(
                Files.newInputStream(source.resolveSibling("manifest")), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] fields = line.split(" ", 2);
                if (!MANIFEST_LINE.matcher(line).matches()
                        || !source.resolve(fields[1]).normalize().startsWith(source)) {
                    throw damaged(backup, "its manifest is malformed");
                }
                Path file = source.resolve(fields[1]).normalize();
                Optional<Path> copy = target.map(directory -> directory.resolve(source.relativize(file)));
                if (fields[0].equals(DIRECTORY)) {
                    if (copy.isPresent()) {
                        binaries.createDirectory(copy.get());
                    }
                    continue;
                }
                if (Files.notExists(file)) {
                    throw damaged(backup, fields[1] + " is missing");
                }
                try (OutputStream output =
                        copy.isPresent() ? create(copy.get(), target.orElseThrow()) : OutputStream.nullOutputStream()) {
                    if (!Checksums.copy(file, output, ALGORITHM).equals(fields[0])) {
                        throw damaged(backup, "the checksum of " + fields[1] + " is wrong");
                    }
                }
                read += Files.size(file);
                progress.report("Copying files from backup " + backup.label(), Optional.of((int)
                        (100 * read / backup.databaseBytes())));
            }
        }
        if (read != backup.databaseBytes()) {
            throw damaged(backup, "its manifest is incomplete");
        }
    }

    private static OutputStream create(Path file, Path owner) throws IOException {
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        DurableFile.copyOwner(owner, file);
        return Files.newOutputStream(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
    }

    @Override
    public void markSegment(String name, boolean damaged) throws IOException {
        Path mark = wal().resolve(name + WalFiles.DAMAGE_MARK);
        if (damaged) {
            DurableFile.write(mark, "");
        } else {
            DurableFile.delete(mark);
        }
    }

    @Override
    public void putMark(String name) throws IOException {
        DurableFile.write(wal().resolve(name), "");
    }

    private static DamagedBackupException damaged(Backup backup, String finding) {
        return new DamagedBackupException(backup.label(), List.of(backup.label()), finding);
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
        Backup changed = switch (name) {
            case SNAPSHOT -> stored.withSnapshot(text);
            case VERIFIED -> stored.withVerifiedAt(text.map(Instant::parse));
            // No verification disproves the checksums that were wrong in the copy.
            case DEFECT ->
                stored.hasDefect(BackupDefect.Kind.INVALID_PAGES)
                        ? stored
                        : stored.withDefect(text.map(Repository::parseDefect))
                                .withIntegrity(stored.corrupt() ? BackupIntegrity.NOT_CHECKED : stored.integrity());
            default -> throw new IllegalArgumentException("Unknown annotation " + name);
        };
        new JsonFile<>(file, Backup.class).write(changed);
    }

    @Override
    public void delete(Backup backup) throws IOException {
        discard(backup.label());
    }

    @Override
    public void deleteWal(RetentionPlan plan, long segmentSize) throws IOException {
        for (String name : names(wal())) {
            if (WalFiles.isExpired(name, plan, segmentSize)) {
                Files.deleteIfExists(wal().resolve(name));
            }
        }
    }

    private void deleteIncomplete() throws IOException {
        for (String name : names(root.resolve("backups"))) {
            if (name.endsWith(INCOMPLETE)) {
                discard(name);
            }
        }
    }

    /** After the rename, nothing lists the directory, and a former primary that still writes to it cannot complete it. */
    private void discard(String name) throws IOException {
        Path renamed = directoryOf(name + INCOMPLETE);
        DurableFile.rename(directoryOf(name), renamed);
        FileTree.delete(renamed);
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
        return FileTree.list(directory).stream()
                .map(entry -> String.valueOf(entry.getFileName()))
                .sorted()
                .toList();
    }

    private static <T> T read(Path file, Class<T> type) throws IOException {
        try {
            return MAPPER.readValue(Files.readString(file), type);
        } catch (JacksonException e) {
            throw new IOException(file + " is damaged: " + e.getOriginalMessage(), e);
        }
    }
}
