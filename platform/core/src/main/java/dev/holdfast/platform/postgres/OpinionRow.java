package dev.holdfast.platform.postgres;

import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.NodeId;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

@Entity
@Table(name = "opinion")
class OpinionRow {

    @EmbeddedId
    Key key;

    @Enumerated(EnumType.STRING)
    Opinion opinion;

    Instant since;

    String evidence;

    String falls;

    @Column(name = "failed_for_ms")
    long failedForMillis;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    OpinionRow() {}

    OpinionRow(NodeOpinion opinion) {
        this.key = new Key(opinion.node().value(), opinion.observer().value());
        this.opinion = opinion.opinion();
        this.since = ColumnCodec.truncateToMicros(opinion.since());
        this.evidence = ColumnCodec.write(opinion.evidence());
        this.falls = ColumnCodec.write(opinion.falls());
        this.failedForMillis = opinion.failedFor().toMillis();
    }

    NodeOpinion toOpinion() {
        return new NodeOpinion(
                new ObserverId(key.observer()),
                new NodeId(key.node()),
                opinion,
                since,
                ColumnCodec.read(evidence, ProbeResult.class),
                List.of(ColumnCodec.read(falls, Instant[].class)),
                Duration.ofMillis(failedForMillis));
    }

    @Embeddable
    record Key(
            @Column(name = "node_id") String node,
            @Column(name = "observer_id") String observer) {}

    interface Queries extends Repository<OpinionRow, Key> {

        @Query("from OpinionRow opinion order by opinion.key.node, opinion.key.observer")
        List<OpinionRow> findAllOrdered();

        @Query("""
        from OpinionRow opinion
        where opinion.key.node in (select down.key.node from OpinionRow down where down.opinion = 'DOWN')
        order by opinion.key.node, opinion.key.observer\
        """)
        List<OpinionRow> findBySuspectNodes();

        @Query(
                nativeQuery = true,
                value = "SELECT * FROM opinion WHERE node_id = ANY(:nodes) ORDER BY node_id, observer_id")
        List<OpinionRow> findByNodes(String[] nodes);

        /** Takes one array for each column. */
        @Modifying(clearAutomatically = true)
        @Query(nativeQuery = true, value = """
            INSERT INTO opinion (node_id, observer_id, opinion, since, evidence, falls, failed_for_ms)
            SELECT * FROM unnest(:nodes, :observers, :opinions, CAST(:since AS timestamptz[]),
                CAST(:evidence AS jsonb[]), CAST(:falls AS jsonb[]), CAST(:failedFor AS bigint[]))
            ON CONFLICT (node_id, observer_id) DO UPDATE SET opinion = excluded.opinion, since = excluded.since,
                evidence = excluded.evidence, falls = excluded.falls, failed_for_ms = excluded.failed_for_ms""")
        void upsertAll(
                @Nullable String[] nodes,
                @Nullable String[] observers,
                @Nullable String[] opinions,
                @Nullable String[] since,
                @Nullable String[] evidence,
                @Nullable String[] falls,
                @Nullable String[] failedFor);

        @Modifying(clearAutomatically = true)
        @Query(
                nativeQuery = true,
                value = "DELETE FROM opinion WHERE observer_id = :observer AND node_id = ANY(:nodes)")
        void deleteByObserver(String observer, String[] nodes);

        /** Deletes the observer, which cascades to its opinions. */
        @Modifying(clearAutomatically = true)
        @Query(nativeQuery = true, value = "DELETE FROM observer WHERE id = :observer")
        void deleteWithObserver(String observer);
    }
}
