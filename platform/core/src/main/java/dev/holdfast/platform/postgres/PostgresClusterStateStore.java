package dev.holdfast.platform.postgres;

import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.postgres.PostgresView.RevisionCounter;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The PostgreSQL implementation of the store. One transaction updates the state, the journal and the revision, and
 * notifies the change feed.
 */
final class PostgresClusterStateStore implements ClusterStateStore {

    private final StoreTransactions transactions;
    private final StoreRepositories tables;
    private final ChangeFeed feed;
    private final StoreEncryption encryption;
    private final Duration observerTtl;
    private final LongSupplier nanoClock;
    private final Timer lockWait;
    private final Timer lockHold;

    PostgresClusterStateStore(
            StoreTransactions transactions,
            StoreRepositories tables,
            ChangeFeed feed,
            StoreEncryption encryption,
            Duration observerTtl,
            LongSupplier nanoClock,
            MeterRegistry meters) {
        this.transactions = transactions;
        this.tables = tables;
        this.feed = feed;
        this.encryption = encryption;
        this.observerTtl = observerTtl;
        this.nanoClock = nanoClock;
        this.lockWait = Timer.builder("holdfast.store.lock.wait")
                .description("Time that a change waited for the revision lock, including one round trip")
                .register(meters);
        this.lockHold = Timer.builder("holdfast.store.lock.hold")
                .description("Time that a change held the revision lock, excluding its commit")
                .register(meters);
    }

    @Override
    public <T> T read(Function<? super StateView, ? extends T> query) {
        return transactions.read(() -> {
            RevisionCounter counter = RevisionCounter.read(tables.jdbc());
            return query.apply(new PostgresView(tables, observerTtl, counter, encryption.cipherFor(counter)));
        });
    }

    @Override
    public <T> T change(Function<? super StateChange, ? extends T> work) {
        return finish(transactions.change(() -> apply(work, false), false));
    }

    @Override
    public <T> T changeUrgently(Function<? super StateChange, ? extends T> work) {
        return finish(transactions.changeUrgently(() -> apply(work, true)));
    }

    private static <T> T finish(Applied<T> committed) {
        committed.afterCommit().forEach(Runnable::run);
        return committed.result();
    }

    @Override
    public <T> T dryRun(Function<? super StateChange, ? extends T> work) {
        Applied<T> rolledBack = transactions.change(() -> apply(work, false), true);
        return rolledBack.result();
    }

    private record Applied<T>(T result, List<Runnable> afterCommit) {}

    private <T> Applied<T> apply(Function<? super StateChange, ? extends T> work, boolean urgent) {
        RevisionCounter locked = lockWait.record(() -> RevisionCounter.lock(tables.jdbc(), urgent));
        Timer.Sample held = Timer.start();
        try {
            ColumnCipher cipher = encryption.cipherForChange(locked, tables.jdbc());
            PostgresChange change = new PostgresChange(tables, observerTtl, locked, cipher, nanoClock);
            T result = work.apply(change);
            return new Applied<>(result, change.finish());
        } finally {
            held.stop(lockHold);
        }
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
