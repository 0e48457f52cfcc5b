package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.process.AdminSession;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import org.springframework.core.io.ClassPathResource;

/** Queries and scripts that several tasks share. */
final class Catalog {

    /** A subquery on {@code pg_class} for the relations that an upgrade must carry over. */
    static final String USER_RELATIONS = """
            (SELECT * FROM pg_class WHERE oid >= 16384 AND relpersistence <> 't' AND relnamespace NOT IN (
                SELECT oid FROM pg_namespace WHERE nspname IN ('holdfast_upgrade', 'holdfast_agent', 'pg_toast')))""";

    /** Selects the name of each database that is upgraded, and its locale as options of {@code CREATE DATABASE}. */
    static final String DATABASES = """
            SELECT datname, format('ENCODING %L LC_COLLATE %L LC_CTYPE %L', pg_encoding_to_char(encoding), datcollate, datctype)
                || CASE more ->> 'datlocprovider'
                    WHEN 'i' THEN format(' LOCALE_PROVIDER icu ICU_LOCALE %L', coalesce(more ->> 'datlocale', more ->> 'daticulocale'))
                        || coalesce(' ICU_RULES ' || quote_literal(more ->> 'daticurules'), '')
                    WHEN 'b' THEN format(' LOCALE_PROVIDER builtin BUILTIN_LOCALE %L', more ->> 'datlocale')
                    ELSE ' LOCALE_PROVIDER libc' END
            FROM pg_database AS d CROSS JOIN to_jsonb(d) AS more
            WHERE datname NOT IN ('template0', 'template1') AND datallowconn AND datconnlimit <> -2 ORDER BY datname""";

    /**
     * The column list with which {@code COPY} reads or writes the table {@code c}; null if it has no columns. Each version
     * computes generated columns itself, and inherited columns can be in another order.
     */
    static final String COPY_COLUMNS = """
            (SELECT '(' || string_agg(quote_ident(attname), ', ' ORDER BY attnum) || ')' FROM pg_attribute
             WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = '')""";

    private static final String HAS_USER_OBJECTS = """
            SELECT 1 FROM (
                SELECT tableoid, oid FROM pg_namespace
                WHERE oid >= 16384 AND nspname !~ '^pg_' AND nspname NOT IN ('public', 'holdfast_agent')
                UNION ALL SELECT 'pg_class'::regclass, oid FROM %s AS c WHERE relkind IN ('r', 'p', 'v', 'm', 'f')
                UNION ALL SELECT tableoid, oid FROM pg_proc WHERE oid >= 16384
                UNION ALL SELECT tableoid, oid FROM pg_type WHERE oid >= 16384 AND typtype IN ('d', 'e')) AS o
            WHERE NOT EXISTS (SELECT FROM pg_depend WHERE classid = o.tableoid AND objid = o.oid AND deptype = 'e')
            LIMIT 1""".formatted(USER_RELATIONS);

    private static final int MAX_NAMES = 10;

    private Catalog() {}

    /** Returns whether the database has no schema, relation, function or type except those of extensions. */
    static boolean isEmpty(AdminSession database) throws SQLException {
        return database.value(HAS_USER_OBJECTS).isEmpty();
    }

    static int majorVersion(AdminSession session) throws SQLException {
        return session.connection().getMetaData().getDatabaseMajorVersion();
    }

    /** Lists the first names, and counts the others. */
    static String summarize(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMES)))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }

    static String script(String name) {
        try {
            return new ClassPathResource(name, Catalog.class).getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(name + " is missing from the agent's JAR file", e);
        }
    }
}
