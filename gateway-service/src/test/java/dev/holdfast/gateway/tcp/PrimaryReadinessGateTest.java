package dev.holdfast.gateway.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PrimaryReadinessGateTest {

    private static final long THRESHOLD = Duration.ofMillis(100).toNanos();

    private final PrimaryReadinessGate gate = new PrimaryReadinessGate();

    @Test
    void closesWhenNodeDisconnectsIdleClient() {
        gate.onNodeDisconnect(THRESHOLD - 1, 0);
        assertThat(gate.isClosed()).isFalse();
        gate.onNodeDisconnect(THRESHOLD, 0);
        assertThat(gate.isClosed()).isTrue();
    }

    @Test
    void opensOnReadyResultAfterDetectionDelay() {
        gate.close(0);
        gate.onProbeResult(THRESHOLD - 1, true);
        assertThat(gate.isClosed()).isTrue();
        gate.onProbeResult(THRESHOLD, false);
        assertThat(gate.isClosed()).isTrue();
        gate.onProbeResult(THRESHOLD, true);
        assertThat(gate.isClosed()).isFalse();
    }

    @Test
    void closesOnNotReadyResultAndOpensOnReset() {
        gate.onProbeResult(0, false);
        assertThat(gate.isClosed()).isTrue();
        gate.reset();
        assertThat(gate.isClosed()).isFalse();
    }
}
