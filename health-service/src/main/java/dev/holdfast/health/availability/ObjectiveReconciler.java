package dev.holdfast.health.availability;

import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.AvailabilityObjective;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.signal.Gauges;
import dev.holdfast.platform.signal.SignalSource;
import dev.holdfast.platform.store.AvailabilityHistory;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Exports the availability of all clusters, evaluates burn rates and prunes the history, on one replica at a time. */
@Component
final class ObjectiveReconciler implements Reconciler<String>, SignalSource {

    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final Duration PRUNE_INTERVAL = Duration.ofMinutes(10);

    private final ClusterStateStore store;
    private final AvailabilityHistory history;
    private final Gauges achieved;
    private final Gauges target;
    private final Gauges budget;
    private final Gauges unobserved;
    private volatile List<Signal> signals = List.of();
    private Instant prunedAt = Instant.EPOCH;

    ObjectiveReconciler(ClusterStateStore store, AvailabilityHistory history, MeterRegistry meters) {
        this.store = store;
        this.history = history;
        this.achieved = new Gauges(MultiGauge.builder("holdfast.availability.ratio")
                .description("Share of good requests or writable time in the window of the cluster's objective")
                .register(meters));
        this.target = new Gauges(MultiGauge.builder("holdfast.availability.target.ratio")
                .description("Declared availability target")
                .register(meters));
        this.budget = new Gauges(MultiGauge.builder("holdfast.availability.budget.remaining.ratio")
                .description("Share of the error budget that is left; negative if it is exceeded")
                .register(meters));
        this.unobserved = new Gauges(MultiGauge.builder("holdfast.availability.unobserved")
                .description("Time in the window that counts as neither good nor bad")
                .baseUnit("seconds")
                .register(meters));
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions("availability-objectives", 1, Duration.ofSeconds(45), Duration.ofSeconds(10));
    }

    @Override
    public Set<String> keys() {
        return Set.of("objectives");
    }

    @Override
    public Duration reconcile(String key, ReconcileContext context) {
        Instant now = context.now();
        List<Cluster> clusters = store.read(StateView::clusters);
        Map<ClusterId, List<Rollup>> days = readDays(history, clusters, now);
        List<Cluster> withObjective = clusters.stream()
                .filter(cluster -> cluster.spec().availability().isPresent())
                .toList();
        Map<ClusterId, List<Rollup>> minutes = withObjective.isEmpty()
                ? Map.of()
                : read(history, withObjective, Rollup.Resolution.MINUTE, now.minus(BurnRates.MINUTES_NEEDED));
        signals = withObjective.stream()
                .flatMap(cluster -> new BurnRates(
                                cluster.spec().availability().orElseThrow(),
                                minutes.getOrDefault(cluster.id(), List.of()),
                                days.getOrDefault(cluster.id(), List.of()),
                                now)
                        .signals(cluster.id()).stream())
                .toList();
        export(clusters.stream()
                .map(cluster ->
                        AvailabilityView.of(cluster, days.getOrDefault(cluster.id(), List.of()), List.of(), now))
                .toList());
        if (Duration.between(prunedAt, now).abs().compareTo(PRUNE_INTERVAL) > 0) {
            history.prune();
            prunedAt = now;
        }
        return INTERVAL;
    }

    /** Includes the day before the longest window, which shows that the measurements began earlier. */
    static Map<ClusterId, List<Rollup>> readDays(AvailabilityHistory history, List<Cluster> clusters, Instant now) {
        int longest = clusters.stream()
                .flatMap(cluster -> cluster.spec().availability().stream())
                .map(AvailabilityObjective::windowDays)
                .reduce(AvailabilityObjective.DEFAULT_WINDOW_DAYS, Math::max);
        return read(history, clusters, Rollup.Resolution.DAY, AvailabilityView.windowStart(now, longest + 1));
    }

    private static Map<ClusterId, List<Rollup>> read(
            AvailabilityHistory history, List<Cluster> clusters, Rollup.Resolution resolution, Instant from) {
        return history.rollups(clusters.stream().map(Cluster::id).toList(), resolution, from).stream()
                .collect(Collectors.groupingBy(Rollup::cluster));
    }

    @Override
    public void release(String key) {
        signals = List.of();
        export(List.of());
    }

    @Override
    public List<Signal> signals() {
        return signals;
    }

    private void export(List<AvailabilityView> views) {
        export(achieved, views, view -> view.availability().map(percent -> percent / 100));
        export(target, views, view -> view.target().map(percent -> percent / 100));
        export(budget, views, view -> view.errorBudgetRemaining().map(percent -> percent / 100));
        export(unobserved, views, view -> Optional.of(view.unobserved().toMillis() / 1000.0));
    }

    private static void export(
            Gauges gauges, List<AvailabilityView> views, Function<AvailabilityView, Optional<Double>> value) {
        Map<Tags, Number> values = new HashMap<>();
        views.forEach(view -> value.apply(view)
                .ifPresent(known -> values.put(Tags.of("cluster", view.cluster().value()), known)));
        gauges.set(values);
    }
}
