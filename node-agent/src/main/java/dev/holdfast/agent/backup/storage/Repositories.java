package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.api.backup.BackupLocation;
import dev.holdfast.model.backup.BackupRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Opens repositories. An existing repository keeps its format; a new one uses pgBackRest if that is installed. */
public final class Repositories {

    private static final Pattern VERSION = Pattern.compile("pgBackRest 2\\.(\\d+)");

    /** The first minor release of pgBackRest 2 that has annotations and supports each PostgreSQL major version. */
    private static final Map<Integer, Integer> FIRST_RELEASE = Map.of(14, 41, 15, 41, 16, 46, 17, 53, 18, 55);

    private final LocalServer local;
    private final PostgresBinaries binaries;
    private final String pgbackrest;
    private final InstantSource clock;
    private final HistoryCache histories = new HistoryCache();
    private volatile boolean pgbackrestFound;

    /** {@code pgbackrest} is the name or path of the executable; empty to never use it. */
    public Repositories(LocalServer local, PostgresBinaries binaries, String pgbackrest, InstantSource clock) {
        this.local = local;
        this.binaries = binaries;
        this.pgbackrest = pgbackrest;
        this.clock = clock;
    }

    /**
     * Opens the repository without reading it.
     *
     * @throws PostgresException if its directory does not exist, or if it needs pgBackRest and that is missing
     */
    public Repository open(BackupLocation location) throws IOException, PostgresException, InterruptedException {
        if (Files.notExists(local.settings().backupDirectory())) {
            createBackupDirectory();
        }
        BackupRepository declared = location.settings().repository();
        Optional<Path> directory = declared.directory().map(Path::of);
        if (directory.isPresent() && !Files.isDirectory(directory.get())) {
            throw new PostgresException("The repository directory " + directory.get() + " does not exist on node "
                    + local.settings().node() + "; create or mount it");
        }
        Optional<DirectoryRepository> basic = directory
                .filter(_ -> declared.encryptionKey().isEmpty())
                .map(root -> new DirectoryRepository(root, location.cluster(), local, binaries, clock));
        if (basic.isPresent() && basic.get().exists()) {
            return basic.get();
        }
        Optional<String> missing = findPgBackRest();
        if (missing.isEmpty()) {
            return new PgBackRestRepository(pgbackrest, location, local.settings(), binaries, histories);
        }
        boolean hasStanza = directory
                .filter(root -> Files.exists(
                        root.resolve("backup").resolve(location.cluster().value())))
                .isPresent();
        return basic.filter(_ -> !hasStanza)
                .orElseThrow(() -> new PostgresException("S3, encryption and repositories that pgBackRest has written"
                        + " require pgBackRest, but on node " + local.settings().node() + " " + missing.get()));
    }

    private synchronized void createBackupDirectory() throws PostgresException {
        if (Files.notExists(local.settings().backupDirectory())) {
            binaries.createDirectory(local.settings().backupDirectory());
        }
    }

    /** Returns why pgBackRest cannot be used, or empty if it can. */
    private Optional<String> findPgBackRest() throws PostgresException, InterruptedException {
        if (pgbackrestFound) {
            return Optional.empty();
        }
        if (pgbackrest.isEmpty()) {
            return Optional.of("holdfast.agent.backup.pgbackrest is empty");
        }
        String output = binaries.runSystemCommand(
                List.of("sh", "-c", "! command -v \"$0\" >/dev/null || \"$0\" version", pgbackrest),
                local.timeouts().start());
        Matcher version = VERSION.matcher(output);
        int required = FIRST_RELEASE.getOrDefault(binaries.majorVersion(), 0);
        if (!version.find() || Integer.parseInt(version.group(1)) < required) {
            return Optional.of("pgBackRest 2." + required + " or later is not installed");
        }
        pgbackrestFound = true;
        return Optional.empty();
    }
}
