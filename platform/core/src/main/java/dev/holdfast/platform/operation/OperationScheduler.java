package dev.holdfast.platform.operation;

import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.OperationId;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.scheduling.support.CronExpression;

/**
 * Starts operations on cron schedules. Every replica may run it: one transaction starts the operation and advances the
 * schedule, so each due time starts at most one operation. A run waits while its locks are held or the schedule's
 * previous operation is unfinished. Due times that pass during such a wait or an outage are merged into one run.
 */
public final class OperationScheduler implements Reconciler<String> {

    private static final Duration MAX_SLEEP = Duration.ofMinutes(1);
    private static final Duration BLOCKED_INTERVAL = Duration.ofSeconds(5);

    /**
     * When to start which operation.
     *
     * @param planner plans the run for a due time inside the transaction. It returns empty to skip the run, for example
     *     because it is too late, and journals why.
     */
    public record Schedule(
            CronExpression cron, ZoneId zone, BiFunction<StateChange, Instant, Optional<OperationDefinition>> planner) {

        Instant nextAfter(Instant time) {
            ZonedDateTime next = cron.next(time.atZone(zone));
            return next == null ? Instant.MAX : next.toInstant();
        }
    }

    private final ControllerOptions options;
    private final ClusterStateStore store;
    private final Supplier<Map<String, Schedule>> schedules;

    /**
     * Creates a scheduler.
     *
     * @param schedules supplies the current schedules from memory, by a name that is unique among all services
     */
    public OperationScheduler(
            ControllerOptions options, ClusterStateStore store, Supplier<Map<String, Schedule>> schedules) {
        this.options = options;
        this.store = store;
        this.schedules = schedules;
    }

    @Override
    public ControllerOptions options() {
        return options;
    }

    @Override
    public Set<String> keys() {
        return schedules.get().keySet();
    }

    @Override
    public Optional<String> leaseName(String name) {
        return Optional.empty();
    }

    @Override
    public Duration reconcile(String name, ReconcileContext context) {
        Schedule schedule = schedules.get().get(name);
        if (schedule == null) {
            return MAX_SLEEP;
        }
        Function<StateView, Duration> untilDue = view -> view.scheduledUntil(name)
                .map(schedule::nextAfter)
                .map(due -> due.isAfter(view.now().plus(MAX_SLEEP)) ? MAX_SLEEP : Duration.between(view.now(), due))
                .orElse(Duration.ZERO);
        Duration delay = context.commit(
                store.read(untilDue),
                remaining -> !remaining.isPositive(),
                untilDue,
                (change, _) -> start(change, name, schedule));
        if (delay.isPositive()) {
            return delay;
        }
        Duration next = store.read(untilDue);
        return next.isPositive() ? next : BLOCKED_INTERVAL;
    }

    private static void start(StateChange change, String name, Schedule schedule) {
        String lock = "schedule/" + name;
        // A new schedule counts from now.
        Optional<Instant> due = change.scheduledUntil(name).map(schedule::nextAfter);
        if (Operations.lockHolder(change, List.of(lock)).isPresent()) {
            return;
        }
        OperationDefinition plan =
                due.flatMap(at -> schedule.planner().apply(change, at)).orElse(null);
        if (plan != null) {
            if (Operations.lockHolder(change, plan.locks()).isPresent()) {
                return;
            }
            List<String> locks =
                    Stream.concat(plan.locks().stream(), Stream.of(lock)).toList();
            OperationDefinition locked =
                    new OperationDefinition(plan.type(), plan.subject(), locks, plan.parameters(), plan.steps());
            Operations.start(
                    change, OperationId.derivedFrom(lock + "/" + due.orElseThrow()), locked, Optional.empty(), lock);
        }
        change.advanceSchedule(name);
    }
}
