package dev.holdfast.failover.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ResponseDeadlineTest {

    private final ResponseDeadline deadline = new ResponseDeadline(0);

    @Test
    void isLateBeforeItIsOverdueAndOnlyForAWhile() {
        assertThat(deadline.isLate(millis(170))).isFalse();
        assertThat(deadline.isLate(millis(180))).isTrue();
        assertThat(deadline.isOverdue(millis(175) + deadline.gracePeriod().toNanos()))
                .isFalse();
        assertThat(deadline.isOverdue(millis(701))).isTrue();
        assertThat(deadline.isLate(millis(11_000))).isFalse();
    }

    @Test
    void givesMoreTimeToAnAgentThatWasSlow() {
        deadline.recordResponse(0, millis(250));
        deadline.recordResponse(millis(850), millis(1000));

        assertThat(deadline.isOverdue(millis(2190))).isFalse();
        assertThat(deadline.isOverdue(millis(2210))).isTrue();
    }

    @Test
    void learnsNothingFromTheFirstResponseOrFromOneAfterAFailure() {
        deadline.recordResponse(millis(2000), millis(2250));
        deadline.recordFailure();
        deadline.recordResponse(millis(5000), millis(5250));

        assertThat(deadline.isOverdue(millis(5960))).isTrue();
    }

    private static long millis(long value) {
        return Duration.ofMillis(value).toNanos();
    }
}
