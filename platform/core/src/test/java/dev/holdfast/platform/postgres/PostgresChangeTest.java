package dev.holdfast.platform.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.postgres.PostgresView.RevisionCounter;
import dev.holdfast.platform.store.TransactionAbortedException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresChangeTest {

    @ParameterizedTest
    @CsvSource({"0, 3", "150, 9", "2000, 10"})
    void timeLimitFollowsRoundTripToStore(long roundTripMillis, long limitSeconds) {
        AtomicLong nanos = new AtomicLong();
        RevisionCounter counter =
                new RevisionCounter(Revision.NONE, Instant.EPOCH, List.of(), 0, Duration.ofMillis(roundTripMillis));
        PostgresChange change = new PostgresChange(mock(), Duration.ZERO, counter, mock(), nanos::get);

        nanos.set(Duration.ofSeconds(limitSeconds).toNanos());
        assertThat(change.finish()).isEmpty();

        nanos.incrementAndGet();
        assertThatThrownBy(change::finish).isInstanceOf(TransactionAbortedException.class);
    }
}
