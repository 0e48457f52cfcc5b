package dev.holdfast.agent.objects;

import static dev.holdfast.agent.postgres.process.AdminSession.quote;

import dev.holdfast.agent.postgres.process.AdminSession;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.model.objects.ObjectNames;
import dev.holdfast.model.objects.RoleSpec;
import dev.holdfast.model.secret.Secret;
import java.sql.SQLException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.util.PasswordUtil;

/**
 * Creates and corrects roles, and never drops one. The server receives SCRAM verifiers (RFC 5803) instead of passwords.
 * Not thread-safe.
 */
final class RoleApplier {

    /** Any role can store a verifier for itself, so the iterations that are worth repeating are limited. */
    private static final Pattern VERIFIER = Pattern.compile(
            "SCRAM-SHA-256\\$([1-9]\\d{3,5}):((?:[A-Za-z0-9+/]{4})+(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?)\\$.+");

    /** Has the format of {@link #attributesOf}. */
    private static final String ATTRIBUTES = """
            SELECT concat_ws(' ',
                CASE WHEN rolcanlogin THEN 'LOGIN' ELSE 'NOLOGIN' END,
                CASE WHEN rolcreatedb THEN 'CREATEDB' ELSE 'NOCREATEDB' END,
                CASE WHEN rolcreaterole THEN 'CREATEROLE' ELSE 'NOCREATEROLE' END,
                CASE WHEN rolreplication THEN 'REPLICATION' ELSE 'NOREPLICATION' END,
                'CONNECTION LIMIT', rolconnlimit)
            FROM pg_roles WHERE rolname = ?""";

    /**
     * Since PostgreSQL 16, a grant is revoked in the name of its grantor, and the creator of a role gets a grant that
     * conveys none of its privileges. Columns that exist only since then are read through JSON.
     */
    private static final String MEMBERSHIPS = """
            SELECT pg_get_userbyid(roleid),
                CASE WHEN to_jsonb(m) ->> 'set_option' IS NOT NULL THEN pg_get_userbyid(grantor) END
            FROM pg_auth_members AS m
            WHERE member = (SELECT oid FROM pg_roles WHERE rolname = ?)
                AND NOT to_jsonb(m) @> '{"set_option": false, "inherit_option": false}'""";

    private static final int FIRST_VERSION_WITH_GRANT_OPTIONS = 16;

    private static final int MAX_VERIFIER_LENGTH = 1000;

    /** Checking a verifier is slow by design. */
    private final Map<String, Verified> verified = new HashMap<>();

    private record Verified(String verifier, Secret password) {}

    private record Grant(String role, Optional<String> grantor) {}

    void apply(AdminSession session, Map<String, RoleSpec> roles, Findings findings) throws SQLException {
        Set<String> superusers = Set.copyOf(session.values("SELECT rolname FROM pg_roles WHERE rolsuper"));
        verified.keySet().retainAll(roles.keySet());
        List<String> names = roles.keySet().stream().sorted().toList();
        for (String name : names) {
            RoleSpec role = roles.getOrDefault(name, RoleSpec.DEFAULT);
            if (isProtected(name, superusers)) {
                findings.reject(fieldOf(name), "is a superuser or one of Holdfast's roles, and cannot be declared");
            } else {
                findings.attempt(fieldOf(name), () -> applyRole(session, name, role, findings));
            }
        }
        // A role can be a member of one that was created after it.
        for (String name : names) {
            Optional<List<String>> groups =
                    roles.getOrDefault(name, RoleSpec.DEFAULT).memberOf();
            if (groups.isEmpty() || isProtected(name, superusers) || findings.isPending()) {
                continue;
            }
            String field = fieldOf(name) + ".memberOf";
            Optional<String> forbidden = groups.get().stream()
                    .filter(group -> isProtected(group, superusers))
                    .findFirst();
            if (forbidden.isPresent()) {
                findings.reject(
                        field, forbidden.get() + " is a superuser or one of Holdfast's roles, and cannot be granted");
            } else {
                findings.attempt(field, () -> applyMemberships(session, name, groups.get(), findings));
            }
        }
    }

    private static boolean isProtected(String name, Set<String> superusers) {
        return superusers.contains(name) || ObjectNames.isHoldfastRole(name);
    }

    private static String fieldOf(String name) {
        return "roles[" + name + "]";
    }

    private void applyRole(AdminSession session, String name, RoleSpec role, Findings findings) throws SQLException {
        String attributes = attributesOf(role);
        Optional<String> current = session.value(ATTRIBUTES, name);
        if (current.isEmpty()) {
            session.execute("CREATE ROLE " + quote(name) + " " + attributes
                    + role.password().map(RoleApplier::passwordClause).orElse(""));
            findings.changed("created role " + name);
            return;
        }
        if (!current.get().equals(attributes)) {
            session.execute("ALTER ROLE " + quote(name) + " " + attributes);
            findings.changed("set role " + name + " to " + attributes);
        }
        if (role.password().isPresent()
                && !hasPassword(session, name, role.password().get())) {
            session.execute(
                    "ALTER ROLE " + quote(name) + passwordClause(role.password().get()));
            findings.changed("changed the password of role " + name);
        }
    }

    private static String attributesOf(RoleSpec role) {
        return String.join(
                " ",
                role.login() ? "LOGIN" : "NOLOGIN",
                role.createDatabase() ? "CREATEDB" : "NOCREATEDB",
                role.createRole() ? "CREATEROLE" : "NOCREATEROLE",
                role.replication() ? "REPLICATION" : "NOREPLICATION",
                "CONNECTION LIMIT " + role.connectionLimit().orElse(-1));
    }

    /** A verifier contains no quote or backslash. */
    private static String passwordClause(Secret password) {
        return " PASSWORD '" + PasswordUtil.encodeScramSha256(password.reveal().toCharArray()) + "'";
    }

    /** An MD5 hash does not count, so it is replaced. */
    private boolean hasPassword(AdminSession session, String name, Secret password) throws SQLException {
        String verifier = session.value("SELECT rolpassword FROM pg_authid WHERE rolname = ?", name)
                .orElse("");
        Verified candidate = new Verified(verifier, password);
        if (candidate.equals(verified.get(name))) {
            return true;
        }
        Matcher parts = VERIFIER.matcher(verifier);
        boolean matches = verifier.length() < MAX_VERIFIER_LENGTH
                && parts.matches()
                && verifier.equals(PasswordUtil.encodeScramSha256(
                        password.reveal().toCharArray(),
                        Integer.parseInt(parts.group(1)),
                        Base64.getDecoder().decode(parts.group(2))));
        if (matches) {
            verified.put(name, candidate);
        }
        return matches;
    }

    private static void applyMemberships(AdminSession session, String name, List<String> groups, Findings findings)
            throws SQLException {
        Set<Grant> grants = Set.copyOf(PostgresClient.query(
                session.connection(),
                MEMBERSHIPS,
                (row, _) -> new Grant(row.getString(1), Optional.ofNullable(row.getString(2))),
                name));
        for (Grant grant : grants) {
            if (!groups.contains(grant.role())) {
                session.execute("REVOKE " + quote(grant.role()) + " FROM " + quote(name)
                        + grant.grantor()
                                .map(grantor -> " GRANTED BY " + quote(grantor))
                                .orElse(""));
                findings.changed("revoked role " + grant.role() + " from " + name);
            }
        }
        boolean hasGrantOptions =
                session.connection().getMetaData().getDatabaseMajorVersion() >= FIRST_VERSION_WITH_GRANT_OPTIONS;
        for (String group : groups) {
            if (grants.stream().noneMatch(grant -> grant.role().equals(group))) {
                // Without the option, a grant that already exists would keep conveying nothing.
                session.execute("GRANT " + quote(group) + " TO " + quote(name)
                        + (hasGrantOptions ? " WITH INHERIT TRUE, SET TRUE" : ""));
                findings.changed("granted role " + group + " to " + name);
            }
        }
    }
}
