package dev.holdfast.agent.postgres.config;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.CertificateSettings;
import dev.holdfast.agent.postgres.ControlFile;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FencingToken;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes files in a PostgreSQL data directory. Every change is durable when its method returns. */
public final class DataDirectory {

    private static final Logger log = LoggerFactory.getLogger(DataDirectory.class);

    private static final String STANDBY_SIGNAL = "standby.signal";

    /** Files that belong to the user. A copy of another node's data does not replace them. */
    public static final List<String> USER_CONFIGURATION_FILES = List.of(
            "postgresql.conf", "postgresql.auto.conf", "pg_hba.conf", "pg_ident.conf", "server.crt", "server.key");

    /** Stored in the data directory, so that it is swapped atomically with the data. */
    private static final String CLONED_BY = "holdfast.cloned-by";

    private static final int CLONED_BY_FIELDS = 3;

    private static final int FIRST_VERSION_WITH_ARCHIVE_LIBRARY = 15;

    /** Base backups omit files with this prefix. */
    private static final String STORAGE_PROBE = "pgsql_tmp.holdfast.probe";

    /** PostgreSQL extends a table by up to 64 pages at once. */
    private static final long MIN_FREE_BYTES = 64 * 8192;

    /** Stored in the data directory, so that it goes when the data is replaced. Base backups omit it. */
    private static final String AHEAD = "pgsql_tmp.holdfast.ahead";

    /** Base backups omit it, and {@code pg_rewind} removes it. */
    private static final String TWO_PHASE_CHECKED = "pgsql_tmp.holdfast.twophase";

    /** Written before new data becomes the data directory. Base backups omit it. */
    private static final String NEW = "pgsql_tmp.holdfast.new";

    private final Path path;
    private final Path configuration;

    public DataDirectory(Path path, Path configuration) {
        this.path = path;
        this.configuration = configuration;
    }

    public Path path() {
        return path;
    }

    Path managedSettingsFile() {
        return configuration.resolve(ManagedSettings.FILE);
    }

    /** Returns whether the directory is known to hold a database. */
    public boolean exists() {
        return Files.exists(path.resolve("PG_VERSION"));
    }

    /** Returns whether the directory holds a database, or that cannot be ruled out because it is unreadable. */
    public boolean mayExist() {
        return !Files.notExists(path.resolve("PG_VERSION"));
    }

    /**
     * Returns the major version of PostgreSQL that the directory belongs to.
     *
     * @throws PostgresException if {@code PG_VERSION} is missing, unreadable or not an integer
     */
    public int majorVersion() throws PostgresException {
        return runFileOperation(
                "read PG_VERSION",
                () -> Integer.parseInt(
                        Files.readString(path.resolve("PG_VERSION")).strip()));
    }

    /**
     * Reads {@code global/pg_control}.
     *
     * @throws PostgresException if the file is missing, unreadable or truncated, or has an unknown state
     */
    public ControlFile readControlFile() throws PostgresException {
        return ControlFile.read(path);
    }

    public boolean hasStandbySignal() {
        return Files.exists(path.resolve(STANDBY_SIGNAL));
    }

    /** Returns whether {@code standby.signal} exists, or that cannot be ruled out. */
    public boolean mayHaveStandbySignal() {
        return !Files.notExists(path.resolve(STANDBY_SIGNAL));
    }

    /**
     * Returns whether the directory links to tablespaces in other locations.
     *
     * @throws PostgresException if {@code pg_tblspc} exists but cannot be listed
     */
    public boolean hasTablespaces() throws PostgresException {
        return runFileOperation("list tablespaces", () -> !FileTree.isAbsentOrEmpty(path.resolve("pg_tblspc")));
    }

    /**
     * Ensures that the server starts as a standby, regardless of who starts it.
     *
     * @throws PostgresException if {@code standby.signal} is missing and cannot be written durably
     */
    public void createStandbySignal() throws PostgresException {
        runFileOperation("create " + STANDBY_SIGNAL, () -> {
            if (!hasStandbySignal()) {
                DurableFile.write(path.resolve(STANDBY_SIGNAL), "");
            }
            return path;
        });
    }

    /**
     * Deletes {@code standby.signal} if it exists, so that the server next starts as a primary.
     *
     * @throws PostgresException if the file cannot be deleted durably
     */
    public void removeStandbySignal() throws PostgresException {
        runFileOperation("remove " + STANDBY_SIGNAL, () -> {
            DurableFile.delete(path.resolve(STANDBY_SIGNAL));
            return path;
        });
    }

    /**
     * Writes the managed settings and the {@code pg_hba.conf} block. Adds the include directive once.
     *
     * @throws PostgresException if {@code postgresql.conf} or {@code pg_hba.conf} cannot be read, or a file cannot be
     *     written. Each file is replaced atomically, but some may be new while others are old
     */
    public void configure(
            ManagedSettings settings,
            EngineSettings.Credentials credentials,
            EngineSettings.Network network,
            boolean clientsBlocked)
            throws PostgresException {
        runFileOperation("write the managed settings", () -> {
            if (settings.upstreamConnection().isPresent()) {
                writePasswordFile(settings.upstreamConnection().get().passwordFileContent());
            }
            DurableFile.writeOwnedBy(path, managedSettingsFile(), settings.render());
            Path main = configuration.resolve("postgresql.conf");
            String content = readBytewise(main);
            if (content.lines().map(String::strip).noneMatch(ManagedSettings.INCLUDE::equals)) {
                writeBytewise(
                        main,
                        content + "\n# Added by the Holdfast node-agent to include the settings that it manages.\n"
                                + ManagedSettings.INCLUDE + "\n");
            }
            if (credentials.certificates().isPresent()) {
                writeIdent(credentials.certificates().get());
            }
            Path hba = configuration.resolve("pg_hba.conf");
            String entries = readBytewise(hba);
            String desired = HbaBlock.applyTo(
                    entries,
                    toBytewise(credentials.username()),
                    credentials,
                    network.replicationNetworks(),
                    network.hba().stream().map(DataDirectory::toBytewise).toList(),
                    clientsBlocked);
            if (!desired.equals(entries)) {
                writeBytewise(hba, desired);
            }
            return path;
        });
    }

    private void writeIdent(CertificateSettings certificates) throws IOException {
        Path ident = configuration.resolve("pg_ident.conf");
        if (Files.notExists(ident)) {
            DurableFile.writeOwnedBy(path, ident, "");
        }
        String entries = readBytewise(ident);
        String desired = HbaBlock.applyToIdent(entries, certificates, DataDirectory::toBytewise);
        if (!desired.equals(entries)) {
            writeBytewise(ident, desired);
        }
    }

    /** Maps each byte to one character, because the user's files can have any encoding. */
    private static String readBytewise(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    private static void writeBytewise(Path file, String content) throws IOException {
        DurableFile.replaceContent(file, content.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Returns the text as {@link #readBytewise} would read it from a file in UTF-8. */
    private static String toBytewise(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /**
     * Writes and flushes a file in the data directory and in {@code pg_wal}, which may be on different file systems.
     *
     * @throws IOException if an existing probe file cannot be written or flushed. Failing to create one is not an
     *     error, because PostgreSQL may still be able to commit
     */
    public void probeStorage() throws IOException {
        for (Path directory : List.of(path, path.resolve("pg_wal"))) {
            Path file = directory.resolve(STORAGE_PROBE);
            try {
                if (Files.notExists(file)) {
                    DurableFile.writeOwnedBy(path, file, "0");
                }
            } catch (IOException e) {
                // Without space or inodes for a new file, PostgreSQL may still commit by reusing WAL segments.
                log.debug("Cannot create {}", file, e);
                continue;
            }
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
                channel.write(ByteBuffer.wrap(new byte[] {'0'}), 0);
                channel.force(false);
            } catch (AccessDeniedException e) {
                // It was restored with another owner, and is created again by the next probe.
                Files.delete(file);
            }
        }
    }

    /** Returns the usage of the fuller of the data's and the WAL's file systems, as {@code df} counts it; empty if unknown. */
    public Optional<Integer> diskUsedPercent() {
        // Unlike Files.getFileStore, File does not parse the mount table. It returns 0 for a missing directory.
        return Stream.of(path.toFile(), path.resolve("pg_wal").toFile())
                .flatMap(directory -> {
                    double used = Math.max(0, directory.getTotalSpace() - directory.getFreeSpace());
                    double capacity = used + directory.getUsableSpace();
                    return capacity > 0 ? Stream.of((int) Math.ceil(100 * used / capacity)) : Stream.empty();
                })
                .max(Comparator.naturalOrder());
    }

    /** Returns whether the data's file system lacks room for a table to grow; false if unknown. */
    public boolean isDiskFull() {
        return path.toFile().getTotalSpace() > 0 && path.toFile().getUsableSpace() < MIN_FREE_BYTES;
    }

    private void writePasswordFile(String desired) throws IOException {
        Path file = path.resolve(ManagedSettings.PASSWORD_FILE);
        if (!Files.exists(file) || !Files.readString(file).equals(desired)) {
            DurableFile.write(file, desired);
        }
    }

    /**
     * Configures this copy so that PostgreSQL's tools use the original's configuration. That may be outside the data
     * directory, where some versions of {@code pg_rewind} do not find it, and may set {@code data_directory} to the
     * original.
     *
     * @throws PostgresException if the copy's {@code postgresql.conf} cannot be written
     */
    public void configureAsCopy(Path originalConfiguration, Optional<String> restoreCommand) throws PostgresException {
        runFileOperation("write the settings of the copy", () -> {
            DurableFile.write(
                    path.resolve("postgresql.conf"),
                    "include " + ManagedSettings.quote(originalConfiguration.resolve("postgresql.conf") + "")
                            + "\ndata_directory = " + ManagedSettings.quote(path + "") + "\nrestore_command = "
                            + ManagedSettings.quote(restoreCommand.orElse("")) + "\n");
            return path;
        });
    }

    /**
     * Returns whether {@code pg_hba.conf} rejects all connections except those of the agents.
     *
     * @throws PostgresException if the file is missing or unreadable
     */
    public boolean areClientsBlocked() throws PostgresException {
        return runFileOperation(
                "read pg_hba.conf", () -> HbaBlock.blocksClients(readBytewise(configuration.resolve("pg_hba.conf"))));
    }

    /**
     * Returns the content of {@code pg_hba.conf}, with one character for each byte.
     *
     * @throws PostgresException if the file is missing or unreadable
     */
    public String readHba() throws PostgresException {
        return runFileOperation("read pg_hba.conf", () -> readBytewise(configuration.resolve("pg_hba.conf")));
    }

    /**
     * Replaces {@code pg_hba.conf} atomically with content in the form of {@link #readHba}.
     *
     * @throws PostgresException if the file is missing or cannot be replaced
     */
    public void writeHba(String content) throws PostgresException {
        runFileOperation("write pg_hba.conf", () -> {
            writeBytewise(configuration.resolve("pg_hba.conf"), content);
            return path;
        });
    }

    /**
     * Returns the modification times of the main configuration files, which are empty for a missing file.
     *
     * @throws PostgresException if a time cannot be read for another reason than a missing file
     */
    public List<Optional<FileTime>> configurationTimes() throws PostgresException {
        return runFileOperation("read the times of the configuration files", () -> {
            List<Optional<FileTime>> times = new ArrayList<>();
            for (Path file : List.of(
                    configuration.resolve("postgresql.conf"),
                    managedSettingsFile(),
                    path.resolve(SettingOverrides.FILE))) {
                try {
                    times.add(Optional.of(Files.getLastModifiedTime(file)));
                } catch (NoSuchFileException e) {
                    times.add(Optional.empty());
                }
            }
            return times;
        });
    }

    /**
     * Copies the user's configuration files from another data directory of this node.
     *
     * @throws PostgresException if a file cannot be copied or flushed. Files are not replaced atomically, so that one
     *     may be missing or partial
     */
    public void copyUserConfigurationFrom(Path other) throws PostgresException {
        runFileOperation("copy the configuration files from " + other, () -> {
            for (String name : USER_CONFIGURATION_FILES) {
                if (FileTree.exists(other.resolve(name))) {
                    Files.copy(other.resolve(name), path.resolve(name), StandardCopyOption.REPLACE_EXISTING);
                    DurableFile.copyOwner(path, path.resolve(name));
                    try (FileChannel copy = FileChannel.open(path.resolve(name))) {
                        copy.force(true);
                    }
                }
            }
            return path;
        });
    }

    /**
     * Keeps a restored database from running the archiving and recovery commands of its source, which would write to or
     * delete from the source's archive. Only the managed settings can set them again.
     *
     * @param hasInheritedFiles whether {@code postgresql.conf} and its includes may have come from the backup
     * @throws PostgresException if {@code PG_VERSION} cannot be read, or a configuration file cannot be rewritten. The
     *     server must not be started then
     */
    public void disableInheritedCommands(boolean hasInheritedFiles) throws PostgresException {
        Map<String, String> disabled = new TreeMap<>(Map.of(
                "archive_mode",
                "off",
                "archive_command",
                "",
                "archive_cleanup_command",
                "",
                "recovery_end_command",
                ""));
        if (majorVersion() >= FIRST_VERSION_WITH_ARCHIVE_LIBRARY) {
            disabled.put("archive_library", "");
        }
        if (!Files.notExists(path.resolve(SettingOverrides.FILE))) {
            new SettingOverrides(this).remove(List.copyOf(disabled.keySet()));
        }
        if (hasInheritedFiles) {
            List<String> lines = new ArrayList<>();
            lines.add(
                    "# Added by the Holdfast node-agent, so that restored data does not use the archive of its source.");
            disabled.forEach((name, value) -> lines.add(name + " = " + ManagedSettings.quote(value)));
            // The last entry for a setting wins, so these override every earlier include.
            lines.add(ManagedSettings.INCLUDE);
            Path main = configuration.resolve("postgresql.conf");
            runFileOperation("disable the inherited archiving settings", () -> {
                String content = Stream.concat(
                                Files.readAllLines(main, StandardCharsets.ISO_8859_1).stream()
                                        .filter(line -> !lines.contains(line.strip())),
                                lines.stream())
                        .collect(Collectors.joining("\n", "", "\n"));
                DurableFile.replaceContent(main, content.getBytes(StandardCharsets.ISO_8859_1));
                return path;
            });
        }
    }

    /**
     * Returns whether the managed settings on disk equal these.
     *
     * @throws PostgresException if their file exists but cannot be read
     */
    public boolean hasSettings(ManagedSettings settings) throws PostgresException {
        Path file = managedSettingsFile();
        return runFileOperation(
                "read the managed settings",
                () -> Files.exists(file) && Files.readString(file).equals(settings.render()));
    }

    /** Returns whether this is a copy that has never been started, and so has not diverged from its source. */
    public boolean hasBackupLabel() {
        return Files.exists(path.resolve("backup_label"));
    }

    /** Returns whether this standby was found to have WAL that its primary had lost, or that cannot be ruled out. */
    public boolean isMarkedAhead() {
        return !Files.notExists(path.resolve(AHEAD));
    }

    /**
     * Sets or clears the mark that {@link #isMarkedAhead} reads.
     *
     * @throws PostgresException if the file that holds the mark cannot be written or deleted durably
     */
    public void markAhead(boolean isAhead) throws PostgresException {
        if (isAhead != isMarkedAhead()) {
            setMark(AHEAD, isAhead);
        }
    }

    /** Returns whether the agent has created this database, and no command has yet left it running as the primary. */
    public boolean isMarkedNew() {
        return Files.exists(path.resolve(NEW));
    }

    /**
     * Sets or clears the mark that {@link #isMarkedNew} reads.
     *
     * @throws PostgresException if the file that holds the mark cannot be written or deleted durably
     */
    public void markNew(boolean isNew) throws PostgresException {
        if (isNew != isMarkedNew()) {
            setMark(NEW, isNew);
        }
    }

    /** Returns whether the two-phase state files were found to be right since the data was last cloned or rewound. */
    public boolean isTwoPhaseChecked() {
        return Files.exists(path.resolve(TWO_PHASE_CHECKED));
    }

    /**
     * Sets or clears the mark that {@link #isTwoPhaseChecked} reads.
     *
     * @throws PostgresException if the file that holds the mark cannot be written or deleted durably
     */
    public void markTwoPhaseChecked(boolean isChecked) throws PostgresException {
        if (isChecked != isTwoPhaseChecked()) {
            setMark(TWO_PHASE_CHECKED, isChecked);
        }
    }

    private void setMark(String name, boolean isSet) throws PostgresException {
        runFileOperation("update " + name, () -> {
            if (isSet) {
                DurableFile.write(path.resolve(name), "");
            } else {
                DurableFile.delete(path.resolve(name));
            }
            return path;
        });
    }

    /**
     * Records the fencing token of the command that cloned this directory. An empty token removes the record.
     *
     * @throws PostgresException if the file that holds the token cannot be written or deleted durably
     */
    public void markCloned(NodeId node, Optional<FencingToken> token) throws PostgresException {
        runFileOperation("update " + CLONED_BY, () -> {
            Path file = path.resolve(CLONED_BY);
            if (token.isPresent()) {
                DurableFile.write(
                        file,
                        node + " " + token.get().epoch() + " " + token.get().step() + "\n");
            } else {
                DurableFile.delete(file);
            }
            return path;
        });
    }

    /**
     * Returns the token of the command that cloned this directory; empty for original data or another node's copy.
     *
     * @throws PostgresException if the file that holds the token cannot be read, or its epoch or step is not a number
     */
    public Optional<FencingToken> clonedBy(NodeId node) throws PostgresException {
        Path file = path.resolve(CLONED_BY);
        return runFileOperation("read " + file, () -> {
            String[] fields =
                    FileTree.exists(file) ? Files.readString(file).strip().split(" ", -1) : new String[0];
            return fields.length == CLONED_BY_FIELDS && fields[0].equals(node.value())
                    ? Optional.of(new FencingToken(Long.parseLong(fields[1]), Long.parseLong(fields[2])))
                    : Optional.empty();
        });
    }

    private interface FileOperation<T> {
        T run() throws IOException;
    }

    private <T> T runFileOperation(String description, FileOperation<T> operation) throws PostgresException {
        try {
            return operation.run();
        } catch (IOException | NumberFormatException e) {
            throw new PostgresException(path + ": cannot " + description + ": " + e, e);
        }
    }
}
