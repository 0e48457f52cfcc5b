package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.model.backup.BackupEngine;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.postgres.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Opens repositories. Only the declared engine is used, whichever programs are installed. */
public final class Repositories {

    private static final Pattern VERSION = Pattern.compile("pgBackRest 2\\.(\\d+)");

    /** The first minor release of pgBackRest 2 that has annotations and supports each PostgreSQL major version. */
    private static final Map<Integer, Integer> FIRST_RELEASE = Map.of(14, 41, 15, 41, 16, 46, 17, 53, 18, 55);

    private static final int LATEST_KNOWN_RELEASE = 55;

    private final LocalServer local;
    private final PostgresBinaries binaries;
    private final String pgbackrest;
    private final InstantSource clock;
    private final FileCache<Timeline> histories = new FileCache<>();
    private final FileCache<String> manifests = new FileCache<>();
    private volatile boolean pgbackrestFound;

    /** {@code pgbackrest} is the name or path of the executable. */
    public Repositories(LocalServer local, PostgresBinaries binaries, String pgbackrest, InstantSource clock) {
        this.local = local;
        this.binaries = binaries;
        this.pgbackrest = pgbackrest;
        this.clock = clock;
    }

    /**
     * Opens the repository without reading it.
     *
     * @throws PostgresException if its directory is missing, unreadable or was written by the other engine, if
     *     pgBackRest is declared but missing or too old, or if the node's directory for archiving scripts cannot be
     *     created
     * @throws InterruptedException if interrupted while the versions of pgBackRest and PostgreSQL are determined
     */
    public Repository open(BackupLocation location) throws PostgresException, InterruptedException {
        if (Files.notExists(local.settings().backupDirectory())) {
            createBackupDirectory();
        }
        Optional<Path> directory = location.repository().directory().map(Path::of);
        if (directory.isPresent() && !Files.isDirectory(directory.get())) {
            throw new PostgresException("The repository directory " + directory.get() + " does not exist on node "
                    + local.settings().node() + "; create or mount it");
        }
        BackupEngine engine = location.settings().engine();
        if (directory.isPresent()) {
            requireOutsideDataDirectories(directory.get());
            requireEngine(location, directory.get());
        }
        if (engine == BackupEngine.BUILT_IN) {
            Path root = directory.orElseThrow(() -> new PostgresException("The engine BUILT_IN needs a directory"));
            return new DirectoryRepository(root, location.cluster(), local, binaries, clock);
        }
        requirePgBackRest();
        return new PgBackRestRepository(
                pgbackrest, location, local.settings(), binaries, histories, manifests, local.poller(), clock);
    }

    private static void requireOutsideDataDirectories(Path directory) throws PostgresException {
        for (Path outer = directory; outer != null; outer = outer.getParent()) {
            if (Files.exists(outer.resolve("global/pg_control"))) {
                throw new PostgresException("The repository directory " + directory
                        + " is in a PostgreSQL data directory; declare another location");
            }
        }
    }

    /** To the other engine, the directory would look like an empty repository. */
    private static void requireEngine(BackupLocation location, Path directory) throws PostgresException {
        List<BackupEngine> writers = new ArrayList<>();
        try {
            if (FileTree.exists(
                    directory.resolve("basebackup", location.cluster().value()))) {
                writers.add(BackupEngine.BUILT_IN);
            }
            if (FileTree.exists(directory.resolve("backup", location.stanza()))
                    || FileTree.exists(directory.resolve("archive", location.stanza()))) {
                writers.add(BackupEngine.PGBACKREST);
            }
        } catch (IOException e) {
            throw new PostgresException("Cannot read the " + location + ": " + e, e);
        }
        BackupEngine declared = location.settings().engine();
        if (!writers.isEmpty() && !writers.contains(declared)) {
            throw new PostgresException("The %s was written by the engine %s, but backup.engine is %s;"
                            .formatted(location, writers.getFirst(), declared)
                    + " declare that engine, or another location");
        }
    }

    /**
     * Deletes the key files and certificates that were written for pgBackRest. They are written again when needed.
     *
     * @throws IOException if their directory cannot be listed or a file cannot be deleted, so that a secret may remain
     *     on disk
     */
    public void deleteCredentials() throws IOException {
        PgBackRestEnvironment.deleteFiles(local.settings());
    }

    private synchronized void createBackupDirectory() throws PostgresException {
        if (Files.notExists(local.settings().backupDirectory())) {
            binaries.createDirectory(local.settings().backupDirectory());
        }
    }

    private void requirePgBackRest() throws PostgresException, InterruptedException {
        if (pgbackrestFound) {
            return;
        }
        String output = binaries.runSystemCommand(
                List.of("sh", "-c", "! command -v \"$0\" >/dev/null || \"$0\" version", pgbackrest),
                local.timeouts().start());
        Matcher version = VERSION.matcher(output);
        int major = binaries.majorVersion();
        int required = FIRST_RELEASE.getOrDefault(major, LATEST_KNOWN_RELEASE);
        boolean isInstalled = version.find();
        if (!isInstalled || Integer.parseInt(version.group(1)) < required) {
            throw new PostgresException(
                    ("Backups of PostgreSQL %d require pgBackRest 2.%d or later, but node %s has %s. Install it, set"
                                    + " holdfast.agent.backup.pgbackrest, or declare backup.engine: BUILT_IN")
                            .formatted(
                                    major,
                                    required,
                                    local.settings().node(),
                                    isInstalled ? version.group() : "no program \"" + pgbackrest + "\""));
        }
        pgbackrestFound = true;
    }
}
