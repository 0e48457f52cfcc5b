package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.AdminSession;
import java.sql.SQLException;

/**
 * Makes transactions read-only by default on the cluster that does not serve. That stops what no trigger can, such as
 * {@code nextval}. A client can override it, so it only supplements the fence. The agent's superuser is exempt.
 */
final class ReadOnlyDefault {

    /** The server keeps the spelling of a value, so {@code yes} and {@code no} tell these settings from a user's. */
    private static final String OWN_SETTINGS = """
            FROM pg_db_role_setting WHERE setdatabase = 0 AND CASE setrole WHEN 0 THEN 'default_transaction_read_only=yes'
                ELSE 'default_transaction_read_only=no' END = ANY (setconfig)
                AND (setrole = 0 OR setrole IN (SELECT oid FROM pg_roles WHERE rolsuper))""";

    static final String RESET = """
            DO $$ DECLARE target text; BEGIN
                FOR target IN SELECT CASE setrole WHEN 0 THEN 'ALL' ELSE setrole::regrole::text END %s LOOP
                    EXECUTE 'ALTER ROLE ' || target || ' RESET default_transaction_read_only';
                END LOOP;
            END $$""".formatted(OWN_SETTINGS);

    private static final String HAS_SETTING = """
            SELECT 1 FROM pg_db_role_setting CROSS JOIN unnest(setconfig) AS entry
            WHERE setdatabase = 0 AND setrole = 0 AND starts_with(entry, 'default_transaction_read_only=')""";

    private final TaskContext task;
    private final AdminSession main;

    ReadOnlyDefault(TaskContext task) throws SQLException {
        this.task = task;
        this.main = task.local(TaskContext.MAIN_DATABASE);
    }

    /** Sets the default unless the server has one for all roles, and ends the sessions that began without it. */
    void enable() throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        if (main.value(HAS_SETTING).isEmpty()) {
            change("ALTER ROLE ALL SET default_transaction_read_only = yes; ALTER ROLE "
                    + AdminSession.quote(task.server().settings().credentials().username())
                    + " SET default_transaction_read_only = no");
        }
        terminateClients();
    }

    /** Removes the default, and returns whether it was set. Open sessions keep it. */
    boolean disable() throws SQLException, PostgresException {
        boolean isEnabled = main.value("SELECT 1 " + OWN_SETTINGS).isPresent();
        if (isEnabled) {
            change(RESET);
        }
        return isEnabled;
    }

    /** Ends the sessions of applications in all databases. */
    void terminateClients() throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        task.forEachDatabase(database -> new Guards(task, task.local(database)).terminateClients());
    }

    private void change(String statements) throws SQLException, PostgresException {
        new Guards(task, main).begin();
        main.execute(statements + "; COMMIT");
    }
}
