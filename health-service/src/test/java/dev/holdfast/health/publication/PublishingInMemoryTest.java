package dev.holdfast.health.publication;

import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.ObserverRegistry;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Clock;
import java.time.Instant;

class PublishingInMemoryTest extends PublishingContract {

    /** The clock is fixed, so that no observer expires during the test. */
    private final Instant now = Clock.systemUTC().instant();

    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> now);

    @Override
    ClusterStateStore store() {
        return store;
    }

    @Override
    ObserverRegistry registry() {
        return store;
    }
}
