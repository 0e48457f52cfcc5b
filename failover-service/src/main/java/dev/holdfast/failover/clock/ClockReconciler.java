package dev.holdfast.failover.clock;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.ClockApi;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.postgres.ClockSkew;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/**
 * Sends the store's time to the agents of each cluster, exports the skew of their hosts, and keeps the
 * {@link ClockHistory}. The agents report a skew as a problem of their node.
 */
@Component
public final class ClockReconciler implements Reconciler<ClusterId> {

    private static final Logger log = LoggerFactory.getLogger(ClockReconciler.class);
    private static final String ACTOR = "failover-service";

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** How long ago another replica is assumed to have measured a cluster that this one has just taken over. */
    private static final Duration TAKEOVER_GAP = Duration.ofMinutes(1);

    private final ClusterStateStore store;
    private final Supplier<ClusterState> cache;
    private final Function<AgentAddress, ClockApi> agents;
    private final MeterRegistry registry;
    private final LongSupplier nanoClock;
    private final Map<ClusterId, Instant> primaryMeasuredAt = new ConcurrentHashMap<>();
    private final Map<ClusterId, Map<NodeId, Exported>> exported = new ConcurrentHashMap<>();

    private record Exported(AtomicReference<Duration> offset, Gauge gauge) {}

    /** The store's time, which was read between two readings of the monotonic clock. */
    private record Reference(Instant time, long before, long after) {

        Instant earliestAt(long nanos) {
            return time.plusNanos(nanos - after);
        }

        Instant latestAt(long nanos) {
            return time.plusNanos(nanos - before);
        }
    }

    public ClockReconciler(
            ClusterStateStore store,
            Supplier<ClusterState> cache,
            Function<AgentAddress, ClockApi> agents,
            MeterRegistry registry,
            LongSupplier nanoClock) {
        this.store = store;
        this.cache = cache;
        this.agents = agents;
        this.registry = registry;
        this.nanoClock = nanoClock;
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions("clocks", ControllerOptions.WORKER_PER_KEY);
    }

    @Override
    public Set<ClusterId> keys() {
        return cache.get().clusters().values().stream()
                .filter(snapshot -> snapshot.cluster().spec().hasAgents())
                .map(snapshot -> snapshot.cluster().id())
                .collect(Collectors.toSet());
    }

    @Override
    public Duration reconcile(ClusterId id, ReconcileContext context) {
        ClusterSnapshot cluster = cache.get().clusters().get(id);
        if (cluster == null) {
            return INTERVAL;
        }
        long before = nanoClock.getAsLong();
        Instant time = store.read(StateView::now);
        Reference reference = new Reference(time, before, nanoClock.getAsLong());
        Map<NodeId, ClockSkew> skews = new HashMap<>();
        for (Node node : cluster.nodes()) {
            measure(node, reference).ifPresent(skew -> skews.put(node.id(), skew));
        }
        export(id, skews);
        Optional<NodeId> primary =
                cluster.primary().map(stored -> stored.record().primaryState().primary());
        Optional<ClockSkew> skew = primary.map(skews::get);
        if (skew.isPresent()) {
            record(
                    id,
                    primary.orElseThrow(),
                    skew.get(),
                    primaryMeasuredAt.getOrDefault(id, time.minus(TAKEOVER_GAP)),
                    context);
            primaryMeasuredAt.put(id, time);
        }
        return INTERVAL;
    }

    /** Returns empty if the agent is unreachable, which has an alert of its own, or is too old to have the endpoint. */
    private Optional<ClockSkew> measure(Node node, Reference reference) {
        try {
            return node.failover().agent().map(_ -> {
                ClockApi agent = agents.apply(new AgentAddress.OfNode(node));
                Instant earliest = reference.earliestAt(nanoClock.getAsLong());
                Duration elapsed = agent.readClock().elapsed();
                return agent.compareClock(
                        new ClockApi.StoreTime(elapsed, earliest, reference.latestAt(nanoClock.getAsLong())));
            });
        } catch (RestClientException e) {
            log.debug("Cannot measure the clock of node {}", node.id(), e);
            return Optional.empty();
        }
    }

    private void record(ClusterId id, NodeId primary, ClockSkew skew, Instant since, ReconcileContext context) {
        Function<StateView, Optional<ClockHistory>> decide = view ->
                view.cluster(id).flatMap(_ -> ClockHistory.of(view, id).observe(primary, skew, since, view.now()));
        context.commit(store.read(decide), Optional::isPresent, decide, (change, changed) -> {
            ClockHistory history = changed.orElseThrow();
            JournalEntry entry = history.open().isPresent()
                    ? JournalEntry.of(
                            ClockEvent.CLOCK_SKEW_DETECTED,
                            ACTOR,
                            "The clock of the primary %s is %s.".formatted(primary, ClockSkew.describe(skew.offset())))
                    : JournalEntry.of(
                            ClockEvent.CLOCK_SKEW_RESOLVED,
                            ACTOR,
                            "The clock of the primary %s agrees with the store's.".formatted(primary));
            change.record(entry.about(id));
            change.put(ClockHistory.TYPE, history);
        });
    }

    /** Replaces the cluster's series. A node that could not be measured has none. */
    private void export(ClusterId cluster, Map<NodeId, ClockSkew> skews) {
        Map<NodeId, Exported> series = exported.computeIfAbsent(cluster, _ -> new HashMap<>());
        series.forEach((node, known) -> {
            if (!skews.containsKey(node)) {
                registry.remove(known.gauge());
            }
        });
        series.keySet().retainAll(skews.keySet());
        skews.forEach((node, skew) -> series.computeIfAbsent(node, _ -> register(cluster, node, skew.offset()))
                .offset()
                .set(skew.offset()));
    }

    private Exported register(ClusterId cluster, NodeId node, Duration first) {
        AtomicReference<Duration> offset = new AtomicReference<>(first);
        Gauge gauge = Gauge.builder(
                        "holdfast.node.clock.skew", () -> offset.get().toMillis() / 1000.0)
                .description("How far the clock of a PostgreSQL node is ahead of the store's; negative if it is behind")
                .baseUnit("seconds")
                .tag("cluster", cluster.value())
                .tag("node", node.value())
                .register(registry);
        return new Exported(offset, gauge);
    }

    @Override
    public void release(ClusterId cluster) {
        export(cluster, Map.of());
        exported.remove(cluster);
        primaryMeasuredAt.remove(cluster);
    }
}
