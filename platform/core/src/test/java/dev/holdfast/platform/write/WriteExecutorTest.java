package dev.holdfast.platform.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.platform.store.TransactionAbortedException;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import dev.holdfast.platform.web.Preconditions;
import dev.holdfast.platform.web.WriteRequest;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class WriteExecutorTest {

    private static final WriteRequest REQUEST = new WriteRequest(Optional.empty(), "PUT /", Preconditions.NONE, false);

    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> StoreFixtures.SOME_TIME);
    private final AtomicLong nanos = new AtomicLong();
    private final WriteExecutor writes = new WriteExecutor(store, "test", JsonMapper.shared(), nanos::get);
    private final List<String> steps = new ArrayList<>();

    @Test
    void warmsUpFirstRequestOfAKindWithoutTheLockUpToItsFirstWrite() {
        write(_ -> {});
        write(_ -> {});

        assertThat(steps).containsExactly("read without lock", "read with lock", "write", "read with lock", "write");
        assertThat(revision()).isEqualTo(new Revision(2));
    }

    @Test
    void repeatsAbortedTransactionAndCommitsItOnce() {
        write(attempt -> {
            if (attempt < WriteExecutor.MAX_ATTEMPTS) {
                throw new TransactionAbortedException("too slow");
            }
        });

        assertThat(revision()).isEqualTo(new Revision(1));
    }

    @Test
    void stopsAfterTheLastAttempt() {
        assertThatExceptionOfType(TransactionAbortedException.class)
                .isThrownBy(() -> write(_ -> {
                    throw new TransactionAbortedException("too slow");
                }));

        assertThat(attempts()).isEqualTo(WriteExecutor.MAX_ATTEMPTS);
    }

    @Test
    void startsNoAttemptAfterTheRetryPeriod() {
        assertThatExceptionOfType(TransactionAbortedException.class)
                .isThrownBy(() -> write(_ -> {
                    nanos.addAndGet(WriteExecutor.RETRY_PERIOD.toNanos() + 1);
                    throw new TransactionAbortedException("too slow");
                }));

        assertThat(attempts()).isOne();
    }

    @Test
    void doesNotRepeatTransactionThatMayHaveCommitted() {
        assertThatExceptionOfType(StoreUnavailableException.class)
                .isThrownBy(() -> write(_ -> {
                    throw new StoreUnavailableException("no response");
                }));

        assertThat(attempts()).isOne();
    }

    private void write(IntConsumer afterWrite) {
        writes.executeWithoutReplay(REQUEST, change -> {
            steps.add(Proxy.isProxyClass(change.getClass()) ? "read without lock" : "read with lock");
            assertThat(change.regions()).isEmpty();
            Revision recorded = change.record(StoreFixtures.entry(EventType.REGION_DECLARED));
            steps.add("write");
            afterWrite.accept(attempts());
            return recorded;
        });
    }

    private int attempts() {
        return Collections.frequency(steps, "write");
    }

    private Revision revision() {
        return store.read(StateView::revision);
    }
}
