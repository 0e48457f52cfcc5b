package dev.holdfast.platform.postgres;

import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.store.IdempotencyRecord;
import dev.holdfast.platform.store.ResourceQuery;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoredResource;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.data.domain.Limit;
import org.springframework.data.domain.Sort;
import org.springframework.data.jpa.domain.Specification;
import org.springframework.data.jpa.repository.JpaSpecificationExecutor;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/** The cluster state as seen by one transaction. */
class PostgresView implements StateView {

    private static final Set<OperationState> ACTIVE = Arrays.stream(OperationState.values())
            .filter(state -> !state.isFinal())
            .collect(Collectors.toUnmodifiableSet());

    final StoreRepositories tables;
    final JdbcClient jdbc;
    final ColumnCipher cipher;
    private final Duration observerTtl;
    private final Instant now;
    private final Revision revision;

    PostgresView(StoreRepositories tables, Duration observerTtl, RevisionCounter counter, ColumnCipher cipher) {
        this.cipher = cipher;
        this.tables = tables;
        this.jdbc = tables.jdbc();
        this.observerTtl = observerTtl;
        this.now = counter.now;
        this.revision = counter.revision;
    }

    /**
     * The latest revision and the store's time when it was read.
     *
     * @param encryptionKeys the fingerprints of the keys that stored values may need, the active one first
     * @param encryptionEpoch incremented whenever the active key changes
     * @param roundTrip the time between the first two requests of the transaction
     */
    record RevisionCounter(
            Revision revision, Instant now, List<String> encryptionKeys, long encryptionEpoch, Duration roundTrip) {

        private static final String COLUMNS = "value, encryption_keys, encryption_epoch,"
                + " (extract(epoch FROM statement_timestamp() - transaction_timestamp()) * 1000)::bigint AS round_trip";

        /** Reads the counter without waiting for changes. */
        static RevisionCounter read(JdbcClient jdbc) {
            return query(jdbc, "SELECT " + COLUMNS + ", clock_timestamp() AS now FROM revision_counter");
        }

        /** Locks the counter, which serializes changes. The clock is read only after the lock is acquired. */
        static RevisionCounter lock(JdbcClient jdbc) {
            return lock(jdbc, false);
        }

        /**
         * Locks the counter as {@link #lock(JdbcClient)} does. Two advisory locks only order the waiting changes: those
         * that are not urgent pass the first one at a time, so at most one of them precedes an urgent one at the second.
         */
        static RevisionCounter lock(JdbcClient jdbc, boolean urgent) {
            String queue = "pg_advisory_xact_lock('revision_counter'::regclass::oid::int, %d) IS NOT NULL";
            return query(jdbc, """
                WITH locked AS MATERIALIZED (
                    SELECT %s FROM revision_counter WHERE (SELECT CASE WHEN %s THEN %s END) FOR UPDATE)
                SELECT *, clock_timestamp() AS now FROM locked\
                """.formatted(COLUMNS, urgent ? "true" : queue.formatted(1), queue.formatted(2)));
        }

        private static RevisionCounter query(JdbcClient jdbc, String sql) {
            return jdbc.sql(sql)
                    .query((row, number) -> new RevisionCounter(
                            new Revision(row.getLong("value")),
                            row.getObject("now", OffsetDateTime.class).toInstant(),
                            List.of((String[]) row.getArray("encryption_keys").getArray()),
                            row.getLong("encryption_epoch"),
                            Duration.ofMillis(row.getLong("round_trip"))))
                    .single();
        }
    }

    @Override
    public Instant now() {
        return now;
    }

    @Override
    public Revision revision() {
        return revision;
    }

    @Override
    public List<Region> regions() {
        Map<String, List<ZoneRow>> zones =
                tables.zones().findAllOrdered().stream().collect(Collectors.groupingBy(zone -> zone.key.region()));
        return tables.regions().findAllByOrderById().stream()
                .map(region -> region.toRegion(zones.getOrDefault(region.id, List.of())))
                .toList();
    }

    @Override
    public Optional<Region> region(RegionId id) {
        return tables.regions()
                .findById(id.value())
                .map(region -> region.toRegion(tables.zones().findByRegion(id.value())));
    }

    @Override
    public List<Cluster> clusters() {
        return map(tables.clusters().findAllByOrderById(), row -> row.toCluster(cipher));
    }

    @Override
    public Set<ClusterId> clusterIds() {
        return tables.clusters().findAllIds().stream().map(ClusterId::new).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Optional<Cluster> cluster(ClusterId id) {
        return tables.clusters().findById(id.value()).map(row -> row.toCluster(cipher));
    }

    @Override
    public List<Node> nodes() {
        return map(tables.nodes().findAllByOrderById(), NodeRow::toNode);
    }

    @Override
    public List<Node> nodesOf(ClusterId cluster) {
        return map(tables.nodes().findByClusterOrderById(cluster.value()), NodeRow::toNode);
    }

    @Override
    public Optional<Node> node(NodeId id) {
        return tables.nodes().findById(id.value()).map(NodeRow::toNode);
    }

    @Override
    public List<Node> nodes(Collection<NodeId> ids) {
        return map(tables.nodes().findByIds(toIdArray(ids)), NodeRow::toNode);
    }

    @Override
    public List<NodeHealth> health() {
        return map(tables.health().findAllByOrderByNode(), NodeHealthRow::toHealth);
    }

    @Override
    public List<NodeHealth> healthOf(ClusterId cluster) {
        return map(tables.health().findByCluster(cluster.value()), NodeHealthRow::toHealth);
    }

    @Override
    public Optional<NodeHealth> health(NodeId node) {
        return tables.health().findById(node.value()).map(NodeHealthRow::toHealth);
    }

    @Override
    public List<NodeHealth> health(Collection<NodeId> nodes) {
        return map(tables.health().findByIds(toIdArray(nodes)), NodeHealthRow::toHealth);
    }

    @Override
    public List<ClusterPrimary> primaries() {
        return map(tables.primaries().findAllByOrderByCluster(), ClusterPrimaryRow::toPrimary);
    }

    @Override
    public Optional<ClusterPrimary> primary(ClusterId cluster) {
        return tables.primaries().findById(cluster.value()).map(ClusterPrimaryRow::toPrimary);
    }

    @Override
    public <T> Optional<T> resource(ResourceType<T> type, Object... key) {
        List<String> keys = List.of(type.id(key).key());
        return decode(type, ResourceTable.of(type.kind()).find(jdbc, type.kind(), keys)).stream()
                .findFirst();
    }

    @Override
    public <T> List<T> resources(ResourceType<T> type, ResourceQuery query) {
        return decode(type, ResourceTable.of(type.kind()).find(jdbc, type.kind(), query));
    }

    private <T> List<T> decode(ResourceType<T> type, List<ResourceTable.Document> documents) {
        return map(documents, document -> ColumnCodec.read(cipher.decrypt(document.json()), type.javaType()));
    }

    @Override
    public List<StoredResource> storedResources() {
        return jdbc.sql("SELECT * FROM resource ORDER BY kind, key")
                .query((row, _) -> {
                    String parentKey = row.getString("parent_key");
                    return new StoredResource(
                            new ResourceType.Id(row.getString("kind"), row.getString("key")),
                            Optional.ofNullable(row.getString("cluster_id")).map(ClusterId::new),
                            Optional.ofNullable(row.getString("region_id")).map(RegionId::new),
                            Optional.ofNullable(row.getString("parent_kind"))
                                    .map(kind -> new ResourceType.Id(kind, parentKey)),
                            ColumnCodec.read(cipher.decrypt(row.getString("document")), JsonNode.class),
                            new Revision(row.getLong("version")));
                })
                .list();
    }

    @Override
    public List<Observer> observers() {
        return PostgresObserverRegistry.observers(jdbc, now, observerTtl);
    }

    @Override
    public List<NodeOpinion> opinionsOn(Collection<NodeId> nodes) {
        return map(tables.opinions().findByNodes(toIdArray(nodes)), OpinionRow::toOpinion);
    }

    @Override
    public List<NodeOpinion> opinions() {
        return map(tables.opinions().findAllOrdered(), OpinionRow::toOpinion);
    }

    @Override
    public List<NodeOpinion> opinionsOnSuspectNodes() {
        return map(tables.opinions().findBySuspectNodes(), OpinionRow::toOpinion);
    }

    @Override
    public Optional<List<JournalEvent>> eventsAfter(Revision known, int limit) {
        if (known.equals(revision())) {
            return Optional.of(List.of());
        }
        List<JournalEvent> events = map(
                tables.journal().findByRevisionGreaterThanOrderByRevision(known.value(), Limit.of(limit)),
                JournalRow::toEvent);
        // An import skips revisions. Only a prefix is pruned, so nothing is missing after an event that still exists.
        boolean complete = !events.isEmpty()
                && (events.getFirst().revision().equals(known.next())
                        || tables.journal().findById(known.value()).isPresent());
        return complete ? Optional.of(events) : Optional.empty();
    }

    @Override
    public List<JournalEvent> journal(JournalFilter filter, Optional<Revision> before, int limit) {
        Specification<JournalRow> matching = JournalRow.filterSpecification(filter, before);
        return map(findLatest(tables.journal(), matching, "revision", limit), JournalRow::toEvent);
    }

    @Override
    public Optional<Operation> operation(OperationId id) {
        return tables.operations().findById(id.value()).map(row -> row.toOperation(cipher));
    }

    @Override
    public Optional<Instant> scheduledUntil(String schedule) {
        return jdbc.sql("SELECT scheduled_until FROM operation_schedule WHERE name = :name")
                .param("name", schedule)
                .query(OffsetDateTime.class)
                .optional()
                .map(OffsetDateTime::toInstant);
    }

    @Override
    public List<Operation> activeOperations() {
        return map(tables.operations().findByStateInOrderByStartedAtAscIdAsc(ACTIVE), row -> row.toOperation(cipher));
    }

    @Override
    public List<Operation> operations(
            Optional<ClusterId> cluster, Optional<OperationState> state, Optional<Revision> before, int limit) {
        Specification<OperationRow> matching = OperationRow.filterSpecification(cluster, state, before);
        return map(findLatest(tables.operations(), matching, "version", limit), row -> row.toOperation(cipher));
    }

    @Override
    public List<Operation> operationsOfType(
            String type, Optional<ClusterId> cluster, Optional<Revision> before, int limit) {
        Specification<OperationRow> matching = OperationRow.filterSpecification(cluster, Optional.empty(), before)
                .and((row, _, criteria) -> criteria.equal(row.get("type"), type));
        return map(findLatest(tables.operations(), matching, "version", limit), row -> row.toOperation(cipher));
    }

    @Override
    public Optional<IdempotencyRecord> idempotencyRecord(String service, String key) {
        return jdbc.sql("SELECT * FROM idempotency_key WHERE service = :service AND key = :key")
                .param("service", service)
                .param("key", key)
                .query((row, number) -> new IdempotencyRecord(
                        row.getString("service"),
                        row.getString("key"),
                        cipher.decrypt(row.getString("request_digest")),
                        row.getInt("status"),
                        row.getString("headers"),
                        cipher.decrypt(row.getString("body")),
                        row.getObject("at", OffsetDateTime.class).toInstant()))
                .optional();
    }

    @Override
    public Revision cursor(String consumer) {
        return jdbc.sql("SELECT revision FROM journal_cursor WHERE consumer = :consumer")
                .param("consumer", consumer)
                .query(Long.class)
                .optional()
                .map(Revision::new)
                .orElse(Revision.NONE);
    }

    static String[] toIdArray(Collection<NodeId> ids) {
        return ids.stream().map(NodeId::value).toArray(String[]::new);
    }

    private static <R> List<R> findLatest(
            JpaSpecificationExecutor<R> table, Specification<R> matching, String orderBy, int limit) {
        Sort order = Sort.by(Sort.Direction.DESC, orderBy);
        return table.findBy(matching, query -> query.sortBy(order).limit(limit).all());
    }

    private static <R, T> List<T> map(List<R> rows, Function<R, T> mapper) {
        return rows.stream().map(mapper).toList();
    }
}
