package dev.holdfast.platform.postgres;

import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.region;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.ReplicaReports;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ssl.WrappedFactory;

/** Tests the store when its server crashes, fails over or freezes, and when another client freezes. */
@Tag("system")
class PostgresStoreFaultIT extends StoreFaultTestBase {

    /** Shorter than the default, so that a frozen server is detected sooner. */
    private static final String SOCKET_TIMEOUT = "spring.datasource.hikari.data-source-properties.socketTimeout=2";

    @Test
    void recoversAutomaticallyAfterServerCrashAndRestart() throws Exception {
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(server.database("postgres"));
                ClusterStateReplica replica = new ClusterStateReplica(
                        opened.store(), ClusterState.EMPTY, Thread.ofVirtual().factory())) {
            ClusterStateStore store = opened.store();
            replica.start();
            Revision before = declareRegion(store, "north");
            await().atMost(RECOVERY_TIMEOUT)
                    .until(() -> replica.state().revision().equals(before));

            server.kill();

            assertThatThrownBy(() -> store.read(view -> view.regions())).isInstanceOf(StoreUnavailableException.class);
            assertThatThrownBy(() -> declareRegion(store, "south")).isInstanceOf(StoreUnavailableException.class);
            assertThatThrownBy(() -> opened.leases().acquire("work", "me", Duration.ofSeconds(1)))
                    .isInstanceOf(StoreUnavailableException.class);
            assertThatThrownBy(() -> store.awaitChangeAfter(before, Duration.ofSeconds(1)))
                    .isInstanceOf(StoreUnavailableException.class);
            await().atMost(RECOVERY_TIMEOUT).until(() -> !replica.isConnected());
            assertThat(replica.state().revision()).isEqualTo(before);

            server.start();

            await().atMost(RECOVERY_TIMEOUT)
                    .ignoreExceptionsInstanceOf(StoreUnavailableException.class)
                    .until(() -> declareRegion(store, "south").isAfter(before));
            assertThat(awaitRevisionAfter(store, before)).isGreaterThan(before);
            await().atMost(RECOVERY_TIMEOUT)
                    .until(() ->
                            replica.isConnected() && replica.state().regions().size() == 2);
        }
    }

    @Test
    void detectsFrozenServerAndRecoversWhenItResumes() throws Exception {
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(server.database("postgres"), SOCKET_TIMEOUT)) {
            ClusterStateStore store = opened.store();
            Revision before = declareRegion(store, "north");
            assertThat(awaitRevisionAfter(store, Revision.NONE)).isEqualTo(before);

            server.signal("STOP");
            try {
                assertThatThrownBy(() -> store.read(view -> view.regions()))
                        .isInstanceOf(StoreUnavailableException.class);
                assertThatThrownBy(() -> store.awaitChangeAfter(before, Duration.ofSeconds(6)))
                        .isInstanceOf(StoreUnavailableException.class);
            } finally {
                server.signal("CONT");
            }

            await().atMost(RECOVERY_TIMEOUT)
                    .ignoreExceptionsInstanceOf(StoreUnavailableException.class)
                    .until(() -> declareRegion(store, "south").isAfter(before));
            assertThat(awaitRevisionAfter(store, before)).isGreaterThan(before);
        }
    }

    /** PostgreSQL 15 does not wait for synchronous standbys in a commit that changes only unlogged tables. */
    @Test
    void replicaReportFailsWhileCommitsWaitForStandby() throws Exception {
        PostgresForTests.Database database = new PostgresForTests.Database(
                "jdbc:postgresql://" + server.address() + "/postgres?socketTimeout=3", "postgres", "unused");
        ReplicaReports.Report report = new ReplicaReports.Report("health-service", List.of(), List.of());
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(database)) {
            opened.reports().publish("one", report);
            opened.reports().publish("one", report);
            assertThat(opened.reports().current()).containsExactly(report);
            server.stop();
            server.configure("synchronous_standby_names = 'absent'");
            server.start();
            await().atMost(RECOVERY_TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> opened.reports().current().size() == 1);

            assertThatThrownBy(() -> opened.reports().publish("one", report))
                    .isInstanceOf(StoreUnavailableException.class);
        }
    }

    /** Without a socket timeout, only aborting the connection ends the wait for the frozen server. */
    @Test
    void abandonsAFrozenPrimaryAndNeverReadsFromItOnceItIsDeposed() throws Exception {
        server.execute("CREATE ROLE unprivileged LOGIN; GRANT ALL ON SCHEMA public TO unprivileged");
        server.stop();
        try (PostgresServer standby = server.cloneAsStandby(directory.resolve("two"))) {
            server.configure("synchronous_standby_names = '*'");
            server.start();
            standby.start();
            String url =
                    "jdbc:postgresql://" + server.address() + "," + standby.address() + "/postgres?socketTimeout=0";
            try (PostgresStoreFixture opened =
                    PostgresStoreFixture.open(new PostgresForTests.Database(url, "unprivileged", "unused"))) {
                ClusterStateStore store = opened.store();
                ConditionFactory eventually =
                        await().atMost(RECOVERY_TIMEOUT).ignoreExceptionsInstanceOf(StoreUnavailableException.class);
                Revision before = eventually.until(() -> declareRegion(store, "north"), _ -> true);
                awaitRevisionAfter(store, Revision.NONE);

                server.signal("STOP");
                standby.promote();
                eventually.until(() -> declareRegion(store, "south").isAfter(before));
                assertThat(awaitRevisionAfter(store, before)).isGreaterThan(before);

                server.signal("CONT");
                standby.kill();
                eventually.untilAsserted(() -> assertThatThrownBy(() -> store.read(view -> view.revision()))
                        .hasStackTraceContaining(server.address() + "=has no standby to acknowledge commits"));
            }
        }
    }

    /** A process that is short of CPU time needs seconds for a TLS handshake, although the server responds at once. */
    @Test
    void completesLoginThatIsSlowInTheClient() throws Exception {
        try (PrimaryDataSource source = followPrimary("socketFactory=" + SlowSocketFactory.class.getName());
                Connection connection = awaitConnection(source)) {
            assertThat(connection.isValid(0)).isTrue();
        }
    }

    @Test
    void abandonsLoginWhenPrimaryIsLost() throws Exception {
        try (PrimaryDataSource source = followPrimary("sslmode=disable&socketTimeout=60");
                Connection _ = awaitConnection(source)) {
            server.signal("STOP");
            try {
                assertThatThrownBy(source::getConnection)
                        .isInstanceOf(SQLTransientConnectionException.class)
                        .hasMessageContaining("is no longer the store's primary");
            } finally {
                server.signal("CONT");
            }
        }
    }

    @Test
    void startsNoLoginAfterClose() throws Exception {
        PrimaryDataSource source = followPrimary("sslmode=disable");
        try (source) {
            awaitConnection(source).close();
        }

        assertThatThrownBy(source::getConnection).hasMessageContaining("is closed");
    }

    private PrimaryDataSource followPrimary(String options) {
        String url = "jdbc:postgresql://" + server.address() + ",127.0.0.1:1/postgres?user=postgres&" + options;
        PrimaryDataSource source = new PrimaryDataSource(url, new Properties(), () -> {}, System::nanoTime);
        source.start(Thread.ofVirtual().factory());
        return source;
    }

    private static Connection awaitConnection(PrimaryDataSource source) {
        return await().atMost(RECOVERY_TIMEOUT).ignoreExceptions().until(source::getConnection, _ -> true);
    }

    /** Delays each login by more than the limit for a response of the server. */
    public static final class SlowSocketFactory extends WrappedFactory {

        @Override
        public Socket createSocket() throws IOException {
            try {
                Thread.sleep(Duration.ofSeconds(4));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException(e);
            }
            return new Socket();
        }
    }

    @Test
    void keepsRevisionOrderAcrossStoreFailover() throws Exception {
        server.stop();
        try (PostgresServer standby = server.cloneAsStandby(directory.resolve("two"))) {
            server.configure("synchronous_standby_names = '*'");
            server.start();
            standby.start();
            PostgresForTests.Database both = new PostgresForTests.Database(
                    "jdbc:postgresql://" + server.address() + "," + standby.address() + "/postgres",
                    "postgres",
                    "unused");
            Queue<Revision> acknowledged = new ConcurrentLinkedQueue<>();
            AtomicBoolean writing = new AtomicBoolean(true);
            try (PostgresStoreFixture opened = PostgresStoreFixture.open(both)) {
                ClusterStateStore store = opened.store();
                Thread writer = Thread.ofVirtual().start(() -> {
                    while (writing.get()) {
                        try {
                            acknowledged.add(store.change(change -> change.record(entry(EventType.CLUSTER_DECLARED))));
                        } catch (StoreUnavailableException e) {
                            // Keep writing until the store recovers, which is the behavior under test.
                            Thread.onSpinWait();
                        }
                    }
                });
                await().atMost(RECOVERY_TIMEOUT).until(() -> acknowledged.size() >= 50);

                server.kill();
                int beforeFailover = acknowledged.size();
                standby.promote();

                await().atMost(RECOVERY_TIMEOUT).until(() -> acknowledged.size() >= beforeFailover + 50);
                writing.set(false);
                writer.join();
                Revision newest = store.read(view -> view.revision());
                assertThat(awaitRevisionAfter(store, new Revision(newest.value() - 1)))
                        .isEqualTo(newest);
                List<JournalEvent> events = store.read(view -> view.eventsAfter(Revision.NONE, 100_000))
                        .orElseThrow();
                assertThat(events)
                        .extracting(event -> event.revision().value())
                        .containsExactlyElementsOf(LongStream.rangeClosed(1, newest.value())
                                .boxed()
                                .toList());
                assertThat(List.copyOf(acknowledged)).isSorted().doesNotHaveDuplicates();
                assertThat(acknowledged)
                        .allSatisfy(revision -> assertThat(revision).isLessThanOrEqualTo(newest));
                // At most one change was committed without its response arriving.
                assertThat(newest.value() - acknowledged.size()).isBetween(0L, 1L);
            }
        }
    }

    @Test
    void frozenClientBlocksOthersBrieflyAndIsRolledBack() throws Exception {
        PostgresForTests.Database database = server.database("postgres");
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(database)) {
            ClusterStateStore store = opened.store();
            Revision before = declareRegion(store, "north");
            Process client = FrozenClient.start(database);
            try (BufferedReader output = client.inputReader()) {
                awaitLine(output, FrozenClient.HOLDING);
                PostgresServer.signal("STOP", client.pid());

                // This call throws after the store's lock timeout, so success proves that the lock was released in
                // time.
                Revision next = declareRegion(store, "south");

                assertThat(next).isEqualTo(before.next());
                List<Region> regions = store.read(view -> view.regions());
                assertThat(regions).extracting(region -> region.id().value()).containsExactly("north", "south");
                PostgresServer.signal("CONT", client.pid());
                client.outputWriter().append("continue\n").flush();
                awaitLine(output, FrozenClient.ABORTED);
                Revision newest = store.read(view -> view.revision());
                assertThat(newest).isEqualTo(next);
            } finally {
                client.destroyForcibly().waitFor();
            }
        }
    }

    private static void awaitLine(BufferedReader output, String line) throws Exception {
        String read = output.readLine();
        while (read != null && !read.equals(line)) {
            read = output.readLine();
        }
        assertThat(read).isEqualTo(line);
    }
}
