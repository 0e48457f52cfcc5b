package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.process.AdminSession;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Copies the privileges that {@code pg_dump} omits: those on {@code information_schema}, and those that the members of an
 * extension got from {@code ALTER DEFAULT PRIVILEGES} when it was created. See {@code predefined-privileges.sql}.
 */
final class PredefinedPrivileges {

    private static final String QUERY = Catalog.script("predefined-privileges.sql");

    /** @param isForBuiltInRole whether the grantee is {@code PUBLIC} or a predefined role */
    private record Privilege(String object, String revoke, boolean isForBuiltInRole) {}

    /**
     * @param versions the version of each object's extension; empty if it has none
     * @param privileges by the statement that grants each
     */
    private record Access(Map<String, String> versions, Map<String, Privilege> privileges) {}

    private PredefinedPrivileges() {}

    /**
     * Changes only the objects that both servers have. Another version of an extension may have withdrawn a privilege
     * from {@code PUBLIC} or a predefined role on purpose, so that is not granted again.
     */
    static void copy(AdminSession local, AdminSession peer) throws SQLException {
        Access wanted = read(peer);
        for (Map.Entry<String, Privilege> entry : read(local).privileges().entrySet()) {
            if (wanted.versions().containsKey(entry.getValue().object())
                    && !wanted.privileges().containsKey(entry.getKey())) {
                local.execute(entry.getValue().revoke());
            }
        }
        // Revoking a privilege on a table also revokes it on the columns.
        Access existing = read(local);
        for (Map.Entry<String, Privilege> entry : wanted.privileges().entrySet()) {
            Privilege privilege = entry.getValue();
            String version = existing.versions().get(privilege.object());
            if (version != null
                    && !existing.privileges().containsKey(entry.getKey())
                    && (!privilege.isForBuiltInRole()
                            || version.equals(wanted.versions().get(privilege.object())))) {
                local.execute(entry.getKey());
            }
        }
    }

    private static Access read(AdminSession session) throws SQLException {
        Access access = new Access(new HashMap<>(), new HashMap<>());
        for (List<String> row : session.rows(QUERY)) {
            access.versions().put(row.get(0), row.get(1));
            if (!row.get(2).isEmpty()) {
                access.privileges()
                        .put(
                                row.get(2),
                                new Privilege(row.get(0), row.get(3), row.get(4).equals("t")));
            }
        }
        return access;
    }
}
