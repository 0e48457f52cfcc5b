package dev.holdfast.failover.drill;

import dev.holdfast.failover.drill.decision.DrillReport;
import dev.holdfast.failover.drplan.PlanCache;
import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.failover.drplan.model.DrPlanId;
import dev.holdfast.failover.drplan.model.DrillMode;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.signal.Gauges;
import dev.holdfast.platform.signal.SignalSource;
import dev.holdfast.platform.store.ClusterStateStore;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;

/** Exports the last finished drill of each plan and mode. The values come from the store, so they survive restarts. */
@Component
public final class DrillMetrics implements Reconciler<String>, SignalSource {

    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private final ClusterStateStore store;
    private final PlanCache plans;
    private final Gauges ended;
    private final Gauges passed;
    private final Gauges rto;
    private final Gauges rpo;
    private volatile List<Signal> signals = List.of();

    public DrillMetrics(ClusterStateStore store, PlanCache plans, MeterRegistry meters) {
        this.store = store;
        this.plans = plans;
        this.ended = new Gauges(MultiGauge.builder("holdfast.drill.last.timestamp")
                .description("When the last drill ended, since the Unix epoch")
                .baseUnit("seconds")
                .register(meters));
        this.passed = new Gauges(MultiGauge.builder("holdfast.drill.last.passed")
                .description("1 if the last drill succeeded, missed no objective, and measured a time or was a dry run")
                .register(meters));
        this.rto = new Gauges(MultiGauge.builder("holdfast.drill.last.rto")
                .description("Recovery time that the last drill measured; NaN if its verdict is inconclusive")
                .baseUnit("seconds")
                .register(meters));
        this.rpo = new Gauges(MultiGauge.builder("holdfast.drill.last.rpo")
                .description("Data loss that the last drill measured; NaN if its verdict is inconclusive")
                .baseUnit("seconds")
                .register(meters));
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions("drill-metrics", 1, Duration.ofSeconds(15), Duration.ofSeconds(5));
    }

    @Override
    public Set<String> keys() {
        return plans.plans().isEmpty() ? Set.of() : Set.of("drills");
    }

    @Override
    public Duration reconcile(String key, ReconcileContext context) {
        List<DrillReport> latest = new ArrayList<>();
        List<Signal> newSignals = new ArrayList<>();
        for (DrPlan plan : plans.plans()) {
            Map<DrillMode, DrillReport> byMode = new EnumMap<>(DrillMode.class);
            List<DrillReport> reports = store.read(view -> DrillReports.storedOf(view, plan.id()));
            reports.forEach(report -> byMode.put(report.mode(), report));
            latest.addAll(byMode.values());
            newSignals.add(toSignal(plan.id(), reports));
        }
        export(latest);
        signals = List.copyOf(newSignals);
        return INTERVAL;
    }

    @Override
    public void release(String key) {
        export(List.of());
        signals = List.of();
    }

    @Override
    public List<Signal> signals() {
        return signals;
    }

    /** A canceled or aborted drill shows nothing about the plan, unless it had already missed an objective. */
    static Signal toSignal(DrPlanId plan, List<DrillReport> oldestFirst) {
        Map<DrillMode, DrillReport> failed = new EnumMap<>(DrillMode.class);
        for (DrillReport report : oldestFirst) {
            if (report.state() == DrillReport.State.FAILED || missedObjective(report)) {
                failed.put(report.mode(), report);
            } else if (hasPassed(report)) {
                failed.computeIfPresent(report.mode(), (_, earlier) -> supersedes(report, earlier) ? null : earlier);
            }
        }
        return Signal.of(
                AlertType.DRILL_OBJECTIVE_MISSED,
                Map.of(Signal.PLAN, plan.value()),
                failed.values().stream().findFirst().map(DrillReports::describe));
    }

    /** Returns whether a passed drill has measured each objective that an earlier drill of the same plan missed. */
    private static boolean supersedes(DrillReport passed, DrillReport earlier) {
        // A scratch restore never measures the whole plan, so its best verdict can be INCONCLUSIVE.
        Predicate<DrillReport.Measurement> isEvidence = measurement -> passed.mode() == DrillMode.LIVE
                ? measurement.verdict() == DrillReport.Verdict.MET
                : measurement.measured().isPresent();
        return !passed.planVersion().equals(earlier.planVersion())
                || ((earlier.rto().verdict() != DrillReport.Verdict.MISSED || isEvidence.test(passed.rto()))
                        && (earlier.rpo().verdict() != DrillReport.Verdict.MISSED || isEvidence.test(passed.rpo())));
    }

    private static boolean missedObjective(DrillReport report) {
        return report.rto().verdict() == DrillReport.Verdict.MISSED
                || report.rpo().verdict() == DrillReport.Verdict.MISSED;
    }

    private void export(List<DrillReport> reports) {
        export(ended, reports, report -> report.endedAt().orElseThrow().getEpochSecond());
        export(passed, reports, report -> hasPassed(report) && !lacksMeasurement(report) ? 1 : 0);
        export(rto, reports, report -> seconds(report.rto()));
        export(rpo, reports, report -> seconds(report.rpo()));
    }

    private static void export(Gauges gauge, List<DrillReport> reports, Function<DrillReport, Number> value) {
        Map<Tags, Number> rows = new HashMap<>();
        for (DrillReport report : reports) {
            rows.put(
                    Tags.of(
                            "plan",
                            report.plan().value(),
                            "mode",
                            report.mode().name().toLowerCase(Locale.ROOT)),
                    value.apply(report));
        }
        gauge.set(rows);
    }

    private static boolean hasPassed(DrillReport report) {
        return report.state() == DrillReport.State.SUCCEEDED && !missedObjective(report);
    }

    private static boolean lacksMeasurement(DrillReport report) {
        return report.mode() != DrillMode.DRY_RUN && report.rto().measured().isEmpty();
    }

    private static double seconds(DrillReport.Measurement measurement) {
        return measurement.verdict() == DrillReport.Verdict.INCONCLUSIVE
                ? Double.NaN
                : measurement.measured().orElseThrow().toMillis() / 1000.0;
    }
}
