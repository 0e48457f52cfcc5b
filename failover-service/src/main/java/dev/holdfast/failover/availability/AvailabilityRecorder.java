package dev.holdfast.failover.availability;

import dev.holdfast.failover.availability.decision.ClusterTimeline;
import dev.holdfast.failover.availability.decision.Writability;
import dev.holdfast.failover.availability.decision.WriteTimeline;
import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.AvailabilityHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps the timelines of the clusters that this replica observes, and stores their changes. Observers never wait for the
 * store: changes stay in memory while it is unavailable. Thread-safe.
 */
public final class AvailabilityRecorder implements Reconciler<String> {

    static final Duration INTERVAL = Duration.ofSeconds(15);

    /** About an hour of measurements for 200 clusters. The oldest are dropped, and their time is then unobserved. */
    private static final int MAX_PENDING = 50_000;

    private static final int BATCH_SIZE = 500;
    private static final int FLUSHES_BETWEEN_ORPHAN_CHECKS = 8;

    private final AvailabilityHistory history;

    // Guarded by this.
    private final Map<ClusterId, ClusterTimeline> timelines = new HashMap<>();
    private final List<ClusterTimeline> released = new ArrayList<>();
    private final Set<ClusterTimeline> resumed = new HashSet<>();

    // Used only by reconcile.
    private final List<Rollup> measurements = new ArrayList<>();
    private final Map<String, Incident> incidents = new LinkedHashMap<>();
    private long flushes;

    private volatile Runnable waker = () -> {};

    public AvailabilityRecorder(AvailabilityHistory history) {
        this.history = history;
    }

    /** Adds a sample of a PostgreSQL cluster. */
    public void sample(ClusterId cluster, Instant now, Writability sample) {
        update(cluster, WriteTimeline.class, WriteTimeline::new, timeline -> timeline.add(now, sample));
    }

    /** Records that a PostgreSQL cluster is not meant to accept writes, because it is hibernated, fenced or in
     * a maintenance window. */
    public void suspend(ClusterId cluster) {
        update(cluster, WriteTimeline.class, WriteTimeline::new, ClusterTimeline::suspend);
    }

    /** @param change returns whether the result should be stored at once */
    <T extends ClusterTimeline> void update(
            ClusterId cluster, Class<T> type, Function<ClusterId, T> create, Predicate<T> change) {
        boolean urgent;
        synchronized (this) {
            if (!type.isInstance(timelines.get(cluster))) {
                stopObserving(cluster);
                timelines.put(cluster, create.apply(cluster));
            }
            urgent = change.test(type.cast(timelines.get(cluster)));
        }
        if (urgent) {
            waker.run();
        }
    }

    /** Ends the timeline of a cluster. What it holds is still stored. */
    public synchronized void stopObserving(ClusterId cluster) {
        Optional.ofNullable(timelines.remove(cluster)).ifPresent(timeline -> {
            released.add(timeline);
            waker.run();
        });
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions("availability-history", 1, Duration.ofSeconds(45), Duration.ofSeconds(10));
    }

    @Override
    public Set<String> keys() {
        return Set.of("history");
    }

    @Override
    public Optional<String> leaseName(String key) {
        return Optional.empty();
    }

    @Override
    public Duration reconcile(String key, ReconcileContext context) {
        waker = context.waker();
        flush();
        return INTERVAL;
    }

    /**
     * Stores all changes. Calls must not overlap.
     *
     * @throws StoreUnavailableException if the store is unavailable; the changes are kept
     */
    void flush() {
        List<ClusterTimeline> ended;
        List<ClusterTimeline> current;
        synchronized (this) {
            ended = List.copyOf(released);
            current = List.copyOf(timelines.values());
        }
        // An ended timeline may have left an outage ongoing, which the next one of its cluster must find.
        for (ClusterTimeline timeline : ended) {
            store(List.of(timeline), false);
            synchronized (this) {
                released.remove(timeline);
                resumed.remove(timeline);
            }
        }
        store(current, ++flushes % FLUSHES_BETWEEN_ORPHAN_CHECKS == 0);
    }

    private void store(List<ClusterTimeline> sources, boolean endOrphans) {
        beginTimelines(sources);
        List<ClusterTimeline> unresumed;
        synchronized (this) {
            unresumed = sources.stream()
                    .filter(timeline -> timeline.hasEvidence() && !resumed.contains(timeline))
                    .toList();
        }
        if (!unresumed.isEmpty() || (endOrphans && !sources.isEmpty())) {
            writePending();
            List<Incident> ongoing = history.ongoingIncidents();
            synchronized (this) {
                for (ClusterTimeline timeline : sources) {
                    ongoing.stream()
                            .filter(incident -> incident.cluster().equals(timeline.cluster()))
                            .forEach(incident -> {
                                if (unresumed.contains(timeline)) {
                                    timeline.resume(incident);
                                } else if (resumed.contains(timeline)) {
                                    timeline.endIfOrphaned(incident);
                                }
                            });
                }
                resumed.addAll(unresumed);
            }
        }
        synchronized (this) {
            sources.stream()
                    .filter(resumed::contains)
                    .map(ClusterTimeline::drain)
                    .forEach(changes -> {
                        measurements.addAll(changes.measurements());
                        changes.incidents().forEach(incident -> incidents.put(incident.id(), incident));
                    });
        }
        measurements.subList(0, Math.max(0, measurements.size() - MAX_PENDING)).clear();
        writePending();
    }

    private void beginTimelines(List<ClusterTimeline> sources) {
        List<WriteTimeline> waiting;
        synchronized (this) {
            waiting = sources.stream()
                    .flatMap(timeline -> timeline instanceof WriteTimeline writes && writes.awaitsBegin()
                            ? Stream.of(writes)
                            : Stream.empty())
                    .toList();
        }
        for (WriteTimeline timeline : waiting) {
            writePending();
            Optional<Instant> observedUntil =
                    history.rollups(List.of(timeline.cluster()), Rollup.Resolution.DAY, Instant.EPOCH).stream()
                            .map(Rollup::until)
                            .max(Comparator.naturalOrder());
            synchronized (this) {
                timeline.begin(observedUntil);
            }
        }
    }

    private void writePending() {
        while (!measurements.isEmpty() || !incidents.isEmpty()) {
            List<Rollup> batch = measurements.subList(0, Math.min(BATCH_SIZE, measurements.size()));
            history.add(List.copyOf(batch), List.copyOf(incidents.values()));
            batch.clear();
            incidents.clear();
        }
    }
}
