package dev.holdfast.platform.postgres;

import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.store.AvailabilityHistory;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Stores the history of availability in PostgreSQL. */
record PostgresAvailabilityHistory(StoreTransactions transactions, JdbcClient jdbc, JdbcTemplate batches)
        implements AvailabilityHistory {

    private static final int MAX_INCIDENTS_PER_CLUSTER = 1000;

    /** The lock keeps the cluster from being deleted between the check and the insertion. */
    private static final String ADD_ROLLUP = """
            INSERT INTO availability_rollup AS stored
            SELECT id, ?, ?, ?, ?, ?, ?, ? FROM cluster WHERE id = ? FOR KEY SHARE
            ON CONFLICT (cluster_id, resolution, start) DO UPDATE
            SET until = excluded.until, good = stored.good + excluded.good, bad = stored.bad + excluded.bad,
                observed_ms = stored.observed_ms + excluded.observed_ms
            WHERE stored.until <= excluded.since""";

    /** A late write by a former owner neither shortens nor reopens an incident, and does not add its own view of one. */
    private static final String PUT_INCIDENT = """
            INSERT INTO incident
            SELECT given.id, cluster.id, given.started_at, given.document
            FROM cluster, (VALUES (?, ?::timestamptz, ?::jsonb)) AS given (id, started_at, document)
            WHERE cluster.id = ? AND (EXISTS (SELECT FROM incident WHERE id = given.id) OR NOT EXISTS (
                SELECT FROM incident AS other
                WHERE other.cluster_id = cluster.id AND (given.document ->> 'until')::timestamptz
                    BETWEEN other.started_at AND (other.document ->> 'until')::timestamptz))
            FOR KEY SHARE OF cluster
            ON CONFLICT (id) DO UPDATE SET document = excluded.document
            WHERE ((incident.document ->> 'until')::timestamptz, NOT (incident.document -> 'ongoing')::boolean)
                <= ((excluded.document ->> 'until')::timestamptz, NOT (excluded.document -> 'ongoing')::boolean)""";

    @Override
    public void add(List<Rollup> measurements, List<Incident> incidents) {
        List<Object[]> rollupRows = measurements.stream()
                .flatMap(rollup -> Stream.of(Rollup.Resolution.values()).map(resolution -> new Object[] {
                    resolution.name(),
                    toSql(resolution.startOf(rollup.start())),
                    toSql(rollup.start()),
                    toSql(rollup.until()),
                    rollup.good(),
                    rollup.bad(),
                    rollup.observedMillis(),
                    rollup.cluster().value()
                }))
                .toList();
        List<Object[]> incidentRows = incidents.stream()
                .map(incident -> new Object[] {
                    incident.id(),
                    toSql(incident.startedAt()),
                    ColumnCodec.write(incident),
                    incident.cluster().value()
                })
                .toList();
        transactions.write(() -> {
            batches.batchUpdate(ADD_ROLLUP, rollupRows);
            return incidentRows.isEmpty() ? 0 : batches.batchUpdate(PUT_INCIDENT, incidentRows).length;
        });
    }

    @Override
    public List<Rollup> rollups(Collection<ClusterId> clusters, Rollup.Resolution resolution, Instant from) {
        return transactions.read(() -> jdbc.sql("""
                        SELECT * FROM availability_rollup
                        WHERE cluster_id = ANY (?) AND resolution = ? AND start >= ? ORDER BY start""")
                .params(toSql(clusters), resolution.name(), toSql(from))
                .query((row, _) -> new Rollup(
                        new ClusterId(row.getString("cluster_id")),
                        row.getObject("since", OffsetDateTime.class).toInstant(),
                        row.getObject("until", OffsetDateTime.class).toInstant(),
                        row.getLong("good"),
                        row.getLong("bad"),
                        row.getLong("observed_ms")))
                .list());
    }

    @Override
    public List<Incident> incidents(Collection<ClusterId> clusters, Optional<Incident> after, int limit) {
        return select(
                "cluster_id = ANY (?) AND (started_at, id) < (?, ?) ORDER BY started_at DESC, id DESC LIMIT ?",
                toSql(clusters),
                after.map(last -> toSql(last.startedAt())).orElse(OffsetDateTime.MAX),
                after.map(Incident::id).orElse(""),
                limit);
    }

    @Override
    public Optional<Incident> incident(String id) {
        return select("id = ?", id).stream().findFirst();
    }

    @Override
    public List<Incident> ongoingIncidents() {
        return select("(document -> 'ongoing')::boolean");
    }

    private List<Incident> select(String condition, Object... parameters) {
        return transactions.read(() -> jdbc.sql("SELECT document FROM incident WHERE " + condition)
                .params(parameters)
                .query((row, _) -> ColumnCodec.read(row.getString("document"), Incident.class))
                .list());
    }

    @Override
    public void prune() {
        for (Rollup.Resolution resolution : Rollup.Resolution.values()) {
            transactions.write(() -> jdbc.sql(
                            "DELETE FROM availability_rollup WHERE resolution = ? AND start < now() - ? * interval '1 hour'")
                    .params(resolution.name(), resolution.retention().toHours())
                    .update());
        }
        transactions.write(() -> jdbc.sql("""
                        DELETE FROM incident WHERE id IN (
                            SELECT id FROM (
                                SELECT id, started_at, row_number() OVER (PARTITION BY cluster_id ORDER BY started_at DESC) AS place
                                FROM incident) AS ranked
                            WHERE place > ? OR started_at < now() - ? * interval '1 hour')""")
                .params(MAX_INCIDENTS_PER_CLUSTER, Incident.RETENTION.toHours())
                .update());
    }

    private static OffsetDateTime toSql(Instant time) {
        return time.atOffset(ZoneOffset.UTC);
    }

    private static Object toSql(Collection<ClusterId> clusters) {
        return clusters.stream().map(ClusterId::value).toArray(String[]::new);
    }
}
