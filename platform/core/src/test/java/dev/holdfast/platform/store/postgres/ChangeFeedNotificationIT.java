package dev.holdfast.platform.store.postgres;

import static dev.holdfast.model.StoreFixtures.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Changes are announced, not found by looking: for a feed whose clock stands still no poll is ever due. Were the
 * notifications dead, the poll would hide it everywhere else, at the cost of a second for each change.
 */
@Timeout(120)
class ChangeFeedNotificationIT {

    @Test
    void aChangeReachesAReplicaByItsNotification() {
        PostgresForTests.Database database = PostgresForTests.freshDatabase();
        try (StoreOnPostgres opened = StoreOnPostgres.open(database);
                ChangeFeed feed = new ChangeFeed(
                        database::connect, () -> 0L, Thread.ofVirtual().factory());
                ClusterStateReplica replica = new ClusterStateReplica(
                        opened.storeOn(feed),
                        ClusterState.EMPTY,
                        Thread.ofVirtual().factory())) {
            Revision first = change(opened.store());
            await().ignoreExceptions()
                    .until(() -> feed.awaitAfter(Revision.NONE, Duration.ofSeconds(1))
                            .equals(first));
            replica.start();
            for (int i = 0; i < 5; i++) {
                Revision next = change(opened.store());
                await().atMost(Duration.ofSeconds(20))
                        .untilAsserted(
                                () -> assertThat(replica.state().revision()).isEqualTo(next));
            }
        }
    }

    private static Revision change(ClusterStateStore store) {
        return store.change(change -> change.record(entry(EventType.OBSERVER_LOST)));
    }
}
