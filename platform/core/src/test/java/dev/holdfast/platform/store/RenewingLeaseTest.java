package dev.holdfast.platform.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RenewingLeaseTest {

    private static final Duration TIME_TO_LIVE = Duration.ofSeconds(6);

    private final AtomicLong nanos = new AtomicLong();

    private final InMemoryClusterStateStore store =
            new InMemoryClusterStateStore(() -> StoreFixtures.SOME_TIME.plusNanos(nanos.get()));

    private final RenewingLease first = new RenewingLease(store, "work", "first", TIME_TO_LIVE, nanos::get);

    private final RenewingLease second = new RenewingLease(store, "work", "second", TIME_TO_LIVE, nanos::get);

    @Test
    void renewsBeforeExpiryAndKeepsFencingToken() {
        long token = first.current().orElseThrow().fencingToken();
        for (int i = 0; i < 10; i++) {
            advanceClock(Duration.ofSeconds(2));
            assertThat(first.current().orElseThrow().fencingToken()).isEqualTo(token);
            assertThat(second.current()).isEmpty();
        }
    }

    @Test
    void passesToAnotherHolderAfterReleaseOrExpiry() {
        long token = first.current().orElseThrow().fencingToken();
        first.release();
        assertThat(second.current().orElseThrow().fencingToken()).isGreaterThan(token);
        assertThat(first.current()).isEmpty();
        advanceClock(TIME_TO_LIVE.plusMillis(1));
        assertThat(first.current()).isPresent();
        assertThat(second.current()).isEmpty();
    }

    private void advanceClock(Duration time) {
        nanos.addAndGet(time.toNanos());
    }
}
