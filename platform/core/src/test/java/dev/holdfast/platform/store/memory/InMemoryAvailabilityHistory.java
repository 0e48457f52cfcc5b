package dev.holdfast.platform.store.memory;

import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.store.AvailabilityHistory;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps the history in memory. It accepts any cluster, and prunes nothing. */
public final class InMemoryAvailabilityHistory implements AvailabilityHistory {

    private record Key(ClusterId cluster, Rollup.Resolution resolution, Instant start) {}

    private final Map<Key, Rollup> rollups = new HashMap<>();
    private final Map<String, Incident> incidents = new HashMap<>();

    @Override
    public synchronized void add(List<Rollup> measurements, List<Incident> changed) {
        for (Rollup added : measurements) {
            for (Rollup.Resolution resolution : Rollup.Resolution.values()) {
                Instant start = resolution.startOf(added.start());
                rollups.merge(
                        new Key(added.cluster(), resolution, start),
                        added,
                        (stored, later) -> !stored.until().isAfter(later.start()) ? stored.plus(later) : stored);
            }
        }
        changed.stream()
                .filter(incident -> incidents.containsKey(incident.id())
                        || incidents.values().stream()
                                .noneMatch(other -> other.cluster().equals(incident.cluster())
                                        && !incident.until().isBefore(other.startedAt())
                                        && !incident.until().isAfter(other.until())))
                .forEach(incident -> incidents.merge(
                        incident.id(),
                        incident,
                        (stored, later) -> stored.until().isAfter(later.until()) ? stored : later));
    }

    @Override
    public synchronized List<Rollup> rollups(
            Collection<ClusterId> clusters, Rollup.Resolution resolution, Instant from) {
        return rollups.entrySet().stream()
                .filter(entry -> entry.getKey().resolution() == resolution)
                .map(Map.Entry::getValue)
                .filter(rollup -> clusters.contains(rollup.cluster())
                        && !resolution.startOf(rollup.start()).isBefore(from))
                .sorted(Comparator.comparing(Rollup::start))
                .toList();
    }

    @Override
    public synchronized List<Incident> incidents(Collection<ClusterId> clusters, Optional<Incident> after, int limit) {
        Comparator<Incident> order = Comparator.comparing(Incident::startedAt)
                .thenComparing(Incident::id)
                .reversed();
        return incidents.values().stream()
                .filter(incident -> clusters.contains(incident.cluster()))
                .filter(incident -> after.isEmpty() || order.compare(incident, after.get()) > 0)
                .sorted(order)
                .limit(limit)
                .toList();
    }

    @Override
    public synchronized Optional<Incident> incident(String id) {
        return Optional.ofNullable(incidents.get(id));
    }

    @Override
    public synchronized List<Incident> ongoingIncidents() {
        return incidents.values().stream().filter(Incident::ongoing).toList();
    }

    @Override
    public void prune() {}
}
