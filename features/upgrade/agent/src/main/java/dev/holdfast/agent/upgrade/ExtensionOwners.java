package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.process.AdminSession;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Copies the owners of the extensions of one database and of their member objects, which {@code pg_dump} omits. */
record ExtensionOwners(AdminSession local, AdminSession peer) {

    /**
     * Selects the start of the command that changes each member, and its owner. A sequence follows the table that owns
     * it, and an implicit type the object that it belongs to.
     */
    private static final String MEMBERS = """
            SELECT format('ALTER %s %s', CASE WHEN classid = 'pg_proc'::regclass THEN 'ROUTINE' ELSE replace(type, '-', ' ') END, identity),
                quote_ident(pg_get_userbyid(owner))
            FROM (SELECT tableoid, oid, relowner FROM pg_class WHERE relkind <> 'c'
                UNION ALL SELECT tableoid, oid, proowner FROM pg_proc
                UNION ALL SELECT tableoid, oid, typowner FROM pg_type
                UNION ALL SELECT tableoid, oid, nspowner FROM pg_namespace
                UNION ALL SELECT tableoid, oid, oprowner FROM pg_operator
                UNION ALL SELECT tableoid, oid, opcowner FROM pg_opclass
                UNION ALL SELECT tableoid, oid, opfowner FROM pg_opfamily
                UNION ALL SELECT tableoid, oid, collowner FROM pg_collation
                UNION ALL SELECT tableoid, oid, conowner FROM pg_conversion
                UNION ALL SELECT tableoid, oid, cfgowner FROM pg_ts_config
                UNION ALL SELECT tableoid, oid, dictowner FROM pg_ts_dict
                UNION ALL SELECT tableoid, oid, lanowner FROM pg_language
                UNION ALL SELECT tableoid, oid, fdwowner FROM pg_foreign_data_wrapper
                UNION ALL SELECT tableoid, oid, srvowner FROM pg_foreign_server
                UNION ALL SELECT tableoid, oid, evtowner FROM pg_event_trigger
                UNION ALL SELECT tableoid, oid, stxowner FROM pg_statistic_ext
                UNION ALL SELECT tableoid, oid, pubowner FROM pg_publication) AS objects (classid, objid, owner)
                JOIN pg_depend AS membership USING (classid, objid) CROSS JOIN pg_identify_object(classid, objid, 0)
            WHERE deptype = 'e' AND objid >= 16384 AND NOT EXISTS (SELECT FROM pg_depend AS d
                WHERE (d.classid, d.objid, d.objsubid, d.deptype) = (membership.classid, membership.objid, 0, 'i'))
            ORDER BY type = 'sequence'""";

    private static final String EXTENSIONS =
            "SELECT extname, pg_get_userbyid(extowner) FROM pg_extension WHERE oid >= 16384";

    /**
     * PostgreSQL has no {@code ALTER EXTENSION ... OWNER}, so this makes the two changes that {@code REASSIGN OWNED} would.
     * Creating the extension as its owner would need that role to be a superuser, unless the extension is trusted. No
     * dependency is recorded on the roles that {@code initdb} creates.
     */
    private static final String SET_OWNER = """
            WITH changed AS (
                UPDATE pg_extension AS e SET extowner = r.oid FROM pg_roles AS r, pg_database AS d
                WHERE extname = ? AND rolname = ? AND extowner <> r.oid AND datname = current_database()
                RETURNING d.oid AS database, e.tableoid AS class, e.oid AS extension, extowner),
            former AS (
                DELETE FROM pg_shdepend USING changed WHERE (dbid, classid, objid, deptype) = (database, class, extension, 'o'))
            INSERT INTO pg_shdepend (dbid, classid, objid, objsubid, refclassid, refobjid, deptype)
            SELECT database, class, extension, 0, 'pg_authid'::regclass, extowner, 'o' FROM changed WHERE extowner >= 16384
            RETURNING objid""";

    /** Members that only one version of an extension has keep their owner. */
    void copy() throws SQLException {
        for (List<String> extension : peer.rows(EXTENSIONS)) {
            local.rows(SET_OWNER, extension.getFirst(), extension.getLast());
        }
        Map<String, String> wanted =
                peer.rows(MEMBERS).stream().collect(Collectors.toMap(List::getFirst, List::getLast));
        for (List<String> member : local.rows(MEMBERS)) {
            String owner = wanted.getOrDefault(member.getFirst(), member.getLast());
            if (!owner.equals(member.getLast())) {
                local.execute(member.getFirst() + " OWNER TO " + owner);
            }
        }
    }
}
