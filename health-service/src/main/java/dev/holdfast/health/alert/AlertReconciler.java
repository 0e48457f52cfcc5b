package dev.holdfast.health.alert;

import dev.holdfast.health.alert.decision.AlertDecider;
import dev.holdfast.health.alert.decision.AlertDecision;
import dev.holdfast.health.alert.decision.AlertState;
import dev.holdfast.health.alert.decision.ConditionAssessor;
import dev.holdfast.health.alert.decision.Conditions;
import dev.holdfast.health.alert.delivery.AlertSubscriber;
import dev.holdfast.health.alert.state.AlertResources;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Severity;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.ReplicaReports;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Evaluates all rules on the replica that holds the lease, and stores the alerts that fire and resolve. */
final class AlertReconciler implements Reconciler<String> {

    static final Duration INTERVAL = Duration.ofSeconds(5);
    /** After a longer interruption, it is unknown whether a condition has held throughout. */
    private static final Duration MAX_GAP = Duration.ofSeconds(20);

    private record Series(AlertType rule, Severity severity) {}

    private final ClusterStateStore store;
    private final ReplicaReports reports;
    private final Supplier<Optional<ClusterState>> clusterState;
    private final MultiGauge gauge;
    private AlertDecision.Timers timers = AlertDecision.Timers.NONE;
    private volatile Map<Series, Integer> firingCounts = Map.of();
    private Instant evaluatedAt = Instant.EPOCH;

    /** @param clusterState empty while the replica's copy may be out of date */
    AlertReconciler(
            ClusterStateStore store,
            ReplicaReports reports,
            Supplier<Optional<ClusterState>> clusterState,
            MeterRegistry meters) {
        this.store = store;
        this.reports = reports;
        this.clusterState = clusterState;
        this.gauge = MultiGauge.builder("holdfast.alerts.firing")
                .description("Firing alerts, including silenced ones; reported by the replica that evaluates the rules")
                .register(meters);
    }

    @Override
    public ControllerOptions options() {
        return AlertSubscriber.options("alerts");
    }

    @Override
    public Set<String> keys() {
        return Set.of("rules");
    }

    @Override
    public Duration reconcile(String key, ReconcileContext context) {
        Optional<ClusterState> cluster = clusterState.get();
        if (cluster.isEmpty()) {
            return INTERVAL;
        }
        List<ReplicaReports.Report> current = reports.current();
        record Stored(AlertState alerts, List<Observer> observers) {}
        Stored stored = store.read(view -> new Stored(AlertResources.read(view), view.observers()));
        AlertState state = stored.alerts();
        Conditions conditions = ConditionAssessor.assess(
                cluster.get(),
                state,
                stored.observers(),
                current.stream().map(ReplicaReports.Report::service).collect(Collectors.toSet()),
                current.stream().flatMap(report -> report.signals().stream()).toList());
        AlertDecision.Timers before =
                evaluatedAt.plus(MAX_GAP).isBefore(state.now()) ? AlertDecision.Timers.NONE : timers;
        AlertDecision decision = context.commit(
                AlertDecider.decide(state, conditions, before),
                AlertDecision::hasChanges,
                view -> AlertDecider.decide(AlertResources.read(view), conditions, before),
                AlertWriter::write);
        timers = decision.timers();
        evaluatedAt = state.now();
        export(state);
        return decision.hasChanges() ? Duration.ofMillis(100) : INTERVAL;
    }

    @Override
    public void release(String key) {
        evaluatedAt = Instant.EPOCH;
        gauge.register(List.of(), true);
    }

    private void export(AlertState state) {
        Map<Series, Integer> counts = new HashMap<>();
        Arrays.stream(AlertType.values())
                .forEach(rule -> counts.put(new Series(rule, state.rule(rule).severity()), 0));
        state.firing().forEach(alert -> counts.merge(new Series(alert.rule(), alert.severity()), 1, Integer::sum));
        firingCounts = counts;
        // Existing series are kept, because removing a meter takes time proportional to the size of the registry.
        gauge.register(
                counts.keySet().stream().<MultiGauge.Row<?>>map(this::toRow).toList(), false);
    }

    private MultiGauge.Row<?> toRow(Series series) {
        return MultiGauge.Row.of(
                Tags.of(
                        "rule",
                        series.rule().name().toLowerCase(Locale.ROOT),
                        "severity",
                        series.severity().name().toLowerCase(Locale.ROOT)),
                () -> firingCounts.getOrDefault(series, 0));
    }
}
