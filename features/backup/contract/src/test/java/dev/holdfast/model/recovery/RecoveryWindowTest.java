package dev.holdfast.model.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.backup.ClockSkewPeriod;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecoveryWindowTest {

    private static final RecoveryWindow WINDOW = new RecoveryWindow(
            1, Instant.ofEpochSecond(100), Instant.ofEpochSecond(200), Lsn.ZERO, Lsn.ZERO, Optional.empty());

    @Test
    void startsAtTrueEndOfBackupThatWasDatedTooEarly() {
        assertThat(correctedFor(105, -10).map(RecoveryWindow::from)).contains(Instant.ofEpochSecond(110));
        assertThat(correctedFor(295, -200)).isEmpty();
    }

    @Test
    void ignoresSkewThatWasAheadOrAtAnotherTime() {
        assertThat(correctedFor(85, 10)).contains(WINDOW);
        assertThat(correctedFor(150, -10)).contains(WINDOW);
    }

    /** The skew lasts for ten seconds. */
    private static Optional<RecoveryWindow> correctedFor(int from, int offset) {
        return WINDOW.correctedFor(List.of(new ClockSkewPeriod(
                new NodeId("db-1"),
                Instant.ofEpochSecond(from),
                Optional.of(Instant.ofEpochSecond(from + 10)),
                Duration.ofSeconds(offset))));
    }
}
