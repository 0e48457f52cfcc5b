package dev.holdfast.platform.postgres;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.platform.store.ReplicaReports;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.node.ObjectNode;

/** Stores the time of a report in a logged table, and its signals, which can be large, in an unlogged one. */
record PostgresReplicaReports(StoreTransactions transactions, JdbcClient jdbc, String encryptionKey)
        implements ReplicaReports {

    /** Symmetric, so that a report expires even if the store's clock was set back. */
    private static final String IS_CURRENT =
            "abs(extract(epoch FROM clock_timestamp() - replica.reported_at)) < " + TIME_TO_LIVE.toSeconds();

    private static final Logger log = LoggerFactory.getLogger(PostgresReplicaReports.class);

    @Override
    public void publish(String replica, Report report) {
        String document = ColumnCodec.write(report);
        transactions.write(() -> {
            jdbc.sql("""
                    WITH seen AS (
                        INSERT INTO replica (id, reported_at, encryption_key) VALUES (:replica, clock_timestamp(), :key)
                        ON CONFLICT (id) DO UPDATE SET reported_at = excluded.reported_at,
                            reporting_since = CASE WHEN %s THEN replica.reporting_since ELSE excluded.reported_at END
                        RETURNING id)
                    INSERT INTO replica_report (replica_id, document) SELECT id, :document FROM seen
                    ON CONFLICT (replica_id) DO UPDATE SET document = excluded.document""".formatted(IS_CURRENT))
                    .param("replica", replica)
                    .param("key", encryptionKey)
                    .param("document", document)
                    .update();
            // After a store outage, every report has expired. Deleting them at once would allow the activation of a key
            // that running replicas lack.
            return jdbc.sql("""
                    DELETE FROM replica WHERE id IN (SELECT id FROM replica WHERE NOT %s FOR UPDATE SKIP LOCKED)
                    AND EXISTS (SELECT FROM replica WHERE id = :replica
                        AND abs(extract(epoch FROM reported_at - reporting_since)) >= :seconds)""".formatted(IS_CURRENT))
                    .param("replica", replica)
                    .param("seconds", TIME_TO_LIVE.toSeconds())
                    .update();
        });
    }

    @Override
    public List<Report> current() {
        return transactions
                .runInAutocommit(
                        () -> jdbc.sql("SELECT document FROM replica_report JOIN replica ON id = replica_id WHERE "
                                        + IS_CURRENT + " ORDER BY reported_at")
                                .query((row, _) -> row.getString("document"))
                                .list())
                .stream()
                .flatMap(PostgresReplicaReports::parse)
                .toList();
    }

    /** An unreadable report must not hide the others. */
    private static Stream<Report> parse(String document) {
        try {
            return Stream.of(read(document));
        } catch (JacksonException e) {
            log.warn("Ignoring a replica report that this version cannot read: {}", e.getOriginalMessage());
            return Stream.empty();
        }
    }

    /** Skips the signals of rules that only a later version knows. The rest of the report still counts. */
    static Report read(String document) {
        try {
            return ColumnCodec.read(document, Report.class);
        } catch (InvalidFormatException _) {
            List<String> rules =
                    Stream.of(AlertType.values()).map(AlertType::name).toList();
            ObjectNode report = ColumnCodec.read(document, ObjectNode.class);
            report.withArrayProperty("signals")
                    .removeIf(signal -> !rules.contains(signal.path("rule").asString("")));
            return ColumnCodec.read(report.toString(), Report.class);
        }
    }
}
