package dev.holdfast.platform.postgres;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.node;
import static dev.holdfast.model.StoreFixtures.opinion;
import static dev.holdfast.model.StoreFixtures.region;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.client.SharedTokenAgents;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.platform.store.StoredSharedTokenAgents;
import dev.holdfast.platform.store.TransactionAbortedException;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.MDC;

/** Tests PostgreSQL-specific behavior: migration, row locking and stored values. */
@Timeout(120)
class PostgresStoreSpecificsIT {

    @Test
    void concurrentlyStartingServicesMigrateOnce() throws Exception {
        PostgresForTests.Database database = PostgresForTests.freshDatabase();
        Flyway migration = Flyway.configure()
                // As in holdfast-store.yaml.
                .configuration(Map.of("flyway.postgresql.transactional.lock", "false"))
                .dataSource(database.url(), database.username(), database.password())
                .load();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Integer>> services = new ArrayList<>();
            for (int service = 0; service < 3; service++) {
                services.add(threads.submit(() -> migration.migrate().migrationsExecuted));
            }
            int executed = 0;
            for (Future<Integer> service : services) {
                executed += service.get();
            }
            assertThat(executed).isEqualTo(migration.info().applied().length).isPositive();
        }
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(database)) {
            Revision first = opened.store().change(change -> change.record(entry(EventType.OBSERVER_LOST)));
            assertThat(first).isEqualTo(new Revision(1));
        }
    }

    @Test
    void migrationAndItsHistoryRowCommitTogether() throws Exception {
        PostgresForTests.Database database = PostgresForTests.freshDatabase();

        PostgresStoreFixture.open(database).close();

        try (var connection = database.connect();
                var statement = connection.createStatement();
                var row = statement.executeQuery("""
                        SELECT history.xmin, created.xmin FROM flyway_schema_history history, pg_type created
                        WHERE history.version = '1' AND created.typname = 'revision_counter'
                        """)) {
            assertThat(row.next()).isTrue();
            assertThat(row.getString(1)).as("transaction ID").isEqualTo(row.getString(2));
        }
    }

    @Test
    void onlyTheAgentsOfTheEarlierVersionMayReceiveTheSharedToken() throws Exception {
        PostgresForTests.Database database = PostgresForTests.freshDatabase();
        Endpoint address = new Endpoint("db-1", 9401);
        Node earlier =
                node("db-1", "db", "north", "a").withFailover(new FailoverTraits(Optional.of(address), 1, false));
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(database, "spring.flyway.target=4")) {
            opened.store().change(change -> {
                change.record(entry(EventType.CLUSTER_DECLARED));
                change.put(region("north", "a"));
                change.put(cluster("db"));
                return change.put(earlier);
            });
        }

        try (PostgresStoreFixture opened = PostgresStoreFixture.open(database)) {
            SharedTokenAgents agents = new StoredSharedTokenAgents(opened::store);

            assertThat(agents.contains(new AgentAddress.OfNode(earlier))).isTrue();
            assertThat(List.of(
                            new AgentAddress.OfNode(earlier.cluster(), earlier.id(), new Endpoint("other", 9401)),
                            new AgentAddress.OfNode(earlier.cluster(), new NodeId("db-2"), address)))
                    .noneMatch(agents::contains);
        }
    }

    @Test
    void unmigratedStoreIsUnavailableAndErrorNamesRemedy() {
        PostgresForTests.Database database = PostgresForTests.freshDatabase();
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(database, "spring.flyway.enabled=false")) {
            assertThatThrownBy(() -> opened.store().read(view -> view.revision()))
                    .isInstanceOf(StoreUnavailableException.class)
                    .hasMessageContaining("spring.flyway.enabled");
        }
    }

    @Test
    void heartbeatIsNotBlockedByOpenTransaction() throws Exception {
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(PostgresForTests.freshDatabase());
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            ClusterStateStore store = opened.store();
            ObserverId observer = new ObserverId("eye-1");
            opened.observers().heartbeat(observer, "here", 1);
            CountDownLatch changing = new CountDownLatch(1);
            CountDownLatch heartbeatSent = new CountDownLatch(1);
            Future<Boolean> change = threads.submit(() -> store.change(open -> {
                open.record(entry(EventType.CLUSTER_DECLARED));
                open.put(region("north", "a"));
                open.put(cluster("shop"));
                open.put(node("node-1", "shop", "north", "a"));
                open.put(opinion("eye-1", "node-1", Opinion.UP));
                open.markIsolated(observer, true);
                changing.countDown();
                return awaitLatch(heartbeatSent);
            }));
            changing.await();

            List<Observer> observers = opened.observers().heartbeat(observer, "here", 1);

            heartbeatSent.countDown();
            assertThat(observers).hasSize(1);
            assertThat(change.get()).isTrue();
        }
    }

    @Test
    void journalEventIncludesTraceId() {
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(PostgresForTests.freshDatabase());
                MDC.MDCCloseable trace = MDC.putCloseable("traceId", "4bf92f3577b34da6a3ce929d0e0e4736")) {
            assertThat(trace).isNotNull();
            opened.store().change(change -> change.record(entry(EventType.OBSERVER_LOST)));

            List<JournalEvent> events = opened.store()
                    .read(view -> view.eventsAfter(Revision.NONE, 10))
                    .orElseThrow();
            assertThat(events)
                    .singleElement()
                    .satisfies(event -> assertThat(event.traceId()).contains("4bf92f3577b34da6a3ce929d0e0e4736"));
        }
    }

    @Test
    void preservesUnrecognizedEventType() throws Exception {
        PostgresForTests.Database database = PostgresForTests.freshDatabase();
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(database);
                Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            opened.store().change(change -> {
                change.record(entry(EventType.OBSERVER_LOST).with(Map.of("number", 1)));
                return change.record(entry(EventType.OBSERVER_LOST));
            });
            statement.execute("UPDATE journal SET type = 'MOON_ROSE' WHERE revision = 1");

            List<JournalEvent> events = opened.store()
                    .read(view -> view.eventsAfter(Revision.NONE, 10))
                    .orElseThrow();

            assertThat(events)
                    .extracting(event -> event.entry().type())
                    .containsExactly(EventType.UNKNOWN, EventType.OBSERVER_LOST);
            assertThat(events.getFirst().entry().typeName()).isEqualTo("MOON_ROSE");
            assertThat(events.getFirst().entry().evidence()).isEqualTo(Map.of("number", 1));
        }
    }

    @Test
    void rejectsUnstorableValueAndRollsBack() {
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(PostgresForTests.freshDatabase())) {
            ClusterStateStore store = opened.store();
            assertThatThrownBy(() -> store.change(change ->
                            change.record(entry(EventType.OBSERVER_LOST).with(Map.of("text", "a NUL: \u0000")))))
                    .isInstanceOf(IllegalArgumentException.class);
            Revision revision = store.read(view -> view.revision());
            assertThat(revision).isEqualTo(Revision.NONE);
        }
    }

    @Test
    void abortsChangeThatHoldsLockTooLong() {
        AtomicLong nanos = new AtomicLong();
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(PostgresForTests.freshDatabase())) {
            ClusterStateStore store = opened.storeWith(nanos::get);
            assertThatThrownBy(() -> store.change(change -> {
                        change.record(entry(EventType.REGION_DECLARED));
                        nanos.addAndGet(Duration.ofMillis(10_001).toNanos());
                        return change.put(region("north", "a"));
                    }))
                    .isInstanceOf(TransactionAbortedException.class)
                    .hasMessageContaining("took longer");
            assertThatThrownBy(() -> store.change(change -> {
                        change.record(entry(EventType.REGION_DECLARED));
                        change.put(region("north", "a"));
                        return nanos.addAndGet(Duration.ofMillis(10_001).toNanos());
                    }))
                    .isInstanceOf(StoreUnavailableException.class);
            assertThat(store.<Revision>read(view -> view.revision())).isEqualTo(Revision.NONE);
        }
    }

    @Test
    void urgentChangeWaitsOnlyForTheFirstOfTheEarlierChanges() throws Exception {
        PostgresForTests.Database database = PostgresForTests.freshDatabase();
        List<String> order = new CopyOnWriteArrayList<>();
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(database);
                var locker = database.connect();
                var statement = locker.createStatement();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            locker.setAutoCommit(false);
            statement.execute("SELECT FROM revision_counter FOR UPDATE");
            // The ordinary changes use all the connections that they may.
            List<String> arrivals = List.of("first", "second", "third", "fourth", "fifth", "urgent");
            for (String name : arrivals) {
                Function<StateChange, Boolean> work = change -> {
                    change.record(entry(EventType.OBSERVER_LOST));
                    return order.add(name);
                };
                threads.execute(() -> assertThat(
                                name.equals("urgent")
                                        ? opened.store().changeUrgently(work)
                                        : opened.store().change(work))
                        .isTrue());
                await().pollInSameThread().pollInterval(Duration.ofMillis(10)).until(() -> {
                    try (var waiting = statement.executeQuery("""
                            SELECT count(DISTINCT pid) FROM pg_locks WHERE locktype = 'advisory'
                                AND database = (SELECT oid FROM pg_database WHERE datname = current_database())""")) {
                        return waiting.next() && waiting.getInt(1) > arrivals.indexOf(name);
                    }
                });
            }
            locker.rollback();
            await().until(() ->
                    opened.store().<Revision>read(StateView::revision).value() == arrivals.size());
        }
        assertThat(order).containsExactly("first", "urgent", "second", "third", "fourth", "fifth");
    }

    @Test
    void warmUpNeedsNoLockAndLeavesNothingBehind() throws Exception {
        PostgresForTests.Database database = PostgresForTests.freshDatabase();
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(database);
                var locker = database.connect();
                var statement = locker.createStatement()) {
            locker.setAutoCommit(false);
            statement.execute("SELECT FROM revision_counter FOR UPDATE");

            assertThat(opened.warmUp().runAndRollBack(StoreWarmUp::writeAndRead))
                    .isTrue();

            assertThat(opened.store().<ClusterState>read(ClusterStateReplica::readAll))
                    .isEqualTo(ClusterState.EMPTY);
        }
    }

    /** A large statement fails while it is being sent, so the client never reads the server's error. */
    @Test
    void reportsChangeThatPausedTooLongAsAborted() throws Exception {
        PostgresForTests.Database database = PostgresForTests.freshDatabase();
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(database);
                var locker = database.connect();
                var statement = locker.createStatement()) {
            for (int size : List.of(1, 5_000_000)) {
                assertThatThrownBy(() -> opened.store().change(change -> {
                            // Returns when the server has ended the idle transaction.
                            assertThatNoException()
                                    .isThrownBy(() -> statement.execute("SELECT FROM revision_counter FOR UPDATE"));
                            return change.record(entry(EventType.OBSERVER_LOST).with(Map.of("text", "x".repeat(size))));
                        }))
                        .isInstanceOf(TransactionAbortedException.class);
            }
        }
    }

    private static boolean awaitLatch(CountDownLatch latch) {
        try {
            return latch.await(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
