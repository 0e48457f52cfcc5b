package dev.holdfast.agent.objects;

import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.DataDirectory;
import dev.holdfast.agent.postgres.config.HbaBlock;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.agent.postgres.process.ServerConfiguration;
import dev.holdfast.api.agent.ObjectsResponse;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Replaces the declared records in {@code pg_hba.conf}, all or none. A server with an invalid record ignores the file on
 * a reload and does not start, and only {@code pg_hba_file_rules} can check records. They are therefore written as
 * candidates first, which the agent drops before it starts a server. Not thread-safe.
 */
final class HbaApplier {

    /** The column {@code file_name} exists since PostgreSQL 16. A record without a type prevents loading the file. */
    private static final String RULES = """
            SELECT line_number, type IS NULL AS is_fatal,
                coalesce(error, CASE WHEN type IS NULL THEN 'the record is invalid; see the server log' END) AS error,
                nullif(to_jsonb(r) ->> 'file_name', current_setting('hba_file')) AS included_file
            FROM pg_hba_file_rules AS r""";

    private final LocalServer local;
    private final CommandExecutor executor;
    private Optional<Attempt> last = Optional.empty();

    /**
     * The result of validating and loading records, which holds until the file changes.
     *
     * @param loadTime after a later reload or restart, rejected records may be valid, as when TLS was turned on
     * @param errors by field of the declaration
     */
    private record Attempt(
            List<String> records, String file, Optional<String> loadTime, Map<String, RecordError> errors) {}

    /** An error is not fatal if the record loads but cannot match, as {@code hostssl} does until TLS is turned on. */
    private record RecordError(String message, boolean isFatal) {}

    HbaApplier(LocalServer local, CommandExecutor executor) {
        this.local = local;
        this.executor = executor;
    }

    void apply(List<String> records, Findings findings) throws PostgresException, InterruptedException {
        String file = local.dataDirectory().readHba();
        if (!HbaBlock.hasBlock(file)) {
            if (!records.isEmpty()) {
                findings.defer("pg_hba.conf lacks the agent's block, which a restart of the node adds");
            }
            return;
        }
        if (!isSettled(records, file)) {
            last = runExclusively(records, findings);
            if (last.isEmpty()) {
                return;
            }
            if (last.get().errors().isEmpty()
                    && !HbaBlock.withDeclared(file, records).equals(file)) {
                findings.changed("loaded " + records.size() + " declared pg_hba.conf records");
            }
        }
        last.ifPresent(attempt -> attempt.errors().forEach((field, error) -> {
            if (error.isFatal()) {
                findings.reject(field, error.message());
            } else {
                findings.fail(field, error.message());
            }
        }));
    }

    private boolean isSettled(List<String> records, String file) throws PostgresException {
        if (last.isEmpty() || !last.get().records().equals(records)) {
            // A previous process may have written the file without loading it.
            return false;
        }
        return last.get().errors().isEmpty()
                ? HbaBlock.withDeclared(file, records).equals(file)
                : last.get().file().equals(file) && last.get().loadTime().equals(loadTime());
    }

    private Optional<String> loadTime() throws PostgresException {
        return local.queryValue(PostgresClient.CONF_LOAD_TIME);
    }

    /** Commands also write the file, so this runs as a background action, which they cancel. */
    private Optional<Attempt> runExclusively(List<String> records, Findings findings) throws InterruptedException {
        last = Optional.empty();
        CompletableFuture<Attempt> result = new CompletableFuture<>();
        boolean started = executor.runIfIdle("update pg_hba.conf", _ -> {
            try {
                result.complete(replace(records));
            } catch (PostgresException | InterruptedException | RuntimeException e) {
                result.completeExceptionally(e);
                throw e;
            }
        });
        if (!started) {
            findings.defer("the agent is executing a command");
            return Optional.empty();
        }
        try {
            return Optional.of(result.get());
        } catch (ExecutionException e) {
            findings.defer("cannot update pg_hba.conf: " + e.getCause());
            return Optional.empty();
        }
    }

    private Attempt replace(List<String> records) throws PostgresException, InterruptedException {
        DataDirectory directory = local.dataDirectory();
        String before = HbaBlock.withCandidates(directory.readHba(), List.of());
        String trial = HbaBlock.withCandidates(before, records);
        String after = before;
        Map<String, RecordError> errors;
        try {
            directory.writeHba(trial);
            errors = local.withConnection(
                    connection -> findErrors(connection, trial.lines().toList()));
            if (errors.isEmpty()) {
                after = HbaBlock.withDeclared(before, records);
            }
        } finally {
            // File channels refuse to write on a thread that a command has interrupted.
            boolean interrupted = Thread.interrupted();
            try {
                directory.writeHba(after);
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
        if (errors.isEmpty()) {
            reload();
        }
        return new Attempt(records, after, loadTime(), errors);
    }

    private void reload() throws PostgresException, InterruptedException {
        try (Connection connection =
                local.sqlClient().borrowConnection(local.timeouts().call())) {
            Optional<String> before = PostgresClient.queryValue(connection, PostgresClient.CONF_LOAD_TIME);
            PostgresClient.queryValue(connection, "SELECT pg_reload_conf()");
            if (!local.poller()
                    .pollUntil(
                            local.timeouts().call(), () -> ServerConfiguration.hasReloadedSince(before, connection))) {
                throw new PostgresException("PostgreSQL did not reload its configuration; see the server log");
            }
        } catch (SQLException e) {
            throw new PostgresException("Cannot reload the PostgreSQL configuration: " + e.getMessage(), e);
        }
    }

    /** Also rejects a candidate that loads but cannot match, and an error elsewhere that prevents loading the file. */
    private static Map<String, RecordError> findErrors(Connection connection, List<String> lines) throws SQLException {
        Map<Integer, String> unchecked = new HashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            if (HbaBlock.isCandidate(lines.get(i))) {
                unchecked.put(i + 1, ObjectsResponse.HBA + "[" + unchecked.size() + "]");
            }
        }
        Map<String, RecordError> errors = new LinkedHashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(RULES)) {
            while (row.next()) {
                int line = row.getInt("line_number");
                Optional<String> included = Optional.ofNullable(row.getString("included_file"));
                String field = included.isEmpty() ? unchecked.remove(line) : null;
                String error = row.getString("error");
                boolean isReplaced =
                        included.isEmpty() && line <= lines.size() && HbaBlock.isDeclared(lines.get(line - 1));
                if (error != null && field != null) {
                    errors.put(field, new RecordError(error, row.getBoolean("is_fatal")));
                } else if (row.getBoolean("is_fatal") && !isReplaced) {
                    errors.putIfAbsent(
                            ObjectsResponse.HBA,
                            new RecordError(
                                    "cannot be loaded, because another record in " + included.orElse("pg_hba.conf")
                                            + " is invalid: " + error,
                                    true));
                }
            }
        }
        if (!unchecked.isEmpty()) {
            errors.putIfAbsent(
                    ObjectsResponse.HBA,
                    new RecordError("the server does not read the agent's pg_hba.conf; check hba_file", true));
        }
        return errors;
    }
}
