package dev.holdfast.platform.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the change feed with terminated connections and foreign notifications on its channel. */
@Tag("system")
class ChangeFeedFaultIT extends StoreFaultTestBase {

    @Test
    void reconnectsAfterConnectionIsTerminated() throws Exception {
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(server.database("postgres"))) {
            ClusterStateStore store = opened.store();
            Revision first = declareRegion(store, "north");
            assertThat(awaitRevisionAfter(store, Revision.NONE)).isEqualTo(first);
            long connectionCount = store.connectionCount();

            server.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                    + " WHERE application_name LIKE '%change feed'");
            Revision second = declareRegion(store, "south");

            assertThat(awaitRevisionAfter(store, first)).isEqualTo(second);
            await().atMost(RECOVERY_TIMEOUT).until(() -> store.connectionCount() > connectionCount);
        }
    }

    @Test
    void connectsWithoutPasswordUnderTrustAuthentication() throws Exception {
        PostgresForTests.Database trusting =
                new PostgresForTests.Database(server.database("postgres").url(), "postgres", "");
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(trusting)) {
            Revision first = declareRegion(opened.store(), "north");

            assertThat(awaitRevisionAfter(opened.store(), Revision.NONE)).isEqualTo(first);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", 'junk'", ", '-1'", ", '999999999999'", ", '99999999999999999999'"})
    void toleratesForeignNotifications(String payload) throws Exception {
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(server.database("postgres"))) {
            ClusterStateStore store = opened.store();
            Revision first = declareRegion(store, "north");
            assertThat(awaitRevisionAfter(store, Revision.NONE)).isEqualTo(first);
            long connectionCount = store.connectionCount();

            server.execute("NOTIFY " + ChangeFeed.CHANNEL + payload);
            Revision second = declareRegion(store, "south");

            assertThat(awaitRevisionAfter(store, first)).isEqualTo(second);
            assertThat(store.connectionCount()).isEqualTo(connectionCount);
        }
    }

    @Test
    void recoversFromUnexpectedException() throws Exception {
        PostgresForTests.Database database = server.database("postgres");
        AtomicBoolean failed = new AtomicBoolean();
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(database);
                ChangeFeed feed = new ChangeFeed(
                        () -> {
                            if (failed.compareAndSet(false, true)) {
                                throw new IllegalStateException("injected failure");
                            }
                            return database.connect();
                        },
                        System::nanoTime,
                        Thread.ofVirtual().factory())) {
            Revision first = declareRegion(opened.store(), "north");

            Revision seen = await().atMost(RECOVERY_TIMEOUT)
                    .ignoreExceptionsInstanceOf(StoreUnavailableException.class)
                    .until(() -> feed.awaitAfter(Revision.NONE, Duration.ofSeconds(5)), first::equals);

            assertThat(seen).isEqualTo(first);
            assertThat(failed).isTrue();
        }
    }

    @Test
    void detectsChangeByPollingWhenNotificationIsLost() throws Exception {
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(server.database("postgres"))) {
            ClusterStateStore store = opened.store();
            Revision first = declareRegion(store, "north");
            assertThat(awaitRevisionAfter(store, Revision.NONE)).isEqualTo(first);

            server.execute("UPDATE revision_counter SET value = value + 1");

            assertThat(awaitRevisionAfter(store, first)).isEqualTo(first.next());
        }
    }
}
