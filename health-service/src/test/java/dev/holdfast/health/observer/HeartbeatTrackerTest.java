package dev.holdfast.health.observer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.model.health.ObserverId;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HeartbeatTrackerTest {

    private final AtomicLong nanos = new AtomicLong();
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> Instant.EPOCH);
    private final HeartbeatTracker tracker = new HeartbeatTracker(store, store, nanos::get);

    @Test
    void rejectsNodeHeartbeatsFromStoreWithoutRecentWrite() {
        assertThatThrownBy(tracker::latestNodeHeartbeats).isInstanceOf(StoreUnavailableException.class);

        tracker.sendHeartbeat(new ObserverId("health-1"), "here", 1);
        assertThat(tracker.latestNodeHeartbeats()).isEmpty();

        nanos.addAndGet(Duration.ofSeconds(3).toNanos());
        assertThatThrownBy(tracker::latestNodeHeartbeats).isInstanceOf(StoreUnavailableException.class);
    }
}
