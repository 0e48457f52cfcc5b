package dev.holdfast.failover.report;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.ReplicationSlot;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** Exports the replication slots of the clusters that this replica owns. Calls for one cluster must not overlap. */
final class SlotMetrics {

    private final MeterRegistry registry;
    private final Map<ClusterId, Map<Key, Exported>> clusters = new ConcurrentHashMap<>();

    private record Key(ClusterId cluster, NodeId node, String slot, ReplicationSlot.Kind kind) {}

    private record Exported(AtomicReference<ReplicationSlot> latest, List<Gauge> gauges) {}

    SlotMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /** Replaces the cluster's series. A node whose slots are unknown has none. */
    void update(FailoverSignals observation) {
        ClusterId cluster = observation.snapshot().cluster().id();
        Map<Key, ReplicationSlot> current = new HashMap<>();
        observation
                .replicationSlots()
                .forEach((node, slots) -> slots.forEach(
                        slot -> current.put(new Key(cluster, node.id(), slot.name(), slot.kind()), slot)));
        replace(clusters.computeIfAbsent(cluster, _ -> new HashMap<>()), current);
    }

    void remove(ClusterId cluster) {
        Map<Key, Exported> exported = clusters.remove(cluster);
        if (exported != null) {
            replace(exported, Map.of());
        }
    }

    private void replace(Map<Key, Exported> exported, Map<Key, ReplicationSlot> current) {
        exported.forEach((key, slot) -> {
            if (!current.containsKey(key)) {
                slot.gauges().forEach(registry::remove);
            }
        });
        exported.keySet().retainAll(current.keySet());
        current.forEach((key, slot) ->
                exported.computeIfAbsent(key, _ -> register(key, slot)).latest().set(slot));
    }

    private Exported register(Key key, ReplicationSlot first) {
        Tags tags = Tags.of(
                "cluster",
                key.cluster().value(),
                "node",
                key.node().value(),
                "slot",
                key.slot(),
                "kind",
                key.kind().name().toLowerCase(Locale.ROOT));
        AtomicReference<ReplicationSlot> latest = new AtomicReference<>(first);
        Gauge retained = Gauge.builder(
                        "holdfast.replication.slot.retained", () -> latest.get().retainedBytes())
                .description("Bytes of WAL that a replication slot retains. Kinds: standby, physical, logical")
                .baseUnit("bytes")
                .tags(tags)
                .register(registry);
        Gauge active = Gauge.builder(
                        "holdfast.replication.slot.active", () -> latest.get().active() ? 1 : 0)
                .description("1 if a client uses the replication slot, otherwise 0")
                .tags(tags)
                .register(registry);
        Gauge xminAge = Gauge.builder(
                        "holdfast.replication.slot.xmin.age",
                        () -> latest.get().xminAge().orElse(0L))
                .description(
                        "Age in transactions of the oldest row version that a replication slot protects from vacuum")
                .tags(tags)
                .register(registry);
        return new Exported(latest, List.of(retained, active, xminAge));
    }
}
