package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.ANY_1;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.model.postgres.NodeConditions;
import dev.holdfast.model.replication.FailoverPhase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StalledStorageTest {

    private static final NodeConditions STALLED =
            NodeConditions.NONE.withWritesStalledFor(Optional.of(Duration.ofSeconds(10)));

    private final FailoverScenario failoverScenario = new FailoverScenario();

    @Test
    void failsOverAlthoughHealthChecksPassAndCountsDowntimeFromLastWrite() {
        failoverScenario.withNodeConditions(STALLED, () -> failoverScenario.reportPrimary(A, 1, 100, ANY_1));
        List<FailoverEvent> events = failoverScenario.decide().events();
        assertThat(failoverScenario.record.phase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(failoverScenario.record.activeFailover().orElseThrow().cause())
                .isEqualTo("the storage of a has completed no write for 10 s");
        assertThat(events.getFirst().evidence())
                .containsEntry(
                        "lostSince", failoverScenario.now.minusMillis(10_100).toString());
    }

    @Test
    void keepsPrimaryWhenSharedStorageStalls() {
        failoverScenario.withNodeConditions(STALLED, () -> {
            failoverScenario.reportPrimary(A, 1, 100, ANY_1);
            failoverScenario.reportFollowing(B, A, 1, 100);
            failoverScenario.reportFollowing(C, A, 1, 100);
        });
        failoverScenario.decide();
        assertThat(failoverScenario.record.phase()).isEqualTo(FailoverPhase.SUSPECTED);
        failoverScenario.reportPrimary(A, 1, 110, ANY_1);
        failoverScenario.decide();
        assertThat(failoverScenario.record.phase()).isEqualTo(FailoverPhase.STEADY);
    }
}
