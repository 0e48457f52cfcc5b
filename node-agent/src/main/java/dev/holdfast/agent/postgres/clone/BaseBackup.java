package dev.holdfast.agent.postgres.clone;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.model.postgres.Lsn;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Copies a running server with the low-level backup API, for installations without {@code pg_basebackup}. Files are
 * read over SQL while the server keeps writing, and become consistent when WAL is replayed from the start of the
 * backup. That WAL is not copied: the standby's slot retains it on the upstream, and the standby streams it. Nothing is
 * synced either, because a server that starts after an unclean shutdown first syncs its whole data directory.
 */
public final class BaseBackup {

    private static final int CHUNK_SIZE = 4 * 1024 * 1024;

    private static final FileAttribute<?> DIRECTORY_PERMISSIONS =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private static final FileAttribute<?> FILE_PERMISSIONS =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private static final int FIRST_VERSION_OF_BACKUP_START = 15;

    private static final String CONTROL_FILE = "global/pg_control";

    /** Directories whose contents a standby recreates must exist and be empty. */
    private static final String LIST_FILES = """
            WITH RECURSIVE tree(path, isdir) AS (
                SELECT name, (pg_stat_file(name, true)).isdir FROM pg_ls_dir('.', true, false) AS name
                UNION ALL
                SELECT tree.path || '/' || name, (pg_stat_file(tree.path || '/' || name, true)).isdir
                FROM tree, LATERAL pg_ls_dir(tree.path, true, false) AS name
                WHERE tree.isdir AND tree.path NOT IN ('pg_wal', 'pg_replslot', 'pg_dynshmem', 'pg_notify', 'pg_serial',
                    'pg_snapshots', 'pg_stat_tmp', 'pg_subtrans', 'pg_tblspc')
            )
            SELECT path, isdir FROM tree WHERE isdir IS NOT NULL
                AND path NOT IN ('postmaster.pid', 'postmaster.opts', 'backup_label', 'backup_label.old', 'tablespace_map',
                    'backup_manifest', 'standby.signal', 'recovery.signal', 'current_logfiles',
                    'holdfast.cloned-by')
                AND path !~ '(^|/)(pgsql_tmp[^/]*|pg_internal\\.init[^/]*|[^/]+\\.new)(/|$)'
            ORDER BY path""";

    private final Connection connection;
    private final Path target;
    private final Inspector inspector;
    private Lsn start = Lsn.ZERO;

    /** Examines the bytes that are copied. */
    public interface Inspector {

        Inspector NONE = (_, _, _, _, _) -> {};

        /**
         * Receives a part of a file, which begins at a page boundary.
         *
         * @param start the LSN at which the backup began
         * @throws SQLException if a query on the backup's connection fails, which fails the backup
         */
        void inspect(Connection connection, Lsn start, String path, long offset, byte[] chunk) throws SQLException;
    }

    private BaseBackup(Connection connection, Path target, Inspector inspector) {
        this.inspector = inspector;
        this.connection = connection;
        this.target = target;
    }

    /**
     * Copies the server to an empty directory. After a failure, the directory is unusable.
     *
     * @param progress receives the percentage of files that are copied
     * @return the LSN up to which WAL must be replayed to make the copy consistent
     * @throws PostgresException if the connection, a query or the inspector fails, a file cannot be written, or the
     *     upstream lists a path outside its data directory
     * @throws InterruptedException if the thread is interrupted, which is checked before each file
     */
    public static Lsn copy(
            PostgresClient upstream, Duration callTimeout, Path target, Inspector inspector, IntConsumer progress)
            throws PostgresException, InterruptedException {
        try (Connection connection = upstream.connect(callTimeout)) {
            return new BaseBackup(connection, target, inspector).copy(progress);
        } catch (SQLException | IOException e) {
            throw new PostgresException("Base backup failed: " + e.getMessage(), e);
        }
    }

    /** Rejects an upstream with tablespaces, because a copy cannot share their locations with the original. */
    static void requireNoTablespaces(PostgresClient upstream, Duration callTimeout) throws PostgresException {
        String query = "SELECT 1 FROM pg_tablespace WHERE spcname NOT IN ('pg_default', 'pg_global')";
        if (upstream.queryValue(callTimeout, query).isPresent()) {
            throw new PostgresException(
                    "Cannot clone an upstream that has tablespaces. Stop the agent, clone the upstream"
                            + " manually with pg_basebackup --tablespace-mapping, and restart the agent");
        }
    }

    private Lsn copy(IntConsumer progress) throws SQLException, IOException, InterruptedException {
        boolean hasBackupStart = connection.getMetaData().getDatabaseMajorVersion() >= FIRST_VERSION_OF_BACKUP_START;
        // Request a fast checkpoint, because the cluster lacks a standby until the copy is complete.
        String startQuery = hasBackupStart
                ? "SELECT pg_backup_start('holdfast', true)"
                : "SELECT pg_start_backup('holdfast', true, false)";
        start = Lsn.parse(PostgresClient.queryValue(connection, startQuery).orElseThrow());
        List<Entry> entries = list();
        int done = 0;
        for (Entry entry : entries) {
            progress.accept(100 * done++ / entries.size());
            if (Thread.interrupted()) {
                throw new InterruptedException("The base backup was canceled");
            }
            if (entry.isDirectory()) {
                createDirectory(entry.path());
            } else if (!entry.path().equals(CONTROL_FILE)) {
                copyFile(entry.path());
            }
        }
        copyFile(CONTROL_FILE); // Copied last: it must not be older than any copied page.
        createDirectory("pg_wal/archive_status");
        // Do not wait for archiving, because the copy streams its WAL.
        return stop(
                hasBackupStart
                        ? "SELECT labelfile, lsn FROM pg_backup_stop(false)"
                        : "SELECT labelfile, lsn FROM pg_stop_backup(false, false)");
    }

    private void createDirectory(String path) throws IOException {
        DurableFile.copyOwner(target, Files.createDirectory(resolveInTarget(path), DIRECTORY_PERMISSIONS));
    }

    private record Entry(String path, boolean isDirectory) {}

    private List<Entry> list() throws SQLException {
        return PostgresClient.query(
                connection, LIST_FILES, (row, _) -> new Entry(row.getString("path"), row.getBoolean("isdir")));
    }

    /** Reads up to the file's current end. A file that has disappeared was dropped, which WAL replay handles. */
    private void copyFile(String path) throws SQLException, IOException {
        Path file = resolveInTarget(path);
        try (PreparedStatement read = connection.prepareStatement("SELECT pg_read_binary_file(?, ?, ?, true)")) {
            Files.createFile(file, FILE_PERMISSIONS);
            try (OutputStream out = Files.newOutputStream(file)) {
                long offset = 0;
                int length = CHUNK_SIZE;
                while (length == CHUNK_SIZE) {
                    byte[] chunk = readChunk(read, path, offset);
                    inspector.inspect(connection, start, path, offset, chunk);
                    out.write(chunk);
                    length = chunk.length;
                    offset += length;
                }
            }
        }
        DurableFile.copyOwner(target, file);
    }

    private static byte[] readChunk(PreparedStatement read, String path, long offset) throws SQLException {
        read.setString(1, path);
        read.setLong(2, offset);
        read.setLong(3, CHUNK_SIZE);
        try (ResultSet row = read.executeQuery()) {
            byte[] content = row.next() ? row.getBytes(1) : null;
            return content == null ? new byte[0] : content;
        }
    }

    private Lsn stop(String query) throws SQLException, IOException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            Path file = resolveInTarget("backup_label");
            Files.createFile(file, FILE_PERMISSIONS);
            Files.write(file, String.valueOf(row.getString(1)).getBytes(StandardCharsets.UTF_8));
            DurableFile.copyOwner(target, file);
            return Lsn.parse(row.getString(2));
        }
    }

    private Path resolveInTarget(String path) throws IOException {
        Path resolved = target.resolve(path).normalize();
        if (!resolved.startsWith(target)) {
            throw new IOException("The upstream listed a file outside its data directory: " + path);
        }
        return resolved;
    }
}
