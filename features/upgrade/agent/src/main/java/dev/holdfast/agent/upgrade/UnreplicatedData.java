package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.AdminSession;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Brings what logical replication omits up to date in one database: sequences and materialized views. */
final class UnreplicatedData {

    /** Bounds the locks of one transaction, and the time to plan one query. */
    private static final int BATCH_SIZE = 100;

    /** The query of a view can depend on the settings that the task's session has changed. */
    private static final String DEFAULT_SETTINGS = Stream.of(
                    "search_path", "quote_all_identifiers", "IntervalStyle", "bytea_output", "lc_monetary")
            .map(name -> "SET LOCAL " + name + " TO DEFAULT")
            .collect(Collectors.joining("; "));

    private static final String LAST_VALUES =
            "SELECT name, pg_sequence_last_value(name::regclass) FROM unnest(?::text[]) AS name";

    private static final String REFRESHED = "refreshed ";

    /** Selects the refreshes that were not repeated yet. A view follows the views that it reads. */
    private static final String PENDING_REFRESHES = """
            WITH RECURSIVE pending AS (
                SELECT name::regclass AS view, token::text, populated, time_zone FROM holdfast_upgrade.refresh
                WHERE token::text NOT IN (SELECT value FROM holdfast_upgrade.local_state)),
            inputs (view, input, depth) AS (
                SELECT view, view::oid, 0 FROM pending
                UNION
                SELECT view, refobjid, depth + 1 FROM inputs JOIN pg_rewrite AS r ON ev_class = input
                    JOIN pg_depend ON classid = 'pg_rewrite'::regclass AND objid = r.oid AND refclassid = 'pg_class'::regclass
                WHERE refobjid <> input AND depth < 100)
            SELECT view, token, populated, time_zone FROM pending JOIN inputs USING (view)
            GROUP BY view, token, populated, time_zone ORDER BY max(depth)""";

    private final TaskContext task;
    private final String database;
    private final AdminSession local;
    private final Guards guards;

    UnreplicatedData(TaskContext task, String database) throws SQLException {
        this.task = task;
        this.database = database;
        this.local = task.local(database);
        this.guards = new Guards(task, local);
    }

    /** Repeats the refreshes that have reached this cluster since the last call. Returns whether there were any. */
    boolean refreshViews() throws SQLException {
        List<List<String>> pending = local.rows(PENDING_REFRESHES);
        for (List<String> view : pending) {
            task.report("Refreshing the materialized views of database " + database + ".");
            boolean populated = view.get(2).equals("t");
            try {
                local.execute("BEGIN; " + DEFAULT_SETTINGS + "; SET LOCAL TimeZone = " + local.literal(view.get(3))
                        + "; REFRESH MATERIALIZED VIEW " + view.getFirst() + (populated ? "" : " WITH NO DATA")
                        + "; COMMIT");
            } catch (SQLException e) {
                throw new SQLException(
                        "Cannot refresh the materialized view " + view.getFirst() + ". Correct its input, or refresh it"
                                + " WITH NO DATA on the serving cluster. " + e.getMessage(),
                        e.getSQLState(),
                        e);
            }
            guards.putState(REFRESHED + view.getFirst(), view.get(1));
        }
        return !pending.isEmpty();
    }

    /** Gives every sequence the exact state that it has on the publisher. */
    void copySequences() throws SQLException, PostgresException {
        List<String> names = sequencesThatMayDiffer();
        for (List<String> batch :
                names.stream().gather(Gatherers.windowFixed(BATCH_SIZE)).toList()) {
            // pg_sequences hides the value of a sequence that was set but has not been used since.
            StringJoiner query = new StringJoiner(" UNION ALL ");
            for (String name : batch) {
                query.add("SELECT " + local.literal(name) + ", last_value, is_called FROM " + name);
            }
            List<List<String>> values = task.peer(database).rows(query.toString());
            values.removeAll(Set.copyOf(local.rows(query.toString())));
            if (values.isEmpty()) {
                continue;
            }
            guards.begin();
            local.value("""
                    SELECT count(setval(name::regclass, value::bigint, called::boolean))
                    FROM unnest(?::text[], ?::text[], ?::text[]) AS sequences (name, value, called)""", column(values, 0), column(values, 1), column(values, 2));
            local.execute("COMMIT");
        }
    }

    /** Planning a query on a sequence takes far longer than reading the last value, which only a used sequence has. */
    private List<String> sequencesThatMayDiffer() throws SQLException, PostgresException {
        List<String> all =
                local.values("SELECT oid::regclass FROM " + Catalog.USER_RELATIONS + " AS c WHERE relkind = 'S'");
        List<String> names = new ArrayList<>();
        for (List<String> batch :
                all.stream().gather(Gatherers.windowFixed(BATCH_SIZE)).toList()) {
            Object parameter = batch.toArray(String[]::new);
            Set<List<String>> own = Set.copyOf(local.rows(LAST_VALUES, parameter));
            for (List<String> sequence : task.peer(database).rows(LAST_VALUES, parameter)) {
                if (sequence.getLast().isEmpty() || !own.contains(sequence)) {
                    names.add(sequence.getFirst());
                }
            }
        }
        return names;
    }

    private static String[] column(List<List<String>> rows, int index) {
        return rows.stream().map(row -> row.get(index)).toArray(String[]::new);
    }
}
