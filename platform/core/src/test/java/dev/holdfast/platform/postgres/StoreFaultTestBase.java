package dev.holdfast.platform.postgres;

import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.region;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The base class of store fault tests. Provides a dedicated server for each test, and helpers that write to the store.
 */
@Timeout(180)
abstract class StoreFaultTestBase {

    static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(30);

    @TempDir(factory = InMemoryTempDirFactory.class)
    Path directory;

    PostgresServer server;

    @BeforeEach
    void startServer() throws Exception {
        server = PostgresServer.create(directory.resolve("one"));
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
            // A change whose response was lost may have been committed.
            if (change.region(region(id, "a").id()).isEmpty()) {
                change.put(region(id, "a"));
            }
            return recorded;
        });
    }

    /** Waits for a revision after {@code known}, tolerating outages. */
    static Revision awaitRevisionAfter(ClusterStateStore store, Revision known) {
        return await().atMost(RECOVERY_TIMEOUT)
                .ignoreExceptionsInstanceOf(StoreUnavailableException.class)
                .until(() -> store.awaitChangeAfter(known, Duration.ofSeconds(5)), newest -> newest.isAfter(known));
    }
}
