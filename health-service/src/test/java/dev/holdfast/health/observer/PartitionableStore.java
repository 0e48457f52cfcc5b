package dev.holdfast.health.observer;

import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.sql.SQLNonTransientConnectionException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** A store from which one observer can be partitioned while others still reach it. */
record PartitionableStore(ClusterStateStore store, BooleanSupplier partitioned) implements ClusterStateStore {

    static StoreUnavailableException unavailable() {
        return new StoreUnavailableException("partitioned", new SQLNonTransientConnectionException("partitioned"));
    }

    @Override
    public <T> T read(Function<? super StateView, ? extends T> query) {
        return reachableStore().read(query);
    }

    @Override
    public <T> T change(Function<? super StateChange, ? extends T> work) {
        return reachableStore().change(work);
    }

    @Override
    public <T> T dryRun(Function<? super StateChange, ? extends T> work) {
        return reachableStore().dryRun(work);
    }

    @Override
    public Revision awaitChangeAfter(Revision known, Duration timeout) throws InterruptedException {
        return reachableStore().awaitChangeAfter(known, timeout);
    }

    @Override
    public long connectionCount() {
        return store.connectionCount();
    }

    private ClusterStateStore reachableStore() {
        if (partitioned.getAsBoolean()) {
            throw unavailable();
        }
        return store;
    }
}
