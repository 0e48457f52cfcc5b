package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.UpgradeNames;
import dev.holdfast.agent.postgres.process.AdminSession;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.api.upgrade.ServerInventory;
import dev.holdfast.api.upgrade.ServerInventory.Capacity;
import dev.holdfast.api.upgrade.ServerInventory.Database;
import dev.holdfast.api.upgrade.ServerInventory.Extension;
import dev.holdfast.api.upgrade.ServerInventory.Parameter;
import dev.holdfast.api.upgrade.UpgradeObstacle;
import dev.holdfast.model.postgres.ServerParameters;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the inventory of the node's server. Changes nothing. */
final class ServerInspector {

    /** The parameters that name files or addresses of a node, or that the agent derives itself. */
    private static final Pattern NODE_PARAMETERS = Pattern.compile(
            "ssl(_.*)?|archive_.*|unix_socket_.*|cluster_name"
                    + "|log_(directory|filename)|dynamic_shared_memory_type|max_slot_wal_keep_size|synchronized_standby_slots|recovery_.*");

    /** The agent's sessions override several parameters, so the values are read from the files. */
    private static final String PARAMETERS = """
            SELECT DISTINCT ON (lower(name)) lower(name), setting, sourcefile ~ '(holdfast|postgresql\\.auto)\\.conf$'
            FROM pg_file_settings WHERE name IS NOT NULL ORDER BY lower(name), seqno DESC""";

    /** Since PostgreSQL 18, replication origins have a limit of their own. The launcher takes one worker process. */
    private static final String CAPACITY = """
            SELECT current_setting('wal_level') = 'logical',
                least(current_setting('max_replication_slots')::int - (SELECT count(*) FROM pg_replication_slots),
                    current_setting('max_active_replication_origins', true)::int),
                current_setting('max_wal_senders')::int - (SELECT count(*) FROM pg_stat_replication),
                least(current_setting('max_logical_replication_workers')::int, current_setting('max_worker_processes')::int - 1)""";

    private static final String EXTENSIONS = """
            SELECT extname, extversion, EXISTS (SELECT FROM pg_depend JOIN pg_class AS c ON c.oid = objid
                WHERE classid = 'pg_class'::regclass AND refobjid = e.oid AND deptype = 'e' AND relkind = 'r')
            FROM pg_extension AS e ORDER BY extname""";

    private static final String UNVALIDATED_CHECKS =
            "SELECT conname || ' on ' || conrelid::regclass FROM pg_constraint WHERE contype = 'c' AND NOT convalidated AND conrelid <> 0 ORDER BY 1";

    /** Selects the functions of ordinary roles on which a table, an index or a domain depends. */
    private static final String UNTRUSTED_FUNCTIONS = """
   SELECT DISTINCT p.oid::regprocedure::text FROM pg_depend JOIN pg_proc AS p ON p.oid = refobjid
   WHERE refclassid = 'pg_proc'::regclass AND classid IN ('pg_attrdef'::regclass, 'pg_constraint'::regclass, 'pg_class'::regclass)
       AND proowner NOT IN (SELECT oid FROM pg_roles WHERE rolsuper) ORDER BY 1""";

    private final LocalServer server;
    private final PostgresBinaries binaries;
    private final List<UpgradeObstacle> obstacles = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private ServerInspector(LocalServer server, PostgresBinaries binaries) {
        this.server = server;
        this.binaries = binaries;
    }

    static ServerInventory inspect(LocalServer server, PostgresBinaries binaries) throws SQLException, IOException {
        return new ServerInspector(server, binaries).inspect();
    }

    private ServerInventory inspect() throws SQLException, IOException {
        try (AdminSession main = AdminSession.open(server.sqlClient(), TaskContext.MAIN_DATABASE)) {
            obstacles.addAll(Obstacles.ofServer(main));
            List<Database> databases = new ArrayList<>();
            for (List<String> database : main.rows(Catalog.DATABASES)) {
                databases.add(inspectDatabase(database.getFirst(), database.get(1)));
            }
            warnAboutOmissions(main);
            Set<String> roles = new TreeSet<>(
                    main.values("SELECT rolname FROM pg_roles WHERE rolname !~ '^(pg|holdfast)_' AND oid <> 10"));
            roles.remove(server.settings().credentials().username());
            List<String> capacity = main.rows(CAPACITY).getFirst();
            return new ServerInventory(
                    Catalog.majorVersion(main),
                    databases,
                    roles,
                    main.rows(PARAMETERS).stream()
                            .filter(row -> !ServerParameters.MANAGED.contains(row.getFirst())
                                    && !NODE_PARAMETERS.matcher(row.getFirst()).matches())
                            .collect(Collectors.toMap(
                                    List::getFirst, row -> new Parameter(row.get(1), isTrue(row.get(2))))),
                    Set.copyOf(main.values("SELECT lower(name) FROM pg_settings")),
                    main.rows("SELECT name, default_version FROM pg_available_extensions").stream()
                            .collect(Collectors.toMap(List::getFirst, List::getLast, (first, _) -> first)),
                    SchemaCopy.PROGRAMS.stream()
                            .filter(program -> !binaries.has(program))
                            .toList(),
                    new Capacity(
                            isTrue(capacity.get(0)),
                            Integer.parseInt(capacity.get(1)),
                            Integer.parseInt(capacity.get(2)),
                            Integer.parseInt(capacity.get(3)),
                            Files.getFileStore(server.settings().data()).getUsableSpace()),
                    obstacles,
                    warnings);
        }
    }

    private Database inspectDatabase(String name, String locale) throws SQLException {
        try (AdminSession session = AdminSession.open(server.sqlClient(), name)) {
            obstacles.addAll(Obstacles.ofDatabase(session, name));
            if (session.value("SELECT to_regnamespace(?)", UpgradeNames.NAME).isPresent()) {
                obstacles.add(new UpgradeObstacle(
                        "earlier-upgrade",
                        "Database " + name + " has the schema " + UpgradeNames.NAME
                                + " of an earlier upgrade. Remove its objects as the upgrade guide describes."));
            }
            List<String> checks = session.values(UNVALIDATED_CHECKS);
            if (!checks.isEmpty()) {
                warnings.add(
                        "In database " + name + ", the copy fails if a row violates one of the NOT VALID constraints "
                                + Catalog.summarize(checks) + ".");
            }
            List<String> functions = session.values(UNTRUSTED_FUNCTIONS);
            if (!functions.isEmpty()) {
                warnings.add("In database " + name
                        + ", the upgrade can run these functions as a superuser. Continue only if you trust their owners: "
                        + Catalog.summarize(functions) + ".");
            }
            return new Database(
                    name,
                    locale,
                    Long.parseLong(session.value("SELECT pg_database_size(current_database())")
                            .orElseThrow()),
                    Catalog.isEmpty(session),
                    session.rows(EXTENSIONS).stream()
                            .map(row -> new Extension(row.getFirst(), row.get(1), isTrue(row.get(2))))
                            .toList());
        }
    }

    private void warnAboutOmissions(AdminSession main) throws SQLException {
        try (AdminSession template = AdminSession.open(server.sqlClient(), "template1")) {
            if (!Catalog.isEmpty(template)) {
                warnings.add("The objects in template1 are not copied.");
            }
        }
        if (main.value("SELECT to_regclass('pg_parameter_acl')").isPresent()
                && main.value("SELECT 1 FROM pg_parameter_acl").isPresent()) {
            warnings.add("Privileges on parameters are not copied. Repeat GRANT ... ON PARAMETER on the target.");
        }
    }

    private static boolean isTrue(String value) {
        return value.equals("t");
    }
}
