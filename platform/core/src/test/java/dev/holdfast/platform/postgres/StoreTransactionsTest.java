package dev.holdfast.platform.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.SimpleTransactionStatus;

class StoreTransactionsTest {

    private static final int POOL_SIZE = 4;

    private final CountingManager manager = new CountingManager();
    private final JdbcTemplate jdbc = new JdbcTemplate() {
        @Override
        public void execute(String sql) {}
    };
    private final StoreTransactions transactions = new StoreTransactions(manager, jdbc, POOL_SIZE, () -> {}, () -> {});

    @Test
    void changesThatWaitForTheRevisionLockLeaveHalfOfThePoolFree() throws InterruptedException {
        Semaphore revisionLock = new Semaphore(0);
        Runnable change = () -> transactions.change(
                () -> {
                    revisionLock.acquireUninterruptibly();
                    return true;
                },
                false);
        List<Thread> writers = Stream.generate(() -> Thread.ofPlatform().start(change))
                .limit(POOL_SIZE)
                .toList();
        try {
            await().until(() -> writers.stream()
                    .map(Thread::getState)
                    .noneMatch(state -> state == Thread.State.RUNNABLE || state == Thread.State.BLOCKED));

            assertThat(manager.open).hasValue(POOL_SIZE / 2);
            assertThat(transactions.<Integer>read(manager.open::get)).isEqualTo(POOL_SIZE / 2 + 1);
        } finally {
            revisionLock.release(POOL_SIZE);
        }
        for (Thread writer : writers) {
            writer.join();
        }
        assertThat(manager.open).hasValue(0);
    }

    /** Counts the open transactions, each of which would hold a connection. */
    private static final class CountingManager implements PlatformTransactionManager {
        final AtomicInteger open = new AtomicInteger();

        @Override
        public TransactionStatus getTransaction(@Nullable TransactionDefinition definition) {
            open.incrementAndGet();
            return new SimpleTransactionStatus();
        }

        @Override
        public void commit(TransactionStatus status) {
            open.decrementAndGet();
        }

        @Override
        public void rollback(TransactionStatus status) {
            open.decrementAndGet();
        }
    }
}
