package dev.holdfast.platform.store;

import dev.holdfast.platform.postgres.PostgresForTests;
import dev.holdfast.platform.postgres.PostgresStoreFixture;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PostgresStoreIT extends ClusterStateStoreContract {

    private final PostgresForTests.Database database = PostgresForTests.freshDatabase();
    private final PostgresStoreFixture opened = open(database);

    PostgresStoreFixture open(PostgresForTests.Database empty) {
        return PostgresStoreFixture.open(empty);
    }

    @AfterAll
    void close() {
        opened.close();
    }

    @Override
    protected StoreComponents resetStore() {
        execute("TRUNCATE region, zone, cluster, cluster_primary, cluster_spares, cache_purge, routing_control,"
                + " resource, node, node_health,"
                + " node_heartbeat, observer, observer_isolation, opinion, operation, lease,"
                + " operation_schedule,"
                + " idempotency_key, journal_cursor, availability_rollup, incident");
        return new StoreComponents(
                opened.store(), opened.leases(), opened.observers(), opened.heartbeats(), opened.retention());
    }

    /** The server's clock cannot be changed, so the stored timestamps are shifted instead. */
    @Override
    protected void advanceClock(Duration time) {
        String back = " - interval '" + time.toMillis() + " milliseconds'";
        execute("UPDATE lease SET expires_at = expires_at" + back);
        execute("UPDATE observer SET heartbeat_at = heartbeat_at" + back);
        execute("UPDATE node_heartbeat SET at = at" + back);
        execute("UPDATE journal SET at = at" + back);
        execute("UPDATE idempotency_key SET at = at" + back);
        execute("UPDATE operation SET ended_at = ended_at" + back);
    }

    private void execute(String sql) {
        try (Connection connection =
                        DriverManager.getConnection(database.url(), database.username(), database.password());
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }
}
