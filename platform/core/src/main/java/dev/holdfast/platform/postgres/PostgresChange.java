package dev.holdfast.platform.postgres;

import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.postgres.PostgresView.RevisionCounter;
import dev.holdfast.platform.store.IdempotencyRecord;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.LeaseLostException;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StaleVersionException;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StoredResource;
import dev.holdfast.platform.store.TransactionAbortedException;
import dev.holdfast.platform.store.operation.Operation;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * A transaction that holds the lock on the revision counter. The lock makes a version check followed by a write an
 * atomic compare-and-set.
 */
final class PostgresChange extends PostgresView implements StateChange {

    /** The MDC key under which Micrometer Tracing stores the current trace ID. */
    private static final String TRACE_ID = "traceId";

    /**
     * The time for which a change may hold the lock, besides {@link #ROUND_TRIPS}; shorter than the lock timeout in
     * {@link StoreTransactions}.
     */
    private static final Duration WORK_DURATION = Duration.ofSeconds(3);

    /** More than the declaration of a cluster needs. Between regions, they take longer than the work. */
    private static final int ROUND_TRIPS = 40;

    private static final Duration MAX_DURATION = Duration.ofSeconds(10);

    /** An import writes every cluster. Other changes time out meanwhile. Shorter than the API proxy's timeout. */
    private static final Duration MAX_IMPORT_DURATION = Duration.ofSeconds(20);

    private final LongSupplier nanoClock;
    private final long lockedAt;
    private final Revision before;
    private final List<Runnable> afterCommit = new ArrayList<>();
    private Revision latest;
    private Duration maxDuration;

    PostgresChange(
            StoreRepositories tables,
            Duration observerTtl,
            RevisionCounter locked,
            ColumnCipher cipher,
            LongSupplier nanoClock) {
        super(tables, observerTtl, locked, cipher);
        this.nanoClock = nanoClock;
        this.lockedAt = nanoClock.getAsLong();
        this.before = locked.revision();
        this.latest = locked.revision();
        this.maxDuration = Collections.min(List.of(
                MAX_DURATION, WORK_DURATION.plus(locked.roundTrip().abs().multipliedBy(ROUND_TRIPS))));
    }

    /**
     * Advances the counter to the last recorded revision and notifies listeners. Both take effect at commit.
     *
     * @return the actions to run after the commit
     */
    List<Runnable> finish() {
        checkDeadline();
        if (latest.isAfter(before)) {
            jdbc.sql("""
                        WITH advanced AS (UPDATE revision_counter SET value = :latest RETURNING value)
                        SELECT pg_notify(:channel, value::text) FROM advanced\
                        """)
                    .param("latest", latest.value())
                    .param("channel", ChangeFeed.CHANNEL)
                    .query((row, number) -> latest)
                    .single();
        }
        return afterCommit;
    }

    @Override
    public void afterCommit(Runnable action) {
        afterCommit.add(action);
    }

    @Override
    public Revision revision() {
        return latest;
    }

    @Override
    public void recordAll(List<JournalEntry> entries) {
        if (entries.isEmpty()) {
            return;
        }
        checkDeadline();
        List<JournalRow> rows = new ArrayList<>();
        entries.forEach(entry -> rows.add(nextEvent(entry)));
        jdbc.sql("""
                    INSERT INTO journal (at, revision, type, actor, region_id, cluster_id, node_id, message,
                        evidence, trace_id)
                    SELECT :now, * FROM unnest(CAST(:revision AS bigint[]), :type, :actor, :region, :cluster, :node,
                        :message, CAST(:evidence AS jsonb[]), :trace)\
                    """)
                .param("now", now().atOffset(ZoneOffset.UTC))
                .param("revision", column(rows, row -> Long.toString(row.revision)))
                .param("type", column(rows, row -> row.type))
                .param("actor", column(rows, row -> row.actor))
                .param("region", column(rows, row -> row.region))
                .param("cluster", column(rows, row -> row.cluster))
                .param("node", column(rows, row -> row.node))
                .param("message", column(rows, row -> row.message))
                .param("evidence", column(rows, row -> row.evidence))
                .param("trace", column(rows, row -> row.traceId))
                .update();
    }

    private JournalRow nextEvent(JournalEntry entry) {
        latest = latest.next();
        Optional<String> traceId = Optional.ofNullable(MDC.get(TRACE_ID));
        return new JournalRow(new JournalEvent(latest, now(), traceId, entry));
    }

    @Override
    public Region put(Region region) {
        Optional<Region> stored = region(region.id());
        requireVersion("region " + region.id(), stored.map(Region::version), region.version());
        Region next = region.withVersion(latest);
        save(tables.regions(), new RegionRow(next, stored.isEmpty()));
        List<ZoneId> storedZones = stored.map(Region::zones).orElse(List.of());
        for (int position = 0; position < next.zones().size(); position++) {
            ZoneId zone = next.zones().get(position);
            save(tables.zones(), new ZoneRow(next.id(), zone, position, !storedZones.contains(zone)));
        }
        if (!next.zones().containsAll(storedZones)) {
            tables.zones()
                    .deleteAllExcept(
                            next.id().value(),
                            next.zones().stream().map(ZoneId::value).toList());
        }
        return next;
    }

    @Override
    public void delete(RegionId region) {
        requireRecorded();
        checkDeadline();
        tables.regions().deleteById(region.value());
    }

    @Override
    public Cluster put(Cluster cluster) {
        Optional<ClusterRow> stored = tables.clusters().findById(cluster.id().value());
        requireVersion("cluster " + cluster.id(), stored.map(old -> new Revision(old.version)), cluster.version());
        ClusterRow row = new ClusterRow(cluster.withVersion(latest), stored, cipher);
        save(tables.clusters(), row);
        return row.toCluster(cipher);
    }

    @Override
    public void delete(ClusterId cluster) {
        requireRecorded();
        checkDeadline();
        tables.clusters().deleteById(cluster.value());
    }

    @Override
    public Node put(Node node) {
        Optional<NodeRow> stored = tables.nodes().findById(node.id().value());
        requireVersion("node " + node.id(), stored.map(old -> new Revision(old.version)), node.version());
        NodeRow row = new NodeRow(node.withVersion(latest), stored);
        save(tables.nodes(), row);
        return row.toNode();
    }

    @Override
    public List<Node> putNodes(Collection<Node> nodes) {
        Map<String, NodeRow> stored = new HashMap<>();
        tables.nodes()
                .findByIds(toIdArray(nodes.stream().map(Node::id).toList()))
                .forEach(row -> stored.put(row.id, row));
        List<NodeRow> next = new ArrayList<>();
        for (Node node : nodes) {
            Optional<NodeRow> old = Optional.ofNullable(stored.get(node.id().value()));
            requireVersion("node " + node.id(), old.map(row -> new Revision(row.version)), node.version());
            next.add(new NodeRow(node.withVersion(latest), old));
        }
        checkDeadline();
        tables.nodes()
                .upsertAll(ColumnCodec.write(next.stream().map(NodeRow::columns).toList()));
        return next.stream().map(NodeRow::toNode).toList();
    }

    /** Returns one value of each row as an array, which is a single bind parameter. */
    static <R> @Nullable String[] column(Collection<R> rows, Function<R, @Nullable String> value) {
        return rows.stream().map(value).toArray(String[]::new);
    }

    @Override
    public void delete(NodeId node) {
        deleteNodes(List.of(node));
    }

    @Override
    public void deleteNodes(Collection<NodeId> nodes) {
        requireRecorded();
        checkDeadline();
        if (!nodes.isEmpty()) {
            tables.nodes().deleteByIds(toIdArray(nodes));
        }
    }

    @Override
    public List<NodeHealth> putHealth(Collection<NodeHealth> verdicts) {
        if (verdicts.isEmpty()) {
            return List.of();
        }
        Map<NodeId, Revision> stored = new HashMap<>();
        health(verdicts.stream().map(NodeHealth::node).toList()).forEach(old -> stored.put(old.node(), old.version()));
        List<NodeHealthRow> rows = new ArrayList<>();
        for (NodeHealth health : verdicts) {
            requireVersion(
                    "health of " + health.node(), Optional.ofNullable(stored.get(health.node())), health.version());
            rows.add(new NodeHealthRow(health.withVersion(latest)));
        }
        checkDeadline();
        tables.health()
                .upsertAll(
                        latest.value(),
                        column(rows, row -> row.node),
                        column(rows, row -> row.status.name()),
                        column(rows, row -> row.decided == null ? null : row.decided.name()),
                        column(rows, row -> Long.toString(row.incarnation)),
                        column(rows, row -> row.since.toString()),
                        column(rows, row -> row.reason),
                        column(rows, row -> Boolean.toString(row.degraded)));
        return rows.stream().map(NodeHealthRow::toHealth).toList();
    }

    @Override
    public ClusterPrimary put(ClusterPrimary primary) {
        Optional<ClusterPrimaryRow> stored =
                tables.primaries().findById(primary.cluster().value());
        requireVersion(
                "primary of " + primary.cluster(), stored.map(old -> new Revision(old.version)), primary.version());
        ClusterPrimaryRow row = new ClusterPrimaryRow(primary.withVersion(latest), stored);
        save(tables.primaries(), row);
        return row.toPrimary();
    }

    @Override
    public <T> List<T> putResources(ResourceType<T> type, Collection<T> resources) {
        if (resources.isEmpty()) {
            return List.of();
        }
        ResourceTable table = ResourceTable.of(type.kind());
        List<String> keys =
                resources.stream().map(resource -> type.idOf(resource).key()).toList();
        Map<String, ResourceTable.Document> stored = new HashMap<>();
        table.find(jdbc, type.kind(), keys).forEach(document -> stored.put(document.key(), document));
        List<T> next = new ArrayList<>();
        List<StoredResource> rows = new ArrayList<>();
        for (T given : resources) {
            ResourceType.Id id = type.idOf(given);
            Optional<ResourceTable.Document> old = Optional.ofNullable(stored.get(id.key()));
            requireVersion(
                    id.toString(),
                    old.map(ResourceTable.Document::version),
                    type.version().apply(given));
            T resource = type.withVersion().apply(given, latest);
            String json = ColumnCodec.rewrite(old.map(row -> cipher.decrypt(row.json())), resource, type.javaType());
            next.add(resource);
            rows.add(new StoredResource(
                    id,
                    type.cluster().apply(resource),
                    type.region().apply(resource),
                    type.parent().apply(resource),
                    ColumnCodec.raw(json),
                    latest));
        }
        checkDeadline();
        table.write(jdbc, rows, cipher, true);
        return List.copyOf(next);
    }

    @Override
    public void deleteResources(Collection<ResourceType.Id> ids) {
        requireRecorded();
        checkDeadline();
        if (!ids.isEmpty()) {
            ResourceTable.delete(jdbc, ids);
        }
    }

    @Override
    public void beginImport(Revision skipTo) {
        requireRecorded();
        maxDuration = MAX_IMPORT_DURATION;
        if (skipTo.isAfter(latest)) {
            latest = skipTo;
        }
    }

    @Override
    public void insertResources(Collection<StoredResource> resources) {
        requireRecorded();
        checkDeadline();
        ResourceTable.RESOURCE.write(jdbc, resources, cipher, false);
    }

    @Override
    public Operation put(Operation operation) {
        Optional<OperationRow> stored =
                tables.operations().findById(operation.id().value());
        requireVersion(
                "operation " + operation.id(), stored.map(old -> new Revision(old.version)), operation.version());
        // Changes are serialized, so no other operation can take a lock after this check.
        if (!stored.map(old -> old.toOperation(cipher).locks()).equals(Optional.of(operation.locks()))
                && activeOperations().stream()
                        .anyMatch(other -> !other.id().equals(operation.id()) && operation.holdsAny(other.locks()))) {
            throw new IllegalStateException("another operation holds one of the locks " + operation.locks());
        }
        OperationRow row = new OperationRow(operation.withVersion(latest), stored, cipher);
        save(tables.operations(), row);
        return row.toOperation(cipher);
    }

    @Override
    public void advanceSchedule(String schedule) {
        jdbc.sql("""
            INSERT INTO operation_schedule (name, scheduled_until) VALUES (:name, :now)
            ON CONFLICT (name) DO UPDATE SET scheduled_until = excluded.scheduled_until""")
                .param("name", schedule)
                .param("now", now().atOffset(ZoneOffset.UTC))
                .update();
    }

    @Override
    public void putOpinions(Collection<NodeOpinion> opinions) {
        if (opinions.isEmpty()) {
            return;
        }
        List<OpinionRow> rows = opinions.stream().map(OpinionRow::new).toList();
        checkDeadline();
        tables.opinions()
                .upsertAll(
                        column(rows, row -> row.key.node()),
                        column(rows, row -> row.key.observer()),
                        column(rows, row -> row.opinion.name()),
                        column(rows, row -> row.since.toString()),
                        column(rows, row -> row.evidence),
                        column(rows, row -> row.falls),
                        column(rows, row -> Long.toString(row.failedForMillis)));
    }

    @Override
    public void withdrawOpinions(ObserverId observer, Collection<NodeId> nodes) {
        if (!nodes.isEmpty()) {
            tables.opinions().deleteByObserver(observer.value(), toIdArray(nodes));
        }
    }

    @Override
    public void markIsolated(ObserverId observer, boolean isolated) {
        jdbc.sql(
                        isolated
                                ? "INSERT INTO observer_isolation (observer_id) VALUES (:id) ON CONFLICT DO NOTHING"
                                : "DELETE FROM observer_isolation WHERE observer_id = :id")
                .param("id", observer.value())
                .update();
    }

    @Override
    public void deleteObserver(ObserverId observer) {
        checkDeadline();
        tables.opinions().deleteWithObserver(observer.value());
    }

    @Override
    public void putIdempotencyRecord(IdempotencyRecord response) {
        jdbc.sql("""
                    INSERT INTO idempotency_key (service, key, request_digest, status, headers, body, at)
                    VALUES (:service, :key, :requestDigest, :status, :headers, :body, :at)
                    ON CONFLICT (service, key) DO UPDATE SET request_digest = excluded.request_digest,
                        status = excluded.status, headers = excluded.headers, body = excluded.body,
                        at = excluded.at\
                    """)
                .param("service", response.service())
                .param("key", response.key())
                .param("requestDigest", cipher.encrypt(response.requestDigest()))
                .param("status", response.status())
                .param("headers", response.headers())
                .param("body", cipher.encrypt(response.body()))
                .param("at", ColumnCodec.truncateToMicros(response.at()).atOffset(ZoneOffset.UTC))
                .update();
    }

    @Override
    public void advanceCursor(String consumer, Revision to) {
        jdbc.sql("""
            INSERT INTO journal_cursor (consumer, revision) VALUES (:consumer, :to)
            ON CONFLICT (consumer)
            DO UPDATE SET revision = greatest(journal_cursor.revision, excluded.revision)\
            """).param("consumer", consumer).param("to", to.value()).update();
    }

    @Override
    public void requireLease(Lease lease) {
        // The row lock prevents the lease from being granted to another holder before this change commits.
        boolean isLatestGrant = jdbc.sql("""
                    SELECT true FROM lease
                    WHERE name = :name AND holder = :holder AND fencing_token = :token FOR KEY SHARE\
                    """)
                .param("name", lease.name())
                .param("holder", lease.holder())
                .param("token", lease.fencingToken())
                .query(Boolean.class)
                .optional()
                .isPresent();
        if (!isLatestGrant) {
            throw new LeaseLostException("lease " + lease.name() + " (holder " + lease.holder() + ", token "
                    + lease.fencingToken() + ") is no longer the latest grant");
        }
    }

    private void requireVersion(String resource, Optional<Revision> stored, Revision given) {
        requireRecorded();
        Revision version = stored.orElse(Revision.NONE);
        if (!version.equals(given)) {
            throw new StaleVersionException(resource + " is at version " + version + " (expected " + given + ")");
        }
    }

    /** Aborts a change that runs too long, because all other changes wait for it and would time out. */
    private void checkDeadline() {
        if (nanoClock.getAsLong() - lockedAt > maxDuration.toNanos()) {
            throw new TransactionAbortedException(
                    "the change took longer than " + maxDuration.toSeconds() + " s and was aborted");
        }
    }

    private void requireRecorded() {
        if (!latest.isAfter(before)) {
            throw new IllegalStateException("record a journal event before modifying the state");
        }
    }

    /** Writes immediately, so that a constraint violation fails here and every later statement sees the row. */
    private <R> void save(RowRepository<R, ?> table, R row) {
        checkDeadline();
        table.saveAndFlush(row);
    }
}
