package dev.holdfast.platform.postgres;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalEventType;
import dev.holdfast.model.journal.JournalFilter;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.criteria.Predicate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Limit;
import org.springframework.data.jpa.domain.Specification;
import org.springframework.data.jpa.repository.JpaSpecificationExecutor;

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
        this.evidence = ColumnCodec.writeMasked(entry.evidence());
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

    static Specification<JournalRow> filterSpecification(JournalFilter filter, Optional<Revision> before) {
        return (row, query, criteria) -> {
            List<Predicate> predicates = new ArrayList<>();
            if (!filter.types().isEmpty()) {
                predicates.add(row.get("type")
                        .in(filter.types().stream().map(JournalEventType::name).toList()));
            }
            filter.region().ifPresent(region -> predicates.add(criteria.equal(row.get("region"), region.value())));
            filter.cluster().ifPresent(cluster -> predicates.add(criteria.equal(row.get("cluster"), cluster.value())));
            filter.node().ifPresent(node -> predicates.add(criteria.equal(row.get("node"), node.value())));
            filter.actor().ifPresent(actor -> predicates.add(criteria.equal(row.get("actor"), actor)));
            filter.from().ifPresent(from -> predicates.add(criteria.greaterThanOrEqualTo(row.get("at"), from)));
            filter.to().ifPresent(to -> predicates.add(criteria.lessThan(row.get("at"), to)));
            before.ifPresent(next -> predicates.add(criteria.lessThan(row.get("revision"), next.value())));
            return criteria.and(predicates);
        };
    }

    interface Queries extends RowRepository<JournalRow, Long>, JpaSpecificationExecutor<JournalRow> {

        List<JournalRow> findByRevisionGreaterThanOrderByRevision(long revision, Limit limit);
    }
}
