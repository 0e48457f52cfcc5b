package dev.holdfast.agent.upgrade;

import static dev.holdfast.agent.postgres.UpgradeNames.NAME;

import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.AdminSession;
import dev.holdfast.api.upgrade.UpgradeObstacle;
import dev.holdfast.api.upgrade.UpgradeTask;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.Collectors;
import org.postgresql.util.PasswordUtil;

/** Runs one task of an upgrade on all databases of the node's server. Every task can be interrupted and repeated. */
record UpgradeTasks(TaskContext task, PostgresBinaries binaries) {

    /** More than a subscriber that keeps up falls behind. */
    private static final long LAG_BYTES = 64L << 20;

    /** The settings of the server or a database must not end the copy of a large table, or change its values. */
    private static final List<String> ROLE_SETTINGS = List.of(
            "statement_timeout = 0",
            "lock_timeout = 0",
            "idle_in_transaction_session_timeout = 0",
            "idle_session_timeout = 0",
            "role = none",
            "default_transaction_read_only = off");

    private static final int MAX_REFRESH_ROUNDS = 3;

    private static final int FIRST_VERSION_WITH_TRANSACTION_TIMEOUT = 17;

    /** The key that a database of the target has once all its rows are copied. */
    private static final String ROWS_COPIED = "rows copied";

    /** Returns what was achieved. */
    String run()
            throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException, IOException {
        return switch (task.request().task()) {
            case PREPARE -> prepare();
            case COPY_SCHEMA -> {
                createRole();
                new SchemaCopy(task, binaries).run();
                new ReadOnlyDefault(task).enable();
                yield "Copied the roles, and the schemas of " + Catalog.summarize(task.databases()) + ".";
            }
            case COPY_DATA -> copyData();
            case ANALYZE -> {
                task.forEachDatabase(database -> {
                    // The queries of materialized views need statistics too.
                    task.local(database).execute("ANALYZE");
                    new UnreplicatedData(task, database).refreshViews();
                    for (String view : task.local(database)
                            .values("SELECT oid::regclass FROM pg_class WHERE relkind = 'm' AND relispopulated")) {
                        task.local(database).execute("ANALYZE " + view);
                    }
                });
                yield "Collected statistics and refreshed the materialized views.";
            }
            case MONITOR -> monitor();
            case COMPARE -> compare();
            case SYNCHRONIZE -> synchronize();
            case FENCE -> {
                task.forEachDatabase(database -> guards(database).fence());
                yield "The cluster rejects writes.";
            }
            case CATCH_UP -> catchUp();
            case ACTIVATE -> activate();
            case FOLLOW -> follow();
            case CLEAN_UP, DISCARD -> {
                new UpgradeRemoval(task).run();
                yield "Removed the slots, publications, subscriptions, triggers and role of the upgrade.";
            }
            case RETIRE -> {
                new UpgradeRemoval(task).run();
                yield "Stopped the replication. The cluster keeps its data, and rejects writes.";
            }
        };
    }

    private Guards guards(String database) throws SQLException {
        return new Guards(task, task.local(database));
    }

    private String prepare() throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        createRole();
        task.forEachDatabase(database -> {
            guards(database).install();
            // Publishing a table that has lost its replica identity since the preflight check would fail its updates.
            List<UpgradeObstacle> obstacles = Obstacles.ofDatabase(task.local(database), database);
            if (!obstacles.isEmpty()) {
                throw new UpgradeInvalidatedException(Obstacles.describe(obstacles));
            }
            guards(database).guardTables();
        });
        return "Published all tables of " + Catalog.summarize(task.databases()) + ". DDL is rejected from now on.";
    }

    /** An existing role that is not a superuser may have members, who would become superusers. */
    private void createRole() throws SQLException, PostgresException, UpgradeInvalidatedException {
        AdminSession main = task.local(TaskContext.MAIN_DATABASE);
        Optional<String> isSuperuser = main.value("SELECT rolsuper FROM pg_roles WHERE rolname = ?", NAME);
        if (isSuperuser.equals(Optional.of("f"))) {
            throw new UpgradeInvalidatedException("The role " + NAME + " exists already. Drop or rename it");
        }
        List<String> settings = new ArrayList<>(ROLE_SETTINGS);
        if (Catalog.majorVersion(main) >= FIRST_VERSION_WITH_TRANSACTION_TIMEOUT) {
            settings.add("transaction_timeout = 0");
        }
        main.execute((isSuperuser.isEmpty() ? "CREATE" : "ALTER") + " ROLE " + NAME
                + " SUPERUSER LOGIN REPLICATION PASSWORD '"
                + PasswordUtil.encodeScramSha256(task.password().toCharArray()) + "'"
                + settings.stream()
                        .map(setting -> "; ALTER ROLE " + NAME + " SET " + setting)
                        .collect(Collectors.joining()));
    }

    /** Copies one database at a time, so that the source keeps a snapshot and WAL only for that one. */
    private String copyData()
            throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException, IOException {
        int jobs = Integer.parseInt(task.local(TaskContext.MAIN_DATABASE)
                .value("SELECT greatest(current_setting('max_sync_workers_per_subscription')::int, 1)")
                .orElseThrow());
        for (String database : task.databases()) {
            Guards guards = guards(database);
            guards.requireSubscriber(database);
            Subscription subscription = new Subscription(task, database);
            if (subscription.exists()) {
                subscription.awaitTables();
                continue;
            }
            if (guards.state(ROWS_COPIED).isEmpty()) {
                new TableCopy(task, database).run(jobs);
                guards.putState(ROWS_COPIED, "true");
            }
            subscription.requireSlot();
            task.report("Building the indexes and constraints of database " + database + ".");
            new SchemaCopy(task, binaries).complete(database, jobs);
            new DefinitionComparison(task, database).acceptVersionDifferences();
            guards.replaceBaseline();
            // The slot advances from now on, so a failover must not return to a state that precedes it.
            awaitStandbys(database);
            subscription.follow();
        }
        return "Copied all tables, and built their indexes.";
    }

    private String monitor() throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        LongAccumulator lag = new LongAccumulator(Math::max, 0);
        requireSameDatabases();
        task.forEachDatabase(database -> {
            lag.accumulate(requireReplicable(database));
            new Subscription(task, database).awaitRunning();
            // Nearly current values limit the damage if the publisher is lost.
            new UnreplicatedData(task, database).copySequences();
        });
        new GlobalObjects(task).copy();
        Subscription.advanceSlots(task.peer(TaskContext.MAIN_DATABASE));
        return lag.get() > LAG_BYTES ? "The subscriber is more than 64 MB behind." : "The subscriber is up to date.";
    }

    private String compare() throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        requireSameDatabases();
        long tables = 0;
        long rows = 0;
        for (String database : task.databases()) {
            requireReplicable(database);
            DataComparison.Totals totals = new DataComparison(task, database).run();
            tables += totals.tables();
            rows += totals.rows();
        }
        return "Both clusters have the same " + rows + " rows in " + tables + " tables.";
    }

    private String synchronize()
            throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        requireSameDatabases();
        new GlobalObjects(task).copy();
        task.forEachDatabase(database -> {
            requireReplicable(database);
            new DefinitionComparison(task, database).requireEqual();
            guards(database).acceptRepairs();
            new Guards(task, task.peer(database)).acceptRepairs();
            // An application can refresh a view again while this cluster is refreshing it.
            int round = 0;
            do {
                new Subscription(task, database).catchUp();
            } while (new UnreplicatedData(task, database).refreshViews() && ++round < MAX_REFRESH_ROUNDS);
            copySequencesDurably(database);
        });
        return "The subscriber and its synchronous standbys have caught up.";
    }

    private String catchUp() throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        requireSameDatabases();
        guards(TaskContext.MAIN_DATABASE).requireSubscriber(TaskContext.MAIN_DATABASE);
        // The sessions that have the default are ended below.
        new ReadOnlyDefault(task).disable();
        task.forEachDatabase(database -> {
            requireReplicable(database);
            if (!new Guards(task, task.peer(database)).isFencedByThisAttempt()) {
                throw new PostgresException("Database " + database + " is not fenced on the publisher");
            }
            if (database.equals(TaskContext.MAIN_DATABASE)) {
                new GlobalObjects(task).copy();
            }
            // Their locks could block the apply worker, and their transactions the creation of a slot.
            guards(database).terminateClients();
            // A client that has reconnected to the publisher could still draw from its sequences.
            new Guards(task, task.peer(database)).terminateClients();
            new Subscription(task, database).catchUp();
            new UnreplicatedData(task, database).refreshViews();
            copySequencesDurably(database);
        });
        task.forEachDatabase(database -> new Subscription(task, database).createReverseSlot());
        return "The subscriber and its synchronous standbys have all data.";
    }

    /** Also waits until the synchronous standbys have everything that was applied before. */
    private void copySequencesDurably(String database) throws SQLException, PostgresException {
        new UnreplicatedData(task, database).copySequences();
        awaitStandbys(database);
    }

    private void awaitStandbys(String database) throws SQLException, PostgresException {
        guards(database).begin();
        task.report("Waiting for the synchronous standbys of " + task.request().node() + ".");
        guards(database).commitDurably();
    }

    private String activate()
            throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        ReadOnlyDefault readOnly = new ReadOnlyDefault(task);
        if (readOnly.disable()) {
            readOnly.terminateClients();
        }
        task.forEachDatabase(database -> {
            Guards guards = guards(database);
            // A database that was created during the upgrade has no fence.
            if (guards.areInstalled()) {
                guards.begin();
                task.local(database).execute(UpgradeRemoval.DROP_SUBSCRIPTION + "; COMMIT");
                guards.unfence();
            }
        });
        return "The cluster accepts writes.";
    }

    private String follow() throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        task.forEachDatabase(database -> {
            guards(database).requireSubscriber(database);
            guards(database).begin();
            task.local(database).execute("COMMIT");
            // Without a slot, nothing that arrives here can return to the other cluster.
            new UpgradeRemoval(task).dropSlots(task.local(database));
            new Subscription(task, database).follow();
        });
        new ReadOnlyDefault(task).enable();
        return "Cluster " + task.request().cluster() + " follows the serving cluster.";
    }

    private void requireSameDatabases() throws SQLException, PostgresException {
        List<String> published = task.peer(TaskContext.MAIN_DATABASE).values(Catalog.DATABASES);
        if (!published.equals(task.databases())) {
            throw new PostgresException(
                    "The serving cluster has the databases " + published + ", and the subscriber has "
                            + task.databases() + ". Databases cannot be added or removed during an upgrade; undo that");
        }
    }

    /** Checks that this database can get everything that the publisher's has, and returns its lag in bytes. */
    private long requireReplicable(String database)
            throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        AdminSession peer = task.peer(database);
        guards(database).requireSubscriber(database);
        long lag = new Subscription(task, database).requireIntact();
        Guards publisher = new Guards(task, peer);
        if (!publisher.areInstalled()) {
            throw new UpgradeInvalidatedException(
                    "Database " + database + " on the serving cluster has no schema " + NAME);
        }
        requireUnchangedSchemas(database);
        List<UpgradeObstacle> obstacles = new ArrayList<>(Obstacles.ofPublisher(peer, database));
        obstacles.addAll(Obstacles.ofSubscriber(task.local(database), database));
        if (!obstacles.isEmpty()) {
            throw new PostgresException(Obstacles.describe(obstacles));
        }
        return lag;
    }

    private void requireUnchangedSchemas(String database)
            throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        AdminSession peer = task.peer(database);
        Optional<AdminSession> changed = task
                .inParallel(
                        List.of(task.local(database), peer),
                        session -> new Guards(task, session).areIntact()
                                ? Optional.<AdminSession>empty()
                                : Optional.of(session))
                .stream()
                .flatMap(Optional::stream)
                .findFirst();
        if (changed.isPresent()) {
            // Finding the objects would prolong the pause.
            Optional<String> differences = task.request().task() == UpgradeTask.CATCH_UP
                    ? Optional.empty()
                    : new DefinitionComparison(task, database).describeDifferences();
            throw new UpgradeInvalidatedException("The schema of database " + database + " was changed on the "
                    + (changed.get().equals(peer) ? "serving cluster" : "subscriber")
                    + " by a command that bypassed the event triggers, such as REASSIGN OWNED. Logical replication does"
                    + " not carry such changes. " + differences.orElse(""));
        }
    }
}
