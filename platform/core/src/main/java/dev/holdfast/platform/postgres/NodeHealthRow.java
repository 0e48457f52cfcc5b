package dev.holdfast.platform.postgres;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

@Entity
@Table(name = "node_health")
class NodeHealthRow {

    @Id
    @Column(name = "node_id")
    String node;

    @Enumerated(EnumType.STRING)
    HealthStatus status;

    @Enumerated(EnumType.STRING)
    @Nullable
    HealthStatus decided;

    long incarnation;

    Instant since;

    String reason;

    long version;

    boolean degraded;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    NodeHealthRow() {}

    NodeHealthRow(NodeHealth health) {
        this.node = health.node().value();
        this.status = health.status();
        this.decided = health.decided().orElse(null);
        this.incarnation = health.incarnation();
        this.since = ColumnCodec.truncateToMicros(health.since());
        this.reason = health.reason();
        this.version = health.version().value();
        this.degraded = health.degraded();
    }

    NodeHealth toHealth() {
        return new NodeHealth(
                new NodeId(node),
                status,
                Optional.ofNullable(decided),
                incarnation,
                since,
                reason,
                new Revision(version),
                degraded);
    }

    interface Queries extends RowRepository<NodeHealthRow, String> {

        List<NodeHealthRow> findAllByOrderByNode();

        @Query("""
            select health from NodeHealthRow health, NodeRow node
            where node.id = health.node and node.cluster = :cluster order by health.node""")
        List<NodeHealthRow> findByCluster(String cluster);

        @Query(nativeQuery = true, value = "SELECT * FROM node_health WHERE node_id = ANY(:ids) ORDER BY node_id")
        List<NodeHealthRow> findByIds(String[] ids);

        /** Takes one array for each column. */
        @Modifying(clearAutomatically = true)
        @Query(nativeQuery = true, value = """
            INSERT INTO node_health (version, node_id, status, decided, incarnation, since, reason, degraded)
            SELECT :version, * FROM unnest(:nodes, :status, :decided, CAST(:incarnation AS bigint[]),
                CAST(:since AS timestamptz[]), :reason, CAST(:degraded AS boolean[]))
            ON CONFLICT (node_id) DO UPDATE SET version = excluded.version, status = excluded.status,
                decided = excluded.decided, incarnation = excluded.incarnation, since = excluded.since,
                reason = excluded.reason, degraded = excluded.degraded""")
        void upsertAll(
                long version,
                @Nullable String[] nodes,
                @Nullable String[] status,
                @Nullable String[] decided,
                @Nullable String[] incarnation,
                @Nullable String[] since,
                @Nullable String[] reason,
                @Nullable String[] degraded);
    }
}
