package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.AdminSession;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Copies roles, their memberships and settings, and the properties of databases. Logical replication omits them, and
 * event triggers cannot freeze them. The output of {@code pg_dumpall} could be applied only once.
 */
final class GlobalObjects {

    private static final String QUERY = Catalog.script("global-objects.sql");
    private static final int FIRST_VERSION_WITH_GRANT_OPTIONS = 16;

    /** A new owner changes the privileges on a database, which the next pass corrects. */
    private static final int MAX_PASSES = 3;

    private final TaskContext task;

    GlobalObjects(TaskContext task) {
        this.task = task;
    }

    /** Makes this server's objects equal to the other cluster's, except for its own superuser and Holdfast's roles. */
    void copy() throws SQLException, PostgresException {
        AdminSession local = task.local(TaskContext.MAIN_DATABASE);
        AdminSession peer = task.peer(TaskContext.MAIN_DATABASE);
        Guards guards = new Guards(task, local);
        String[] omitted = {
            task.server().settings().credentials().username(),
            local.value("SELECT rolname FROM pg_roles WHERE oid = 10").orElseThrow()
        };
        boolean hasGrantOptions =
                Math.min(Catalog.majorVersion(local), Catalog.majorVersion(peer)) >= FIRST_VERSION_WITH_GRANT_OPTIONS;
        Set<String> wanted = read(peer, omitted, hasGrantOptions).keySet();
        for (int pass = 0; ; pass++) {
            List<String> statements = changes(read(local, omitted, hasGrantOptions), wanted);
            if (statements.isEmpty()) {
                return;
            }
            if (pass == MAX_PASSES) {
                throw new PostgresException(
                        "The roles or databases of the two clusters still differ after copying them."
                                + " Check whether the clusters declare different roles");
            }
            guards.begin();
            // The server stores a search path in the quoting that the session uses.
            local.execute("SET LOCAL quote_all_identifiers = off; " + String.join(";\n", statements) + "; COMMIT");
        }
    }

    /** Creates the missing roles without privileges or a password, so that a schema can refer to them. */
    void createRoles() throws SQLException, PostgresException {
        AdminSession local = task.local(TaskContext.MAIN_DATABASE);
        String query = "SELECT quote_ident(rolname) FROM pg_roles WHERE rolname !~ '^pg_'";
        List<String> missing =
                new ArrayList<>(task.peer(TaskContext.MAIN_DATABASE).values(query));
        missing.removeAll(Set.copyOf(local.values(query)));
        for (String role : missing) {
            local.execute("CREATE ROLE " + role);
        }
    }

    private static List<String> changes(SequencedMap<String, String> existing, Set<String> wanted) {
        List<String> statements = new ArrayList<>();
        List<String> drops = new ArrayList<>();
        existing.reversed().forEach((statement, undo) -> {
            if (!wanted.contains(statement) && !undo.isEmpty()) {
                (undo.startsWith("DROP ROLE") ? drops : statements).add(undo);
            }
        });
        wanted.stream().filter(statement -> !existing.containsKey(statement)).forEach(statements::add);
        // A role can be dropped only after its databases have a new owner.
        statements.addAll(drops);
        return statements;
    }

    /** Returns each statement that creates or changes an object, with the one that undoes it, which may be empty. */
    private static SequencedMap<String, String> read(AdminSession session, String[] omitted, boolean hasGrantOptions)
            throws SQLException {
        SequencedMap<String, String> statements = new LinkedHashMap<>();
        session.rows(QUERY, omitted, hasGrantOptions).forEach(row -> statements.put(row.getFirst(), row.get(1)));
        return statements;
    }
}
