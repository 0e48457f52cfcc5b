package dev.holdfast.region;

import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/** Counts the transactions of a store, and lets a test fail them. */
public final class InstrumentedStore implements ClusterStateStore {

    private final ClusterStateStore store;
    private final AtomicInteger transactions = new AtomicInteger();
    private volatile Consumer<StateChange> beforeCommit = _ -> {};

    public InstrumentedStore(ClusterStateStore store) {
        this.store = store;
    }

    /** Runs the check at the end of each change. If it throws, the change is rolled back. */
    public void beforeCommit(Consumer<StateChange> check) {
        beforeCommit = check;
    }

    public int transactions() {
        return transactions.get();
    }

    @Override
    public <T> T read(Function<? super StateView, ? extends T> query) {
        transactions.incrementAndGet();
        return store.read(query);
    }

    @Override
    public <T> T change(Function<? super StateChange, ? extends T> work) {
        transactions.incrementAndGet();
        return store.change(change -> {
            T result = work.apply(change);
            beforeCommit.accept(change);
            return result;
        });
    }

    @Override
    public <T> T dryRun(Function<? super StateChange, ? extends T> work) {
        return store.dryRun(work);
    }

    @Override
    public Revision awaitChangeAfter(Revision known, Duration timeout) throws InterruptedException {
        return store.awaitChangeAfter(known, timeout);
    }

    @Override
    public long connectionCount() {
        return store.connectionCount();
    }
}
