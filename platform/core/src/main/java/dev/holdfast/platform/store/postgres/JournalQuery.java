package dev.holdfast.platform.store.postgres;

import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEventType;
import dev.holdfast.model.journal.JournalFilter;
import jakarta.persistence.criteria.Predicate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.springframework.data.jpa.domain.Specification;

/** Converts a journal filter to a query. */
final class JournalQuery {

    private JournalQuery() {}

    static Specification<JournalRow> toSpecification(JournalFilter filter, Optional<Revision> before) {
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
}
