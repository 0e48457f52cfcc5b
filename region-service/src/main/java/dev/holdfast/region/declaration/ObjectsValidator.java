package dev.holdfast.region.declaration;

import dev.holdfast.model.objects.DatabaseSpec;
import dev.holdfast.model.objects.InitdbOptions;
import dev.holdfast.model.objects.ObjectNames;
import dev.holdfast.model.objects.RoleSpec;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.PostgresClusterSpec;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates the roles, databases, {@code pg_hba.conf} records and locale of a PostgreSQL cluster. */
public final class ObjectsValidator {

    private static final String HOLDFAST_ROLE =
            "must not be holdfast or start with holdfast_, which are Holdfast's own roles";

    /** A server does not start if a file that a record includes is missing. */
    private static final Pattern FILE_REFERENCE = Pattern.compile("[ ,]@");

    private static final Pattern SECRET_OPTION = Pattern.compile("(ldapbindpasswd|radiussecrets)=");

    private ObjectsValidator() {}

    static void check(PostgresClusterSpec declared, Violations violations) {
        declared.roles().forEach((name, role) -> {
            if (role != null && name.matches(ObjectNames.PATTERN)) {
                checkRole(name, role, violations);
            }
        });
        declared.databases().forEach((name, database) -> {
            if (database != null && name.matches(ObjectNames.PATTERN)) {
                checkDatabase(name, database, violations);
            }
        });
        for (int i = 0; i < declared.hba().size(); i++) {
            String record = String.valueOf(declared.hba().get(i));
            violations.addIf(
                    FILE_REFERENCE.matcher(record).find(),
                    "hba[" + i + "]",
                    "must not include a file with @; list the names in the record");
            violations.addIf(
                    SECRET_OPTION.matcher(record).find(),
                    "hba[" + i + "]",
                    "must not contain a secret, because records are not masked; add it to holdfast.agent.postgres.hba instead");
        }
    }

    /** Rejects a locale that differs from the stored one if the cluster has been initialized. Removing it is allowed. */
    public static void checkLocale(ClusterSnapshot before, ClusterSpec declared, Violations violations) {
        Optional<InitdbOptions> locale = localeOf(declared);
        violations.addIf(
                before.primary().isPresent()
                        && locale.isPresent()
                        && !locale.equals(localeOf(before.cluster().spec())),
                "initdb",
                "cannot change after the cluster was initialized; remove it, or move the data to a new cluster");
    }

    private static Optional<InitdbOptions> localeOf(ClusterSpec spec) {
        return spec.as(PostgresClusterSpec.class).flatMap(PostgresClusterSpec::initdb);
    }

    private static void checkRole(String name, RoleSpec role, Violations violations) {
        String field = "roles[" + name + "]";
        violations.addIf(ObjectNames.isHoldfastRole(name), field, HOLDFAST_ROLE);
        violations.addIf(ObjectNames.isReservedByPostgres(name), field, "is a name that PostgreSQL reserves");
        List<String> groups = role.memberOf().orElse(List.of());
        for (int i = 0; i < groups.size(); i++) {
            violations.addIf(
                    ObjectNames.isHoldfastRole(String.valueOf(groups.get(i))),
                    field + ".memberOf[" + i + "]",
                    HOLDFAST_ROLE);
        }
    }

    private static void checkDatabase(String name, DatabaseSpec database, Violations violations) {
        String field = "databases[" + name + "]";
        violations.addIf(
                name.equals("template0") || name.equals("template1"),
                field,
                "is a template of PostgreSQL; use another name");
        violations.addIf(
                name.equals("postgres") && database.owner().isPresent(),
                field + ".owner",
                "must be absent, because the agents use this database as the superuser");
        violations.addIf(
                database.owner().filter(ObjectNames::isHoldfastRole).isPresent(), field + ".owner", HOLDFAST_ROLE);
    }
}
