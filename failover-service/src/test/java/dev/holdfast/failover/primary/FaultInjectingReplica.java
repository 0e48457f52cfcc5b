package dev.holdfast.failover.primary;

import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.failover.availability.AvailabilityRecorder;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.reconciler.TestControllers;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.platform.store.memory.InMemoryAvailabilityHistory;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.SQLTransientConnectionException;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.web.client.ResourceAccessException;

/**
 * A controller replica that suffers a fault at one step boundary: before or after a store transaction or an agent
 * command. A crashed replica releases nothing, like a killed process.
 */
final class FaultInjectingReplica implements AutoCloseable {

    private static final Set<String> STEPS = Set.of("change", "execute");

    private final AtomicInteger boundaries = new AtomicInteger();
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final FakeClusters clusters;
    private final SimulatedStoreRestart restart;
    private final ClusterStateReplica cache;
    private final Controller<ClusterId> controller;
    private volatile int faultBoundary = Integer.MAX_VALUE;
    private volatile Fault fault = Fault.CRASH;
    private volatile boolean crashed;
    private volatile Optional<Instant> faultInjectedAt = Optional.empty();

    /** The fault to inject at a boundary. */
    enum Fault {
        CRASH,
        STORE_RESTART
    }

    /**
     * Starts the replica.
     *
     * @param restart simulates a restart of the store that all replicas share
     */
    FaultInjectingReplica(FakeClusters clusters, String name, PrimaryTimings timings, SimulatedStoreRestart restart) {
        this.clusters = clusters;
        this.restart = restart;
        cache = new ClusterStateReplica(
                restart.wrap(ClusterStateStore.class, clusters.store),
                ClusterState.EMPTY,
                Thread.ofPlatform().daemon().factory());
        ClusterStateStore store =
                withFaultInjection(ClusterStateStore.class, restart.wrap(ClusterStateStore.class, clusters.store));
        AgentClientFactory factory =
                address -> withFaultInjection(AgentApi.class, clusters.agentClients.clientFor(address));
        Leases leases = withFaultInjection(Leases.class, restart.wrap(Leases.class, clusters.store));
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        controller = TestControllers.of(
                new ReconcilerRuntime(store, leases, name, System::nanoTime, registry),
                cache,
                (owner, state) -> new PrimaryReconciler(
                        owner,
                        state,
                        new FailoverClients(factory, clusters.web, executor),
                        timings,
                        new FailoverMetrics(
                                registry, clusters.store, new AvailabilityRecorder(new InMemoryAvailabilityHistory())),
                        Optional.empty()));
        cache.start();
        controller.start();
    }

    /** Resets the boundary count and injects the fault at the given boundary, counting from 1. */
    void injectFaultAt(int boundary, Fault kind) {
        boundaries.set(0);
        fault = kind;
        faultBoundary = boundary;
    }

    int boundaries() {
        return boundaries.get();
    }

    /** Returns the time of the fault by the store's clock, or empty if the boundary was not reached. */
    Optional<Instant> faultInjectedAt() {
        return faultInjectedAt;
    }

    private <T> T withFaultInjection(Class<T> type, T delegate) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    boolean step = STEPS.contains(method.getName());
                    passBoundary(step, type == AgentApi.class);
                    try {
                        Object result = method.invoke(delegate, arguments);
                        passBoundary(step, type == AgentApi.class);
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    private void passBoundary(boolean step, boolean agent) {
        if (step && boundaries.incrementAndGet() == faultBoundary) {
            faultInjectedAt = Optional.of(clusters.now());
            switch (fault) {
                case CRASH -> crashed = true;
                case STORE_RESTART -> restart.begin();
            }
        }
        // A crashed replica reaches neither the agents nor the store.
        if (crashed) {
            throw agent
                    ? new ResourceAccessException("the replica has crashed")
                    : new StoreUnavailableException("the replica has crashed", new SQLTransientConnectionException());
        }
    }

    @Override
    public void close() {
        crashed = true;
        controller.stop();
        cache.close();
        executor.close();
    }
}
