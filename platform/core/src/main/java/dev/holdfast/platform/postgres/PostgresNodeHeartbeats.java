package dev.holdfast.platform.postgres;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.store.NodeHeartbeats;
import dev.holdfast.platform.store.NodeHeartbeats.Heartbeat;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Stores node heartbeats in PostgreSQL. Each call is a single statement that uses the server's clock. */
record PostgresNodeHeartbeats(StoreTransactions transactions, JdbcClient jdbc) implements NodeHeartbeats {

    @Override
    public void recordHeartbeat(NodeId node) {
        transactions.write(() -> jdbc.sql("""
                        INSERT INTO node_heartbeat (node_id, at)
                        SELECT id, clock_timestamp() FROM node WHERE id = :node
                        ON CONFLICT (node_id) DO UPDATE SET at = clock_timestamp()""").param("node", node.value()).update());
    }

    @Override
    public Map<NodeId, Heartbeat> latest() {
        return transactions.read(() -> jdbc
                .sql("""
                        SELECT node_id, at, (extract(epoch FROM clock_timestamp() - at) * 1000)::bigint AS millis
                        FROM node_heartbeat""")
                .query((row, number) -> Map.entry(
                        new NodeId(row.getString("node_id")),
                        new Heartbeat(
                                row.getObject("at", OffsetDateTime.class).toInstant(),
                                Duration.ofMillis(row.getLong("millis")))))
                .list()
                .stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue)));
    }
}
