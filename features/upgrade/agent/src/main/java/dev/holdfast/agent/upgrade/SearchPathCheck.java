package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.process.AdminSession;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the functions that an upgrade runs with an empty search path, and whose bodies need one. Replication workers
 * evaluate constraints, generated columns, indexes and partition keys, and materialized views are refreshed. The bodies
 * are only scanned for names, because running or even parsing them could execute their owner's code as a superuser.
 */
final class SearchPathCheck {

    /** Selects the functions that the definitions depend on, also through views, operators and SQL-standard bodies. */
    private static final String EVALUATED = """
            WITH RECURSIVE used (classid, objid) AS (
                (SELECT tableoid, oid FROM pg_constraint WHERE contype IN ('c', 'x')
                UNION ALL SELECT tableoid, oid FROM pg_statistic_ext
                UNION ALL SELECT d.tableoid, d.oid FROM pg_attrdef AS d
                    JOIN pg_attribute ON (attrelid, attnum) = (adrelid, adnum) WHERE attgenerated <> ''
                UNION ALL SELECT tableoid, oid FROM pg_class
                    WHERE oid >= 16384 AND relpersistence <> 't' AND relkind IN ('r', 'p', 'i', 'I', 'm'))
                UNION
                SELECT next.* FROM used CROSS JOIN LATERAL (
                    SELECT refclassid, refobjid FROM pg_depend AS d
                    WHERE (d.classid, d.objid) = (used.classid, used.objid) AND deptype = 'n'
                    UNION ALL SELECT tableoid, oid FROM pg_rewrite
                    WHERE used.classid = 'pg_class'::regclass AND ev_class = used.objid AND ev_type = '1') AS next)
            SELECT objid FROM used WHERE classid = 'pg_proc'::regclass""";

    /** A function that sets a search path passes it on to those that it calls. Extensions must qualify their names. */
    private static final String FUNCTIONS = """
            SELECT p.oid, p.oid::regprocedure, nspname || '.' || proname, prosrc, array_to_string(proargnames, ' '),
                array_to_string(proargtypes::oid[], ' ')
            FROM pg_proc AS p JOIN pg_language AS l ON l.oid = prolang JOIN pg_namespace AS n ON n.oid = pronamespace
            WHERE p.oid >= 16384 AND lanname IN ('sql', 'plpgsql')
                AND NOT EXISTS (SELECT FROM unnest(proconfig) AS entry WHERE entry ~ '^search_path=(?!""$)')
                AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = p.tableoid AND objid = p.oid AND deptype = 'e')""";

    /**
     * Selects the names that only a search path resolves. A name that {@code pg_catalog} has too comes with each of the
     * user-defined argument types for which it is overloaded.
     */
    private static final String NAMES = """
            WITH names (kind, name, namespace, types) AS (
                SELECT 'CALLABLE', proname, pronamespace, proargtypes::oid[] FROM pg_proc
                UNION ALL SELECT 'CALLABLE', oprname, oprnamespace, ARRAY[oprleft, oprright] FROM pg_operator
                UNION ALL SELECT 'RELATION', relname, relnamespace, NULL FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'm', 'f')
                UNION ALL SELECT 'TYPE', typname, typnamespace, NULL FROM pg_type
                    WHERE typrelid NOT IN (SELECT oid FROM pg_class WHERE relkind <> 'c')
                UNION ALL SELECT 'TYPE', collname, collnamespace, NULL FROM pg_collation
                UNION ALL SELECT 'STRING', cfgname, cfgnamespace, NULL FROM pg_ts_config
                UNION ALL SELECT 'STRING', dictname, dictnamespace, NULL FROM pg_ts_dict
                UNION ALL SELECT 'STRING', relname, relnamespace, NULL FROM pg_class WHERE relkind = 'S'),
            own AS (
                SELECT *, (kind, name) IN (SELECT kind, name FROM names WHERE namespace = 'pg_catalog'::regnamespace) AS overloaded
                FROM names WHERE namespace IN (SELECT oid FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$)'))
            SELECT kind || ' ' || name FROM own WHERE NOT overloaded
            UNION SELECT kind || ' ' || name || ' ' || type FROM own CROSS JOIN unnest(types) AS type WHERE overloaded AND type >= 16384""";

    /** PostgreSQL manual, "Lexical Structure". A dollar-quoted string is scanned as code, which it usually is. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?<comment>--[^\\n]*+|/\\*.*?\\*/)|'(?:[^']++|'')*+'|\"(?:[^\"]++|\"\")*+\"|[\\p{L}_][\\p{L}\\w$]*+|::|:="
                    + "|[-+*/<>=~!@#%^&|`?]++|\\S",
            Pattern.DOTALL);

    private static final Pattern OPERATOR = Pattern.compile("[-+*/<>=~!@#%^&|`?]+");
    private static final Set<String> BEFORE_RELATION = Set.of("from", "join", "into", "update", "table", "only", "::");

    private enum Kind {
        /** A function or an operator. */
        CALLABLE,
        RELATION,
        /** A type or a collation. */
        TYPE,
        /** An object that is named by a string constant. */
        STRING
    }

    private record Function(String signature, String body, List<String> parameters, List<String> types) {}

    private final Map<String, Function> byOid = new HashMap<>();
    private final Map<String, List<Function>> byQualifiedName = new HashMap<>();
    private final Set<String> names = new HashSet<>();
    private final Deque<Function> pending = new ArrayDeque<>();

    private SearchPathCheck() {}

    /** Returns the signature of each such function, with the first name in it that needs a search path. */
    static List<String> run(AdminSession session) throws SQLException {
        return new SearchPathCheck().find(session);
    }

    private List<String> find(AdminSession session) throws SQLException {
        for (List<String> row : session.rows(FUNCTIONS)) {
            Function function = new Function(row.get(1), row.get(3), words(row.get(4)), words(row.get(5)));
            byOid.put(row.getFirst(), function);
            byQualifiedName.computeIfAbsent(row.get(2), _ -> new ArrayList<>()).add(function);
        }
        if (byOid.isEmpty()) {
            return List.of();
        }
        names.addAll(session.values(NAMES));
        for (String oid : session.values(EVALUATED)) {
            Optional.ofNullable(byOid.get(oid)).ifPresent(pending::add);
        }
        Set<Function> scanned = new HashSet<>();
        Set<String> found = new TreeSet<>();
        while (!pending.isEmpty()) {
            Function function = pending.remove();
            if (scanned.add(function)) {
                scan(function).ifPresent(name -> found.add(function.signature() + " uses " + name));
            }
        }
        return List.copyOf(found);
    }

    /** Returns the first name that needs a search path, and queues the functions that are called with their schema. */
    private Optional<String> scan(Function function) {
        List<String> tokens = tokenize(function.body());
        for (int i = 2; i < tokens.size() - 1; i++) {
            String token = tokens.get(i);
            String previous = tokens.get(i - 1);
            if (previous.equals(".")) {
                pending.addAll(
                        byQualifiedName.getOrDefault(unquote(tokens.get(i - 2)) + "." + unquote(token), List.of()));
            } else if (needsSearchPath(function, previous, token, tokens.get(i + 1))) {
                return Optional.of(token);
            }
        }
        return Optional.empty();
    }

    private boolean needsSearchPath(Function function, String previous, String token, String next) {
        String name = unquote(token);
        if (token.startsWith("'")) {
            return exists(Kind.STRING, name) || (next.equals("::") && exists(Kind.RELATION, name));
        }
        if (next.equals(".")) {
            return false;
        }
        if ((next.equals("(") || OPERATOR.matcher(token).matches())
                && (exists(Kind.CALLABLE, name)
                        || function.types().stream().anyMatch(type -> exists(Kind.CALLABLE, name + " " + type)))) {
            return true;
        }
        if (function.parameters().contains(name) && !BEFORE_RELATION.contains(previous)) {
            return false;
        }
        return exists(Kind.TYPE, name)
                || (exists(Kind.RELATION, name) && (BEFORE_RELATION.contains(previous) || next.equals("%")));
    }

    private boolean exists(Kind kind, String name) {
        return names.contains(kind + " " + name);
    }

    /** Folds unquoted tokens to lowercase, and adds two empty tokens at the start and one at the end. */
    private static List<String> tokenize(String body) {
        List<String> tokens = new ArrayList<>(List.of("", ""));
        Matcher matcher = TOKEN.matcher(body);
        while (matcher.find()) {
            if (matcher.group("comment") == null) {
                String token = matcher.group();
                tokens.add(isQuoted(token) ? token : token.toLowerCase(Locale.ROOT));
            }
        }
        tokens.add("");
        return tokens;
    }

    private static boolean isQuoted(String token) {
        return token.length() > 1 && (token.startsWith("'") || token.startsWith("\""));
    }

    private static String unquote(String token) {
        return isQuoted(token) ? token.substring(1, token.length() - 1) : token;
    }

    private static List<String> words(String text) {
        return List.of(text.split(" ", -1));
    }
}
