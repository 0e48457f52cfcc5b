package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.AdminSession;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the definitions, owners, privileges and comments of the objects of one database with the publisher's. See
 * {@code definitions.sql}.
 *
 * <p>Two versions print the same expression differently, and their extensions have different members. Differences of
 * these kinds are recorded when the schema has just been copied, and exactly those are accepted later. The older server's
 * {@code pg_dump} could not do the comparison before a rollback, because it rejects a newer server.
 */
record DefinitionComparison(TaskContext task, String database) {

    private static final String QUERY = Catalog.script("definitions.sql");

    /** The key under which the target keeps the digests of the accepted differences. */
    private static final String ACCEPTED = "version differences";

    private static final int FIRST_VERSION_WITH_MAINTAIN = 17;

    /**
     * One row of the query. Except for the owner, the properties are hashes.
     *
     * @param predefined whether PostgreSQL or an extension defines the object
     * @param attributes what every version stores alike
     * @param expressions what depends on the version
     * @param privileges those of ordinary roles
     * @param builtInPrivileges those of {@code PUBLIC} and the predefined roles
     * @param initialPrivileges what these got from {@code initdb} or the extension's script
     */
    private record Definition(
            boolean predefined,
            String owner,
            String attributes,
            String expressions,
            String privileges,
            String builtInPrivileges,
            String initialPrivileges,
            String comment,
            String rowSecurity,
            String replicaIdentity) {}

    /** What can explain a difference. */
    private enum Cause {
        VERSIONS,
        /** Version 0.1.0 did not copy the owners of extensions and their members. */
        OWNER_NOT_COPIED,
        NONE;

        static Cause versionsIf(boolean condition) {
            return condition ? VERSIONS : NONE;
        }
    }

    /** @param digest identifies the object, the property and both values, whichever cluster is serving */
    private record Difference(String object, String property, Cause cause, String digest) {}

    /** Runs on the target, right after it has got the source's schema. */
    void acceptVersionDifferences()
            throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        String digests = differences().stream()
                .filter(difference -> difference.cause() == Cause.VERSIONS)
                .map(Difference::digest)
                .collect(Collectors.joining(" "));
        new Guards(task, task.local(database)).putState(ACCEPTED, digests);
    }

    /**
     * Fails if the subscriber differs from the serving cluster. Lets an upgrade that version 0.1.0 began return to the
     * older server in any case, because that one has the definitions that the copy may have lost.
     *
     * @throws PostgresException with the names of the objects that differ
     */
    void requireEqual() throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        Optional<String> recorded = acceptedDifferences();
        if (recorded.isEmpty()
                && Catalog.majorVersion(task.local(database)) < Catalog.majorVersion(task.peer(database))) {
            return;
        }
        Optional<String> differences = describeDifferences(recorded);
        if (differences.isPresent()) {
            throw new PostgresException(differences.get());
        }
    }

    private Optional<String> acceptedDifferences() throws SQLException, PostgresException {
        Optional<String> own = new Guards(task, task.local(database)).state(ACCEPTED);
        return own.isPresent() ? own : new Guards(task, task.peer(database)).state(ACCEPTED);
    }

    /** Returns a sentence that names the objects that differ, or empty if there are none. */
    Optional<String> describeDifferences()
            throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        return describeDifferences(acceptedDifferences());
    }

    private Optional<String> describeDifferences(Optional<String> recorded)
            throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        Set<String> accepted = Set.copyOf(List.of(recorded.orElse("").split(" ", -1)));
        Set<String> found = new LinkedHashSet<>();
        for (Difference difference : differences()) {
            // An upgrade that version 0.1.0 began has no record.
            if (recorded.isPresent() ? !accepted.contains(difference.digest()) : difference.cause() == Cause.NONE) {
                found.add(difference.object().replaceAll("\"([a-z_][a-z0-9_]*)\"", "$1") + " (" + difference.property()
                        + ")");
            }
        }
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of("The two clusters differ in database " + database + ": "
                        + Catalog.summarize(List.copyOf(found)) + ".");
    }

    private List<Difference> differences()
            throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        AdminSession local = task.local(database);
        AdminSession peer = task.peer(database);
        boolean hasMaintain =
                Math.min(Catalog.majorVersion(local), Catalog.majorVersion(peer)) >= FIRST_VERSION_WITH_MAINTAIN;
        Map<String, Definition> published = new TreeMap<>();
        Map<String, Definition> own = new TreeMap<>();
        task.inParallel(
                List.of(local, peer), session -> read(session, hasMaintain, session.equals(local) ? own : published));
        Set<String> objects = new TreeSet<>(published.keySet());
        objects.addAll(own.keySet());
        List<Difference> differences = new ArrayList<>();
        for (String object : objects) {
            Definition serving = published.get(object);
            Definition subscriber = own.get(object);
            if (serving != null && subscriber != null) {
                differences.addAll(compare(object, serving, subscriber));
            } else if (serving != null) {
                differences.add(missing(object, "only on the serving cluster", serving));
            } else if (subscriber != null) {
                differences.add(missing(object, "only on the subscriber", subscriber));
            }
        }
        return differences;
    }

    private static Map<String, Definition> read(AdminSession session, boolean hasMaintain, Map<String, Definition> into)
            throws SQLException {
        for (List<String> row : session.rows(QUERY, hasMaintain)) {
            into.put(
                    row.get(0),
                    new Definition(
                            row.get(1).equals("t"),
                            row.get(2),
                            row.get(3),
                            row.get(4),
                            row.get(5),
                            row.get(6),
                            row.get(7),
                            row.get(8),
                            row.get(9),
                            row.get(10)));
        }
        return into;
    }

    private static Difference missing(String object, String where, Definition existing) {
        return new Difference(
                object,
                where,
                Cause.versionsIf(existing.predefined()),
                digest(object, "", existing.privileges() + existing.builtInPrivileges()));
    }

    private static List<Difference> compare(String object, Definition serving, Definition subscriber) {
        boolean predefined = serving.predefined() && subscriber.predefined();
        String owners =
                "owner " + serving.owner() + " on the serving cluster, " + subscriber.owner() + " on the subscriber";
        boolean hasOtherDefaults = !serving.initialPrivileges().equals(subscriber.initialPrivileges());
        return Stream.of(
                        differ(
                                object,
                                "definition",
                                Cause.versionsIf(predefined),
                                serving.attributes(),
                                subscriber.attributes()),
                        differ(object, "definition", Cause.VERSIONS, serving.expressions(), subscriber.expressions()),
                        differ(
                                object,
                                "row-level security",
                                Cause.NONE,
                                serving.rowSecurity(),
                                subscriber.rowSecurity()),
                        differ(
                                object,
                                "replica identity",
                                Cause.NONE,
                                serving.replicaIdentity(),
                                subscriber.replicaIdentity()),
                        differ(
                                object,
                                owners,
                                predefined ? Cause.OWNER_NOT_COPIED : Cause.NONE,
                                serving.owner(),
                                subscriber.owner()),
                        differ(object, "privileges", Cause.NONE, serving.privileges(), subscriber.privileges()),
                        differ(
                                object,
                                "privileges",
                                Cause.versionsIf(hasOtherDefaults),
                                serving.builtInPrivileges(),
                                subscriber.builtInPrivileges()),
                        differ(
                                object,
                                "comment",
                                Cause.versionsIf(predefined),
                                serving.comment(),
                                subscriber.comment()))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Difference> differ(String object, String property, Cause cause, String one, String other) {
        return one.equals(other)
                ? Optional.empty()
                : Optional.of(new Difference(object, property, cause, digest(object, one, other)));
    }

    private static String digest(String object, String one, String other) {
        String text = Stream.of(one, other).sorted().collect(Collectors.joining(" ", object + " ", ""));
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
