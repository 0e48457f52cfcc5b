package dev.holdfast.region.team;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The fields of a team's requests that make Holdfast connect somewhere, log in, read a file or run a command, grouped by
 * the rule for them. {@link TeamFields} enforces the rules unless stated otherwise, and docs/guides/teams.md describes
 * them. A test requires that every new field is either here or known to be none of that kind.
 */
enum TeamRule {
    ADDRESS("nodes.address", "nodes.agent", "poolers.address"),
    URL(
            "restart.url",
            "webhook.fence",
            "webhook.promote",
            "webhook.verify",
            "webhook.rejoin",
            "*.hooks.url",
            "backup.*.s3.endpoint",
            "backup.*.azure.endpoint"),
    CHECK_PORT("check.port", "check.regions.*.port"),
    LISTENER_PORT("listeners.readWrite", "listeners.readOnly"),
    CLIENT_BUNDLE("tls.clientBundle", "poolers.tls.clientBundle"),
    DIRECTORY("backup.*.directory"),
    CHECK_USER("check.postgresql.user"),
    PARAMETER("parameters.*"),
    HBA_RECORD("hba"),
    MEMBERSHIP("roles.*.memberOf"),
    ROLE_ATTRIBUTE("roles.*.createRole", "roles.*.replication"),
    EXTENSION("databases.*.extensions"),
    ADMINISTRATOR_ONLY(
            "failover.verification.checks.sql", "backup.*.s3.webIdentity.roleArn", "backup.*.s3.webIdentity.tokenFile"),

    /** Enforced by {@link TeamLimits}, and by the owner that a repository records. */
    REPOSITORY(
            "backup.*.s3.bucket",
            "backup.*.s3.path",
            "backup.*.azure.account",
            "backup.*.azure.container",
            "backup.*.azure.path",
            "backup.*.gcs.bucket",
            "backup.*.gcs.path",
            "backup.pgbackrest.stanza"),

    /** Enforced by {@link TeamLimits}. */
    PUBLIC_NAME("routes.host", "publish.dns.*", "publish.kubernetes.namespace"),

    /** Enforced by {@link TeamLimits}, and by the handlers of the other requests. */
    CLUSTER_REFERENCE("mirror.cluster", "check.dependsOn", "cluster", "source", "toCluster", "application"),

    /** Enforced by {@link TeamLimits}, for every field whose type is a secret. */
    SECRET(
            "*.authorization",
            "*.hooks.authorization",
            "check.http.headers.*",
            "routes.filters",
            "roles.*.password",
            "poolers.password",
            "backup.*.encryptionKey",
            "backup.*.s3.secretAccessKey",
            "backup.*.azure.accountKey",
            "backup.*.azure.sasToken",
            "backup.*.gcs.serviceAccountKey",
            "regions.*.environment.*"),

    /** Enforced by {@link TeamLimits}, which leaves the creation of an application to an administrator. */
    RELEASE("release.artifact.url", "release.command", "release.environment.*", "release.container.*");

    @SuppressWarnings("ImmutableEnumChecker") // An unmodifiable list.
    private final List<String> fields;

    /** Each field is a path without list indexes, in which {@code *} stands for any name or key. */
    TeamRule(String... fields) {
        this.fields = List.of(fields);
    }

    List<String> fields() {
        return fields;
    }

    /** @param path the names and keys that lead to a value; they may contain periods */
    static Optional<TeamRule> of(List<String> path) {
        return Stream.of(values())
                .filter(rule -> rule.fields.stream().anyMatch(field -> matches(field, path)))
                .findFirst();
    }

    private static boolean matches(String field, List<String> path) {
        List<String> names = List.of(field.split("\\.", -1));
        return names.size() == path.size()
                && IntStream.range(0, names.size())
                        .allMatch(i -> names.get(i).equals("*") || names.get(i).equals(path.get(i)));
    }
}
