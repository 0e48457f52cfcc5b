package dev.holdfast.platform.postgres;

import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.platform.store.ObserverRegistry;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Stores observers in PostgreSQL. A heartbeat locks only its own row, in a mode that does not block foreign key checks.
 */
record PostgresObserverRegistry(StoreTransactions transactions, JdbcClient jdbc, Duration observerTtl)
        implements ObserverRegistry {

    /** A heartbeat with a future timestamp was recorded before the store's clock was set back. */
    private static final String SELECT = """
            SELECT observer.*, heartbeat_at > %1$s - :ttl * interval '1 millisecond'
                    AND heartbeat_at < %1$s + :ttl * interval '1 millisecond' AS live,
                EXISTS (SELECT FROM observer_isolation WHERE observer_id = observer.id) AS isolated
            FROM observer ORDER BY id""";

    /** A statement does not see its own writes, so the second query replaces the table for the final one. */
    private static final String HEARTBEAT = """
            WITH own AS (
                INSERT INTO observer (id, location, declared_observers, heartbeat_at)
                VALUES (:id, :location, :declared, clock_timestamp())
                ON CONFLICT (id) DO UPDATE SET location = excluded.location,
                    declared_observers = excluded.declared_observers, heartbeat_at = clock_timestamp()
                RETURNING *
            ), observer AS (SELECT * FROM own UNION ALL SELECT * FROM observer WHERE id <> :id)
            """ + SELECT.formatted("clock_timestamp()");

    @Override
    public List<Observer> heartbeat(ObserverId id, String location, int declaredObservers) {
        return transactions.runInAutocommit(() -> jdbc.sql(HEARTBEAT)
                .param("id", id.value())
                .param("location", location)
                .param("declared", declaredObservers)
                .param("ttl", observerTtl.toMillis())
                .query(PostgresObserverRegistry::mapObserver)
                .list());
    }

    /** Returns all observers with their liveness as of {@code now}. */
    static List<Observer> observers(JdbcClient jdbc, Instant now, Duration observerTtl) {
        return jdbc.sql(SELECT.formatted(":now"))
                .param("now", now.atOffset(ZoneOffset.UTC))
                .param("ttl", observerTtl.toMillis())
                .query(PostgresObserverRegistry::mapObserver)
                .list();
    }

    private static Observer mapObserver(ResultSet row, int number) throws SQLException {
        return new Observer(
                new ObserverId(row.getString("id")),
                row.getString("location"),
                row.getInt("declared_observers"),
                row.getBoolean("isolated"),
                row.getObject("heartbeat_at", OffsetDateTime.class).toInstant(),
                row.getBoolean("live"));
    }
}
