package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.DeclaredParameters.StoredParameters;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds declared parameters that PostgreSQL accepts and that do not affect the agent's superuser sessions, but that lock
 * other clients out. Only parameters that differ from the last known good ones are checked.
 */
public final class LockoutCheck {

    private static final String ACCESS_METHOD = "default_table_access_method";

    /** The agent keeps three sessions open, and they count against the unreserved connections. */
    private static final String NO_UNRESERVED_CONNECTION = """
            SELECT 'max_connections exceeds superuser_reserved_connections and reserved_connections by only ' || free
                || ', which leaves no connection for ordinary roles besides the 3 that the agent uses'
            FROM (SELECT sum(CASE name WHEN 'max_connections' THEN setting::int ELSE -setting::int END) AS free
                FROM pg_settings
                WHERE name IN ('max_connections', 'superuser_reserved_connections', 'reserved_connections')) AS connections
            WHERE free <= 3""";

    /** Selects the {@code hostssl} records whose clients no record without TLS admits. */
    private static final String TLS_ONLY_RECORDS = """
            WITH rules AS (
                SELECT *, CASE WHEN netmask IS NOT NULL THEN address::inet END AS network, netmask::inet AS mask
                FROM pg_hba_file_rules WHERE auth_method <> 'reject')
            SELECT 'ssl is off, but pg_hba.conf admits some clients only with hostssl (line '
                || string_agg(line_number::text, ', ') || '). Add host records for them first'
            FROM rules AS tls
            WHERE type = 'hostssl' AND NOT current_setting('ssl')::boolean AND NOT EXISTS (
                SELECT FROM rules AS plain
                WHERE plain.type IN ('host', 'hostnossl')
                    AND ('all' = ANY (plain.database) OR tls.database <@ plain.database)
                    AND ('all' = ANY (plain.user_name) OR tls.user_name <@ plain.user_name)
                    AND CASE WHEN family(plain.network) = family(tls.network)
                        THEN plain.mask <= tls.mask AND tls.network & plain.mask = plain.network & plain.mask
                        ELSE plain.address IN ('all', tls.address) OR host(plain.mask) = '0.0.0.0' AND tls.network IS NULL END)""";

    /** A connection limit of -2 marks a database whose removal was interrupted. */
    private static final String DATABASES = "SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2";

    private LockoutCheck() {}

    /**
     * Returns how the running server's new parameters lock clients out; empty if they do not.
     *
     * @throws PostgresException if the server cannot be queried
     */
    public static Optional<String> find(LocalServer local) throws PostgresException {
        StoredParameters stored = local.parameters().load();
        Optional<String> found = Optional.empty();
        if (hasChanged(stored, "max_connections", "superuser_reserved_connections", "reserved_connections")) {
            found = local.queryValue(NO_UNRESERVED_CONNECTION);
        }
        if (found.isEmpty() && hasChanged(stored, "ssl")) {
            found = local.queryValue(TLS_ONLY_RECORDS);
        }
        String method = stored.desired().get(ACCESS_METHOD);
        if (found.isEmpty() && method != null && hasChanged(stored, ACCESS_METHOD) && !hasAccessMethod(local, method)) {
            found = Optional.of(ACCESS_METHOD + " = " + method
                    + ": no database has this access method, so CREATE TABLE would fail. Create its extension first");
        }
        return found;
    }

    private static boolean hasChanged(StoredParameters stored, String... names) {
        return Stream.of(names)
                .anyMatch(name -> !Objects.equals(
                        stored.desired().get(name), stored.lastKnownGood().get(name)));
    }

    /** Each database has its own access methods, so the server accepts any name in its configuration files. */
    private static boolean hasAccessMethod(LocalServer local, String method) throws PostgresException {
        for (String database : local.withConnection(connection -> PostgresClient.queryStrings(connection, DATABASES))) {
            try (Connection connection =
                    local.sqlClient().connect(database, local.timeouts().call())) {
                if (PostgresClient.queryValue(
                                connection, "SELECT 1 FROM pg_am WHERE amname = ? AND amtype = 't'", method)
                        .isPresent()) {
                    return true;
                }
            } catch (SQLException e) {
                throw new PostgresException(
                        "Cannot list the access methods of database " + database + ": " + e.getMessage(), e);
            }
        }
        return false;
    }
}
