package dev.holdfast.platform.store.postgres;

import dev.holdfast.model.journal.Revision;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The PostgreSQL implementation of the store. One transaction updates the state, the journal and the revision, and
 * notifies the change feed.
 */
final class PostgresClusterStateStore implements ClusterStateStore {

    private final StoreTransactions transactions;
    private final StoreTables tables;
    private final ChangeFeed feed;
    private final Duration observerTtl;
    private final LongSupplier nanoClock;

    PostgresClusterStateStore(
            StoreTransactions transactions,
            StoreTables tables,
            ChangeFeed feed,
            Duration observerTtl,
            LongSupplier nanoClock) {
        this.transactions = transactions;
        this.tables = tables;
        this.feed = feed;
        this.observerTtl = observerTtl;
        this.nanoClock = nanoClock;
    }

    @Override
    public <T> T read(Function<? super StateView, ? extends T> query) {
        return transactions.read(
                () -> query.apply(new PostgresView(tables, observerTtl, PostgresView.RevisionCounter.read(tables))));
    }

    @Override
    public <T> T change(Function<? super StateChange, ? extends T> work) {
        return transactions.write(() -> apply(work));
    }

    @Override
    public <T> T dryRun(Function<? super StateChange, ? extends T> work) {
        return transactions.dryRun(() -> apply(work));
    }

    private <T> T apply(Function<? super StateChange, ? extends T> work) {
        PostgresChange change =
                new PostgresChange(tables, observerTtl, PostgresView.RevisionCounter.lock(tables), nanoClock);
        T result = work.apply(change);
        change.finish();
        return result;
    }

    @Override
    public Revision awaitChangeAfter(Revision known, Duration timeout) throws InterruptedException {
        return feed.awaitAfter(known, timeout);
    }

    @Override
    public long connectionCount() {
        return feed.connectionCount();
    }
}
