package dev.holdfast.failover.primary;

import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Leases;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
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
    private final ExecutorService executor = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().uncaughtExceptionHandler((thread, error) -> {}).factory());
    private final FakeClusters clusters;
    private final SimulatedStoreRestart restart;
    private final ClusterStateReplica cache;
    private final PrimaryControlLoop loop;
    private volatile int faultBoundary = Integer.MAX_VALUE;
    private volatile Fault fault = Fault.CRASH;
    private volatile boolean crashed;
    private volatile Optional<Instant> faultInjectedAt = Optional.empty();

    /** The fault to inject at a boundary. */
    enum Fault {
        CRASH,
        STORE_RESTART
    }

    /** Thrown by every call after the simulated crash. */
    private static final class SimulatedCrash extends Error {
        private static final long serialVersionUID = 1;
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
        loop = new PrimaryControlLoop(
                new ClusterOwnershipReconciler.SharedState(
                        store, withFaultInjection(Leases.class, restart.wrap(Leases.class, clusters.store)), cache),
                new ClusterOwnershipReconciler.Clients(factory, clusters.web, executor),
                timings,
                new ClusterOwnershipReconciler.ReplicaContext(
                        name, System::nanoTime, new FailoverMetrics(new SimpleMeterRegistry(), clusters.store)),
                Thread.ofPlatform()
                        .uncaughtExceptionHandler((thread, error) -> {})
                        .factory(),
                wake -> {});
        cache.start();
        loop.start();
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
                    passBoundary(step);
                    try {
                        Object result = method.invoke(delegate, arguments);
                        passBoundary(step);
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    private void passBoundary(boolean step) {
        if (step && boundaries.incrementAndGet() == faultBoundary) {
            faultInjectedAt = Optional.of(clusters.now());
            switch (fault) {
                case CRASH -> crashed = true;
                case STORE_RESTART -> restart.begin();
            }
        }
        if (crashed) {
            if (Thread.currentThread().getName().startsWith("agent-poller")) {
                throw new ResourceAccessException("the replica has crashed");
            }
            throw new SimulatedCrash();
        }
    }

    @Override
    public void close() {
        crashed = true;
        loop.close();
        cache.close();
        executor.close();
    }
}
