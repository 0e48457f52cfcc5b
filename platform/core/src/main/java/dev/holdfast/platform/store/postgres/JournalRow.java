package dev.holdfast.platform.store.postgres;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Optional;
import org.hibernate.annotations.ColumnTransformer;
import org.jspecify.annotations.Nullable;

@Entity
@Table(name = "journal")
class JournalRow {

    @Id
    long revision;

    Instant at;

    String type;

    String actor;

    @Column(name = "region_id")
    @Nullable
    String region;

    @Column(name = "cluster_id")
    @Nullable
    String cluster;

    @Column(name = "node_id")
    @Nullable
    String node;

    String message;

    @ColumnTransformer(write = "cast(? as jsonb)")
    String evidence;

    @Column(name = "trace_id")
    @Nullable
    String traceId;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    JournalRow() {}

    JournalRow(JournalEvent event) {
        JournalEntry entry = event.entry();
        this.revision = event.revision().value();
        this.at = event.at();
        this.type = entry.typeName();
        this.actor = entry.actor();
        this.region = entry.region().map(RegionId::value).orElse(null);
        this.cluster = entry.cluster().map(ClusterId::value).orElse(null);
        this.node = entry.node().map(NodeId::value).orElse(null);
        this.message = entry.message();
        this.evidence = ColumnCodec.write(entry.evidence());
        this.traceId = event.traceId().orElse(null);
    }

    JournalEvent toEvent() {
        JournalEntry entry = new JournalEntry(
                type,
                actor,
                Optional.ofNullable(region).map(RegionId::new),
                Optional.ofNullable(cluster).map(ClusterId::new),
                Optional.ofNullable(node).map(NodeId::new),
                message,
                ColumnCodec.readValues(evidence));
        return new JournalEvent(new Revision(revision), at, Optional.ofNullable(traceId), entry);
    }
}
