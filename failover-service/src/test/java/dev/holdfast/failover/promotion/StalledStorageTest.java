package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.Facts.A;
import static dev.holdfast.failover.promotion.Facts.ANY_1;
import static dev.holdfast.failover.promotion.Facts.B;
import static dev.holdfast.failover.promotion.Facts.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.NodeConditions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StalledStorageTest {

    private static final NodeConditions STALLED = new NodeConditions(
            Optional.of(Duration.ofSeconds(10)),
            Duration.ZERO,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    private final Facts facts = new Facts();

    @Test
    void failsOverAlthoughHealthChecksPassAndCountsDowntimeFromLastWrite() {
        facts.with(STALLED, () -> facts.primary(A, 1, 100, ANY_1));
        List<FailoverEvent> events = facts.decide().events();
        assertThat(facts.record.phase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(facts.record.handover().orElseThrow().cause())
                .isEqualTo("the storage of a has completed no write for 10 s");
        assertThat(events.getFirst().evidence())
                .containsEntry("lostSince", facts.now.minusMillis(10_100).toString());
    }

    @Test
    void keepsPrimaryWhenSharedStorageStalls() {
        facts.with(STALLED, () -> {
            facts.primary(A, 1, 100, ANY_1);
            facts.following(B, A, 1, 100);
            facts.following(C, A, 1, 100);
        });
        facts.decide();
        assertThat(facts.record.phase()).isEqualTo(FailoverPhase.SUSPECTED);
        facts.primary(A, 1, 110, ANY_1);
        facts.decide();
        assertThat(facts.record.phase()).isEqualTo(FailoverPhase.STEADY);
    }
}
