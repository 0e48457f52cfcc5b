package dev.holdfast.platform.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.journal.Revision;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The change feed when its connection ends, and when others notify on its channel. */
@Tag("system")
class ChangeFeedFaultIT extends StoreFaults {

    @Test
    void theFeedConnectsAgainWhenItsConnectionIsEnded() throws Exception {
        try (StoreOnPostgres opened = StoreOnPostgres.open(server.database("postgres"))) {
            ClusterStateStore store = opened.store();
            Revision first = declareRegion(store, "north");
            assertThat(awaitThrough(store, Revision.NONE)).isEqualTo(first);
            long contacts = store.contacts();

            server.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                    + " WHERE application_name LIKE '%change feed'");
            Revision second = declareRegion(store, "south");

            assertThat(awaitThrough(store, first)).isEqualTo(second);
            await().atMost(RECOVERY).until(() -> store.contacts() > contacts);
        }
    }

    @Test
    void theFeedNeedsNoPasswordWhereTheServerAsksForNone() throws Exception {
        PostgresForTests.Database trusting =
                new PostgresForTests.Database(server.database("postgres").url(), "postgres", "");
        try (StoreOnPostgres opened = StoreOnPostgres.open(trusting)) {
            Revision first = declareRegion(opened.store(), "north");

            assertThat(awaitThrough(opened.store(), Revision.NONE)).isEqualTo(first);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", 'junk'", ", '-1'", ", '999999999999'", ", '99999999999999999999'"})
    void theFeedOutlivesNotificationsOfOthers(String payload) throws Exception {
        try (StoreOnPostgres opened = StoreOnPostgres.open(server.database("postgres"))) {
            ClusterStateStore store = opened.store();
            Revision first = declareRegion(store, "north");
            assertThat(awaitThrough(store, Revision.NONE)).isEqualTo(first);
            long contacts = store.contacts();

            server.execute("NOTIFY " + ChangeFeed.CHANNEL + payload);
            Revision second = declareRegion(store, "south");

            assertThat(awaitThrough(store, first)).isEqualTo(second);
            assertThat(store.contacts()).isEqualTo(contacts);
        }
    }

    @Test
    void theFeedOutlivesAnUnexpectedFailure() throws Exception {
        PostgresForTests.Database database = server.database("postgres");
        AtomicBoolean failed = new AtomicBoolean();
        try (StoreOnPostgres opened = StoreOnPostgres.open(database);
                ChangeFeed feed = new ChangeFeed(
                        () -> {
                            if (failed.compareAndSet(false, true)) {
                                throw new IllegalStateException("on purpose");
                            }
                            return database.connect();
                        },
                        System::nanoTime,
                        Thread.ofVirtual().factory())) {
            Revision first = declareRegion(opened.store(), "north");

            Revision seen = await().atMost(RECOVERY)
                    .ignoreExceptionsInstanceOf(StoreUnavailableException.class)
                    .until(() -> feed.awaitAfter(Revision.NONE, Duration.ofSeconds(5)), first::equals);

            assertThat(seen).isEqualTo(first);
            assertThat(failed).isTrue();
        }
    }

    @Test
    void aLostNotificationCostsOnePoll() throws Exception {
        try (StoreOnPostgres opened = StoreOnPostgres.open(server.database("postgres"))) {
            ClusterStateStore store = opened.store();
            Revision first = declareRegion(store, "north");
            assertThat(awaitThrough(store, Revision.NONE)).isEqualTo(first);

            server.execute("UPDATE revision_counter SET value = value + 1");

            assertThat(awaitThrough(store, first)).isEqualTo(first.next());
        }
    }
}
