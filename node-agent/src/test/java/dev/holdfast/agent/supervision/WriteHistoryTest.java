package dev.holdfast.agent.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.postgres.WriteEvidence;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WriteHistoryTest {

    private Duration uptime = Duration.ZERO;
    private final WriteHistory history = new WriteHistory(() -> uptime);

    private void observe(int second, int silentSeconds) {
        uptime = Duration.ofSeconds(second);
        history.recordQuorumSilence(Optional.of(Duration.ofSeconds(silentSeconds)));
    }

    @Test
    void remembersTheLossOfAQuorumAfterItReturns() {
        observe(10, 0);
        observe(12, 2);
        observe(16, 6);
        observe(17, 0);

        assertThat(history.toEvidence(false, false).lastQuorumLoss())
                .contains(new WriteEvidence.QuorumLoss(Duration.ofSeconds(10), Duration.ofSeconds(16)));
    }

    @Test
    void ignoresRepliesFromAnEarlierTermAsPrimary() {
        observe(10, 0);
        history.recordQuorumSilence(Optional.empty());
        observe(100, 90);

        assertThat(history.toEvidence(false, false).lastQuorumLoss()).isEmpty();
    }
}
