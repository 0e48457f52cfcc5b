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
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the inventory of the node's server. Changes nothing. */
final class ServerInspector {

    private static final Logger log = LoggerFactory.getLogger(ServerInspector.class);

    /** The parameters that name files or addresses of a node, or that the agent derives itself. */
    private static final Pattern NODE_PARAMETERS = Pattern.compile(
            "ssl(_.*)?|archive_.*|unix_socket_.*|cluster_name"
                    + "|log_(directory|filename)|dynamic_shared_memory_type|max_slot_wal_keep_size|synchronized_standby_slots|recovery_.*");

    /** The agent's sessions override several parameters, so the values are read from the files. */
    private static final String PARAMETERS = """
            SELECT DISTINCT ON (lower(name)) lower(name), setting, sourcefile ~ '(holdfast|postgresql\\.auto)\\.conf$'
            FROM pg_file_settings WHERE name IS NOT NULL ORDER BY lower(name), seqno DESC""";

    /** Since PostgreSQL 18, replication origins have a limit of their own. Their launcher and pg_cron's take a process each. */
    private static final String CAPACITY = """
            SELECT current_setting('wal_level') = 'logical',
                least(current_setting('max_replication_slots')::int - (SELECT count(*) FROM pg_replication_slots),
                    current_setting('max_active_replication_origins', true)::int),
                current_setting('max_wal_senders')::int - (SELECT count(*) FROM pg_stat_replication),
                least(current_setting('max_logical_replication_workers')::int, current_setting('max_worker_processes')::int - 1
                    - (SELECT count(*) FROM pg_settings WHERE name = 'cron.database_name'))""";

    /** Selects the parameters, and the columns of system views, which a later version may have removed. */
    private static final String BUILT_INS = """
            SELECT 'parameter ' || lower(name) FROM pg_settings WHERE name !~ '\\.'
            UNION ALL SELECT format('column %s.%s', c.oid::regclass, attname) FROM pg_class AS c JOIN pg_attribute ON attrelid = c.oid
            WHERE relkind = 'v' AND c.oid < 16384""";

    /** Selects those of the above that objects use, with each such object. An extension adapts its own. */
    private static final String USED_BUILT_INS = """
            SELECT * FROM (
                SELECT 'parameter ' || lower(split_part(entry, '=', 1)), concat_ws(' in ',
                    'the settings of role ' || coalesce(nullif(setrole, 0)::regrole::text, 'ALL'), 'database ' || datname)
                FROM pg_db_role_setting CROSS JOIN unnest(setconfig) AS entry LEFT JOIN pg_database AS d ON d.oid = setdatabase
                UNION
                SELECT name, format('%%s in database %%s', pg_describe_object(class, object, 0), current_database()) FROM (
                    SELECT 'parameter ' || lower(split_part(unnest(proconfig), '=', 1)), tableoid, oid FROM pg_proc
                    UNION ALL
                    SELECT format('column %%s.%%s', attrelid::regclass, attname), refclassid, ev_class
                    FROM pg_rewrite AS r JOIN pg_depend ON (classid, objid, refclassid) = (r.tableoid, r.oid, 'pg_class'::regclass)
                        JOIN pg_attribute ON (attrelid, attnum) = (refobjid, refobjsubid)) AS uses (name, class, object)
                WHERE object >= 16384 AND NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid, deptype) = (class, object, 'e'))
            ) AS used (name, object) WHERE name IN (%s) ORDER BY 1, 2""".formatted(BUILT_INS);

    private final LocalServer server;
    private final PostgresBinaries binaries;
    private final List<UpgradeObstacle> obstacles = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final Map<String, Set<String>> usedBuiltIns = new TreeMap<>();

    private ServerInspector(LocalServer server, PostgresBinaries binaries) {
        this.server = server;
        this.binaries = binaries;
    }

    /** @param probed the extensions whose columns are needed although they may not be installed */
    static ServerInventory inspect(LocalServer server, PostgresBinaries binaries, Set<String> probed)
            throws SQLException, IOException {
        return new ServerInspector(server, binaries).inspect(probed);
    }

    private ServerInventory inspect(Set<String> probed) throws SQLException, IOException {
        try (AdminSession main = AdminSession.open(server.sqlClient(), TaskContext.MAIN_DATABASE)) {
            obstacles.addAll(Obstacles.ofServer(main));
            warnings.addAll(Warnings.ofServer(main));
            List<Database> databases = new ArrayList<>();
            for (List<String> database : main.rows(Catalog.DATABASES)) {
                databases.add(inspectDatabase(database.getFirst(), database.get(1)));
            }
            warnAboutOmissions();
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
                    warnings,
                    probe(main, probed),
                    Optional.of(server.settings().network().port()),
                    Set.copyOf(main.values(BUILT_INS)),
                    usedBuiltIns);
        }
    }

    /** Omits an extension that cannot be created in this database, so that its versions are compared instead. */
    private static Map<String, List<String>> probe(AdminSession main, Set<String> extensions) {
        Map<String, List<String>> columns = new TreeMap<>();
        for (String extension : extensions) {
            try {
                columns.put(extension, ExtensionTables.probe(main, extension));
            } catch (SQLException e) {
                log.warn("Cannot determine the tables of extension {}: {}", extension, e.getMessage());
            }
        }
        return columns;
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
            warnings.addAll(Warnings.ofDatabase(session, name));
            for (List<String> use : session.rows(USED_BUILT_INS)) {
                usedBuiltIns
                        .computeIfAbsent(use.getFirst(), _ -> new TreeSet<>())
                        .add(use.get(1));
            }
            List<Extension> extensions = new ArrayList<>();
            for (List<String> row : session.rows("SELECT extname, extversion FROM pg_extension ORDER BY extname")) {
                List<String> columns = ExtensionTables.columns(session, row.getFirst());
                extensions.add(new Extension(row.getFirst(), row.get(1), !columns.isEmpty(), columns));
            }
            return new Database(
                    name,
                    locale,
                    Long.parseLong(session.value("SELECT pg_database_size(current_database())")
                            .orElseThrow()),
                    Catalog.isEmpty(session),
                    extensions);
        }
    }

    private void warnAboutOmissions() throws SQLException {
        try (AdminSession template = AdminSession.open(server.sqlClient(), "template1")) {
            if (!Catalog.isEmpty(template)) {
                warnings.add("The objects in template1 are not copied.");
            }
        }
    }

    private static boolean isTrue(String value) {
        return value.equals("t");
    }
}
