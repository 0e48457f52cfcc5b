package dev.holdfast.agent.postgres.engine;

import dev.holdfast.agent.postgres.ActionResult;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.DeclaredParameters;
import dev.holdfast.agent.postgres.config.DeclaredParameters.StoredParameters;
import dev.holdfast.agent.postgres.config.ManagedSettings;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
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
import java.util.Set;
import java.util.stream.Collectors;

/** Applies the declared parameters to the server, rolls back those that it rejects, and reports their status. */
final class ParameterApplier {

    /** Selects errors other than a pending restart, which PostgreSQL reports with the same text. */
    private static final String MANAGED_FILE_ERRORS = """
            SELECT string_agg(f.name || ' = ' || f.setting || ': ' || f.error, '; ') FROM pg_file_settings AS f
            WHERE f.error IS NOT NULL AND f.sourcefile LIKE '%/holdfast.conf'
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

    private static final String PENDING_RESTART =
            "SELECT name FROM pg_settings WHERE pending_restart ORDER BY name LIMIT 100";

    private final LocalServer local;
    private final PostgresBinaries binaries;
    private volatile Optional<RestartStatus> cached = Optional.empty();

    /**
     * The parameters that await a restart, and the current hot standby limits.
     *
     * @param cacheKey identifies the server start and the configuration content
     */
    private record RestartStatus(String cacheKey, List<String> pending, Map<String, Long> hotStandbyLimits) {}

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
                    || (PostgresClient.isCausedBySettings(refusal.get())
                            && local.newSessionError().isEmpty());
            if (causedByParameters) {
                parameters.markRejected(desired, errors.get());
            }
            throw new PostgresException(errors.get());
        }
        Set<String> names = new HashSet<>(before.names());
        names.addAll(desired.keySet());
        List<String> pending = queryRestartStatus("", names).pending();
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
        return errors.isEmpty() && declaresTls ? local.queryValue(MISSING_TLS_FILES) : errors;
    }

    private void rollBack(StoredParameters before, Optional<Endpoint> upstream)
            throws PostgresException, InterruptedException {
        local.parameters().rollBack(before);
        reload(upstream);
        local.parameters().completeChange();
    }

    /** Runs {@code postgres -C}, which parses the parameters like the server but accepts no connections. */
    private void validate(Map<String, String> desired) throws PostgresException, InterruptedException {
        if (!local.dataDirectory().exists()) {
            return;
        }
        List<String> arguments =
                new ArrayList<>(List.of("-D", local.settings().data().toString(), "-C", "data_directory"));
        arguments.addAll(local.settings().configFileArguments());
        desired.forEach((name, value) -> arguments.addAll(List.of("-c", name + "=" + value)));
        Optional<String> failure =
                binaries.runForError("postgres", arguments, local.timeouts().start());
        if (failure.isPresent()) {
            String output = failure.get();
            int fatal = output.indexOf("FATAL:");
            String reason = (fatal < 0 ? output : output.substring(fatal + "FATAL:".length())).strip();
            local.parameters().markRejected(desired, reason);
            throw new PostgresException(reason);
        }
    }

    /** Preserves the effective {@code synchronous_standby_names}, because changing it has its own procedure. */
    private void reload(Optional<Endpoint> upstream) throws PostgresException, InterruptedException {
        ServerObservation observed = local.observe();
        ManagedSettings settings = observed.inRecovery()
                ? local.standbySettings(upstream)
                : local.primarySettings(Optional.of(observed.synchronousStandbyNames()));
        local.apply(settings, local.dataDirectory().areClientsBlocked());
    }

    /** Reloads the files, which an operator may have edited, and returns the errors and pending restarts. */
    ReloadResponse reload() throws PostgresException, InterruptedException {
        Duration timeout = local.timeouts().call();
        try (Connection connection = local.sqlClient().borrowConnection(timeout)) {
            Optional<String> before = PostgresClient.queryValue(connection, PostgresClient.CONF_LOAD_TIME);
            PostgresClient.queryValue(connection, "SELECT pg_reload_conf()");
            boolean reloaded =
                    local.poller().pollUntil(timeout, () -> LocalServer.hasReloadedSince(before, connection));
            cached = Optional.empty();
            return reloaded
                    ? new ReloadResponse(
                            queryStrings(connection, PENDING_RESTART),
                            queryStrings(connection, CONFIGURATION_ERRORS),
                            local.newSessionError()
                                    .map(error -> "After the reload, " + LocalServer.describeRefusal(error)))
                    : new ReloadResponse(
                            List.of(),
                            queryStrings(connection, CONFIGURATION_ERRORS),
                            Optional.of("PostgreSQL did not apply its configuration files within " + timeout.toMillis()
                                    + " ms. See the errors and the server log"));
        } catch (SQLException e) {
            throw new PostgresException("Cannot reload the PostgreSQL configuration: " + e.getMessage(), e);
        }
    }

    private static List<String> queryStrings(Connection connection, String query) throws SQLException {
        List<String> names = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(query);
                ResultSet row = statement.executeQuery()) {
            while (row.next()) {
                names.add(row.getString(1));
            }
        }
        return names;
    }

    /** Returns the status of the parameters. Queries the server only after a restart or a configuration change. */
    NodeParameters parameterStatus(Optional<ServerObservation> observed) throws PostgresException {
        StoredParameters stored = local.parameters().load();
        if (observed.isEmpty()) {
            return new NodeParameters(stored.digest(), stored.rejected(), List.of(), Map.of());
        }
        String cacheKey = observed.get().startedAt() + " " + stored.digest();
        RestartStatus status = cached.orElse(null);
        if (status == null || !status.cacheKey().equals(cacheKey)) {
            status = queryRestartStatus(cacheKey, stored.names());
            cached = Optional.of(status);
        }
        return new NodeParameters(stored.digest(), stored.rejected(), status.pending(), status.hotStandbyLimits());
    }

    private RestartStatus queryRestartStatus(String cacheKey, Set<String> managedNames) throws PostgresException {
        return local.withConnection(connection -> queryRestartStatus(connection, cacheKey, managedNames));
    }

    private static RestartStatus queryRestartStatus(Connection connection, String cacheKey, Set<String> managedNames)
            throws SQLException {
        List<String> pending = new ArrayList<>();
        Map<String, Long> hotStandbyLimits = new HashMap<>();
        String limitNames = ServerParameters.HOT_STANDBY_LIMITS.stream()
                .map(name -> "'" + name + "'")
                .collect(Collectors.joining(", "));
        try (PreparedStatement statement = connection.prepareStatement(
                        "SELECT name, setting, pending_restart FROM pg_settings WHERE pending_restart OR name IN ("
                                + limitNames + ") ORDER BY name");
                ResultSet row = statement.executeQuery()) {
            while (row.next()) {
                String name = row.getString("name");
                if (row.getBoolean("pending_restart") && managedNames.contains(name)) {
                    pending.add(name);
                }
                if (ServerParameters.HOT_STANDBY_LIMITS.contains(name)) {
                    hotStandbyLimits.put(name, row.getLong("setting"));
                }
            }
        }
        return new RestartStatus(cacheKey, pending, hotStandbyLimits);
    }
}
