package dev.holdfast.failover.drplan;

import dev.holdfast.failover.drplan.model.DrEvent;
import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.failover.drplan.model.DrPlanId;
import dev.holdfast.failover.drplan.model.DrPlanReadiness;
import dev.holdfast.failover.drplan.model.RecordedReadiness;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.signal.Gauges;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Assesses each plan periodically, exports the result, and journals every change of a check's status. */
@Component
public final class ReadinessReconciler implements Reconciler<ReadinessReconciler.Key> {

    private static final Duration INTERVAL = Duration.ofMinutes(1);

    /** Includes the version, so that a changed plan is assessed at once. */
    public record Key(DrPlanId plan, Revision version) {}

    private final ClusterStateStore store;
    private final PlanCache plans;
    private final ReadinessAssessor assessor;
    private final Gauges gauge;
    private final Map<Key, DrPlanReadiness.Status> statuses = new HashMap<>();

    public ReadinessReconciler(
            ClusterStateStore store, PlanCache plans, ReadinessAssessor assessor, MeterRegistry meters) {
        this.store = store;
        this.plans = plans;
        this.assessor = assessor;
        this.gauge = new Gauges(MultiGauge.builder("holdfast.dr.plan.readiness")
                .description("1 for the current readiness status of a DR plan, and 0 for the other statuses")
                .register(meters));
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions("dr-plans", 2, Duration.ofSeconds(15), Duration.ofSeconds(5));
    }

    @Override
    public Set<Key> keys() {
        return plans.plans().stream()
                .map(plan -> new Key(plan.id(), plan.version()))
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Duration reconcile(Key key, ReconcileContext context) {
        store.read(view -> find(view, key)).ifPresent(plan -> {
            DrPlanReadiness readiness = assessor.assess(plan.declaration());
            Function<StateView, Boolean> changed = view -> find(view, key).isPresent()
                    && view.resource(RecordedReadiness.TYPE, key.plan())
                            .filter(recorded -> recorded.readiness().hasSameStatuses(readiness))
                            .isEmpty();
            context.commit(
                    store.read(changed),
                    Boolean::booleanValue,
                    changed,
                    (change, _) -> record(change, key.plan(), readiness));
            export(key, Optional.of(readiness.status()));
        });
        return INTERVAL;
    }

    private static Optional<DrPlan> find(StateView view, Key key) {
        return view.resource(DrPlan.TYPE, key.plan())
                .filter(plan -> plan.version().equals(key.version()));
    }

    private static void record(StateChange change, DrPlanId plan, DrPlanReadiness readiness) {
        String message = "DR plan %s is %s. %s".formatted(plan, readiness.status(), readiness.describeFindings());
        change.record(JournalEntry.of(DrEvent.DR_PLAN_READINESS_CHANGED, "failover-service", message.strip())
                .with(Map.of("plan", plan.value(), "status", readiness.status().name())));
        Revision version = change.resource(RecordedReadiness.TYPE, plan)
                .map(RecordedReadiness::version)
                .orElse(Revision.NONE);
        change.put(RecordedReadiness.TYPE, new RecordedReadiness(plan, readiness, version));
    }

    @Override
    public void release(Key key) {
        export(key, Optional.empty());
    }

    private synchronized void export(Key key, Optional<DrPlanReadiness.Status> latest) {
        statuses.remove(key);
        latest.ifPresent(status -> {
            statuses.keySet().removeIf(other -> other.plan().equals(key.plan()));
            statuses.put(key, status);
        });
        Map<Tags, Number> rows = new HashMap<>();
        statuses.forEach((assessed, current) -> {
            for (DrPlanReadiness.Status status : DrPlanReadiness.Status.values()) {
                rows.put(
                        Tags.of(
                                "plan",
                                assessed.plan().value(),
                                "status",
                                status.name().toLowerCase(Locale.ROOT)),
                        status == current ? 1 : 0);
            }
        });
        gauge.set(rows);
    }
}
