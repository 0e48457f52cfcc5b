package dev.holdfast.health.publication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.health.verdict.VoteTally;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class VerdictReconcilerTest {

    private Instant now = StoreFixtures.SOME_TIME;
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> now);
    private final VerdictReconciler reconciler =
            new VerdictReconciler(new ObserverId("health-1"), store, new MissedVoters());

    @Test
    void recordsObserverLossOnceAfterStoreClockMovesBackward() {
        ObserverId lost = new ObserverId("health-2");
        store.heartbeat(lost, "here", 3);
        now = now.minus(Duration.ofMinutes(5));
        VerdictReconciler.Plan plan = reconciler.plan();
        assertThat(plan.lost()).containsExactly(lost);

        assertThat(reconciler.execute(plan)).isEmpty();

        assertThat(reconciler.plan().lost()).isEmpty();
    }

    @Test
    void deletingSilentObserversDoesNotLowerTheQuorum() {
        ObserverId self = new ObserverId("health-1");
        store.heartbeat(new ObserverId("health-2"), "here", 3);
        store.heartbeat(new ObserverId("health-3"), "here", 3);
        now = now.plus(Duration.ofDays(8));
        store.heartbeat(self, "here", 3);

        assertThat(reconciler.execute(reconciler.plan())).isEmpty();

        List<Observer> observers = store.read(StateView::observers);
        assertThat(observers).extracting(Observer::id).containsExactly(self);
        assertThat(VoteTally.of(new NodeId("shop-1"), observers, List.of()).hasQuorum())
                .isFalse();
    }
}
