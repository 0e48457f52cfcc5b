package dev.holdfast.failover.drill;

import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.drill.decision.DrillPlanner;
import dev.holdfast.failover.drplan.PlanCache;
import dev.holdfast.failover.drplan.decision.Durations;
import dev.holdfast.failover.drplan.model.DrEvent;
import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.failover.drplan.model.DrPlanId;
import dev.holdfast.failover.drplan.model.DrillMode;
import dev.holdfast.failover.drplan.model.DrillSettings;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.operation.CronSchedules;
import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.operation.OperationScheduler;
import dev.holdfast.platform.store.StateChange;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Supplies the drill schedules of all plans to an {@link OperationScheduler}. */
public record DrillSchedules(PlanCache plans) implements Supplier<Map<String, OperationScheduler.Schedule>> {

    /** A live drill that starts long after its announced time would surprise the people on call. */
    private static final Duration MAX_LIVE_DELAY = Duration.ofMinutes(10);

    @Override
    public Map<String, OperationScheduler.Schedule> get() {
        Map<String, OperationScheduler.Schedule> schedules = new HashMap<>();
        for (DrPlan plan : plans.plans()) {
            for (DrillSettings.Schedule schedule : plan.declaration().drills().schedules()) {
                schedules.put(
                        "drill/" + plan.id() + "/" + schedule.mode().name().toLowerCase(Locale.ROOT),
                        new OperationScheduler.Schedule(
                                CronSchedules.parse(schedule.cron()),
                                CronSchedules.parseZone(schedule.timeZone()),
                                (change, due) -> plan(change, plan.id(), schedule, due)));
            }
        }
        return schedules;
    }

    private static Optional<OperationDefinition> plan(
            StateChange change, DrPlanId id, DrillSettings.Schedule schedule, Instant due) {
        DrillMode mode = schedule.mode();
        DrPlan plan = change.resource(DrPlan.TYPE, id).orElse(null);
        if (plan == null || !plan.declaration().drills().schedules().contains(schedule)) {
            return skip(change, id, mode, due, "The schedule was changed or deleted.");
        }
        if (mode == DrillMode.LIVE && change.now().isAfter(due.plus(MAX_LIVE_DELAY))) {
            return skip(change, id, mode, due, "It could not start within " + Durations.format(MAX_LIVE_DELAY) + ".");
        }
        try {
            return Optional.of(DrillPlanner.define(change, plan, mode, Optional.empty()));
        } catch (ProblemException rejected) {
            return skip(change, id, mode, due, rejected.detail());
        }
    }

    private static Optional<OperationDefinition> skip(
            StateChange change, DrPlanId plan, DrillMode mode, Instant due, String reason) {
        String message = "Skipped the %s drill of DR plan %s that was due at %s. %s".formatted(mode, plan, due, reason);
        change.record(JournalEntry.of(DrEvent.DRILL_SKIPPED, "failover-service", message)
                .with(Map.of("plan", plan.value(), "mode", mode.name())));
        return Optional.empty();
    }
}
