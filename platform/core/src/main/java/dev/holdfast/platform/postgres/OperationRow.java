package dev.holdfast.platform.postgres;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.OperationSubject;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.criteria.Predicate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hibernate.annotations.ColumnTransformer;
import org.jspecify.annotations.Nullable;
import org.springframework.data.jpa.domain.Specification;
import org.springframework.data.jpa.repository.JpaSpecificationExecutor;

@Entity
@Table(name = "operation")
class OperationRow extends WritableRow<UUID> {

    @Id
    UUID id;

    String type;

    @Column(name = "subject_kind")
    String subjectKind;

    @Column(name = "subject_name")
    String subjectName;

    @ColumnTransformer(write = "cast(? as jsonb)")
    String locks;

    @Column(name = "parent_id")
    @Nullable
    UUID parent;

    @Column(name = "node_id")
    @Nullable
    String node;

    @Enumerated(EnumType.STRING)
    OperationState state;

    @ColumnTransformer(write = "cast(? as jsonb)")
    String parameters;

    @ColumnTransformer(write = "cast(? as jsonb)")
    String steps;

    @Column(name = "started_by")
    String startedBy;

    @Column(name = "started_at")
    Instant startedAt;

    @Column(name = "ended_at")
    @Nullable
    Instant endedAt;

    @Nullable
    String outcome;

    long version;

    @SuppressWarnings("NullAway.Init") // Hibernate fills the fields.
    OperationRow() {}

    OperationRow(Operation operation, Optional<OperationRow> stored, ColumnCipher cipher) {
        super(stored.isEmpty());
        this.id = operation.id().value();
        this.type = operation.type();
        this.subjectKind = operation.subject().kind();
        this.subjectName = operation.subject().name();
        this.locks = ColumnCodec.write(operation.locks());
        this.parent = operation.parent().map(OperationId::value).orElse(null);
        this.node = operation.subject().node().map(NodeId::value).orElse(null);
        this.state = operation.state();
        this.parameters = cipher.encrypt(ColumnCodec.write(operation.parameters()));
        this.steps = cipher.encrypt(ColumnCodec.rewrite(
                stored.map(row -> cipher.decrypt(row.steps)),
                operation.steps().toArray(OperationStep[]::new),
                OperationStep[].class));
        this.startedBy = operation.startedBy();
        this.startedAt = ColumnCodec.truncateToMicros(operation.startedAt());
        this.endedAt = operation.endedAt().map(ColumnCodec::truncateToMicros).orElse(null);
        this.outcome = operation.outcome().orElse(null);
        this.version = operation.version().value();
    }

    @Override
    public UUID getId() {
        return id;
    }

    Operation toOperation(ColumnCipher cipher) {
        return new Operation(
                new OperationId(id),
                type,
                new OperationSubject(
                        subjectKind, subjectName, Optional.ofNullable(node).map(NodeId::new)),
                List.of(ColumnCodec.read(locks, String[].class)),
                Optional.ofNullable(parent).map(OperationId::new),
                state,
                ColumnCodec.readValues(cipher.decrypt(parameters)),
                List.of(ColumnCodec.read(cipher.decrypt(steps), OperationStep[].class)),
                startedBy,
                startedAt,
                Optional.ofNullable(endedAt),
                Optional.ofNullable(outcome),
                new Revision(version));
    }

    static Specification<OperationRow> filterSpecification(
            Optional<ClusterId> cluster, Optional<OperationState> state, Optional<Revision> before) {
        return (row, query, criteria) -> {
            List<Predicate> predicates = new ArrayList<>();
            cluster.ifPresent(id -> predicates.add(criteria.and(
                    criteria.equal(row.get("subjectKind"), OperationSubject.CLUSTER),
                    criteria.equal(row.get("subjectName"), id.value()))));
            state.ifPresent(one -> predicates.add(criteria.equal(row.get("state"), one)));
            before.ifPresent(next -> predicates.add(criteria.lessThan(row.get("version"), next.value())));
            return criteria.and(predicates);
        };
    }

    interface Queries extends RowRepository<OperationRow, UUID>, JpaSpecificationExecutor<OperationRow> {

        List<OperationRow> findByStateInOrderByStartedAtAscIdAsc(Collection<OperationState> states);
    }
}
