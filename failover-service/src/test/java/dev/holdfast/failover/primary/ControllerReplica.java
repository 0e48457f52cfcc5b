package dev.holdfast.failover.primary;

import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.failover.availability.AvailabilityRecorder;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.memory.InMemoryAvailabilityHistory;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;

/** A running controller of primaries with its own cache, as in one replica of the service. */
record ControllerReplica(
        ReconcilerRuntime runtime,
        ClusterStateReplica cache,
        PrimaryReconciler reconciler,
        Controller<ClusterId> controller)
        implements AutoCloseable {

    static final PrimaryTimings TIMINGS =
            new PrimaryTimings(Duration.ofMillis(20), Duration.ofMillis(500), Duration.ofMillis(20));

    static ControllerReplica start(
            FakeClusters clusters, AgentClientFactory agents, Executor executor, MeterRegistry registry) {
        return start(clusters, agents, executor, registry, TIMINGS);
    }

    static ControllerReplica start(
            FakeClusters clusters,
            AgentClientFactory agents,
            Executor executor,
            MeterRegistry registry,
            PrimaryTimings timings) {
        return start(clusters, agents, executor, registry, timings, Optional.empty());
    }

    static ControllerReplica start(
            FakeClusters clusters,
            AgentClientFactory agents,
            Executor executor,
            MeterRegistry registry,
            PrimaryTimings timings,
            Optional<String> location) {
        ReconcilerRuntime runtime = new ReconcilerRuntime(
                clusters.store, clusters.store, UUID.randomUUID().toString(), System::nanoTime, registry);
        ClusterStateReplica cache = new ClusterStateReplica(
                clusters.store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory());
        PrimaryReconciler reconciler = new PrimaryReconciler(
                runtime,
                cache,
                new FailoverClients(agents, clusters.web, executor),
                timings,
                new FailoverMetrics(
                        registry, clusters.store, new AvailabilityRecorder(new InMemoryAvailabilityHistory())),
                location);
        Controller<ClusterId> controller = runtime.newController(reconciler, cache);
        cache.start();
        controller.start();
        return new ControllerReplica(runtime, cache, reconciler, controller);
    }

    boolean owns(ClusterId cluster) {
        return controller.owns(cluster);
    }

    @Override
    public void close() {
        controller.stop();
        cache.close();
    }
}
