package dev.holdfast.platform.store.postgres;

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
import org.hibernate.annotations.ColumnTransformer;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

@Entity
@Table(name = "opinion")
class OpinionRow extends WritableRow<OpinionRow.Key> {

    @EmbeddedId
    Key key;

    @Enumerated(EnumType.STRING)
    Opinion opinion;

    Instant since;

    @ColumnTransformer(write = "cast(? as jsonb)")
    String evidence;

    @ColumnTransformer(write = "cast(? as jsonb)")
    String falls;

    @Column(name = "failed_for_ms")
    long failedForMillis;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    OpinionRow() {}

    OpinionRow(NodeOpinion opinion, boolean isNew) {
        super(isNew);
        this.key = new Key(opinion.node().value(), opinion.observer().value());
        this.opinion = opinion.opinion();
        this.since = ColumnCodec.truncateToMicros(opinion.since());
        this.evidence = ColumnCodec.write(opinion.evidence());
        this.falls = ColumnCodec.write(opinion.falls());
        this.failedForMillis = opinion.failedFor().toMillis();
    }

    @Override
    public OpinionRow.Key getId() {
        return key;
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

    interface Queries extends RowRepository<OpinionRow, Key> {

        @Query("from OpinionRow opinion order by opinion.key.node, opinion.key.observer")
        List<OpinionRow> findAllOrdered();

        @Query("""
        from OpinionRow opinion
        where opinion.key.node in (select down.key.node from OpinionRow down where down.opinion = 'DOWN')
        order by opinion.key.node, opinion.key.observer\
        """)
        List<OpinionRow> findBySuspectNodes();

        @Query("from OpinionRow opinion where opinion.key.node = :node order by opinion.key.observer")
        List<OpinionRow> findByNode(String node);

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
