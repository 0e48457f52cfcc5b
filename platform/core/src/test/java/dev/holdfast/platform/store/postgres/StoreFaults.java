package dev.holdfast.platform.store.postgres;

import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.region;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server of its own for each test that does harm to the store, and the changes by which it sees what comes of that. */
@Timeout(180)
abstract class StoreFaults {

    static final Duration RECOVERY = Duration.ofSeconds(30);

    @TempDir(factory = FolderInMemory.class)
    Path folder;

    PostgresServer server;

    @BeforeEach
    void startServer() throws Exception {
        server = PostgresServer.create(folder.resolve("one"));
        server.start();
    }

    @AfterEach
    void stopServer() throws Exception {
        server.close();
    }

    static Revision declareRegion(ClusterStateStore store, String id) {
        return store.change(change -> {
            Revision recorded = change.record(
                    entry(EventType.REGION_DECLARED).about(region(id, "a").id()));
            // A change whose answer was lost may have been committed.
            if (change.region(region(id, "a").id()).isEmpty()) {
                change.put(region(id, "a"));
            }
            return recorded;
        });
    }

    /** Waits for a revision after {@code held}, also through a time without contact. */
    static Revision awaitThrough(ClusterStateStore store, Revision held) {
        return await().atMost(RECOVERY)
                .ignoreExceptionsInstanceOf(StoreUnavailableException.class)
                .until(() -> store.awaitChangeAfter(held, Duration.ofSeconds(5)), newest -> newest.isAfter(held));
    }
}
