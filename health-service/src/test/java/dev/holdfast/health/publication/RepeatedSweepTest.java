package dev.holdfast.health.publication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.health.isolation.IsolationSettings;
import dev.holdfast.health.watch.FormerLife;
import dev.holdfast.health.watch.OpinionListener;
import dev.holdfast.health.watch.Watch;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.StoreFixtures;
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

/** When the opinions on all nodes are read, which are many. */
class RepeatedSweepTest {

    private static final ObserverId SELF = new ObserverId("health-1");

    private final InstantSource clock = () -> StoreFixtures.SOME_TIME;
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(clock);
    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final OpinionPublisher publisher = new OpinionPublisher(
            SELF,
            counting(store),
            new Watch(SELF, new IsolationSettings(Duration.ofSeconds(10), 3), clock, new Deaf(), FormerLife.NONE),
            time,
            clock,
            new PublicationMetrics(new SimpleMeterRegistry()),
            FormerLife.NONE);

    private int wholeReads;

    @BeforeEach
    void sweepOnce() {
        store.heartbeat(SELF, "here", 1);
        publisher.reviewSoon();
        time.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(wholeReads).isOne();
    }

    @Test
    void aStoreThatIsAsItWasIsNotReadAgain() {
        publisher.reviewSoon();
        time.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(wholeReads).isOne();
    }

    @Test
    void oneThatHasChangedIs() {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.REGION_DECLARED));
            return change.put(StoreFixtures.region("eu", "a"));
        });
        publisher.reviewSoon();
        time.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(wholeReads).isEqualTo(2);
    }

    @Test
    void oneThatWasAwayIsForItMayBeAnother() {
        store.goAway();
        store.comeBack();
        publisher.reviewSoon();
        time.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(wholeReads).isEqualTo(2);
    }

    /** An observer that is lost changes nothing in the store. */
    @Test
    void allIsDecidedAnewWhenTheVotersHaveChanged() {
        publisher.sweepSoon();
        time.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(wholeReads).isEqualTo(2);
    }

    private ClusterStateStore counting(ClusterStateStore counted) {
        return proxy(ClusterStateStore.class, (_, method, arguments) -> {
            if (!method.getName().equals("read")) {
                return method.invoke(counted, arguments);
            }
            @SuppressWarnings("unchecked")
            Function<StateView, Object> query = (Function<StateView, Object>) arguments[0];
            return counted.read(view -> query.apply(counting(view)));
        });
    }

    private StateView counting(StateView counted) {
        return proxy(StateView.class, (_, method, arguments) -> {
            wholeReads += method.getName().equals("opinions") ? 1 : 0;
            return method.invoke(counted, arguments);
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static final class Deaf implements OpinionListener {

        @Override
        public void opinionChanged(NodeId node) {}

        @Override
        public void isolationChanged() {}

        @Override
        public void lookAround(Set<NodeId> nodes) {}

        @Override
        public void lookAgain(Set<NodeId> nodes) {}
    }
}
