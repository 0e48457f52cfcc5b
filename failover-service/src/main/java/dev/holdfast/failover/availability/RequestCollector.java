package dev.holdfast.failover.availability;

import static java.util.Objects.requireNonNull;

import dev.holdfast.api.gateway.RequestOutcomesApi;
import dev.holdfast.api.gateway.RequestOutcomesView;
import dev.holdfast.api.gateway.RequestOutcomesView.OutcomesInSecond;
import dev.holdfast.failover.availability.decision.RequestTimeline;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.AvailabilityHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.client.RestClientException;

/** Collects the outcomes of requests from all gateways, on the replica that holds the lease. */
final class RequestCollector implements Reconciler<String> {

    private static final Logger log = LoggerFactory.getLogger(RequestCollector.class);

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** A second is read only when it has ended on every gateway whose clock is not corrected. */
    private static final int DELAY_SECONDS = 3;

    private static final int MAX_CLOCK_SKEW_SECONDS = 2;
    static final int MAX_NODES_NAMED = 3;

    private final Supplier<Map<String, RequestOutcomesApi>> gateways;
    private final Supplier<ClusterState> state;
    private final AvailabilityHistory history;
    private final AvailabilityRecorder recorder;
    private final Function<JournalFilter, List<JournalEvent>> journal;

    /** The first second that has not been collected, for each cluster. */
    private final Map<ClusterId, Long> cursors = new HashMap<>();

    /** How many seconds the clock of each gateway is ahead of the store's. */
    private final Map<String, Long> skews = new HashMap<>();

    /** Since when each cluster has been seen without a node that could serve. */
    private final Map<ClusterId, Instant> unservedSince = new HashMap<>();

    /** The response of a gateway, with times on the store's clock. */
    private record Report(RequestOutcomesView view, long skew) {

        Stream<OutcomesInSecond> secondsOf(ClusterId cluster) {
            return view.clusters().getOrDefault(cluster, List.of()).stream()
                    .map(each ->
                            new OutcomesInSecond(each.second() - skew, each.good(), each.bad(), each.waitedMillis()));
        }

        /** The gateway may have had a predecessor, whose last counts are lost. */
        long firstSecond() {
            return view.startedAt().getEpochSecond() + 1 - skew;
        }
    }

    RequestCollector(
            Supplier<Map<String, RequestOutcomesApi>> gateways,
            Supplier<ClusterState> state,
            AvailabilityHistory history,
            AvailabilityRecorder recorder,
            Function<JournalFilter, List<JournalEvent>> journal) {
        this.gateways = gateways;
        this.state = state;
        this.history = history;
        this.recorder = recorder;
        this.journal = journal;
    }

    @Override
    public Set<String> keys() {
        return httpClusters().isEmpty() ? Set.of() : Set.of("requests");
    }

    @Override
    public Optional<String> leaseName(String key) {
        return Optional.of("availability-requests");
    }

    @Override
    public Duration reconcile(String key, ReconcileContext context) {
        collect(context::now);
        return INTERVAL;
    }

    @Override
    public void release(String key) {
        forgetExcept(Set.of());
    }

    void collect(Supplier<Instant> clock) {
        Map<ClusterId, ClusterSnapshot> clusters = httpClusters();
        Instant now = clock.get();
        long end = now.getEpochSecond() - DELAY_SECONDS;
        long oldest = now.minus(RequestOutcomesApi.RETENTION).getEpochSecond() + INTERVAL.toSeconds();
        forgetExcept(clusters.keySet());
        loadCursors(clusters.keySet(), now, Math.max(oldest, end - INTERVAL.toSeconds()));
        cursors.replaceAll((_, cursor) -> Math.clamp(cursor, oldest, end));
        long start = cursors.values().stream().min(Comparator.naturalOrder()).orElse(end);

        Map<String, RequestOutcomesApi> expected = gateways.get();
        List<Report> reports = poll(expected, Math.toIntExact(now.getEpochSecond() - start) + DELAY_SECONDS, clock);
        long completeFrom = reports.size() < expected.size()
                ? Long.MAX_VALUE
                : reports.stream().mapToLong(Report::firstSecond).max().orElse(Long.MAX_VALUE);
        clusters.values().forEach(cluster -> addSeconds(cluster, reports, end, completeFrom, now));
    }

    private Map<ClusterId, ClusterSnapshot> httpClusters() {
        return state.get().clusters().values().stream()
                .filter(snapshot -> !snapshot.cluster().spec().hasAgents())
                .collect(Collectors.toMap(snapshot -> snapshot.cluster().id(), snapshot -> snapshot));
    }

    private void forgetExcept(Set<ClusterId> retained) {
        cursors.keySet().stream().filter(id -> !retained.contains(id)).forEach(recorder::stopObserving);
        cursors.keySet().retainAll(retained);
        unservedSince.keySet().retainAll(retained);
    }

    /** Continues where the last holder of the lease stopped, because gateways keep their counts for some minutes. */
    private void loadCursors(Set<ClusterId> clusters, Instant now, long initial) {
        List<ClusterId> added =
                clusters.stream().filter(id -> !cursors.containsKey(id)).toList();
        if (!added.isEmpty()) {
            Rollup.Resolution days = Rollup.Resolution.DAY;
            history.rollups(added, days, days.startOf(now).minus(days.length()))
                    .forEach(rollup ->
                            cursors.put(rollup.cluster(), rollup.until().getEpochSecond()));
            added.forEach(id -> cursors.putIfAbsent(id, initial));
        }
    }

    private List<Report> poll(Map<String, RequestOutcomesApi> expected, int seconds, Supplier<Instant> clock) {
        record Response(RequestOutcomesView view, Instant sentAt, Instant receivedAt) {}
        Map<String, Response> responses = new ConcurrentHashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            expected.forEach((address, gateway) -> threads.execute(() -> {
                try {
                    Instant sentAt = clock.get();
                    responses.put(address, new Response(gateway.outcomes(seconds), sentAt, clock.get()));
                } catch (RestClientException e) {
                    log.debug("Gateway {} does not report its requests: {}", address, CallFailures.describe(e));
                }
            }));
        }
        skews.keySet().retainAll(expected.keySet());
        List<Report> reports = new ArrayList<>();
        responses.forEach((address, response) -> {
            // Changing the correction repeats or skips seconds, so it changes only when it is clearly wrong.
            long least = Duration.between(response.receivedAt(), response.view().now())
                    .toSeconds();
            long most =
                    Duration.between(response.sentAt(), response.view().now()).toSeconds();
            long known = skews.getOrDefault(address, 0L);
            boolean fits = known >= least - MAX_CLOCK_SKEW_SECONDS && known <= most + MAX_CLOCK_SKEW_SECONDS;
            skews.put(address, fits ? known : least);
            reports.add(new Report(response.view(), fits ? known : least));
        });
        return reports;
    }

    private void addSeconds(ClusterSnapshot cluster, List<Report> reports, long end, long completeFrom, Instant now) {
        ClusterId id = cluster.cluster().id();
        // Regional gateways count the requests of a global one again.
        boolean global = reports.stream()
                .anyMatch(report ->
                        report.view().global() && report.view().clusters().containsKey(id));
        Map<Long, OutcomesInSecond> seconds = reports.stream()
                .filter(report -> report.view().global() == global)
                .flatMap(report -> report.secondsOf(id))
                .collect(Collectors.toMap(OutcomesInSecond::second, counts -> counts, OutcomesInSecond::plus));
        long start = requireNonNull(cursors.get(id));
        boolean hasErrors = seconds.values().stream().anyMatch(counts -> counts.bad() > 0);
        String cause = describeUnhealthyNodes(cluster)
                .or(() -> hasErrors ? describeRecoveredNodes(cluster, Instant.ofEpochSecond(start)) : Optional.empty())
                .orElse(cluster.lacksServingNode() ? "No node was in service." : RequestTimeline.NO_NODE_AT_FAULT);
        LongPredicate unserved = unservedSeconds(cluster, now);
        cursors.put(id, end);
        recorder.update(id, RequestTimeline.class, RequestTimeline::new, timeline -> {
            for (long second = start; second < end; second++) {
                timeline.add(
                        seconds.getOrDefault(second, new OutcomesInSecond(second, 0, 0, 0)),
                        second >= completeFrom,
                        unserved.test(second),
                        cause);
            }
            return hasErrors;
        });
    }

    /** The state is sampled, so the changes of the verdicts tell when it began or ended. */
    private LongPredicate unservedSeconds(ClusterSnapshot cluster, Instant now) {
        ClusterId id = cluster.cluster().id();
        if (cluster.unavailable() && cluster.lacksServingNode()) {
            Instant changedAt = verdictChanges(cluster, HealthStatus.UNHEALTHY)
                    .filter(at -> at.isAfter(now.minus(INTERVAL.multipliedBy(2))))
                    .max(Comparator.naturalOrder())
                    .orElse(now);
            Instant since = unservedSince.computeIfAbsent(id, _ -> changedAt);
            Optional<Instant> recoveredAt = findBriefRecovery(cluster, since);
            if (recoveredAt.isEmpty()) {
                return from(since);
            }
            unservedSince.put(id, changedAt);
            return between(since, recoveredAt.get()).or(from(changedAt));
        }
        Instant since = unservedSince.remove(id);
        if (since == null) {
            return _ -> false;
        }
        Instant until = verdictChanges(cluster, HealthStatus.HEALTHY)
                .filter(since::isBefore)
                .min(Comparator.naturalOrder())
                .orElse(since);
        return between(since, until);
    }

    private static LongPredicate from(Instant start) {
        return second -> second >= start.getEpochSecond();
    }

    private static LongPredicate between(Instant start, Instant end) {
        return from(start).and(from(end).negate());
    }

    /** Nodes can recover and fail again between two collections, so that only the journal has their recovery. */
    private Optional<Instant> findBriefRecovery(ClusterSnapshot cluster, Instant downSince) {
        if (verdictChanges(cluster, HealthStatus.UNHEALTHY).noneMatch(downSince::isBefore)) {
            return Optional.empty();
        }
        JournalFilter recoveries = JournalFilter.of(
                        Set.of(EventType.NODE_BECAME_HEALTHY, EventType.NODE_BECAME_DEGRADED),
                        Optional.of(cluster.cluster().id()))
                .withFrom(Optional.of(downSince));
        return journal.apply(recoveries).stream()
                .filter(event -> cluster.nodes().stream()
                        .anyMatch(node ->
                                event.entry().node().equals(Optional.of(node.id())) && cluster.isMeantToServe(node)))
                .map(JournalEvent::at)
                .min(Comparator.naturalOrder());
    }

    private static Stream<Instant> verdictChanges(ClusterSnapshot cluster, HealthStatus status) {
        return cluster.health().values().stream()
                .filter(health -> health.status() == status)
                .map(NodeHealth::since);
    }

    private static Optional<String> describeUnhealthyNodes(ClusterSnapshot cluster) {
        List<NodeHealth> down = cluster.nodes().stream()
                .flatMap(node -> cluster.healthOf(node.id()).stream())
                .filter(health -> health.status() == HealthStatus.UNHEALTHY)
                .toList();
        if (down.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(down.stream()
                .limit(MAX_NODES_NAMED)
                .map(health -> " " + health.node() + ": " + health.reason() + ".")
                .collect(Collectors.joining(
                        "", down.size() + " of " + cluster.nodes().size() + " nodes were down.", "")));
    }

    /** Nodes can fail and recover between two collections, so that only the journal has their failed checks. */
    private Optional<String> describeRecoveredNodes(ClusterSnapshot cluster, Instant since) {
        if (verdictChanges(cluster, HealthStatus.HEALTHY).noneMatch(since::isBefore)) {
            return Optional.empty();
        }
        JournalFilter failures = JournalFilter.of(
                        Set.of(EventType.NODE_BECAME_UNHEALTHY),
                        Optional.of(cluster.cluster().id()))
                .withFrom(Optional.of(since.minus(INTERVAL)));
        return journal.apply(failures).stream()
                .map(event -> event.entry().message())
                .reduce((first, second) -> first + ". " + second)
                .map(messages -> "Nodes were down: " + messages + ".");
    }
}
