package dev.holdfast.platform.store;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Duration;
import java.time.Instant;

class InMemoryStoreTest extends ClusterStateStoreContract {

    private Instant now = StoreFixtures.SOME_TIME;

    @Override
    protected StoreComponents resetStore() {
        InMemoryClusterStateStore memoryStore = new InMemoryClusterStateStore(() -> now);
        return new StoreComponents(memoryStore, memoryStore, memoryStore, memoryStore, memoryStore);
    }

    @Override
    protected void advanceClock(Duration time) {
        now = now.plus(time);
    }
}
