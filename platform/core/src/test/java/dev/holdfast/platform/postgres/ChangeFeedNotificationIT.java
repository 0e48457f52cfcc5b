package dev.holdfast.platform.postgres;

import static dev.holdfast.model.StoreFixtures.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Verifies that changes arrive by notification. The feed's clock is frozen, so it never polls. In all other tests,
 * polling would hide broken notifications at a cost of one second per change.
 */
@Timeout(120)
class ChangeFeedNotificationIT {

    @Test
    void deliversChangeToReplicaByNotification() {
        PostgresForTests.Database database = PostgresForTests.freshDatabase();
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(database);
                ChangeFeed feed = new ChangeFeed(
                        database::connect, () -> 0L, Thread.ofVirtual().factory());
                ClusterStateReplica replica = new ClusterStateReplica(
                        opened.storeWith(feed),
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
