package dev.holdfast.platform.postgres;

import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.Leases;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Stores leases in PostgreSQL. Each call is one statement that uses the server's clock. */
record PostgresLeases(StoreTransactions transactions, JdbcClient jdbc) implements Leases {

    /**
     * A transaction that requires a lease locks its row {@code FOR KEY SHARE}. That mode does not conflict with a renewal,
     * but does conflict with the {@code FOR UPDATE} lock of a takeover (PostgreSQL manual, "Row-Level Locks").
     */
    @Override
    public List<Lease> acquireAll(Collection<String> names, String holder, Duration timeToLive) {
        return transactions.runInAutocommit(() -> jdbc.sql("""
                        WITH renewed AS (
                            UPDATE lease SET expires_at = now() + :millis * interval '1 millisecond'
                            WHERE name = ANY(:names) AND holder = :holder AND expires_at > now()
                            RETURNING *
                        ), expired AS MATERIALIZED (
                            SELECT name FROM lease
                            WHERE name = ANY(:names) AND (expires_at <= now() OR (holder <> :holder
                                AND expires_at > clock_timestamp() + :longest * interval '1 millisecond'))
                            FOR UPDATE SKIP LOCKED
                        ), taken AS (
                            UPDATE lease SET holder = :holder, fencing_token = fencing_token + 1,
                                expires_at = now() + :millis * interval '1 millisecond'
                            WHERE name IN (SELECT name FROM expired)
                            RETURNING *
                        ), created AS (
                            INSERT INTO lease (name, holder, fencing_token, expires_at)
                            SELECT requested, :holder, 1, now() + :millis * interval '1 millisecond'
                            FROM unnest(:names) AS requested
                            WHERE NOT EXISTS (SELECT FROM lease WHERE name = requested)
                            ORDER BY requested
                            ON CONFLICT DO NOTHING
                            RETURNING *
                        )
                        SELECT * FROM renewed UNION ALL SELECT * FROM taken UNION ALL SELECT * FROM created""")
                .param("names", names.toArray(String[]::new))
                .param("holder", holder)
                .param("millis", timeToLive.toMillis())
                .param("longest", Math.max(timeToLive.toMillis(), MAX_CONFIGURED_TTL.toMillis()))
                .query((row, _) -> new Lease(
                        row.getString("name"),
                        row.getString("holder"),
                        row.getLong("fencing_token"),
                        row.getObject("expires_at", OffsetDateTime.class).toInstant()))
                .list());
    }

    @Override
    public void releaseAll(Collection<Lease> leases) {
        // The row is kept, so that the next grant has a higher fencing token.
        transactions.runInAutocommit(() -> jdbc.sql("""
                        UPDATE lease SET expires_at = now()
                        WHERE (name, fencing_token) IN (SELECT * FROM unnest(:names, :tokens)) AND expires_at > now()""")
                .param("names", leases.stream().map(Lease::name).toArray(String[]::new))
                .param("tokens", leases.stream().mapToLong(Lease::fencingToken).toArray())
                .update());
    }

    @Override
    public void expireEarly(Collection<String> names, Duration remaining) {
        transactions.runInAutocommit(() -> jdbc.sql("""
                        UPDATE lease SET expires_at = now()
                        WHERE name = ANY(:names)
                            AND expires_at > now() AND expires_at <= now() + :millis * interval '1 millisecond'""")
                .param("names", names.toArray(String[]::new))
                .param("millis", remaining.toMillis())
                .update());
    }

    @Override
    public List<String> listHeld(String prefix) {
        return transactions.runInAutocommit(() -> jdbc.sql(
                        "SELECT name FROM lease WHERE starts_with(name, :prefix) AND expires_at > clock_timestamp()")
                .param("prefix", prefix)
                .query((row, _) -> row.getString("name"))
                .list());
    }
}
