package dev.holdfast.platform.postgres;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StoreUnavailableException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests startup while the server is down or has an unusable schema. */
@Tag("system")
class StoreStartFaultIT extends StoreFaultTestBase {

    @Test
    void opensWhileServerIsDown() throws Exception {
        PostgresForTests.Database database = server.database("postgres");
        PostgresStoreFixture.open(database).close();
        server.stop();

        try (PostgresStoreFixture opened = PostgresStoreFixture.open(database, "spring.flyway.enabled=false")) {
            assertThatThrownBy(() -> opened.store().read(view -> view.revision()))
                    .isInstanceOf(StoreUnavailableException.class);

            server.start();

            await().atMost(RECOVERY_TIMEOUT)
                    .ignoreExceptionsInstanceOf(StoreUnavailableException.class)
                    .until(() -> opened.store().read(view -> view.revision()).equals(Revision.NONE));
        }
    }

    @Test
    void startsWhileServerIsDownAndMigratesAfterRecovery() throws Exception {
        server.stop();
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(server.database("postgres"))) {
            ClusterStateStore store = opened.store();
            assertThatThrownBy(() -> store.read(view -> view.revision()))
                    .isInstanceOf(StoreUnavailableException.class)
                    .hasMessageContaining("up to date");

            server.start();

            await().atMost(RECOVERY_TIMEOUT)
                    .ignoreExceptionsInstanceOf(StoreUnavailableException.class)
                    .until(() -> declareRegion(store, "north").equals(new Revision(1)));
        }
    }

    @Test
    void otherMigrationFailuresAbortStartup() throws Exception {
        server.execute("CREATE TABLE revision_counter (already integer)");

        assertThatThrownBy(() -> PostgresStoreFixture.open(server.database("postgres")))
                .hasStackTraceContaining("non-empty schema");
    }
}
