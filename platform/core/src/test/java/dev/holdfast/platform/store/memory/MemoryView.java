package dev.holdfast.platform.store.memory;

import static java.util.Objects.requireNonNull;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.store.CoreResources;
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
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A view of the in-memory tables, valid until {@link #close}. */
class MemoryView implements StateView, AutoCloseable {

    static final JsonMapper JSON = HoldfastJson.writingSecrets(HoldfastJson.jsonMapper(), Secret::storedForm);

    private final Tables tables;
    private final Instant now;
    private final Duration observerTtl;
    private boolean open = true;

    MemoryView(Tables tables, Instant now, Duration observerTtl) {
        this.tables = tables;
        this.now = now;
        this.observerTtl = observerTtl;
    }

    final Tables tables() {
        if (!open) {
            throw new IllegalStateException("a store view is valid only during the call that provided it");
        }
        return tables;
    }

    @Override
    public void close() {
        open = false;
    }

    @Override
    public Instant now() {
        return now;
    }

    @Override
    public Revision revision() {
        return tables().revision;
    }

    @Override
    public List<Region> regions() {
        return List.copyOf(tables().regions.values());
    }

    @Override
    public Optional<Region> region(RegionId id) {
        return Optional.ofNullable(tables().regions.get(id));
    }

    @Override
    public List<Cluster> clusters() {
        return List.copyOf(tables().clusters.values());
    }

    @Override
    public Set<ClusterId> clusterIds() {
        return Set.copyOf(tables().clusters.keySet());
    }

    @Override
    public Optional<Cluster> cluster(ClusterId id) {
        return Optional.ofNullable(tables().clusters.get(id));
    }

    @Override
    public List<Node> nodes() {
        return List.copyOf(tables().nodes.values());
    }

    @Override
    public List<Node> nodesOf(ClusterId cluster) {
        return tables().nodes.values().stream()
                .filter(node -> node.cluster().equals(cluster))
                .toList();
    }

    @Override
    public Optional<Node> node(NodeId id) {
        return Optional.ofNullable(tables().nodes.get(id));
    }

    @Override
    public List<Node> nodes(Collection<NodeId> ids) {
        Set<NodeId> requested = Set.copyOf(ids);
        return tables().nodes.values().stream()
                .filter(node -> requested.contains(node.id()))
                .toList();
    }

    @Override
    public List<NodeHealth> health() {
        return List.copyOf(tables().health.values());
    }

    @Override
    public List<NodeHealth> healthOf(ClusterId cluster) {
        return nodesOf(cluster).stream()
                .flatMap(node -> health(node.id()).stream())
                .toList();
    }

    @Override
    public Optional<NodeHealth> health(NodeId node) {
        return Optional.ofNullable(tables().health.get(node));
    }

    @Override
    public List<NodeHealth> health(Collection<NodeId> nodes) {
        Set<NodeId> requested = Set.copyOf(nodes);
        return health().stream()
                .filter(health -> requested.contains(health.node()))
                .toList();
    }

    @Override
    public List<ClusterPrimary> primaries() {
        return List.copyOf(tables().primaries.values());
    }

    @Override
    public Optional<ClusterPrimary> primary(ClusterId cluster) {
        return Optional.ofNullable(tables().primaries.get(cluster));
    }

    @Override
    public <T> Optional<T> resource(ResourceType<T> type, Object... key) {
        return Optional.ofNullable(tables().resources.get(type.id(key))).map(stored -> toResource(type, stored));
    }

    @Override
    public <T> List<T> resources(ResourceType<T> type, ResourceQuery query) {
        Comparator<String> order = query.descending() ? Comparator.reverseOrder() : Comparator.naturalOrder();
        return tables().resources.keySet().stream()
                .filter(id -> id.kind().equals(type.kind()))
                .filter(id -> id.key().compareTo(query.from()) >= 0 && id.key().compareTo(query.to()) < 0)
                .sorted(Comparator.comparing(ResourceType.Id::key, order))
                .limit(query.limit())
                .map(id -> toResource(type, requireNonNull(tables().resources.get(id))))
                .toList();
    }

    private static <T> T toResource(ResourceType<T> type, Tables.Resource stored) {
        return stored.value() instanceof JsonNode document
                ? JSON.treeToValue(document, type.javaType())
                : type.javaType().cast(stored.value());
    }

    @Override
    public List<StoredResource> storedResources() {
        List<String> core = Stream.of(
                        CoreResources.SPARES,
                        CoreResources.CACHE_PURGE,
                        CoreResources.PAUSE,
                        CoreResources.ROUTING_CONTROL)
                .map(ResourceType::kind)
                .toList();
        return tables().resources.entrySet().stream()
                .filter(entry -> !core.contains(entry.getKey().kind()))
                .sorted(Map.Entry.comparingByKey(
                        Comparator.comparing(ResourceType.Id::kind).thenComparing(ResourceType.Id::key)))
                .map(entry -> new StoredResource(
                        entry.getKey(),
                        entry.getValue().cluster(),
                        entry.getValue().region(),
                        entry.getValue().parent(),
                        JSON.readTree(JSON.writeValueAsString(entry.getValue().value())),
                        entry.getValue().version()))
                .toList();
    }

    @Override
    public List<Observer> observers() {
        return observers(tables(), now, observerTtl);
    }

    static List<Observer> observers(Tables tables, Instant now, Duration observerTtl) {
        return tables.observers.values().stream()
                .map(observer -> new Observer(
                        observer.id(),
                        observer.location(),
                        observer.declaredObservers(),
                        observer.isolated(),
                        observer.heartbeatAt(),
                        observer.heartbeatAt().isAfter(now.minus(observerTtl))
                                && observer.heartbeatAt().isBefore(now.plus(observerTtl))))
                .toList();
    }

    @Override
    public List<NodeOpinion> opinionsOn(Collection<NodeId> nodes) {
        return opinions().stream()
                .filter(opinion -> nodes.contains(opinion.node()))
                .toList();
    }

    @Override
    public List<NodeOpinion> opinions() {
        return List.copyOf(tables().opinions.values());
    }

    @Override
    public List<NodeOpinion> opinionsOnSuspectNodes() {
        Set<NodeId> suspects = opinions().stream()
                .filter(opinion -> opinion.opinion() == Opinion.DOWN)
                .map(NodeOpinion::node)
                .collect(Collectors.toSet());
        return opinions().stream()
                .filter(opinion -> suspects.contains(opinion.node()))
                .toList();
    }

    @Override
    public Optional<List<JournalEvent>> eventsAfter(Revision known, int limit) {
        if (known.equals(revision())) {
            return Optional.of(List.of());
        }
        List<JournalEvent> events = tables().journal.tailMap(known, false).values().stream()
                .limit(limit)
                .toList();
        boolean complete = !events.isEmpty()
                && (events.getFirst().revision().equals(known.next())
                        || tables().journal.containsKey(known));
        return complete ? Optional.of(events) : Optional.empty();
    }

    @Override
    public List<JournalEvent> journal(JournalFilter filter, Optional<Revision> before, int limit) {
        return tables().journal.descendingMap().values().stream()
                .filter(event -> before.isEmpty() || before.get().isAfter(event.revision()))
                .filter(filter::matches)
                .limit(limit)
                .toList();
    }

    @Override
    public Optional<Operation> operation(OperationId id) {
        return Optional.ofNullable(tables().operations.get(id));
    }

    @Override
    public Optional<Instant> scheduledUntil(String schedule) {
        return Optional.ofNullable(tables().schedules.get(schedule));
    }

    @Override
    public List<Operation> activeOperations() {
        return active().sorted(Comparator.comparing(Operation::startedAt)
                        .thenComparing(operation -> operation.id().toString()))
                .toList();
    }

    final Stream<Operation> active() {
        return tables().operations.values().stream()
                .filter(operation -> !operation.state().isFinal());
    }

    @Override
    public List<Operation> operationsOfType(
            String type, Optional<ClusterId> cluster, Optional<Revision> before, int limit) {
        return operations(cluster, Optional.empty(), before, Integer.MAX_VALUE).stream()
                .filter(operation -> operation.type().equals(type))
                .limit(limit)
                .toList();
    }

    @Override
    public List<Operation> operations(
            Optional<ClusterId> cluster, Optional<OperationState> state, Optional<Revision> before, int limit) {
        return tables().operations.values().stream()
                .filter(operation ->
                        cluster.isEmpty() || cluster.equals(operation.subject().cluster()))
                .filter(operation -> state.isEmpty() || state.get() == operation.state())
                .filter(operation -> before.isEmpty() || before.get().isAfter(operation.version()))
                .sorted(Comparator.comparing(Operation::version).reversed())
                .limit(limit)
                .toList();
    }

    @Override
    public Optional<IdempotencyRecord> idempotencyRecord(String service, String key) {
        return Optional.ofNullable(tables().idempotencyRecords.get(new Tables.IdempotencyKey(service, key)));
    }

    @Override
    public Revision cursor(String consumer) {
        return tables().cursors.getOrDefault(consumer, Revision.NONE);
    }
}
