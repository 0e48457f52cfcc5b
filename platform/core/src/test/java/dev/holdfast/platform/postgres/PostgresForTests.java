package dev.holdfast.platform.postgres;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * A real PostgreSQL server for tests. Each JVM has one server, which starts on first use and stops when the JVM exits.
 *
 * <p>The system property {@code holdfast.test.postgres} selects {@code testcontainers}, {@code embedded} or
 * {@code auto} (default), which uses Testcontainers if Docker is available and otherwise the embedded server.
 */
public final class PostgresForTests {

    public static final String MODE_PROPERTY = "holdfast.test.postgres";

    private static final DockerImageName IMAGE = DockerImageName.parse("postgres:18-alpine");

    private static final String USER = "postgres";

    private static final String PASSWORD = "postgres";

    private static final AtomicInteger DATABASES = new AtomicInteger();

    private PostgresForTests() {}

    /** The connection settings of a database. */
    public record Database(String url, String username, String password) {

        /**
         * Registers the database as the store of a Spring test. Call it from a {@code @DynamicPropertySource} method.
         */
        public void register(DynamicPropertyRegistry registry) {
            registry.add("spring.datasource.url", () -> url);
            registry.add("spring.datasource.username", () -> username);
            registry.add("spring.datasource.password", () -> password);
        }

        /** Returns every row of every table as text. */
        public String dump() throws SQLException {
            try (Connection connection = connect();
                    Statement statement = connection.createStatement();
                    ResultSet dump = statement.executeQuery("SELECT schema_to_xml('public', false, false, '')")) {
                dump.next();
                return dump.getString(1);
            }
        }

        Connection connect() throws SQLException {
            return DriverManager.getConnection(url, username, password);
        }
    }

    /** Creates a new database without tables. */
    public static Database freshDatabase() {
        String name = "test_" + DATABASES.incrementAndGet();
        Database postgres = Server.SHARED.database(USER);
        try (Connection connection = postgres.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE " + name);
        } catch (SQLException e) {
            throw new IllegalStateException("cannot create a test database", e);
        }
        return Server.SHARED.database(name);
    }

    private static boolean useTestcontainers() {
        String mode = System.getProperty(MODE_PROPERTY, "auto");
        return switch (mode) {
            case "testcontainers" -> true;
            case "embedded" -> false;
            case "auto" -> DockerClientFactory.instance().isDockerAvailable();
            default ->
                throw new IllegalArgumentException(
                        MODE_PROPERTY + " must be auto, embedded or testcontainers (got \"" + mode + "\")");
        };
    }

    /** The address of the server, which starts on first use. */
    private record Server(String host, int port) {

        static final Server SHARED = useTestcontainers() ? container() : embedded();

        Database database(String name) {
            return new Database("jdbc:postgresql://" + host + ":" + port + "/" + name, USER, PASSWORD);
        }

        @SuppressWarnings("resource") // Testcontainers removes the container when the JVM exits.
        private static Server container() {
            PostgreSQLContainer container = new PostgreSQLContainer(IMAGE)
                    .withUsername(USER)
                    .withPassword(PASSWORD)
                    // As on the embedded server. Spring keeps the contexts of earlier classes and their pools open.
                    .withCommand("postgres", "-c", "fsync=off", "-c", "max_connections=300");
            container.start();
            return new Server(container.getHost(), container.getMappedPort(PostgreSQLContainer.POSTGRESQL_PORT));
        }

        @SuppressWarnings("resource") // The server stops when the JVM exits.
        private static Server embedded() {
            try {
                EmbeddedPostgres server = EmbeddedPostgres.builder()
                        .setDataDirectory(InMemoryTempDirFactory.create("holdfast-"))
                        .start();
                return new Server("127.0.0.1", server.getPort());
            } catch (IOException e) {
                throw new UncheckedIOException("the embedded PostgreSQL server failed to start", e);
            }
        }
    }
}
