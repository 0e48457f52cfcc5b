package dev.holdfast.agent.postgres.replication;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.UpgradeNames;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Finds values of {@code synchronous_commit} with which commits do not wait for a standby's flush. A session can also change
 * the setting for itself, which no other session can see. Not thread-safe.
 */
final class CommitSettingAudit {

    private static final String IS_WEAK = "value NOT IN ('on', 'true', 'yes', '1', 'remote_apply')";

    /** A setting for the agent's role or database hides the server's value from pg_settings, so the files are read too. */
    private static final String SERVER_VALUE = """
            SELECT value || ' for the server' FROM (
                SELECT reset_val AS value FROM pg_settings
                WHERE name = 'synchronous_commit' AND source IN ('configuration file', 'command line')
                UNION
                SELECT lower(setting) FROM pg_file_settings WHERE lower(name) = 'synchronous_commit' AND applied) AS settings
            WHERE %s ORDER BY value""".formatted(IS_WEAK);

    private static final String SESSION_DEFAULTS = """
            SELECT setrole::bigint, setdatabase::bigint, value || ' for '
                || coalesce(nullif(concat_ws(' in ', 'role ' || r.rolname, 'database ' || d.datname), ''), 'all roles')
            FROM pg_db_role_setting CROSS JOIN unnest(setconfig) AS entry
                CROSS JOIN lower(split_part(entry, '=', 2)) AS value
                LEFT JOIN pg_roles AS r ON r.oid = setrole
                LEFT JOIN pg_database AS d ON d.oid = setdatabase
            WHERE starts_with(entry, 'synchronous_commit=') AND %s""".formatted(IS_WEAK);

    /**
     * An apply worker ignores all other values, and its own defaults to {@code off}. An upgrade compares the data after a
     * failover instead.
     */
    private static final String SUBSCRIPTIONS = """
            SELECT string_agg(value || ' for subscription ' || subname, ', ' ORDER BY subname)
            FROM pg_subscription CROSS JOIN lower(subsynccommit) AS value
            WHERE subenabled AND subname <> '%s' AND %s""".formatted(UpgradeNames.NAME, IS_WEAK);

    /** The second covers a session that was still authenticating when the default was set. */
    private static final String SESSION_STARTED_BETWEEN = """
            SELECT pid FROM pg_stat_activity
            WHERE backend_type = 'client backend' AND application_name <> ?
                AND ?::bigint IN (0, usesysid::bigint) AND ?::bigint IN (0, datid::bigint)
                AND backend_start BETWEEN ?::text::timestamptz - interval '1 second' AND ?::text::timestamptz
            LIMIT 1""";

    private static final int MAX_LENGTH = 500;
    private static final int MAX_KNOWN_RELOADS = 16;

    private final LocalServer local;

    /** The weak session defaults that exist, or that sessions still use. */
    private final Map<SessionDefault, Period> defaults = new HashMap<>();

    private String previousCheck = "-infinity";

    /** The load times that pooled sessions have shown. Each session has its own, because it reloads at its next query. */
    private final Deque<String> knownReloads = new ArrayDeque<>();

    private Optional<String> loadedValue = Optional.empty();

    CommitSettingAudit(LocalServer local) {
        this.local = local;
    }

    /** A row of {@code pg_db_role_setting}. An OID of 0 matches every role or database. */
    private record SessionDefault(long role, long database, String description) {}

    /** When a default may have applied, by the server's clock. {@code until} is empty while it exists. */
    private record Period(String from, Optional<String> until) {}

    /** Records each weak value as drift. */
    void run() throws PostgresException {
        try (Connection connection =
                local.sqlClient().borrowConnection(local.timeouts().call())) {
            List<SessionDefault> current = sessionDefaults(connection);
            NavigableSet<String> weak = new TreeSet<>();
            current.forEach(setting -> weak.add(setting.description()));
            PostgresClient.queryValue(connection, SERVER_VALUE).ifPresent(weak::add);
            loadedValue(connection).ifPresent(weak::add);
            record(
                    "synchronous_commit is %s, so commits do not wait for a standby's flush. Set it to on, and reload",
                    weak);
            record(
                    "Sessions that started while synchronous_commit was %s still use that value. End them",
                    removedButInUse(connection, current));
            record(
                    "synchronous_commit is %s, so the publisher discards changes that no standby has."
                            + " Run ALTER SUBSCRIPTION … SET (synchronous_commit = on)",
                    new TreeSet<>(PostgresClient.queryValue(connection, SUBSCRIPTIONS).stream()
                            .toList()));
        } catch (SQLException e) {
            throw new PostgresException("Cannot check synchronous_commit: " + e.getMessage(), e);
        }
    }

    private void record(String message, NavigableSet<String> settings) {
        if (!settings.isEmpty()) {
            String list = String.join(", ", settings);
            local.driftLog().record(message.formatted(list.substring(0, Math.min(list.length(), MAX_LENGTH))), true);
        }
    }

    /**
     * Returns the server's value as of its last reload, if that is weak. An idle session reads the files only at its
     * next query, when they may have changed again, so this queries a new session, which inherits the postmaster's
     * value.
     */
    private Optional<String> loadedValue(Connection pooled) throws SQLException {
        String reload =
                PostgresClient.queryValue(pooled, PostgresClient.CONF_LOAD_TIME).orElseThrow();
        if (!knownReloads.contains(reload)) {
            try (Connection fresh = local.sqlClient().connect(local.timeouts().call())) {
                loadedValue = PostgresClient.queryValue(fresh, SERVER_VALUE);
            }
            knownReloads.addLast(reload);
            if (knownReloads.size() > MAX_KNOWN_RELOADS) {
                knownReloads.removeFirst();
            }
        }
        return loadedValue;
    }

    /** A session keeps the default of its role and database for as long as it lasts, which in a pool can be days. */
    private NavigableSet<String> removedButInUse(Connection connection, List<SessionDefault> current)
            throws SQLException {
        String now = PostgresClient.queryValue(connection, "SELECT now()::text").orElseThrow();
        for (SessionDefault setting : current) {
            Period known = defaults.get(setting);
            defaults.put(setting, new Period(known == null ? previousCheck : known.from(), Optional.empty()));
        }
        previousCheck = now;
        NavigableSet<String> inUse = new TreeSet<>();
        for (Map.Entry<SessionDefault, Period> entry : Map.copyOf(defaults).entrySet()) {
            SessionDefault setting = entry.getKey();
            if (current.contains(setting)) {
                continue;
            }
            String from = entry.getValue().from();
            String until = entry.getValue().until().orElse(now);
            if (PostgresClient.queryValue(
                            connection,
                            SESSION_STARTED_BETWEEN,
                            PostgresClient.APPLICATION_NAME,
                            setting.role(),
                            setting.database(),
                            from,
                            until)
                    .isPresent()) {
                defaults.put(setting, new Period(from, Optional.of(until)));
                inUse.add(setting.description());
            } else {
                defaults.remove(setting);
            }
        }
        return inUse;
    }

    private static List<SessionDefault> sessionDefaults(Connection connection) throws SQLException {
        return PostgresClient.query(
                connection,
                SESSION_DEFAULTS,
                (row, _) -> new SessionDefault(row.getLong(1), row.getLong(2), row.getString(3)));
    }
}
