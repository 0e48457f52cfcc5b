package dev.holdfast.failover.availability;

import static java.util.Objects.requireNonNull;

import dev.holdfast.api.gateway.RequestOutcomesView;
import dev.holdfast.api.gateway.RequestOutcomesView.FailingNodeView;
import dev.holdfast.api.gateway.RequestOutcomesView.OutcomesInSecond;
import dev.holdfast.failover.availability.decision.RequestTimeline;
import dev.holdfast.failover.availability.decision.RequestTimeline.Cause;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.client.TrafficClient;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.signal.SignalSource;
import dev.holdfast.platform.store.AvailabilityHistory;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

/** Collects the outcomes of requests from all gateways, on the replica that holds the lease. */
@Component
final class RequestCollector implements Reconciler<String>, SignalSource {

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** A second is read only when it has ended on every gateway whose clock is not corrected. */
    private static final int DELAY_SECONDS = 3;

    private static final int MAX_NODES_NAMED = 3;

    private final GatewayReports gateways;
    private final RequestSignals signals = new RequestSignals();
    private final Supplier<ClusterState> state;
    private final AvailabilityHistory history;
    private final AvailabilityRecorder recorder;
    private final Function<JournalFilter, List<JournalEvent>> journal;

    /** The first second that has not been collected, for each cluster. */
    private final Map<ClusterId, Long> cursors = new HashMap<>();

    /** The clusters that have never been able to serve, so that their errors are no outage. */
    private final Set<ClusterId> starting = new HashSet<>();

    /** Since when each cluster has been seen without a node that could serve. */
    private final Map<ClusterId, Instant> unservedSince = new HashMap<>();

    @Autowired
    RequestCollector(
            TrafficClient gateways,
            ClusterStateReplica replica,
            AvailabilityHistory history,
            AvailabilityRecorder recorder,
            ClusterStateStore store) {
        this(
                gateways,
                replica,
                history,
                recorder,
                filter -> store.read(view -> view.journal(filter, Optional.empty(), MAX_NODES_NAMED)));
    }

    RequestCollector(
            TrafficClient gateways,
            Supplier<ClusterState> state,
            AvailabilityHistory history,
            AvailabilityRecorder recorder,
            Function<JournalFilter, List<JournalEvent>> journal) {
        this.gateways = new GatewayReports(gateways);
        this.state = state;
        this.history = history;
        this.recorder = recorder;
        this.journal = journal;
    }

    /** Gateways keep their counts for much longer than the lease lasts, so a slow takeover loses nothing. */
    @Override
    public ControllerOptions options() {
        return new ControllerOptions("availability-requests", 1, Duration.ofSeconds(45), Duration.ofSeconds(10));
    }

    @Override
    public Set<String> keys() {
        return httpClusters().isEmpty() ? Set.of() : Set.of("requests");
    }

    @Override
    public Duration reconcile(String key, ReconcileContext context) {
        collect(context::now);
        return INTERVAL;
    }

    @Override
    public void release(String key) {
        forgetExcept(Set.of());
        signals.retain(Set.of(), Instant.EPOCH);
        gateways.reset();
    }

    @Override
    public List<Signal> signals() {
        return signals.signals();
    }

    void collect(Supplier<Instant> clock) {
        Map<ClusterId, ClusterSnapshot> clusters = httpClusters();
        Instant now = clock.get();
        long end = now.getEpochSecond() - DELAY_SECONDS;
        long oldest = now.minus(RequestOutcomesView.RETENTION).getEpochSecond() + INTERVAL.toSeconds();
        forgetExcept(clusters.keySet());
        loadCursors(clusters.keySet(), Math.max(oldest, end - INTERVAL.toSeconds()));
        cursors.replaceAll((_, cursor) -> Math.clamp(cursor, oldest, end));
        long start = cursors.values().stream().min(Comparator.naturalOrder()).orElse(end);

        GatewayReports.Round round = gateways.poll(start, end, clock);
        signals.retain(clusters.keySet(), now);
        clusters.forEach((id, cluster) -> {
            signals.updateNodes(cluster, round.failingNodesOf(id), round.hasAllResponses(), now);
            if (round.end() > requireNonNull(cursors.get(id))) {
                addSeconds(cluster, round, now);
            }
        });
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
        starting.retainAll(retained);
    }

    /** Continues where the last holder of the lease stopped, because gateways keep their counts for some minutes. */
    private void loadCursors(Set<ClusterId> clusters, long initial) {
        List<ClusterId> added =
                clusters.stream().filter(id -> !cursors.containsKey(id)).toList();
        if (!added.isEmpty()) {
            history.rollups(added, Rollup.Resolution.DAY, Instant.EPOCH)
                    .forEach(rollup ->
                            cursors.put(rollup.cluster(), rollup.until().getEpochSecond()));
            added.stream()
                    .filter(id -> cursors.putIfAbsent(id, initial) == null)
                    .forEach(starting::add);
        }
    }

    private void addSeconds(ClusterSnapshot cluster, GatewayReports.Round round, Instant now) {
        ClusterId id = cluster.cluster().id();
        Map<Long, OutcomesInSecond> seconds = new HashMap<>(round.secondsOf(id));
        long end = round.end();
        long cursor = requireNonNull(cursors.put(id, end));
        seconds.keySet().removeIf(second -> second < cursor || second >= end);
        long start = starting.contains(id) ? skipStartup(cluster, seconds, end, now) : cursor;
        seconds.keySet().removeIf(second -> second < start);
        OutcomesInSecond sum =
                seconds.values().stream().reduce(new OutcomesInSecond(start, 0, 0, 0), OutcomesInSecond::plus);
        Optional<OutcomesInSecond> late = round.lateCountsOf(id, cursor);
        Cause cause = findCause(cluster, round.failingNodesOf(id), sum.bad() > 0, Instant.ofEpochSecond(start));
        signals.updateRequests(id, sum, cause.text(), now);
        LongPredicate unserved = unservedSeconds(cluster, now);
        if (start >= end) {
            return;
        }
        recorder.update(id, RequestTimeline.class, RequestTimeline::new, timeline -> {
            late.ifPresent(counts -> timeline.addLate(start, counts));
            for (long second = start; second < end; second++) {
                if (cluster.cluster().spec().isInMaintenanceWindow(Instant.ofEpochSecond(second))) {
                    timeline.skip(second);
                } else {
                    timeline.add(
                            seconds.getOrDefault(second, new OutcomesInSecond(second, 0, 0, 0)),
                            second >= round.completeFrom(),
                            unserved.test(second),
                            cause);
                }
            }
            return sum.bad() > 0;
        });
    }

    /** Returns the first second that counts: that of the first good request, or else the first with a ready node. */
    private long skipStartup(ClusterSnapshot cluster, Map<Long, OutcomesInSecond> seconds, long end, Instant now) {
        ClusterId id = cluster.cluster().id();
        Optional<OutcomesInSecond> first = seconds.values().stream()
                .filter(counts -> counts.good() > 0)
                .min(Comparator.comparingLong(OutcomesInSecond::second));
        if (first.isPresent()) {
            starting.remove(id);
            long second = first.get().second();
            seconds.put(second, new OutcomesInSecond(second, first.get().good(), 0, 0));
            return second;
        }
        // Gateways learn of the node a moment later, and the seconds until now are read in the next round.
        if (cluster.nodes().stream().anyMatch(cluster::takesTraffic)) {
            starting.remove(id);
            cursors.put(id, now.getEpochSecond() + 1);
        }
        return end;
    }

    private Cause findCause(ClusterSnapshot cluster, List<FailingNodeView> failing, boolean hasErrors, Instant since) {
        return describeUnhealthyNodes(cluster)
                .or(() -> hasErrors ? describeRecoveredNodes(cluster, since) : Optional.empty())
                .or(() -> cluster.lacksServingNode() ? Optional.of("No node was in service.") : Optional.empty())
                .map(text -> new Cause(text, Cause.Evidence.VERDICTS))
                .orElseGet(() -> failing.isEmpty()
                        ? Cause.UNKNOWN
                        : new Cause(describeFailingNodes(failing), Cause.Evidence.REQUESTS));
    }

    private static String describeFailingNodes(List<FailingNodeView> failing) {
        Map<NodeId, String> failures = new TreeMap<>();
        failing.forEach(node -> failures.put(node.node(), node.describeFailure()));
        return failures.entrySet().stream()
                .limit(MAX_NODES_NAMED)
                .map(node -> node.getKey() + " " + node.getValue())
                .collect(Collectors.joining(
                        "; ",
                        "Requests failed on %d of the nodes, although no health check did: ".formatted(failures.size()),
                        "."));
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
