package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.AdminSession;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Copies roles, their memberships and settings, the properties of databases, and privileges on parameters. Logical
 * replication omits them, and event triggers cannot freeze them. The output of {@code pg_dumpall} could be applied only once.
 */
record GlobalObjects(TaskContext task) {

    private static final String QUERY = Catalog.script("global-objects.sql");
    private static final String PARAMETER_PRIVILEGES = Catalog.script("parameter-privileges.sql");
    private static final int FIRST_VERSION_WITH_PARAMETER_PRIVILEGES = 15;
    private static final int FIRST_VERSION_WITH_GRANT_OPTIONS = 16;

    /** A new owner changes the privileges on a database, which the next pass corrects. */
    private static final int MAX_PASSES = 3;

    /**
     * @param undo the statement that removes the property; may be empty
     * @param subject names the property without its value, which can be a password
     */
    private record Property(String undo, String subject) {}

    /** Makes this server's objects equal to the other cluster's, except for its own superuser and Holdfast's roles. */
    void copy() throws SQLException, PostgresException {
        AdminSession local = task.local(TaskContext.MAIN_DATABASE);
        AdminSession peer = task.peer(TaskContext.MAIN_DATABASE);
        Guards guards = new Guards(task, local);
        String[] omitted = {
            task.server().settings().credentials().username(),
            local.value("SELECT rolname FROM pg_roles WHERE oid = 10").orElseThrow()
        };
        int olderVersion = Math.min(Catalog.majorVersion(local), Catalog.majorVersion(peer));
        SequencedMap<String, Property> wanted = read(peer, omitted, olderVersion);
        for (int pass = 0; ; pass++) {
            SequencedMap<String, Property> existing = read(local, omitted, olderVersion);
            List<String> statements = changes(existing, wanted.keySet());
            if (statements.isEmpty()) {
                return;
            }
            if (pass == MAX_PASSES) {
                throw new PostgresException("The two clusters still differ in " + describe(existing, wanted)
                        + " after copying them. Check whether the clusters declare different roles");
            }
            guards.begin();
            try {
                // The server stores a search path in the quoting that the session uses.
                local.execute("SET LOCAL quote_all_identifiers = off; " + String.join(";\n", statements) + "; COMMIT");
            } catch (SQLException e) {
                throw new PostgresException(
                        "Cannot copy " + describe(existing, wanted) + " to PostgreSQL " + Catalog.majorVersion(local)
                                + ". Undo on the serving cluster what that version lacks. " + e.getMessage(),
                        e);
            }
        }
    }

    /**
     * Creates the missing roles without a login, so that a schema can refer to them. Only a superuser can own an event
     * trigger or a foreign-data wrapper.
     */
    void createRoles() throws SQLException, PostgresException {
        AdminSession local = task.local(TaskContext.MAIN_DATABASE);
        String query = "SELECT quote_ident(rolname), rolsuper FROM pg_roles WHERE rolname !~ '^pg_'";
        Set<String> existing = Set.copyOf(local.values(query));
        for (List<String> role : task.peer(TaskContext.MAIN_DATABASE).rows(query)) {
            if (!existing.contains(role.getFirst())) {
                local.execute("CREATE ROLE " + role.getFirst() + (role.getLast().equals("t") ? " SUPERUSER" : ""));
            }
        }
    }

    private static String describe(Map<String, Property> existing, Map<String, Property> wanted) {
        return Catalog.summarize(Stream.concat(existing.entrySet().stream(), wanted.entrySet().stream())
                .filter(entry -> !existing.containsKey(entry.getKey()) || !wanted.containsKey(entry.getKey()))
                .map(entry -> entry.getValue().subject())
                .distinct()
                .toList());
    }

    private static List<String> changes(SequencedMap<String, Property> existing, Set<String> wanted) {
        List<String> statements = new ArrayList<>();
        List<String> drops = new ArrayList<>();
        existing.reversed().forEach((statement, property) -> {
            String undo = property.undo();
            if (!wanted.contains(statement) && !undo.isEmpty()) {
                (undo.startsWith("DROP ROLE") ? drops : statements).add(undo);
            }
        });
        wanted.stream().filter(statement -> !existing.containsKey(statement)).forEach(statements::add);
        // A role can be dropped only after its databases have a new owner.
        statements.addAll(drops);
        return statements;
    }

    /** Returns each property by the statement that sets it. Omits what the older of the two versions does not have. */
    private static SequencedMap<String, Property> read(AdminSession session, String[] omitted, int olderVersion)
            throws SQLException {
        List<List<String>> rows = session.rows(QUERY, omitted, olderVersion >= FIRST_VERSION_WITH_GRANT_OPTIONS);
        if (olderVersion >= FIRST_VERSION_WITH_PARAMETER_PRIVILEGES) {
            rows.addAll(session.rows(PARAMETER_PRIVILEGES, (Object) omitted));
        }
        SequencedMap<String, Property> statements = new LinkedHashMap<>();
        rows.forEach(row -> statements.put(row.getFirst(), new Property(row.get(1), row.get(2))));
        return statements;
    }
}
