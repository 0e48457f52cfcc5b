package dev.holdfast.failover.backup;

import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSchedule;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.operation.CronSchedules;
import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.operation.OperationScheduler;
import dev.holdfast.platform.store.StateView;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Derives the schedules of backups and verifications from the cached cluster state. */
final class BackupSchedules implements Supplier<Map<String, OperationScheduler.Schedule>> {

    private final Supplier<ClusterState> cache;
    private @Nullable Revision derivedAt;
    private Map<String, OperationScheduler.Schedule> derived = Map.of();

    BackupSchedules(Supplier<ClusterState> cache) {
        this.cache = cache;
    }

    /** The scheduler calls this for each schedule, so the expressions are parsed only once per revision. */
    @Override
    public synchronized Map<String, OperationScheduler.Schedule> get() {
        ClusterState state = cache.get();
        if (!state.revision().equals(derivedAt)) {
            derived = derive(state);
            derivedAt = state.revision();
        }
        return derived;
    }

    private static Map<String, OperationScheduler.Schedule> derive(ClusterState state) {
        Map<String, OperationScheduler.Schedule> schedules = new HashMap<>();
        for (ClusterSnapshot snapshot : state.clusters().values()) {
            if (!snapshot.hibernates()) {
                BackupOperations.location(snapshot.cluster())
                        .ifPresent(declared -> declared.all().forEach(location -> add(location, schedules)));
            }
        }
        return Map.copyOf(schedules);
    }

    /** Each repository has operations of its own, so that a failure in one does not affect the other. */
    private static void add(BackupLocation location, Map<String, OperationScheduler.Schedule> schedules) {
        ClusterId id = location.cluster();
        BackupSchedule declared = location.settings().schedule();
        String prefix = "backups/" + id + (location.name() == RepositoryName.FIRST ? "/" : "/second/");
        for (BackupType type : BackupType.values()) {
            Function<StateView, OperationDefinition> backUp = view -> BackupOperations.inRepository(
                    view, location.name(), BackupOperations.backUp(view, id, type, Optional.empty()));
            declared.expressionFor(type)
                    .ifPresent(cron -> schedules.put(
                            prefix + type.name().toLowerCase(Locale.ROOT), schedule(location, cron, backUp)));
        }
        RecoveryTarget target = RecoveryTarget.LATEST.withRepository(location.selected());
        declared.verification()
                .ifPresent(cron -> schedules.put(
                        prefix + "verification",
                        schedule(location, cron, view -> BackupOperations.verify(view, id, target))));
    }

    /** A cluster that has no database yet, or whose backups were just removed, has nothing to back up. */
    private static OperationScheduler.Schedule schedule(
            BackupLocation location, String cron, Function<StateView, OperationDefinition> define) {
        ClusterId id = location.cluster();
        return new OperationScheduler.Schedule(
                CronSchedules.parse(cron),
                CronSchedules.parseZone(location.settings().schedule().timeZone()),
                (change, _) -> change.primary(id)
                        .flatMap(_ -> change.cluster(id))
                        .flatMap(BackupOperations::location)
                        .flatMap(current -> current.select(location.selected()))
                        .map(_ -> define.apply(change)));
    }
}
