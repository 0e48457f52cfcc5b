package dev.holdfast.agent.postgres.engine;

import dev.holdfast.agent.postgres.ActionResult;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.DeclaredParameters;
import dev.holdfast.agent.postgres.config.DeclaredParameters.StoredParameters;
import dev.holdfast.agent.postgres.config.ManagedSettings;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.LockoutCheck;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.agent.postgres.process.ServerConfiguration;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.api.agent.ReloadResponse;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.ServerParameters;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Applies the declared parameters to the server, rolls back those that it rejects, and reports their status. */
final class ParameterApplier {

    /**
     * Selects errors other than a pending restart, which PostgreSQL reports with the same text. The view looks for an
     * access method only in the agent's database, so {@link LockoutCheck} checks that instead.
     */
    private static final String MANAGED_FILE_ERRORS = """
            SELECT string_agg(f.name || ' = ' || f.setting || ': ' || f.error, '; ') FROM pg_file_settings AS f
            WHERE f.error IS NOT NULL AND f.sourcefile LIKE '%/holdfast.conf' AND f.name <> 'default_table_access_method'
                AND NOT EXISTS (SELECT FROM pg_settings AS s WHERE s.name = f.name AND s.pending_restart)""";

    /** Includes the file and line, for the operator who edits the files. */
    private static final String CONFIGURATION_ERRORS = """
            SELECT f.sourcefile || ':' || f.sourceline || ': ' || coalesce(f.name || ': ', '') || f.error
            FROM pg_file_settings AS f
            WHERE f.error IS NOT NULL
                AND NOT EXISTS (SELECT FROM pg_settings AS s WHERE s.name = f.name AND s.pending_restart)
            ORDER BY f.seqno LIMIT 20""";

    /** A reload only logs these errors and keeps the old files, but the server would not start again. */
    private static final String MISSING_TLS_FILES = """
            SELECT string_agg(name || ' = ' || setting || ': the file does not exist', '; ') FROM pg_settings
            WHERE CASE WHEN name IN ('ssl_cert_file', 'ssl_key_file', 'ssl_ca_file') AND setting <> ''
                AND current_setting('ssl')::boolean THEN (pg_stat_file(setting, true)).size IS NULL END""";

    /**
     * PostgreSQL 15 sets {@code pending_restart} for every entry that is removed from the files, even if it had the default
     * value, as the limits that a clone takes from its primary usually have.
     */
    private static final String IS_PENDING = """
            CASE WHEN pending_restart THEN setting IS DISTINCT FROM boot_val
                OR lower(name) IN (SELECT lower(f.name) FROM pg_file_settings AS f) END IS TRUE""";

    private static final String PENDING_RESTART =
            "SELECT name FROM pg_settings WHERE " + IS_PENDING + " ORDER BY name LIMIT 100";

    /**
     * Selects the settings that override a declared parameter with another value, and whether they apply to all sessions.
     * The last entry in the files wins. A server keeps the value of a removed entry until it reloads. Values are left out,
     * because they can contain passwords.
     */
    private static final String OVERRIDES = """
            WITH entries AS (
                SELECT lower(name) AS name, setting, sourcefile, seqno, sourcefile LIKE '%/holdfast.conf' AS is_managed
                FROM pg_file_settings WHERE lower(name) = ANY (string_to_array(?, ' '))),
            declared AS (SELECT DISTINCT name, setting FROM entries WHERE is_managed),
            winning AS (SELECT DISTINCT ON (name) * FROM entries ORDER BY name, seqno DESC)
            SELECT true AS is_global, name || ' in ' || regexp_replace(w.sourcefile, '.*/', '') AS description
            FROM declared AS d JOIN winning AS w USING (name) WHERE w.setting <> d.setting
            UNION
            SELECT true, w.name || ' from ' || regexp_replace(s.sourcefile, '.*/', '') || ', until the next reload'
            FROM winning AS w JOIN pg_settings AS s ON lower(s.name) = w.name
            WHERE w.is_managed AND s.source = 'configuration file' AND s.sourcefile <> w.sourcefile AND NOT s.pending_restart
            UNION
            SELECT setrole = 0 AND setdatabase = 0, d.name || ' for '
                || coalesce(nullif(concat_ws(' in ', 'role ' || r.rolname, 'database ' || db.datname), ''), 'all roles')
            FROM pg_db_role_setting CROSS JOIN unnest(setconfig) AS entry
                JOIN declared AS d ON d.name = lower(split_part(entry, '=', 1))
                LEFT JOIN pg_roles AS r ON r.oid = setrole
                LEFT JOIN pg_database AS db ON db.oid = setdatabase
            WHERE substr(entry, length(d.name) + 2) <> d.setting
            ORDER BY is_global DESC, description LIMIT 100""";

    /** An override can appear at any time, but looking for one makes the server parse its configuration files. */
    private static final Duration OVERRIDE_INTERVAL = Duration.ofSeconds(3);

    private final LocalServer local;
    private final PostgresBinaries binaries;
    private volatile Optional<CachedStatus> cached = Optional.empty();

    /**
     * The status of a running server.
     *
     * @param key identifies the server start, the configuration content and the interval in which it was queried
     */
    private record CachedStatus(String key, NodeParameters status) {}

    ParameterApplier(LocalServer local, PostgresBinaries binaries) {
        this.local = local;
        this.binaries = binaries;
    }

    boolean isConfigured(Map<String, String> desired) throws PostgresException {
        StoredParameters stored = local.parameters().load();
        return stored.previous().isEmpty() && stored.desired().equals(desired);
    }

    /** Applies the parameters, or rolls back and fails. A primary or a detached standby has no upstream. */
    ActionResult configure(Map<String, String> desired, Optional<Endpoint> upstream)
            throws PostgresException, InterruptedException {
        validate(desired);
        DeclaredParameters parameters = local.parameters();
        StoredParameters before = parameters.load();
        parameters.beginChange(desired);
        if (!local.isRunning()) {
            parameters.completeChange();
            return ActionResult.of("takes effect when the server starts");
        }
        Optional<SQLException> refusal;
        Optional<String> errors;
        try {
            reload(upstream);
            // Some parameters take effect only in new sessions, so a pooled session proves nothing about them.
            refusal = local.newSessionError();
            errors = refusal.isPresent() ? refusal.map(LocalServer::describeRefusal) : findErrors(desired);
        } catch (PostgresException e) {
            // The parameters may not be the cause, so they are not marked as rejected, and the command is retried.
            rollBack(before, upstream);
            throw e;
        }
        if (errors.isPresent()) {
            rollBack(before, upstream);
            boolean causedByParameters = refusal.isEmpty()
                    || ((PostgresClient.isCausedBySettings(refusal.get())
                                    || PostgresClient.isNotAuthorized(refusal.get()))
                            && local.newSessionError().isEmpty());
            if (causedByParameters) {
                parameters.markRejected(desired, errors.get());
            }
            throw new PostgresException(errors.get());
        }
        Set<String> names = new HashSet<>(before.names());
        names.addAll(desired.keySet());
        StoredParameters applied = parameters.load();
        List<String> pending = local.withConnection(connection -> queryStatus(connection, applied, names))
                .pendingRestart();
        parameters.completeChange();
        if (pending.isEmpty()) {
            parameters.markKnownGood();
        }
        cached = Optional.empty();
        return ActionResult.of(pending.isEmpty() ? "in effect" : "pending restart: " + String.join(", ", pending));
    }

    private Optional<String> findErrors(Map<String, String> desired) throws PostgresException {
        Optional<String> errors = local.queryValue(MANAGED_FILE_ERRORS);
        boolean declaresTls = desired.keySet().stream().anyMatch(name -> name.startsWith("ssl"));
        if (errors.isEmpty() && declaresTls) {
            errors = local.queryValue(MISSING_TLS_FILES);
        }
        return errors.isEmpty() ? LockoutCheck.find(local) : errors;
    }

    private void rollBack(StoredParameters before, Optional<Endpoint> upstream)
            throws PostgresException, InterruptedException {
        local.parameters().rollBack(before);
        reload(upstream);
        local.parameters().completeChange();
    }

    private void validate(Map<String, String> desired) throws PostgresException, InterruptedException {
        Optional<String> error = local.dataDirectory().mayExist() ? findParseError(desired) : Optional.empty();
        if (error.isPresent()) {
            local.parameters().markRejected(desired, error.get());
            throw new PostgresException(error.get());
        }
    }

    /** Runs {@code postgres -C}, which parses the parameters like the server but accepts no connections. */
    Optional<String> findParseError(Map<String, String> desired) throws PostgresException, InterruptedException {
        Optional<String> managed = local.settings().credentials().tlsParameters().keySet().stream()
                .filter(desired::containsKey)
                .sorted()
                .findFirst();
        if (managed.isPresent()) {
            return managed.map(name -> name + " is set by the agent from holdfast.agent.postgres.ssl-cert; remove it");
        }
        List<String> arguments =
                new ArrayList<>(List.of("-D", local.settings().data().toString(), "-C", "data_directory"));
        arguments.addAll(local.settings().configFileArguments());
        desired.forEach((name, value) -> arguments.addAll(List.of("-c", name + "=" + value)));
        return binaries.runForError("postgres", arguments, local.timeouts().start())
                .map(output -> {
                    int fatal = output.indexOf("FATAL:");
                    return (fatal < 0 ? output : output.substring(fatal + "FATAL:".length()))
                            .replaceAll("\\R.*?\\b(DETAIL|HINT): +", ". ")
                            .strip();
                });
    }

    /** Preserves the effective {@code synchronous_standby_names}, because changing it has its own procedure. */
    private void reload(Optional<Endpoint> upstream) throws PostgresException, InterruptedException {
        ServerObservation observed = local.observe();
        ManagedSettings settings = observed.inRecovery()
                ? local.configuration().standbySettings(upstream)
                : local.configuration().primarySettings(Optional.of(observed.synchronousStandbyNames()));
        local.configuration().apply(settings, local.dataDirectory().areClientsBlocked());
    }

    /** Reloads the files, which an operator may have edited, and returns the errors and pending restarts. */
    ReloadResponse reload() throws PostgresException, InterruptedException {
        Duration timeout = local.timeouts().call();
        try (Connection connection = local.sqlClient().borrowConnection(timeout)) {
            Optional<String> before = PostgresClient.queryValue(connection, PostgresClient.CONF_LOAD_TIME);
            PostgresClient.queryValue(connection, "SELECT pg_reload_conf()");
            boolean reloaded =
                    local.poller().pollUntil(timeout, () -> ServerConfiguration.hasReloadedSince(before, connection));
            cached = Optional.empty();
            return reloaded
                    ? new ReloadResponse(
                            PostgresClient.queryStrings(connection, PENDING_RESTART),
                            PostgresClient.queryStrings(connection, CONFIGURATION_ERRORS),
                            local.newSessionError()
                                    .map(error -> "After the reload, " + LocalServer.describeRefusal(error)))
                    : new ReloadResponse(
                            List.of(),
                            PostgresClient.queryStrings(connection, CONFIGURATION_ERRORS),
                            Optional.of("PostgreSQL did not apply its configuration files within " + timeout.toMillis()
                                    + " ms. See the errors and the server log"));
        } catch (SQLException e) {
            throw new PostgresException("Cannot reload the PostgreSQL configuration: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the status of the parameters. Queries the server after a restart or a configuration change, and at
     * intervals.
     */
    NodeParameters parameterStatus(Optional<ServerObservation> observed) throws PostgresException {
        StoredParameters stored = local.parameters().load();
        if (observed.isEmpty()) {
            return new NodeParameters(
                    stored.digest(), stored.rejected(), List.of(), Map.of(), List.of(), List.of(), List.of());
        }
        String key =
                observed.get().startedAt() + " " + stored.digest() + " " + stored.rejected() + " " + overrideInterval();
        CachedStatus current = cached.orElse(null);
        if (current == null || !current.key().equals(key)) {
            current = new CachedStatus(
                    key, local.withConnection(connection -> queryStatus(connection, stored, stored.names())));
            cached = Optional.of(current);
        }
        return current.status();
    }

    /** Identifies the interval in which one search for overrides suffices. */
    private String overrideInterval() {
        OptionalLong quiet = local.activity().quietPeriod();
        return quiet.isPresent()
                ? "quiet " + quiet.getAsLong()
                : "at " + local.poller().now() / OVERRIDE_INTERVAL.toNanos();
    }

    private static NodeParameters queryStatus(Connection connection, StoredParameters stored, Set<String> managedNames)
            throws SQLException {
        List<String> pending = new ArrayList<>();
        List<String> undeclared = new ArrayList<>();
        Map<String, Long> hotStandbyLimits = new HashMap<>();
        String limitNames = ServerParameters.HOT_STANDBY_LIMITS.stream()
                .map(name -> "'" + name + "'")
                .collect(Collectors.joining(", "));
        try (PreparedStatement statement = connection.prepareStatement("SELECT name, setting, " + IS_PENDING
                        + " AS is_pending FROM pg_settings WHERE pending_restart OR name IN (" + limitNames
                        + ") ORDER BY name");
                ResultSet row = statement.executeQuery()) {
            while (row.next()) {
                String name = row.getString("name");
                if (row.getBoolean("is_pending")) {
                    (managedNames.contains(name) ? pending : undeclared).add(name);
                }
                if (ServerParameters.HOT_STANDBY_LIMITS.contains(name)) {
                    hotStandbyLimits.put(name, row.getLong("setting"));
                }
            }
        }
        List<String> overridden = new ArrayList<>();
        List<String> overriddenInSessions = new ArrayList<>();
        // During a change, the files and the server disagree for a moment.
        if (stored.previous().isEmpty() && !stored.desired().isEmpty()) {
            try (PreparedStatement statement = connection.prepareStatement(OVERRIDES)) {
                statement.setString(1, String.join(" ", stored.desired().keySet()));
                try (ResultSet row = statement.executeQuery()) {
                    while (row.next()) {
                        (row.getBoolean("is_global") ? overridden : overriddenInSessions)
                                .add(row.getString("description"));
                    }
                }
            }
        }
        return new NodeParameters(
                stored.digest(),
                stored.rejected(),
                pending,
                hotStandbyLimits,
                overridden,
                overriddenInSessions,
                undeclared);
    }
}
