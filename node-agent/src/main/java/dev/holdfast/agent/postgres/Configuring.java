package dev.holdfast.agent.postgres;

import dev.holdfast.agent.postgres.DeclaredParameters.Kept;
import dev.holdfast.agent.postgres.PostgresEngine.Done;
import dev.holdfast.api.agent.ReloadAnswer;
import dev.holdfast.model.replication.NodeParameters;
import dev.holdfast.model.replication.ServerParameters;
import dev.holdfast.model.topology.Endpoint;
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

/** Brings declared parameters into the server's configuration, takes back what it can't be run with, and tells how they stand. */
final class Configuring {

    /** Errors that are not merely for want of a restart. PostgreSQL tells both in the same words. */
    private static final String WRONG = """
            SELECT string_agg(f.name || ' = ' || f.setting || ': ' || f.error, '; ') FROM pg_file_settings AS f
            WHERE f.error IS NOT NULL AND f.sourcefile LIKE '%/holdfast.conf'
                AND NOT EXISTS (SELECT FROM pg_settings AS s WHERE s.name = f.name AND s.pending_restart)""";

    /** Who edits the files is told where to look. */
    private static final String FAULTS = """
            SELECT f.sourcefile || ':' || f.sourceline || ': ' || coalesce(f.name || ': ', '') || f.error
            FROM pg_file_settings AS f
            WHERE f.error IS NOT NULL
                AND NOT EXISTS (SELECT FROM pg_settings AS s WHERE s.name = f.name AND s.pending_restart)
            ORDER BY f.seqno LIMIT 20""";

    private static final String PENDING = "SELECT name FROM pg_settings WHERE pending_restart ORDER BY name LIMIT 100";

    private final LocalServer local;
    private final Programs programs;
    private volatile Optional<Look> last = Optional.empty();

    /** @param run tells one run of the server, and one content of its configuration, from another */
    private record Look(String run, List<String> pending, Map<String, Long> ceilings) {}

    Configuring(LocalServer local, Programs programs) {
        this.local = local;
        this.programs = programs;
    }

    boolean isConfigured(Map<String, String> wanted) throws PostgresException {
        Kept kept = local.parameters().kept();
        return kept.former().isEmpty() && kept.wanted().equals(wanted);
    }

    /**
     * @param upstream of a standby; empty for a primary, and for a standby of nobody
     */
    Done configure(Map<String, String> wanted, Optional<Endpoint> upstream)
            throws PostgresException, InterruptedException {
        requireUnderstood(wanted);
        DeclaredParameters parameters = local.parameters();
        Kept before = parameters.kept();
        parameters.want(wanted);
        if (!local.isRunning()) {
            parameters.settle();
            return Done.with("is there when the server starts");
        }
        Optional<String> wrong;
        try {
            reload(upstream);
            wrong = local.sql().ask(local.limits().call(), WRONG);
        } catch (PostgresException e) {
            // They need not be to blame: the order is repeated.
            takeBack(before, upstream);
            throw e;
        }
        if (wrong.isPresent()) {
            takeBack(before, upstream);
            parameters.refuse(wanted, wrong.get());
            throw new PostgresException(wrong.get());
        }
        Set<String> names = new HashSet<>(before.names());
        names.addAll(wanted.keySet());
        List<String> pending = look(names).pending();
        parameters.settle();
        if (pending.isEmpty()) {
            parameters.prove();
        }
        last = Optional.empty();
        return Done.with(pending.isEmpty() ? "is in force" : "needs a restart: " + String.join(", ", pending));
    }

    private void takeBack(Kept before, Optional<Endpoint> upstream) throws PostgresException, InterruptedException {
        local.parameters().takeBack(before);
        reload(upstream);
        local.parameters().settle();
    }

    /** A process of PostgreSQL reads them as the server would, and serves nobody. */
    private void requireUnderstood(Map<String, String> wanted) throws PostgresException, InterruptedException {
        if (!local.data().exists()) {
            return;
        }
        List<String> arguments =
                new ArrayList<>(List.of("-D", local.settings().data().toString(), "-C", "data_directory"));
        local.settings()
                .configuration()
                .ifPresent(
                        folder -> arguments.addAll(List.of("-c", "config_file=" + folder.resolve("postgresql.conf"))));
        wanted.forEach((name, value) -> arguments.addAll(List.of("-c", name + "=" + value)));
        Optional<String> refusal =
                programs.refusal("postgres", arguments, local.limits().start());
        if (refusal.isPresent()) {
            String told = refusal.get();
            int fatal = told.indexOf("FATAL:");
            String reason = (fatal < 0 ? told : told.substring(fatal + "FATAL:".length())).strip();
            local.parameters().refuse(wanted, reason);
            throw new PostgresException(reason);
        }
    }

    /** What commits wait for is as it is in force: a change of that has rules of its own. */
    private void reload(Optional<Endpoint> upstream) throws PostgresException, InterruptedException {
        Observation seen = local.observe();
        OwnedSettings settings = seen.inRecovery()
                ? local.asStandby(upstream)
                : local.asPrimary(Optional.of(seen.synchronousStandbyNames()));
        local.apply(settings, local.data().isClosed());
    }

    /** Has the server read its files, which somebody may have edited, and tells what it made of them. */
    ReloadAnswer reload() throws PostgresException, InterruptedException {
        Duration limit = local.limits().call();
        try (Connection connection = local.sql().session(limit)) {
            Optional<String> before = Server.ask(connection, Server.LOADED);
            Server.ask(connection, "SELECT pg_reload_conf()");
            boolean read = local.patience().until(limit, () -> LocalServer.hasLoadedSince(before, connection));
            last = Optional.empty();
            return read
                    ? new ReloadAnswer(names(connection, PENDING), names(connection, FAULTS), Optional.empty())
                    : new ReloadAnswer(
                            List.of(),
                            names(connection, FAULTS),
                            Optional.of("PostgreSQL did not apply its configuration files within " + limit.toMillis()
                                    + " ms. See the errors and the server log"));
        } catch (SQLException e) {
            throw new PostgresException("PostgreSQL can't be told to read its files: " + e.getMessage(), e);
        }
    }

    private static List<String> names(Connection connection, String query) throws SQLException {
        List<String> names = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(query);
                ResultSet row = statement.executeQuery()) {
            while (row.next()) {
                names.add(row.getString(1));
            }
        }
        return names;
    }

    /** Asks the server only when it, or its configuration, may be another than at the last time. */
    NodeParameters state(Optional<Observation> seen) throws PostgresException {
        Kept kept = local.parameters().kept();
        if (seen.isEmpty()) {
            return new NodeParameters(kept.digest(), kept.refused(), List.of(), Map.of());
        }
        String run = seen.get().startedAt() + " " + kept.digest();
        Optional<Look> known = last.filter(look -> look.run().equals(run));
        if (known.isEmpty()) {
            Look look = look(kept.names());
            known = Optional.of(new Look(run, look.pending(), look.ceilings()));
            last = known;
        }
        return new NodeParameters(
                kept.digest(),
                kept.refused(),
                known.get().pending(),
                known.get().ceilings());
    }

    private Look look(Set<String> ours) throws PostgresException {
        return local.sql().with(local.limits().call(), connection -> look(connection, ours));
    }

    private static Look look(Connection connection, Set<String> ours) throws SQLException {
        List<String> pending = new ArrayList<>();
        Map<String, Long> ceilings = new HashMap<>();
        String ceilingNames =
                ServerParameters.CEILINGS.stream().map(name -> "'" + name + "'").collect(Collectors.joining(", "));
        try (PreparedStatement statement = connection.prepareStatement(
                        "SELECT name, setting, pending_restart FROM pg_settings WHERE pending_restart OR name IN ("
                                + ceilingNames + ") ORDER BY name");
                ResultSet row = statement.executeQuery()) {
            while (row.next()) {
                String name = row.getString("name");
                if (row.getBoolean("pending_restart") && ours.contains(name)) {
                    pending.add(name);
                }
                if (ServerParameters.CEILINGS.contains(name)) {
                    ceilings.put(name, row.getLong("setting"));
                }
            }
        }
        return new Look("", pending, ceilings);
    }
}
