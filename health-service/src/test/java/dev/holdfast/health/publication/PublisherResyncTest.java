package dev.holdfast.health.publication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.health.isolation.IsolationSettings;
import dev.holdfast.health.watch.OpinionListener;
import dev.holdfast.health.watch.OpinionTracker;
import dev.holdfast.health.watch.RestoredState;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Tests when the publisher performs the expensive read of all opinions. */
class PublisherResyncTest {

    private static final ObserverId SELF = new ObserverId("health-1");

    private final InstantSource clock = () -> StoreFixtures.SOME_TIME;
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(clock);
    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final OpinionPublisher publisher = new OpinionPublisher(
            SELF,
            counting(store),
            new OpinionTracker(
                    SELF,
                    new IsolationSettings(Duration.ofSeconds(10), 3),
                    clock,
                    new NoOpListener(),
                    RestoredState.NONE),
            time,
            clock,
            new OpinionMetrics(new SimpleMeterRegistry()),
            RestoredState.NONE);

    private int fullReads;

    @BeforeEach
    void reconcileOnce() {
        store.heartbeat(SELF, "here", 1);
        publisher.requestResync();
        time.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(fullReads).isOne();
    }

    @Test
    void skipsResyncWhenStoreIsUnchanged() {
        publisher.requestResync();
        time.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(fullReads).isOne();
    }

    @Test
    void resyncsWhenStoreHasChanged() {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.REGION_DECLARED));
            return change.put(StoreFixtures.region("eu", "a"));
        });
        publisher.requestResync();
        time.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(fullReads).isEqualTo(2);
    }

    @Test
    void resyncsAfterStoreOutage() {
        store.startOutage();
        store.endOutage();
        publisher.requestResync();
        time.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(fullReads).isEqualTo(2);
    }

    /** The loss of an observer does not change the store's revision. */
    @Test
    void reconcilesAllWhenVotersChange() {
        publisher.requestReconcile();
        time.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(fullReads).isEqualTo(2);
    }

    private ClusterStateStore counting(ClusterStateStore delegate) {
        return proxy(ClusterStateStore.class, (_, method, arguments) -> {
            if (!method.getName().equals("read")) {
                return method.invoke(delegate, arguments);
            }
            @SuppressWarnings("unchecked")
            Function<StateView, Object> query = (Function<StateView, Object>) arguments[0];
            return delegate.read(view -> query.apply(counting(view)));
        });
    }

    private StateView counting(StateView delegate) {
        return proxy(StateView.class, (_, method, arguments) -> {
            fullReads += method.getName().equals("opinions") ? 1 : 0;
            return method.invoke(delegate, arguments);
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static final class NoOpListener implements OpinionListener {

        @Override
        public void opinionChanged(NodeId node) {}

        @Override
        public void isolationChanged() {}

        @Override
        public void requestUrgentChecks(Set<NodeId> nodes) {}

        @Override
        public void requestRechecks(Set<NodeId> nodes) {}
    }
}
