package dev.holdfast.failover.upgrade;

import dev.holdfast.api.upgrade.ServerInventory;
import dev.holdfast.api.upgrade.ServerInventory.Capacity;
import dev.holdfast.api.upgrade.ServerInventory.Database;
import dev.holdfast.api.upgrade.ServerInventory.Extension;
import dev.holdfast.api.upgrade.UpgradeObstacle;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.PostgresClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether one cluster can be upgraded to another. Has no side effects. */
final class Preflight {

    /** Its subscribers report the errors of their workers. */
    private static final int MIN_TARGET_VERSION = 15;

    /** An agent of version 0.1 uses a slot and a WAL sender for each table that it is copying. */
    private static final int COPY_SLOTS = 2;

    /** One cluster, with its secrets resolved in {@code spec}. */
    record Side(ClusterId id, PostgresClusterSpec spec, int nodes, ServerInventory server) {}

    /** The upgrade can start if there are no obstacles. */
    record Result(List<UpgradeObstacle> obstacles, List<String> warnings) {}

    private final Side source;
    private final Side target;
    private final List<UpgradeObstacle> obstacles = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private Preflight(Side source, Side target) {
        this.source = source;
        this.target = target;
    }

    static Result check(Side source, Side target) {
        Preflight preflight = new Preflight(source, target);
        preflight.obstacles.addAll(source.server().obstacles());
        preflight.warnings.addAll(source.server().warnings());
        preflight.checkVersions();
        preflight.checkReplication(source, 0);
        preflight.checkReplication(target, 1);
        preflight.checkDatabases();
        preflight.checkRoles();
        preflight.checkParameters();
        preflight.checkScheduler();
        preflight.checkBuiltIns();
        preflight.obstacles.addAll(DeclarationComparison.obstacles(source, target, false));
        preflight.checkDiskSpace();
        preflight.checkDeclarations();
        return new Result(List.copyOf(preflight.obstacles), List.copyOf(preflight.warnings));
    }

    private void rejectIf(boolean condition, String type, String message) {
        if (condition) {
            obstacles.add(new UpgradeObstacle(type, message));
        }
    }

    private void warnIf(boolean condition, String message) {
        if (condition) {
            warnings.add(message);
        }
    }

    private void checkVersions() {
        int from = source.server().majorVersion();
        int to = target.server().majorVersion();
        int minimum = Math.max(from, MIN_TARGET_VERSION);
        rejectIf(
                to < minimum,
                "version",
                "Cluster %s must run PostgreSQL %d or later (got %d). Create it again with that version."
                        .formatted(target.id(), minimum, to));
        warnIf(to == from, "Both clusters run PostgreSQL " + to + ".");
        rejectIf(
                !target.server().missingPrograms().isEmpty(),
                "programs",
                "The primary of cluster %s lacks %s. Install PostgreSQL's client programs next to postgres."
                        .formatted(target.id(), target.server().missingPrograms()));
    }

    /** Each cluster is a publisher and a subscriber in turn. */
    private void checkReplication(Side side, int copyWorkers) {
        Capacity capacity = side.server().capacity();
        int databases = source.server().databases().size();
        rejectIf(
                !capacity.logicalWal(),
                "wal-level",
                "Cluster %s must run with wal_level = logical. Declare that parameter, and wait until it is in effect."
                        .formatted(side.id()));
        rejectIf(
                Math.min(capacity.freeSlots(), capacity.freeWalSenders()) < databases + COPY_SLOTS,
                "replication-limits",
                ("Cluster %s needs %d free replication slots and WAL senders (got %d and %d). Raise max_replication_slots and"
                                + " max_wal_senders, and on PostgreSQL 18 max_active_replication_origins.")
                        .formatted(side.id(), databases + COPY_SLOTS, capacity.freeSlots(), capacity.freeWalSenders()));
        rejectIf(
                capacity.workers() < databases + copyWorkers,
                "replication-limits",
                "Cluster %s needs %d logical replication workers (got %d). Raise max_logical_replication_workers and max_worker_processes."
                        .formatted(side.id(), databases + copyWorkers, capacity.workers()));
    }

    private void checkDatabases() {
        Map<String, Database> sources =
                source.server().databases().stream().collect(Collectors.toMap(Database::name, database -> database));
        for (Database existing : target.server().databases()) {
            String subject = "Database " + existing.name() + " on cluster " + target.id();
            Database original = sources.get(existing.name());
            rejectIf(
                    original == null,
                    "target-not-empty",
                    subject
                            + " does not exist on the source. Use a new cluster, or remove the database if its data is not needed.");
            rejectIf(
                    !existing.empty(),
                    "target-not-empty",
                    subject + " is not empty. Use a new cluster, or drop its objects if they are not needed.");
            if (original != null
                    && !original.locale().equals(existing.locale())
                    && !(original.empty() && original.name().equals("postgres"))) {
                obstacles.add(new UpgradeObstacle(
                        "locale",
                        "%s has %s, but the source has %s. Create the cluster again with the same initdb settings."
                                .formatted(subject, existing.locale(), original.locale())));
            }
        }
        source.server()
                .databases()
                .forEach(database -> database.extensions().forEach(extension -> checkExtension(database, extension)));
    }

    private void checkExtension(Database database, Extension extension) {
        String subject = "Extension " + extension.name() + " of database " + database.name();
        String available = target.server().availableExtensions().get(extension.name());
        rejectIf(
                available == null,
                "extensions",
                "%s is not available on cluster %s. Install it on all nodes.".formatted(subject, target.id()));
        if (available != null && extension.hasTables()) {
            checkExtensionTables(subject, extension, available);
        }
        rejectIf(
                preloadedLibraries(source).contains(extension.name())
                        && !preloadedLibraries(target).contains(extension.name()),
                "extensions",
                "%s is preloaded only on the source. Add it to shared_preload_libraries of cluster %s."
                        .formatted(subject, target.id()));
    }

    /** Returns the source's extensions with tables, whose columns a user or another version can have changed. */
    static Set<String> extensionsToProbe(ServerInventory source, ServerInventory target) {
        Set<String> names = new TreeSet<>();
        for (Database database : source.databases()) {
            for (Extension extension : database.extensions()) {
                if (!extension.columns().isEmpty()
                        && target.availableExtensions().containsKey(extension.name())) {
                    names.add(extension.name());
                }
            }
        }
        return names;
    }

    /** Rows are replicated in both directions, so neither version may have a column that the other lacks. */
    private void checkExtensionTables(String subject, Extension extension, String available) {
        List<String> columns = target.server().probedExtensions().get(extension.name());
        boolean isSameVersion = available.equals(extension.version());
        if (columns == null ? isSameVersion : columns.equals(extension.columns())) {
            return;
        }
        String reason = "its tables could not be compared";
        if (columns != null) {
            Set<String> different = new TreeSet<>(columns);
            different.addAll(extension.columns());
            different.removeIf(
                    column -> columns.contains(column) && extension.columns().contains(column));
            reason = "its tables differ in the columns " + different;
        }
        String remedy = isSameVersion
                ? "Undo your changes to these columns, or upgrade offline with pg_upgrade."
                : "Run ALTER EXTENSION ... UPDATE on the source, or install the source's version on cluster "
                        + target.id() + ".";
        obstacles.add(new UpgradeObstacle(
                "extensions",
                "%s has version %s, and would be created with version %s, but %s. %s"
                        .formatted(subject, extension.version(), available, reason, remedy)));
    }

    private static List<String> preloadedLibraries(Side side) {
        return List.of(parameter(side, "shared_preload_libraries", "").split("[,\\s\"/]+", -1));
    }

    private static String parameter(Side side, String name, String defaultValue) {
        ServerInventory.Parameter parameter = side.server().parameters().get(name);
        return parameter == null ? defaultValue : parameter.value();
    }

    private void checkBuiltIns() {
        Set<String> available = target.server().builtIns();
        new TreeMap<>(source.server().usedBuiltIns())
                .forEach((name, objects) -> rejectIf(
                        !available.isEmpty() && !available.contains(name),
                        "removed-features",
                        "PostgreSQL %d no longer has the %s, which is used by %s. Remove that use."
                                .formatted(
                                        target.server().majorVersion(),
                                        name,
                                        String.join(", ", new TreeSet<>(objects)))));
    }

    /** A job of pg_cron stores the port of the server that scheduled it, which only background workers ignore. */
    private void checkScheduler() {
        if (source.server().databases().stream()
                .flatMap(database -> database.extensions().stream())
                .noneMatch(extension -> extension.name().equals("pg_cron"))) {
            return;
        }
        boolean usesPorts = Stream.of(source, target)
                .anyMatch(side ->
                        !parameter(side, "cron.use_background_workers", "off").matches("(?i)on|true|yes|1"));
        rejectIf(
                usesPorts
                        && source.server().port().isPresent()
                        && target.server().port().isPresent()
                        && !source.server().port().equals(target.server().port()),
                "scheduler",
                ("The jobs of pg_cron connect to the port on which they were scheduled, and the servers of cluster %s"
                                + " listen on another one. Give them the source's port, or declare"
                                + " cron.use_background_workers = on for both clusters.")
                        .formatted(target.id()));
    }

    private void checkRoles() {
        Set<String> extra = new TreeSet<>(target.server().roles());
        extra.removeAll(source.server().roles());
        rejectIf(
                !extra.isEmpty(),
                "roles",
                "The roles %s of cluster %s do not exist on the source. Remove them until the upgrade has ended."
                        .formatted(extra, target.id()));
    }

    private void checkParameters() {
        List<String> missing = new ArrayList<>();
        List<String> different = new ArrayList<>();
        List<String> removed = new ArrayList<>();
        new TreeMap<>(source.server().parameters()).forEach((name, parameter) -> {
            ServerInventory.Parameter other = target.server().parameters().get(name);
            if (DeclarationComparison.isSetByUpgrade(name)) {
                return;
            }
            if (other != null && (other.declared() || other.value().equals(parameter.value()))) {
                return;
            }
            if (!name.contains(".") && !target.server().knownParameters().contains(name)) {
                removed.add(name);
            } else if (!DeclarationComparison.mustBeEqual(name, parameter)) {
                (parameter.declared() ? missing : different).add(name);
            }
        });
        rejectIf(
                !missing.isEmpty(),
                "parameters",
                "Cluster %s does not set the source's parameters %s. Declare them, with the same or another value."
                        .formatted(target.id(), missing));
        warnIf(
                !different.isEmpty(),
                "The source's postgresql.conf has other values for %s than cluster %s. Declare those that matter."
                        .formatted(different, target.id()));
        warnIf(
                !removed.isEmpty(),
                "PostgreSQL %d no longer has the parameters %s."
                        .formatted(target.server().majorVersion(), removed));
    }

    /** The target also writes the copy to its WAL, and the source retains its WAL during the copy. */
    private void checkDiskSpace() {
        long size =
                source.server().databases().stream().mapToLong(Database::bytes).sum();
        long needed = size + size / 2;
        long free = target.server().capacity().freeBytes();
        rejectIf(
                free < needed,
                "disk-space",
                "The primary of cluster %s needs %d MB of free space (got %d MB). Enlarge the volumes of all its nodes."
                        .formatted(target.id(), needed >> 20, free >> 20));
        warnIf(
                source.server().capacity().freeBytes() < size / 4,
                "The source has only %d MB free for the WAL that it retains during the copy."
                        .formatted(source.server().capacity().freeBytes() >> 20));
    }

    private void checkDeclarations() {
        warnIf(
                target.spec().listeners().ports().isEmpty(),
                "Cluster %s has no listener on which to preview the copy.".formatted(target.id()));
        warnIf(target.nodes() < source.nodes(), "Cluster %s has fewer nodes than the source.".formatted(target.id()));
        warnIf(
                source.spec().publish().isPresent(),
                "The cutover moves only the listeners, and not the endpoints that cluster %s publishes."
                        .formatted(source.id()));
        warnIf(
                !source.spec().poolers().isEmpty() && target.spec().poolers().isEmpty(),
                "Cluster %s declares no poolers, so its switchovers will not pause PgBouncer.".formatted(target.id()));
    }
}
