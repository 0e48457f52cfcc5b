package dev.holdfast.platform.store.memory;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.store.IdempotencyRecord;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.LeaseLostException;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StaleVersionException;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StoredResource;
import dev.holdfast.platform.store.operation.Operation;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.MDC;
import tools.jackson.core.type.TypeReference;

/** A transaction on a private copy of the in-memory tables. Enforces the same constraints as the real store. */
final class MemoryChange extends MemoryView implements StateChange {

    private final Revision before;
    private final List<Runnable> afterCommit;

    /** @param afterCommit receives the actions that the caller must run after the commit */
    MemoryChange(Tables tables, Instant now, Duration observerTtl, List<Runnable> afterCommit) {
        super(tables, now, observerTtl);
        this.before = tables.revision;
        this.afterCommit = afterCommit;
    }

    @Override
    public void afterCommit(Runnable action) {
        afterCommit.add(action);
    }

    private void append(JournalEntry entry) {
        Revision next = tables().revision.next();
        tables().revision = next;
        Optional<String> traceId = Optional.ofNullable(MDC.get("traceId"));
        JournalEntry stored = entry.with(asStored(entry.evidence()));
        tables().journal.put(next, new JournalEvent(next, now(), traceId, stored));
    }

    @Override
    public void recordAll(List<JournalEntry> entries) {
        entries.forEach(this::append);
    }

    @Override
    public Region put(Region region) {
        requireVersion("region " + region.id(), region(region.id()).map(Region::version), region.version());
        boolean zoneInUse = tables().nodes.values().stream()
                .anyMatch(node ->
                        node.region().equals(region.id()) && !region.zones().contains(node.zone()));
        require(!zoneInUse, "cannot remove a zone that has nodes from region " + region.id());
        Region stored = region.withVersion(revision());
        tables().regions.put(stored.id(), stored);
        return stored;
    }

    @Override
    public void delete(RegionId region) {
        requireRecorded();
        boolean inUse =
                tables().nodes.values().stream().anyMatch(node -> node.region().equals(region));
        require(!inUse, "region " + region + " still has nodes");

        deleteMatching(resource -> resource.region().equals(Optional.of(region)));
        tables().regions.remove(region);
    }

    @Override
    public Cluster put(Cluster cluster) {
        requireVersion("cluster " + cluster.id(), cluster(cluster.id()).map(Cluster::version), cluster.version());
        Cluster stored = cluster.withVersion(revision());
        tables().clusters.put(stored.id(), stored);
        return stored;
    }

    @Override
    public void delete(ClusterId cluster) {
        requireRecorded();
        nodesOf(cluster).forEach(node -> delete(node.id()));
        tables().primaries.remove(cluster);
        deleteMatching(resource -> resource.cluster().equals(Optional.of(cluster)));
        tables().clusters.remove(cluster);
    }

    @Override
    public Node put(Node node) {
        requireVersion("node " + node.id(), node(node.id()).map(Node::version), node.version());
        require(cluster(node.cluster()).isPresent(), "cluster " + node.cluster() + " does not exist");
        require(
                region(node.region())
                        .filter(region -> region.zones().contains(node.zone()))
                        .isPresent(),
                "zone " + node.zone() + " does not exist in region " + node.region());
        Node stored = node.withVersion(revision());
        tables().nodes.put(stored.id(), stored);
        return stored;
    }

    @Override
    public void delete(NodeId node) {
        requireRecorded();
        tables().nodes.remove(node);
        tables().health.remove(node);
        tables().heartbeats.remove(node);
        tables().opinions.values().removeIf(opinion -> opinion.node().equals(node));
    }

    @Override
    public List<Node> putNodes(Collection<Node> nodes) {
        return nodes.stream().map(this::put).toList();
    }

    @Override
    public void deleteNodes(Collection<NodeId> nodes) {
        requireRecorded();
        nodes.forEach(this::delete);
    }

    @Override
    public List<NodeHealth> putHealth(Collection<NodeHealth> verdicts) {
        return verdicts.stream().map(this::store).toList();
    }

    private NodeHealth store(NodeHealth health) {
        requireVersion("health of " + health.node(), health(health.node()).map(NodeHealth::version), health.version());
        require(node(health.node()).isPresent(), "node " + health.node() + " does not exist");
        require(
                health.status() == HealthStatus.UNKNOWN || health.decided().equals(Optional.of(health.status())),
                "a status other than UNKNOWN must equal the last quorum decision");
        NodeHealth stored = new NodeHealth(
                health.node(),
                health.status(),
                health.decided(),
                health.incarnation(),
                asStored(health.since()),
                health.reason(),
                revision(),
                health.degraded());
        tables().health.put(stored.node(), stored);
        return stored;
    }

    @Override
    public ClusterPrimary put(ClusterPrimary primary) {
        requireVersion(
                "primary of " + primary.cluster(),
                primary(primary.cluster()).map(ClusterPrimary::version),
                primary.version());
        require(cluster(primary.cluster()).isPresent(), "cluster " + primary.cluster() + " does not exist");
        ClusterPrimary stored = primary.withVersion(revision());
        tables().primaries.put(stored.cluster(), stored);
        return stored;
    }

    private <T> T putResource(ResourceType<T> type, T resource) {
        ResourceType.Id id = type.idOf(resource);
        Optional<T> before = resource(type, type.key().apply(resource).toArray());
        requireVersion(id.toString(), before.map(type.version()), type.version().apply(resource));
        T next = type.withVersion().apply(resource, revision());
        Tables.Resource stored = new Tables.Resource(
                JSON.readValue(JSON.writeValueAsString(next), type.javaType()),
                type.cluster().apply(next),
                type.region().apply(next),
                type.parent().apply(next),
                revision());
        requireOwners(id, stored);
        tables().resources.put(id, stored);
        return next;
    }

    @Override
    public <T> List<T> putResources(ResourceType<T> type, Collection<T> resources) {
        return resources.stream().map(resource -> putResource(type, resource)).toList();
    }

    @Override
    public void deleteResources(Collection<ResourceType.Id> ids) {
        requireRecorded();
        ids.forEach(this::deleteResource);
    }

    @Override
    public void beginImport(Revision skipTo) {
        requireRecorded();
        if (skipTo.isAfter(revision())) {
            tables().revision = skipTo;
        }
    }

    @Override
    public void insertResources(Collection<StoredResource> resources) {
        requireRecorded();
        for (StoredResource resource : resources) {
            Tables.Resource stored = new Tables.Resource(
                    resource.document(), resource.cluster(), resource.region(), resource.parent(), resource.version());
            require(tables().resources.put(resource.id(), stored) == null, resource.id() + " already exists");
        }
        tables().resources.forEach(this::requireOwners);
    }

    private void requireOwners(ResourceType.Id id, Tables.Resource stored) {
        require(
                stored.cluster().stream().allMatch(tables().clusters::containsKey)
                        && stored.region().stream().allMatch(tables().regions::containsKey)
                        && stored.parent().stream().allMatch(tables().resources::containsKey),
                "an owner of " + id + " does not exist");
    }

    private void deleteResource(ResourceType.Id id) {
        tables().resources.remove(id);
        deleteMatching(child -> child.parent().equals(Optional.of(id)));
    }

    private void deleteMatching(Predicate<Tables.Resource> condition) {
        Map.copyOf(tables().resources).forEach((id, resource) -> {
            if (condition.test(resource)) {
                deleteResource(id);
            }
        });
    }

    @Override
    public void advanceSchedule(String schedule) {
        tables().schedules.put(schedule, asStored(now()));
    }

    @Override
    public Operation put(Operation operation) {
        requireVersion(
                "operation " + operation.id(), operation(operation.id()).map(Operation::version), operation.version());
        boolean clash = active().anyMatch(other ->
                operation.holdsAny(other.locks()) && !other.id().equals(operation.id()));
        require(!clash, "another operation holds one of the locks " + operation.locks());
        boolean shared = tables().operations.values().stream()
                .anyMatch(other ->
                        other.version().equals(revision()) && !other.id().equals(operation.id()));
        require(!shared, "revision " + revision() + " has changed another operation already; record an event for each");
        Operation stored = new Operation(
                operation.id(),
                operation.type(),
                operation.subject(),
                operation.locks(),
                operation.parent(),
                operation.state(),
                asStored(operation.parameters()),
                operation.steps(),
                operation.startedBy(),
                asStored(operation.startedAt()),
                operation.endedAt().map(MemoryChange::asStored),
                operation.outcome(),
                revision());
        tables().operations.put(stored.id(), stored);
        return stored;
    }

    @Override
    public void putOpinions(Collection<NodeOpinion> opinions) {
        opinions.forEach(this::store);
    }

    private void store(NodeOpinion opinion) {
        require(
                tables().observers.containsKey(opinion.observer()),
                "observer " + opinion.observer() + " does not exist");
        require(node(opinion.node()).isPresent(), "node " + opinion.node() + " does not exist");
        NodeOpinion stored = new NodeOpinion(
                opinion.observer(),
                opinion.node(),
                opinion.opinion(),
                asStored(opinion.since()),
                opinion.evidence(),
                opinion.falls(),
                opinion.failedFor());
        tables().opinions.put(new Tables.OpinionKey(stored.node(), stored.observer()), stored);
    }

    @Override
    public void withdrawOpinions(ObserverId observer, Collection<NodeId> nodes) {
        nodes.forEach(node -> tables().opinions.remove(new Tables.OpinionKey(node, observer)));
    }

    @Override
    public void markIsolated(ObserverId observer, boolean isolated) {
        require(!isolated || tables().observers.containsKey(observer), "observer " + observer + " does not exist");
        tables().observers
                .computeIfPresent(
                        observer,
                        (id, known) -> new Observer(
                                id,
                                known.location(),
                                known.declaredObservers(),
                                isolated,
                                known.heartbeatAt(),
                                known.live()));
    }

    @Override
    public void deleteObserver(ObserverId observer) {
        tables().observers.remove(observer);
        tables().opinions.values().removeIf(opinion -> opinion.observer().equals(observer));
    }

    @Override
    public void putIdempotencyRecord(IdempotencyRecord response) {
        IdempotencyRecord stored = new IdempotencyRecord(
                response.service(),
                response.key(),
                response.requestDigest(),
                response.status(),
                response.headers(),
                response.body(),
                asStored(response.at()));
        tables().idempotencyRecords.put(new Tables.IdempotencyKey(stored.service(), stored.key()), stored);
    }

    @Override
    public void advanceCursor(String consumer, Revision to) {
        tables().cursors.merge(consumer, to, (held, requested) -> requested.isAfter(held) ? requested : held);
    }

    @Override
    public void requireLease(Lease lease) {
        Optional<Lease> newest = Optional.ofNullable(tables().leases.get(lease.name()));
        if (newest.filter(held -> held.holder().equals(lease.holder()) && held.fencingToken() == lease.fencingToken())
                .isEmpty()) {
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

    private void requireRecorded() {
        require(revision().isAfter(before), "record a journal event before modifying the state");
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalStateException(message);
        }
    }

    /** PostgreSQL stores timestamps with microsecond precision. */
    private static Instant asStored(Instant given) {
        return given.truncatedTo(ChronoUnit.MICROS);
    }

    private static Map<String, Object> asStored(Map<String, Object> given) {
        return JSON.readValue(JSON.writeValueAsString(given), new TypeReference<Map<String, Object>>() {});
    }
}
