package dev.holdfast.health.publication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import dev.holdfast.health.watch.RestoredState;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.ObserverRegistry;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.TransactionAbortedException;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Each call in a change takes a simulated round trip to another region, and a change has its usual time limit. */
class PublishingOnDistantStoreTest extends PublishingContract {

    private static final Duration ROUND_TRIP = Duration.ofMillis(30);
    private static final Duration MAX_DURATION = Duration.ofSeconds(3);

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());

    /** Stands still, so that no observer expires unless the test says so. */
    private volatile Instant storeTime = Instant.now();

    private final InMemoryClusterStateStore memory = new InMemoryClusterStateStore(() -> storeTime);
    private final ClusterStateStore distant = mock(ClusterStateStore.class, delegatesTo(memory));

    PublishingOnDistantStoreTest() {
        doAnswer(call -> memory.change(change -> runSlowly(call.getArgument(0), change)))
                .when(distant)
                .change(any());
    }

    @Test
    void expiredObserverWithdrawsOpinionsThatContradictVerdicts() throws Exception {
        failNodesWithoutThirdObserver();
        storeTime = storeTime.plus(Duration.ofMinutes(1));

        RestoredState.withdrawOutdated(new ObserverId("health-3"), distant);

        List<NodeOpinion> opinions = memory.read(StateView::opinions);
        assertThat(opinions).hasSize(2 * NODES).allMatch(opinion -> opinion.opinion() == Opinion.DOWN);
    }

    private Object runSlowly(Function<StateChange, Object> work, StateChange change) {
        Instant deadline = clock().instant().plus(MAX_DURATION);
        return work.apply((StateChange) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StateChange.class}, (_, method, arguments) -> {
                    if (now.updateAndGet(time -> time.plus(ROUND_TRIP)).isAfter(deadline)) {
                        throw new TransactionAbortedException("the change took too long");
                    }
                    return method.invoke(change, arguments);
                }));
    }

    @Override
    ClusterStateStore store() {
        return distant;
    }

    @Override
    ObserverRegistry registry() {
        return memory;
    }

    @Override
    InstantSource clock() {
        return now::get;
    }
}
