package dev.holdfast.health.publication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class VerdictSweepTest {

    private Instant now = StoreFixtures.SOME_TIME;
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> now);
    private final VerdictSweep sweep = new VerdictSweep(new ObserverId("health-1"), store);

    @Test
    void aLossFromBeforeTheStoresClockWentBackIsStatedOnce() {
        ObserverId lost = new ObserverId("health-2");
        store.heartbeat(lost, "here", 3);
        now = now.minus(Duration.ofMinutes(5));
        VerdictSweep.Plan plan = sweep.plan();
        assertThat(plan.lost()).containsExactly(lost);

        assertThat(sweep.execute(plan, 1)).isEmpty();

        assertThat(sweep.plan().lost()).isEmpty();
    }
}
