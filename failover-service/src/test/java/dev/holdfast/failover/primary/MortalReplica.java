package dev.holdfast.failover.primary;

import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.failover.agent.AgentCalls;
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
 * A replica that keeps primaries, and to which something happens at one boundary of its steps: before or after a change of the
 * store or an order to an agent. One that dies gives nothing back, like a process that is killed.
 */
final class MortalReplica implements AutoCloseable {

    private static final Set<String> STEPS = Set.of("change", "order");

    private final AtomicInteger boundaries = new AtomicInteger();
    private final ExecutorService orders = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().uncaughtExceptionHandler((thread, end) -> {}).factory());
    private final PretendedClusters world;
    private final StoreRestart restart;
    private final ClusterStateReplica copy;
    private final PrimaryLoop loop;
    private volatile int struck = Integer.MAX_VALUE;
    private volatile Blow blow = Blow.DEATH;
    private volatile boolean dead;
    private volatile Optional<Instant> struckAt = Optional.empty();

    /** What can happen at a boundary. */
    enum Blow {
        DEATH,
        STORE_RESTART
    }

    /** What a dead process says. */
    private static final class Dead extends Error {
        private static final long serialVersionUID = 1;
    }

    /** @param restart of the store, which all replicas share */
    MortalReplica(PretendedClusters world, String name, PrimaryTimings timings, StoreRestart restart) {
        this.world = world;
        this.restart = restart;
        copy = new ClusterStateReplica(
                restart.of(ClusterStateStore.class, world.store),
                ClusterState.EMPTY,
                Thread.ofPlatform().daemon().factory());
        ClusterStateStore store = mortal(ClusterStateStore.class, restart.of(ClusterStateStore.class, world.store));
        AgentCalls calls = address -> mortal(AgentApi.class, world.calls.at(address));
        loop = new PrimaryLoop(
                new PrimaryRunner.SharedState(store, mortal(Leases.class, restart.of(Leases.class, world.store)), copy),
                new PrimaryRunner.Reach(calls, world.web, orders),
                timings,
                new PrimaryRunner.Self(
                        name, System::nanoTime, new FailoverMetrics(new SimpleMeterRegistry(), world.store)),
                Thread.ofPlatform()
                        .uncaughtExceptionHandler((thread, end) -> {})
                        .factory(),
                wake -> {});
        copy.start();
        loop.start();
    }

    /** Counts from here on, and is struck at the boundary of that number, from 1. */
    void strikeAt(int boundary, Blow what) {
        boundaries.set(0);
        blow = what;
        struck = boundary;
    }

    int boundaries() {
        return boundaries.get();
    }

    /** By the store's clock; empty when there was no such boundary. */
    Optional<Instant> struckAt() {
        return struckAt;
    }

    private <T> T mortal(Class<T> type, T real) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    boolean step = STEPS.contains(method.getName());
                    pass(step);
                    try {
                        Object result = method.invoke(real, arguments);
                        pass(step);
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    private void pass(boolean step) {
        if (step && boundaries.incrementAndGet() == struck) {
            struckAt = Optional.of(world.now());
            switch (blow) {
                case DEATH -> dead = true;
                case STORE_RESTART -> restart.begin();
            }
        }
        if (dead) {
            if (Thread.currentThread().getName().startsWith("agent-watch")) {
                throw new ResourceAccessException("asked by the dead");
            }
            throw new Dead();
        }
    }

    @Override
    public void close() {
        dead = true;
        loop.close();
        copy.close();
        orders.close();
    }
}
