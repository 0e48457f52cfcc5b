package dev.holdfast.quickstart.postgres;

import dev.holdfast.quickstart.data.OwnerOnlyFile;
import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.process.ProcessDefinition;
import dev.holdfast.quickstart.process.ProcessFailedException;
import dev.holdfast.quickstart.process.ProcessSupervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.FileUtils;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * The quickstart's own PostgreSQL server for the store. It syncs commits, requires passwords, and listens only on the
 * loopback address. Its data persists in the data directory across restarts.
 */
public final class EmbeddedStore {

    public static final String PROCESS = "postgres";

    private static final String DATABASE = "holdfast";

    private static final String ROLE = "holdfast";

    private static final String SUPERUSER = "postgres";

    /** Major versions cannot read each other's data, so a new version starts with a new, empty directory. */
    private static final String MAJOR_VERSION = "18";

    private static final Duration INITDB_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration STOP_GRACE = Duration.ofSeconds(15);

    private final QuickstartDirectory data;
    private final Secrets secrets;
    private final int port;
    private final BundledPostgres binaries;
    private final List<String> userPrefix;

    private EmbeddedStore(
            QuickstartDirectory data, Secrets secrets, int port, BundledPostgres binaries, List<String> userPrefix) {
        this.data = data;
        this.secrets = secrets;
        this.port = port;
        this.binaries = binaries;
        this.userPrefix = userPrefix;
    }

    /**
     * Unpacks the binaries and initializes the data directory, unless an earlier start has done so.
     *
     * @throws IOException if the binaries cannot be unpacked, the current user cannot be read from {@code /proc}, or a
     *     file for {@code initdb} cannot be written
     * @throws InterruptedException if interrupted while {@code initdb} or the test for user namespaces runs
     * @throws ProcessFailedException if {@code initdb} fails or times out, or the user is root and user namespaces are
     *     not available. No partial data directory has the final name
     */
    public static EmbeddedStore prepare(
            QuickstartDirectory data, Secrets secrets, int port, ProcessSupervisor supervisor)
            throws IOException, InterruptedException, ProcessFailedException {
        BundledPostgres binaries = unpack(data);
        EmbeddedStore store = new EmbeddedStore(data, secrets, port, binaries, UserNamespace.commandPrefix());
        if (!Files.exists(store.dataDirectory())) {
            store.initialize(supervisor);
        }
        return store;
    }

    /**
     * Unpacks only the binaries, and returns their directory.
     *
     * @throws IOException if there are no binaries for this platform, or they cannot be unpacked
     */
    public static Path prepareBinaries(QuickstartDirectory data) throws IOException {
        return unpack(data).binDir();
    }

    private static BundledPostgres unpack(QuickstartDirectory data) throws IOException {
        return BundledPostgres.unpack(data.file("postgres-" + MAJOR_VERSION + "-programs"));
    }

    /**
     * Returns the definition of the server's process, which is ready when it accepts connections.
     *
     * @throws IOException if the superuser's password is new and cannot be stored
     */
    public ProcessDefinition processDefinition() throws IOException {
        List<String> command = new ArrayList<>(userPrefix);
        command.add(binaries.programPath("postgres"));
        command.addAll(List.of("-D", dataDirectory().toString(), "-p", Integer.toString(port)));
        // No Unix-domain socket: its directory would have to be short, writable and private.
        command.addAll(List.of("-c", "listen_addresses=127.0.0.1", "-c", "unix_socket_directories="));
        PGSimpleDataSource superuser = superuserDataSource();
        return new ProcessDefinition(
                PROCESS,
                port,
                command,
                Map.of(),
                data.logFile(PROCESS),
                () -> acceptsConnections(superuser),
                true,
                "INT", // A fast shutdown; TERM would wait for the sessions to end.
                STOP_GRACE);
    }

    /**
     * Creates the services' role and database in the running server, unless they exist.
     *
     * @throws IOException if a password is new and cannot be stored
     * @throws SQLException if the server refuses the superuser's connection, or a statement fails. The call can be
     *     repeated
     */
    public void createDatabase() throws IOException, SQLException {
        String password = secrets.get(Secrets.POSTGRES_HOLDFAST);
        try (Connection connection = superuserDataSource().getConnection();
                Statement statement = connection.createStatement()) {
            if (!returnsRows(statement, "SELECT 1 FROM pg_roles WHERE rolname = '" + ROLE + "'")) {
                statement.execute("CREATE ROLE " + ROLE + " LOGIN");
            }
            statement.execute("ALTER ROLE " + ROLE + " PASSWORD " + statement.enquoteLiteral(password));
            if (!returnsRows(statement, "SELECT 1 FROM pg_database WHERE datname = '" + DATABASE + "'")) {
                statement.execute("CREATE DATABASE " + DATABASE + " OWNER " + ROLE);
            }
        }
    }

    /**
     * Returns the environment variables with which a service connects to the database.
     *
     * @throws IOException if the password or the encryption key is new and cannot be stored
     */
    public Map<String, String> environment() throws IOException {
        return environment("jdbc:postgresql://127.0.0.1:" + port + "/" + DATABASE, secrets);
    }

    /**
     * Returns the environment variables with which a service connects to the store at this JDBC URL.
     *
     * @throws IOException if the password or the encryption key is new and cannot be stored
     */
    public static Map<String, String> environment(String url, Secrets secrets) throws IOException {
        return Map.of(
                "HOLDFAST_STORE_URL",
                url,
                "HOLDFAST_STORE_USERNAME",
                ROLE,
                "HOLDFAST_STORE_PASSWORD",
                secrets.get(Secrets.POSTGRES_HOLDFAST),
                "HOLDFAST_STORE_ENCRYPTIONKEYS",
                secrets.get(Secrets.STORE_ENCRYPTION_KEY));
    }

    public Path dataDirectory() {
        return data.file("postgres-" + MAJOR_VERSION);
    }

    /** Initializes and then renames a staging directory, so that an interruption leaves no partial data directory. */
    private void initialize(ProcessSupervisor supervisor)
            throws IOException, InterruptedException, ProcessFailedException {
        Path staging = data.file("postgres-" + MAJOR_VERSION + ".new");
        FileUtils.deleteDirectory(staging.toFile());
        Path passwordFile = data.file("initdb-password");
        OwnerOnlyFile.write(passwordFile, secrets.get(Secrets.POSTGRES_SUPERUSER));
        List<String> command = new ArrayList<>(userPrefix);
        command.addAll(List.of(binaries.programPath("initdb"), "-D", staging.toString(), "-U", SUPERUSER));
        command.addAll(List.of("-A", "scram-sha-256", "--pwfile", passwordFile.toString(), "-E", "UTF8"));
        command.addAll(List.of("--locale=C", "--locale-provider=builtin", "--builtin-locale=C.UTF-8"));
        try {
            supervisor.runToCompletion(
                    ProcessDefinition.oneShot("initdb", command, Map.of(), data.logFile("initdb")), INITDB_TIMEOUT);
        } finally {
            Files.deleteIfExists(passwordFile);
        }
        Files.move(staging, dataDirectory(), StandardCopyOption.ATOMIC_MOVE);
    }

    private PGSimpleDataSource superuserDataSource() throws IOException {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setServerNames(new String[] {"127.0.0.1"});
        source.setPortNumbers(new int[] {port});
        source.setDatabaseName(SUPERUSER);
        source.setUser(SUPERUSER);
        source.setPassword(secrets.get(Secrets.POSTGRES_SUPERUSER));
        source.setLoginTimeout(2);
        return source;
    }

    private static boolean acceptsConnections(PGSimpleDataSource source) {
        try (Connection connection = source.getConnection()) {
            return connection.isValid(2);
        } catch (SQLException e) {
            return false; // Not listening yet, or still recovering.
        }
    }

    private static boolean returnsRows(Statement statement, String query) throws SQLException {
        try (ResultSet result = statement.executeQuery(query)) {
            return result.next();
        }
    }
}
