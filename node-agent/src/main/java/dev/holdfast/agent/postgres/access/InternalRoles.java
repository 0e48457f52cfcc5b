package dev.holdfast.agent.postgres.access;

import dev.holdfast.agent.postgres.CertificateSettings;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.InternalRole;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.PGConnection;
import org.postgresql.util.PasswordUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.ClassPathResource;

/** Creates and repairs the internal roles on the primary, and sets the superuser's password. Not thread-safe. */
public final class InternalRoles {

    private static final Logger log = LoggerFactory.getLogger(InternalRoles.class);

    /** The iteration count and the salt of a stored password (PostgreSQL manual, "pg_authid"). */
    private static final Pattern SCRAM = Pattern.compile("SCRAM-SHA-256\\$(\\d{1,9}):([A-Za-z0-9+/=]+)\\$.*");

    /**
     * The commit must not wait for standbys, which may need these roles to connect. If a failover loses it, the next
     * primary repeats it. The server must not log the password's hash.
     */
    private static final String TRANSACTION_SETTINGS = """
            SET LOCAL synchronous_commit = local; SET LOCAL lock_timeout = '500ms';
            SET LOCAL log_statement = none; SET LOCAL log_min_duration_statement = -1;
            SET LOCAL log_min_error_statement = panic""";

    private final LocalServer local;
    private final CertificateSettings certificates;
    private final EngineSettings.Credentials credentials;

    /** The stored hash and the password that last matched. Hashing is slow by design. */
    private List<String> lastMatch = List.of();

    public InternalRoles(LocalServer local, CertificateSettings certificates) {
        this.local = local;
        this.certificates = certificates;
        this.credentials = local.settings().credentials();
    }

    /**
     * Corrects whatever differs. Writes nothing otherwise.
     *
     * @throws PostgresException if the server cannot be queried, or a change fails, as it does on a standby
     */
    public void reconcile() throws PostgresException {
        local.withConnection(connection -> {
            for (InternalRole role : certificates.roles()) {
                if (!exists(connection, role.catalogCondition())) {
                    commit(connection, definition(connection, role));
                    log.info("Set up the role {}", role.roleName());
                }
            }
            // While other nodes log in with the password, changing it would disconnect the standbys.
            if (credentials.usesCertificate()) {
                reconcilePassword(connection);
            }
            return true;
        });
    }

    private static boolean exists(Connection connection, String condition) throws SQLException {
        return PostgresClient.queryValue(connection, "SELECT 1 FROM pg_catalog.pg_authid WHERE " + condition)
                .isPresent();
    }

    private static List<String> definition(Connection connection, InternalRole role) throws SQLException {
        List<String> statements = new ArrayList<>();
        if (!exists(connection, "rolname = '" + role.roleName() + "'")) {
            statements.add("CREATE ROLE " + role.roleName());
        }
        statements.add(role.alterStatement());
        statements.add("GRANT CONNECT ON DATABASE postgres TO " + role.roleName());
        if (role == InternalRole.MONITOR) {
            statements.add("GRANT pg_monitor TO " + role.roleName());
        } else if (role == InternalRole.STORE) {
            statements.add(storeScript());
        }
        return statements;
    }

    private static String storeScript() {
        try {
            return new ClassPathResource("store-role.sql", InternalRoles.class)
                    .getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("store-role.sql is missing from the agent's JAR file", e);
        }
    }

    private void reconcilePassword(Connection connection) throws SQLException {
        String password = credentials.password();
        Optional<String> stored = PostgresClient.queryValue(
                connection, "SELECT rolpassword FROM pg_catalog.pg_authid WHERE rolname = ?", credentials.username());
        if (stored.isPresent() && matches(stored.get(), password)) {
            return;
        }
        PGConnection driver = connection.unwrap(PGConnection.class);
        commit(
                connection,
                List.of("ALTER ROLE " + driver.escapeIdentifier(credentials.username()) + " PASSWORD '"
                        + PasswordUtil.encodeScramSha256(password.toCharArray()) + "'"));
        log.info("Set the password of the role {}, which differed from the configured one", credentials.username());
    }

    private boolean matches(String stored, String password) {
        if (lastMatch.equals(List.of(stored, password))) {
            return true;
        }
        Matcher scram = SCRAM.matcher(stored);
        boolean matches = scram.matches()
                && stored.equals(PasswordUtil.encodeScramSha256(
                        password.toCharArray(),
                        Integer.parseInt(scram.group(1)),
                        Base64.getDecoder().decode(scram.group(2))));
        if (matches) {
            lastMatch = List.of(stored, password);
        }
        return matches;
    }

    /** After a failure, the pool rolls the transaction back when it gets the connection. */
    private static void commit(Connection connection, List<String> statements) throws SQLException {
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute(TRANSACTION_SETTINGS);
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
        connection.commit();
        connection.setAutoCommit(true);
    }
}
