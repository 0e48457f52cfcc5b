package dev.holdfast.health.publication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.health.watch.RestoredState;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.ObserverRegistry;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each call in a change takes a simulated round trip to another region, and a change has its usual time limit. */
class PublishingOnDistantStoreTest extends PublishingContract {

    private final Instant start = Instant.now();

    /** Stands still, so that no observer expires unless the test says so. */
    private volatile Instant storeTime = start;

    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> storeTime);

    PublishingOnDistantStoreTest() {
        store.setDistant(true);
    }

    @Test
    void expiredObserverWithdrawsOpinionsThatContradictVerdicts() throws Exception {
        failNodesWithoutThirdObserver();
        storeTime = storeTime.plus(Duration.ofMinutes(1));

        RestoredState.withdrawOutdated(new ObserverId("health-3"), store);

        List<NodeOpinion> opinions = store.read(StateView::opinions);
        assertThat(opinions).hasSize(2 * NODES).allMatch(opinion -> opinion.opinion() == Opinion.DOWN);
    }

    @Override
    ClusterStateStore store() {
        return store;
    }

    @Override
    ObserverRegistry registry() {
        return store;
    }

    @Override
    InstantSource clock() {
        return () -> start.plus(store.timeInRoundTrips());
    }
}
