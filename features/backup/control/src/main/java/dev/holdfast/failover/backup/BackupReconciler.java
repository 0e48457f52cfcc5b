package dev.holdfast.failover.backup;

import dev.holdfast.api.backup.ArchiveStatus;
import dev.holdfast.failover.job.JobClient;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.declaration.AppliedBackups;
import dev.holdfast.platform.operation.Operations;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.OperationId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/**
 * Keeps each cluster's agents configured with its repository, takes the first backup, and publishes the state of the
 * backups in metrics and the journal.
 */
@Component
final class BackupReconciler implements Reconciler<ClusterId> {

    static final String ACTOR = "failover-service";

    private static final Logger log = LoggerFactory.getLogger(BackupReconciler.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    /** Applies to a new problem, which is usually a cluster that is starting or failing over. */
    private static final Duration SHORT_INTERVAL = Duration.ofSeconds(3);

    /** An upgrade may be waiting for the first backup. */
    private static final Duration FIRST_BACKUP_INTERVAL = Duration.ofSeconds(10);

    private static final Duration FIRST_BACKUP_RETRY = Duration.ofMinutes(5);

    private final ClusterStateStore store;
    private final Supplier<ClusterState> cache;
    private final BackupQueries queries;
    private final JobClient jobs;
    private final BackupMetrics metrics;
    private final BackupSignals signals;
    private final Supplier<UUID> ids;
    private final Map<ClusterId, Instant> problemsSince = new ConcurrentHashMap<>();

    /** The clusters that may have a {@link BackupState}; null until it is loaded. */
    private volatile @Nullable Set<ClusterId> known;

    BackupReconciler(
            ClusterStateStore store,
            Supplier<ClusterState> cache,
            BackupQueries queries,
            JobClient jobs,
            BackupMetrics metrics,
            BackupSignals signals,
            Supplier<UUID> ids) {
        this.store = store;
        this.cache = cache;
        this.queries = queries;
        this.jobs = jobs;
        this.metrics = metrics;
        this.signals = signals;
        this.ids = ids;
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions("backups", ControllerOptions.WORKER_PER_KEY);
    }

    /** Listing a repository starts processes on the agents, which must not compete with a failover. */
    @Override
    public void watch(Controller<ClusterId> controller, ClusterStateReplica replica) {
        controller.wakeOnClusterChange(replica, id -> id, BackupOperations::isReplacingPrimary);
    }

    /** A cluster remains a key after its backups were removed, until its agents have forgotten the repository. */
    @Override
    public Set<ClusterId> keys() {
        Set<ClusterId> keys = known;
        if (keys == null) {
            keys = ConcurrentHashMap.newKeySet();
            keys.addAll(store.read(view -> view.resources(BackupState.TYPE)).stream()
                    .map(BackupState::cluster)
                    .toList());
            known = keys;
        }
        for (ClusterSnapshot snapshot : cache.get().clusters().values()) {
            if (snapshot.cluster().spec().backup().isPresent()) {
                keys.add(snapshot.cluster().id());
            }
        }
        return Set.copyOf(keys);
    }

    @Override
    public Duration reconcile(ClusterId id, ReconcileContext context) {
        Optional<ClusterSnapshot> cluster = store.read(view -> view.clusterSnapshot(id));
        Optional<BackupSettings> settings =
                cluster.flatMap(snapshot -> snapshot.cluster().spec().backup());
        if (settings.isEmpty()) {
            return disable(id, cluster, context);
        }
        BackupStatus status = queries.status(id);
        Instant now = store.read(StateView::now);
        metrics.update(status, now);
        if (status.problems().isEmpty()) {
            problemsSince.remove(id);
        }
        boolean isNewProblem = !status.problems().isEmpty()
                && problemsSince.computeIfAbsent(id, _ -> now).plus(INTERVAL).isAfter(now);
        signals.update(status, settings.get().schedule(), now, isNewProblem);
        Function<StateView, Optional<BackupEvent>> event =
                view -> findEvent(view, settings.get(), status, isNewProblem);
        context.commit(
                store.read(event),
                Optional::isPresent,
                event,
                (change, type) -> record(change, type.orElseThrow(), settings.get(), status));
        status.repositories().forEach((name, repository) -> {
            if (repository.archiving() && repository.problems().contains(BackupQueries.NO_BACKUP)) {
                startFirstBackup(id, name, context);
            }
        });
        if (isNewProblem) {
            return SHORT_INTERVAL;
        }
        return status.archiving() && !isRunning(status) ? FIRST_BACKUP_INTERVAL : INTERVAL;
    }

    private static boolean isRunning(BackupStatus status) {
        return status.repositories().values().stream()
                .allMatch(repository ->
                        repository.archiving() && !repository.backups().isEmpty());
    }

    private void startFirstBackup(ClusterId id, RepositoryName repository, ReconcileContext context) {
        Function<StateView, Boolean> due = view -> isFirstBackupDue(view, id, repository);
        context.commit(
                store.read(due),
                Boolean::booleanValue,
                due,
                (change, _) -> Operations.start(
                        change,
                        new OperationId(ids.get()),
                        BackupOperations.inRepository(
                                change,
                                repository,
                                BackupOperations.backUp(change, id, BackupType.FULL, Optional.empty())),
                        Optional.empty(),
                        ACTOR));
    }

    @Override
    public void release(ClusterId cluster) {
        problemsSince.remove(cluster);
        metrics.remove(cluster);
        signals.remove(cluster);
    }

    private static Optional<BackupEvent> findEvent(
            StateView view, BackupSettings settings, BackupStatus status, boolean isNewProblem) {
        if (view.cluster(status.cluster()).isEmpty()) {
            return Optional.empty();
        }
        Optional<BackupState> state = view.resource(BackupState.TYPE, status.cluster());
        if (state.isEmpty()) {
            return Optional.of(BackupEvent.BACKUPS_ENABLED);
        }
        if (!isNewProblem && state.get().degraded() == status.problems().isEmpty()) {
            return Optional.of(state.get().degraded() ? BackupEvent.BACKUPS_RECOVERED : BackupEvent.BACKUPS_DEGRADED);
        }
        boolean running = isRunning(status);
        boolean isRecorded = view.resource(AppliedBackups.TYPE, status.cluster())
                .filter(applied -> applied.settings().equals(settings) && applied.running() == running)
                .isPresent();
        if (isRecorded || (!running && (isNewProblem || status.problems().isEmpty()))) {
            return Optional.empty();
        }
        return Optional.of(running ? BackupEvent.BACKUPS_RUNNING : BackupEvent.BACKUPS_DEGRADED);
    }

    private static void record(StateChange change, BackupEvent type, BackupSettings settings, BackupStatus status) {
        ClusterId id = status.cluster();
        String message = switch (type) {
            case BACKUPS_ENABLED -> "Enabled backups to " + status.repository() + ".";
            case BACKUPS_RUNNING -> "Each repository receives WAL and has a backup.";
            case BACKUPS_DEGRADED -> String.join(" ", status.problems());
            default -> "Backups and WAL archiving work again.";
        };
        change.record(JournalEntry.of(type, ACTOR, message).about(id));
        if (type != BackupEvent.BACKUPS_RUNNING) {
            change.put(BackupState.TYPE, BackupState.of(change, id).withDegraded(type == BackupEvent.BACKUPS_DEGRADED));
        }
        Revision version = change.resource(AppliedBackups.TYPE, id)
                .map(AppliedBackups::version)
                .orElse(Revision.NONE);
        change.put(
                AppliedBackups.TYPE, new AppliedBackups(id, settings, isRunning(status), status.problems(), version));
    }

    private static boolean isFirstBackupDue(StateView view, ClusterId id, RepositoryName repository) {
        if (view.primary(id).isEmpty()
                || view.cluster(id)
                        .flatMap(BackupOperations::location)
                        .flatMap(location -> location.select(Optional.of(repository)))
                        .isEmpty()) {
            return false;
        }
        BackupQueries.StoredBackups stored = BackupQueries.StoredBackups.read(view, id, repository);
        return stored.active().isEmpty()
                && stored.lastBackup()
                        .flatMap(operation -> operation.endedAt())
                        .filter(endedAt -> endedAt.plus(FIRST_BACKUP_RETRY).isAfter(view.now()))
                        .isEmpty();
    }

    private Duration disable(ClusterId id, Optional<ClusterSnapshot> cluster, ReconcileContext context) {
        release(id);
        boolean pending = false;
        for (Node node : cluster.map(ClusterSnapshot::nodes).orElse(List.of())) {
            try {
                if (node.failover().agent().isPresent()) {
                    ArchiveStatus status = jobs.agentOf(node).removeArchive();
                    pending |= status.enabled() || status.error().isPresent();
                }
            } catch (RestClientException e) {
                log.debug("Cannot remove the repository settings from {}", node.id(), e);
                pending = true;
            }
        }
        if (pending) {
            return context.backOff();
        }
        Function<StateView, Boolean> isStored =
                view -> view.resource(BackupState.TYPE, id).isPresent();
        context.commit(store.read(isStored), Boolean::booleanValue, isStored, (change, _) -> {
            change.record(JournalEntry.of(
                            BackupEvent.BACKUPS_DISABLED, ACTOR, "Disabled backups. The repository is unchanged.")
                    .about(id));
            change.delete(BackupState.TYPE, id);
            change.delete(AppliedBackups.TYPE, id);
        });
        Objects.requireNonNull(known).remove(id);
        return INTERVAL;
    }
}
