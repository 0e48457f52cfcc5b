package dev.holdfast.failover.pooler;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.policy.Pooler;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.signal.SignalSource;
import dev.holdfast.platform.store.ClusterStateReplica;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Resumes the databases of each {@link PoolerPause} that is no longer needed, and then deletes it. Thread-safe. */
public final class PoolerReconciler implements Reconciler<ClusterId>, SignalSource {

    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(30);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    /** How long after its expiry a pause waits for a leftover admin session, or for a pooler that was removed. */
    private static final Duration GRACE_PERIOD = Duration.ofMinutes(5);

    private final ReconcilerRuntime runtime;
    private final ClusterStateReplica replica;
    private final ControllerOptions options;
    private final SecretFiles secrets;
    private final Map<ClusterId, Signal> signals = new ConcurrentHashMap<>();

    /** The clusters that may have a pause. */
    private final Set<ClusterId> clusters = ConcurrentHashMap.newKeySet();

    private volatile boolean loaded;

    private record Snapshot(
            Instant now, List<PoolerPause> pauses, List<Pooler> declared, Optional<ClusterPrimary> primary) {

        boolean isNeeded(PoolerPause pause) {
            return now.isBefore(pause.expiresAt())
                    && (pause.epoch() == PoolerPause.UNTIL_EXPIRY
                            || primary.filter(stored -> PoolerPlanner.needsPause(pause.epoch(), stored.record()))
                                    .isPresent());
        }

        boolean isPastGracePeriod(PoolerPause pause) {
            return now.isAfter(pause.expiresAt().plus(GRACE_PERIOD));
        }

        Optional<Pooler> declarationOf(PoolerTarget target) {
            return declared.stream()
                    .filter(pooler -> pooler.address().equals(target.pooler().address()))
                    .findFirst();
        }

        /** The password may have been changed since the pause. */
        PoolerTarget withCurrentCredentials(PoolerTarget target) {
            return new PoolerTarget(
                    declarationOf(target).orElse(target.pooler()), target.instance(), target.database());
        }
    }

    public PoolerReconciler(
            ReconcilerRuntime runtime, ClusterStateReplica replica, ControllerOptions options, SecretFiles secrets) {
        this.options = options;
        this.runtime = runtime;
        this.replica = replica;
        this.secrets = secrets;
    }

    @Override
    public ControllerOptions options() {
        return options;
    }

    @Override
    public void watch(Controller<ClusterId> controller, ClusterStateReplica replica) {
        controller.refreshKeysOnChange(replica);
        replica.onClusterChange(controller::wake);
    }

    @Override
    public Set<ClusterId> keys() {
        replica.state().clusters().forEach((id, snapshot) -> {
            if (!snapshot.cluster().spec().poolers().isEmpty()) {
                clusters.add(id);
            }
        });
        if (!loaded) {
            runtime.store()
                    .read(view -> view.resources(PoolerPause.TYPE))
                    .forEach(pause -> clusters.add(pause.cluster()));
            loaded = true;
        }
        return Set.copyOf(clusters);
    }

    @Override
    public Optional<String> leaseName(ClusterId cluster) {
        return Optional.of("poolers-" + cluster);
    }

    @Override
    public Duration reconcile(ClusterId cluster, ReconcileContext context) {
        Snapshot snapshot = runtime.store()
                .read(view -> new Snapshot(
                        view.now(),
                        PoolerPause.readAll(view, cluster),
                        view.cluster(cluster)
                                .map(declared -> declared.spec().poolers())
                                .orElse(List.of()),
                        view.primary(cluster)));
        if (snapshot.pauses().isEmpty()) {
            release(cluster);
            if (snapshot.declared().isEmpty()) {
                clusters.remove(cluster);
            }
            return IDLE_INTERVAL;
        }
        // An earlier obligation must not end the pause of a later switchover.
        if (snapshot.pauses().stream().noneMatch(snapshot::isNeeded)) {
            resume(cluster, snapshot, context);
        }
        return RETRY_INTERVAL;
    }

    private void resume(ClusterId cluster, Snapshot snapshot, ReconcileContext context) {
        var calls = ParallelCalls.run(
                snapshot.pauses(),
                AdminSession.RESUME_TIMEOUT,
                pause -> AdminSession.resume(
                        snapshot.withCurrentCredentials(pause.target()), pause.sessionName(), secrets));
        List<PoolerPause> fulfilled = calls.results().entrySet().stream()
                .filter(entry -> entry.getValue() || snapshot.isPastGracePeriod(entry.getKey()))
                .map(Map.Entry::getKey)
                .toList();
        if (!fulfilled.isEmpty()) {
            context.changeStore(change -> {
                PoolerEvent.POOLERS_RESUMED.record(
                        change,
                        cluster,
                        "Resumed PgBouncer "
                                + PoolerTarget.describe(fulfilled.stream()
                                        .map(PoolerPause::target)
                                        .distinct()
                                        .toList()));
                fulfilled.forEach(pause -> change.delete(PoolerPause.TYPE, pause.key()));
                return change.revision();
            });
        }
        if (calls.failures().isEmpty()) {
            release(cluster);
        }
        calls.failures().forEach((pause, reason) -> reportFailure(pause, reason, snapshot, context));
    }

    private void reportFailure(PoolerPause pause, String reason, Snapshot snapshot, ReconcileContext context) {
        ClusterId cluster = pause.cluster();
        String message = "Cannot resume PgBouncer " + pause.target() + " of cluster " + cluster + ": " + reason;
        signals.put(
                cluster,
                Signal.of(
                        AlertType.CLUSTER_DOWN,
                        Map.of(Signal.CLUSTER, cluster.value(), Signal.COMPONENT, "pgbouncer"),
                        Optional.of(message)));
        if (snapshot.isPastGracePeriod(pause) && isRemoved(pause.target(), snapshot)) {
            context.changeStore(change -> {
                PoolerEvent.POOLER_ABANDONED.record(
                        change,
                        cluster,
                        "Stopped trying to resume PgBouncer " + pause.target()
                                + ", which is no longer declared. If it is still running, run RESUME on it");
                change.delete(PoolerPause.TYPE, pause.key());
                return change.revision();
            });
        } else if (!pause.resumeFailed()) {
            context.changeStore(change -> {
                PoolerEvent.POOLER_RESUME_FAILED.record(change, cluster, message);
                return change.put(PoolerPause.TYPE, pause.withResumeFailed(true));
            });
        }
    }

    /** A name that cannot be resolved may still stand for the target. */
    private static boolean isRemoved(PoolerTarget target, Snapshot snapshot) {
        var resolved = ParallelCalls.run(
                snapshot.declarationOf(target).stream().toList(), AdminSession.RESUME_TIMEOUT, PoolerTarget::resolve);
        return resolved.failures().isEmpty()
                && resolved.results().values().stream().flatMap(List::stream).noneMatch(target::isSameDatabase);
    }

    @Override
    public void release(ClusterId cluster) {
        signals.remove(cluster);
    }

    @Override
    public List<Signal> signals() {
        return List.copyOf(signals.values());
    }
}
