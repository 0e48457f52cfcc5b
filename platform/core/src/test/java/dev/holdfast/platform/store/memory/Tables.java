package dev.holdfast.platform.store.memory;

import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.store.IdempotencyRecord;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** All data of the in-memory store. A committed instance is never modified; a transaction works on a {@link #copy}. */
final class Tables {

    Revision revision = Revision.NONE;
    final NavigableMap<RegionId, Region> regions = new TreeMap<>();
    final NavigableMap<ClusterId, Cluster> clusters = new TreeMap<>();
    final NavigableMap<NodeId, Node> nodes = new TreeMap<>();
    final NavigableMap<NodeId, NodeHealth> health = new TreeMap<>();
    final NavigableMap<ClusterId, ClusterPrimary> primaries = new TreeMap<>();
    final Map<ResourceType.Id, Resource> resources = new HashMap<>();
    final NavigableMap<ObserverId, Observer> observers = new TreeMap<>();
    final Map<NodeId, Instant> heartbeats = new HashMap<>();
    final NavigableMap<OpinionKey, NodeOpinion> opinions = new TreeMap<>();
    final NavigableMap<Revision, JournalEvent> journal = new TreeMap<>();
    final Map<OperationId, Operation> operations = new HashMap<>();
    final Map<String, Instant> schedules = new HashMap<>();
    final Map<IdempotencyKey, IdempotencyRecord> idempotencyRecords = new HashMap<>();
    final Map<String, Revision> cursors = new HashMap<>();
    final Map<String, Lease> leases = new HashMap<>();

    record OpinionKey(NodeId node, ObserverId observer) implements Comparable<OpinionKey> {

        private static final Comparator<OpinionKey> COMPARATOR =
                Comparator.comparing(OpinionKey::node).thenComparing(OpinionKey::observer);

        @Override
        public int compareTo(OpinionKey other) {
            return COMPARATOR.compare(this, other);
        }
    }

    /** The value is an instance of the resource's type, or a {@code JsonNode} if it was imported. */
    record Resource(
            Object value,
            Optional<ClusterId> cluster,
            Optional<RegionId> region,
            Optional<ResourceType.Id> parent,
            Revision version) {}

    record IdempotencyKey(String service, String key) {}

    Tables copy() {
        Tables copy = new Tables();
        copy.revision = revision;
        copy.regions.putAll(regions);
        copy.clusters.putAll(clusters);
        copy.nodes.putAll(nodes);
        copy.health.putAll(health);
        copy.primaries.putAll(primaries);
        copy.resources.putAll(resources);
        copy.observers.putAll(observers);
        copy.heartbeats.putAll(heartbeats);
        copy.opinions.putAll(opinions);
        copy.journal.putAll(journal);
        copy.operations.putAll(operations);
        copy.schedules.putAll(schedules);
        copy.idempotencyRecords.putAll(idempotencyRecords);
        copy.cursors.putAll(cursors);
        copy.leases.putAll(leases);
        return copy;
    }
}
