package dev.holdfast.health.observer;

import dev.holdfast.health.dependency.DependencyStatus;
import dev.holdfast.health.isolation.IsolationSettings;
import dev.holdfast.health.opinion.NodeCheckState;
import dev.holdfast.health.watch.RestoredState;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.check.CheckType;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.lifecycle.StopSignal;
import dev.holdfast.platform.signal.SignalSource;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import reactor.core.publisher.Mono;

/**
 * The observer of this replica. It starts once it has restored its previous opinions from the store, however long that
 * takes. Until then, it knows no nodes.
 */
public final class LocalObserver implements SmartLifecycle, SignalSource {

    private static final Logger log = LoggerFactory.getLogger(LocalObserver.class);

    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    private final ObserverSettings settings;
    private final IsolationSettings isolation;
    private final ObserverContext context;
    private final ThreadFactory threads;
    private final StopSignal stopped = new StopSignal();

    @Nullable
    private volatile ObserverRuntime runtime;

    @Nullable
    private volatile ClusterStateReplica topology;

    private volatile boolean running;

    LocalObserver(
            ObserverSettings settings, IsolationSettings isolation, ObserverContext context, ThreadFactory threads) {
        this.settings = settings;
        this.isolation = isolation;
        this.context = context;
        this.threads = threads;
    }

    public ObserverId id() {
        return settings.id();
    }

    /** Returns this replica's copy of the cluster state; empty unless it currently follows the store. */
    public Optional<ClusterState> clusterState() {
        return Optional.ofNullable(topology)
                .filter(ClusterStateReplica::isConnected)
                .map(ClusterStateReplica::state);
    }

    /** Returns this observer's latest check of the node. */
    public Optional<ProbeResult> lastProbe(NodeId node) {
        return currentRuntime().flatMap(observer -> observer.tracker().lastProbe(node));
    }

    /** Returns the state derived from this observer's checks of the node. */
    public Optional<NodeCheckState> checkState(NodeId node) {
        return currentRuntime().flatMap(observer -> observer.tracker().checkState(node));
    }

    /** Returns until when a flapping node must pass every check of this observer to be UP again. */
    public Optional<Instant> dampedUntil(NodeId node) {
        return currentRuntime().flatMap(observer -> observer.tracker().dampedUntil(node));
    }

    /** Returns how the cluster's dependencies affect the checks of its nodes. */
    public DependencyStatus dependencyStatus(ClusterId cluster) {
        return currentRuntime()
                .map(observer -> observer.tracker().dependencyStatus(cluster))
                .orElse(DependencyStatus.NONE);
    }

    /** Returns the type of the node's check in this observer's copy of the topology. */
    public Optional<CheckType> checkType(NodeId node) {
        return currentRuntime()
                .flatMap(observer -> observer.target(node))
                .map(target -> target.check().type());
    }

    /** Runs a check now, which counts if the node is assigned to this observer. Empty if the node is unknown. */
    public Mono<ProbeResult> checkNow(NodeId node) {
        return currentRuntime().map(observer -> observer.checkNow(node)).orElseGet(Mono::empty);
    }

    /**
     * Checks the node soon, unless it just had an extra check.
     *
     * @param silent whether the node has not responded to a gateway at all
     */
    public void acceptHint(NodeId node, boolean silent) {
        currentRuntime().ifPresent(observer -> {
            if (silent) {
                observer.tracker().recordGatewayFailure(node);
            }
            observer.scheduler().requestEarlyChecks(List.of(node));
        });
    }

    @Override
    public List<Signal> signals() {
        return currentRuntime().map(ObserverRuntime::signals).orElse(List.of());
    }

    @Override
    public void start() {
        running = true;
        threads.newThread(this::initialize).start();
    }

    @Override
    public void stop() {
        running = false;
        stopped.stop();
        ClusterStateReplica replica;
        synchronized (this) {
            replica = topology;
        }
        if (replica != null) {
            replica.close();
        }
        currentRuntime().ifPresent(ObserverRuntime::dispose);
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    private Optional<ObserverRuntime> currentRuntime() {
        return Optional.ofNullable(runtime);
    }

    private void initialize() {
        Optional<RestoredState> restored = Optional.empty();
        boolean warned = false;
        while (restored.isEmpty()) {
            try {
                restored = Optional.of(restoreState(settings, context));
            } catch (StoreUnavailableException e) {
                if (!warned) {
                    log.warn("waiting for the cluster-state store before starting health checks", e);
                }
                warned = true;
            } catch (RuntimeException e) {
                log.error("could not start the observer; retrying", e);
            }
            if (restored.isEmpty() && stopped.await(RETRY_DELAY)) {
                return;
            }
        }
        initialize(restored.get());
    }

    /** Sends the first heartbeat and returns this observer's stored state. */
    static RestoredState restoreState(ObserverSettings self, ObserverContext context) {
        context.store()
                .read(view -> view.observers().stream()
                        .filter(observer -> observer.id().equals(self.id()))
                        .map(observer -> Duration.between(observer.heartbeatAt(), view.now()))
                        .filter(Duration::isPositive)
                        .findFirst())
                .ifPresent(context.prober()::recordDowntime);
        RestoredState.withdrawOutdated(self.id(), context.store());
        context.registry().heartbeat(self.id(), self.location(), self.declared());
        return context.store().read(view -> RestoredState.of(self.id(), view));
    }

    private synchronized void initialize(RestoredState restored) {
        if (!running) {
            return;
        }
        ObserverRuntime observer = new ObserverRuntime(settings, isolation, context, restored);
        ClusterStateReplica replica =
                new ClusterStateReplica(context.store(), ClusterState.EMPTY, threads, ClusterStateReplica.BATCH_DELAY);
        replica.onChange(observer::applyState);
        observer.start();
        replica.start();
        topology = replica;
        runtime = observer;
        log.info(
                "started observer {} at {} (one of {}) with {} restored opinions",
                settings.id(),
                settings.location(),
                settings.declared(),
                restored.opinions().size());
    }
}
