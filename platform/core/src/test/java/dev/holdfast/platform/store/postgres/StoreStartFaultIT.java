package dev.holdfast.platform.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.flywaydb.core.Flyway;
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

    @Test
    void rejectsPreBaselineStoreAtStartup() throws Exception {
        PostgresForTests.Database database = createPreBaselineStore();
        String before = describeContents(database);

        assertThatThrownBy(() -> PostgresStoreFixture.open(database))
                .rootCause()
                .hasMessageContainingAll("earlier version", "empty database");

        assertThat(describeContents(database)).isEqualTo(before);
    }

    @Test
    void rejectsPreBaselineStoreThatWasDownAtStartup() throws Exception {
        PostgresForTests.Database database = createPreBaselineStore();
        String before = describeContents(database);
        server.stop();

        try (PostgresStoreFixture opened = PostgresStoreFixture.open(database)) {
            server.start();

            await().atMost(RECOVERY_TIMEOUT)
                    .untilAsserted(() -> assertThatThrownBy(() -> declareRegion(opened.store(), "north"))
                            .isInstanceOf(StoreUnavailableException.class)
                            .hasMessageContainingAll("earlier version", "empty database"));
            assertThatThrownBy(() -> opened.leases().acquireAll(List.of("work"), "replica-1", RECOVERY_TIMEOUT))
                    .hasMessageContaining("earlier version");
        }
        assertThat(describeContents(database)).isEqualTo(before);
    }

    private PostgresForTests.Database createPreBaselineStore() throws IOException {
        Path scripts = Files.createDirectory(directory.resolve("migrations"));
        Files.writeString(scripts.resolve("V1__cluster_state.sql"), "CREATE TABLE revision_counter (value bigint)");
        Files.writeString(scripts.resolve("V2__leases_are_pruned.sql"), "INSERT INTO revision_counter VALUES (7)");
        PostgresForTests.Database database = server.database("postgres");
        Flyway.configure()
                .dataSource(database.url(), database.username(), database.password())
                .locations("filesystem:" + scripts)
                .load()
                .migrate();
        return database;
    }

    /** Returns every table with its rows, including the migration history. */
    private static String describeContents(PostgresForTests.Database database) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT schema_to_xml('public', true, false, '')")) {
            row.next();
            return row.getString(1);
        }
    }
}
