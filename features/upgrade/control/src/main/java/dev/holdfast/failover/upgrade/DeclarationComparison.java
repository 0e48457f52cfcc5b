package dev.holdfast.failover.upgrade;

import dev.holdfast.api.upgrade.ServerInventory;
import dev.holdfast.api.upgrade.UpgradeObstacle;
import dev.holdfast.failover.upgrade.Preflight.Side;
import dev.holdfast.model.objects.DatabaseSpec;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.postgres.ReplicationSlot;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the declarations and parameters of two clusters with which moving the listeners would change the database. The dry
 * run and every cutover and rollback apply the same rules. Has no side effects.
 */
final class DeclarationComparison {

    /**
     * The parameters that change what a statement returns or may do, and those of extensions and applications. The others
     * affect only speed and resources, and may suit each cluster's hosts.
     */
    private static final Pattern BEHAVIOR = Pattern.compile(
            "timezone.*|datestyle|intervalstyle|lc_(monetary|numeric|time)|client_encoding|search_path|row_security"
                    + "|default_(transaction_.*|text_search_config|table_access_method)|synchronous_commit"
                    + "|(statement|lock|transaction|idle_session|idle_in_transaction_session)_timeout"
                    + "|standard_conforming_strings|backslash_quote|array_nulls|transform_null_equals|lo_compat_privileges"
                    + "|bytea_output|extra_float_digits|xml(binary|option)|(session|local)_preload_libraries"
                    + "|(?!pg_stat_statements\\.|auto_explain\\.|pg_prewarm\\.).+\\..+");

    /** {@code initdb} derives these from the locale, which is compared for each database. */
    private static final Pattern FROM_LOCALE = Pattern.compile("datestyle|lc_.*|default_text_search_config");

    private final Side source;
    private final Side target;
    private final List<UpgradeObstacle> obstacles = new ArrayList<>();

    private DeclarationComparison(Side source, Side target) {
        this.source = source;
        this.target = target;
    }

    /** @param rollback whether the listeners are to move to the source */
    static List<UpgradeObstacle> obstacles(Side source, Side target, boolean rollback) {
        DeclarationComparison comparison = new DeclarationComparison(source, target);
        comparison.compareRoles();
        comparison.compareAccess();
        comparison.compareParameters();
        comparison.checkDurability(source);
        comparison.checkDurability(target);
        if (!rollback) {
            comparison.checkCutover();
        }
        return List.copyOf(comparison.obstacles);
    }

    /** Returns whether the other cluster must have the same value as this entry of a configuration file. */
    static boolean mustBeEqual(String name, ServerInventory.Parameter entry) {
        return BEHAVIOR.matcher(name).matches()
                && (entry.declared() || !FROM_LOCALE.matcher(name).matches());
    }

    /** Returns whether an upgrade's hold sets the parameter, which can outlast the upgrade for a moment. */
    static boolean isSetByUpgrade(String parameter) {
        return parameter.equals(ReplicationSlot.SYNCHRONIZATION_PARAMETER) || parameter.equals("hot_standby_feedback");
    }

    private void rejectIf(boolean condition, String type, String message) {
        if (condition) {
            obstacles.add(new UpgradeObstacle(type, message));
        }
    }

    /** The upgrade copies the roles of the serving cluster, and a different declaration would change them back. */
    private void compareRoles() {
        Set<String> names = new TreeSet<>(source.spec().roles().keySet());
        names.addAll(target.spec().roles().keySet());
        for (String name : names) {
            rejectIf(
                    !Objects.equals(
                            source.spec().roles().get(name),
                            target.spec().roles().get(name)),
                    "roles",
                    "Clusters %s and %s must declare roles.%s alike, with the current password."
                            .formatted(source.id(), target.id(), name));
        }
        target.spec()
                .databases()
                .forEach((name, database) -> rejectIf(
                        database.owner().isPresent()
                                && !database.owner()
                                        .equals(Optional.ofNullable(source.spec()
                                                        .databases()
                                                        .get(name))
                                                .flatMap(DatabaseSpec::owner)),
                        "roles",
                        "Clusters %s and %s declare databases.%s.owner differently. Declare it alike on both."
                                .formatted(source.id(), target.id(), name)));
    }

    private void compareAccess() {
        rejectIf(
                !target.spec().hba().equals(source.spec().hba()),
                "hba",
                "Clusters %s and %s declare different hba records, so they would admit different clients. Declare the same on both."
                        .formatted(source.id(), target.id()));
    }

    /** Names no values, because the parameter of an application can be a secret. */
    private void compareParameters() {
        List<String> different = Stream.of(source, target)
                .flatMap(side -> side.server().parameters().entrySet().stream())
                .filter(parameter -> mustBeEqual(parameter.getKey(), parameter.getValue()))
                .map(Map.Entry::getKey)
                .filter(name -> knows(source, name) && knows(target, name))
                .filter(name -> !isEqual(name))
                .distinct()
                .sorted()
                .toList();
        rejectIf(
                !different.isEmpty(),
                "parameters",
                "Clusters %s and %s have different values for the parameters %s, which applications would notice. Declare the same on both."
                        .formatted(source.id(), target.id(), different));
    }

    private boolean isEqual(String parameter) {
        Optional<String> first = valueOf(source, parameter);
        Optional<String> second = valueOf(target, parameter);
        return parameter.equals("timezone") ? rulesOf(first).equals(rulesOf(second)) : first.equals(second);
    }

    /** Each build of {@code initdb} has its own name for the host's zone, such as {@code UTC} or {@code Etc/UTC}. */
    private static Object rulesOf(Optional<String> timeZone) {
        String name = timeZone.orElse("GMT");
        return ZoneId.getAvailableZoneIds().contains(name) ? ZoneId.of(name).getRules() : name;
    }

    private static boolean knows(Side side, String parameter) {
        return parameter.contains(".") || side.server().knownParameters().contains(parameter);
    }

    private static Optional<String> valueOf(Side side, String parameter) {
        return Optional.ofNullable(side.server().parameters().get(parameter)).map(ServerInventory.Parameter::value);
    }

    private void checkDurability(Side side) {
        rejectIf(
                side.nodes() > 1 && side.spec().failover().durability() != FailoverPolicy.Durability.QUORUM,
                "durability",
                "A failover of cluster %s could lose the fence. Set failover.durability to QUORUM until the upgrade has ended."
                        .formatted(side.id()));
    }

    private void checkCutover() {
        rejectIf(
                source.spec().listeners().readWrite().isEmpty(),
                "listeners",
                "Cluster %s has no read-write listener to move. Declare listeners.readWrite, and connect the applications to it."
                        .formatted(source.id()));
        rejectIf(
                source.spec().backup().isPresent() && target.spec().backup().isEmpty(),
                "backups",
                "Cluster %s has backups, and cluster %s has none. Declare its backup."
                        .formatted(source.id(), target.id()));
    }
}
