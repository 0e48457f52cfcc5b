package dev.holdfast.failover.upgrade.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.upgrade.decision.TaskOutcome.State;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FailureHistoryTest {

    private static final FailureHistory.Limits LIMITS =
            new FailureHistory.Limits(Duration.ofMinutes(1), Duration.ofMinutes(10));

    private FailureHistory history = FailureHistory.NONE;
    private long now = -Duration.ofHours(1).toNanos();

    /** Records an outcome after the delay, and returns whether the step gives up. */
    private boolean after(Duration delay, State state, String detail) {
        now += delay.toNanos();
        history = history.after(new TaskOutcome(state, detail), now);
        return state != State.RUNNING && history.exceeds(LIMITS, now);
    }

    private int countUntilGivingUp(State state) {
        int seconds = 1;
        while (!after(Duration.ofSeconds(1), state, "")) {
            seconds++;
        }
        return seconds;
    }

    @Test
    void isolatedTimeoutsNeverAddUp() {
        for (int hour = 0; hour < 100; hour++) {
            after(Duration.ofHours(1), State.RUNNING, "Copied 10% of the tables.");
            assertThat(after(Duration.ofSeconds(3), State.UNREACHABLE, "timeout"))
                    .isFalse();
        }
    }

    @Test
    void givesUpOnAnAgentThatStaysUnreachable() {
        assertThat(countUntilGivingUp(State.UNREACHABLE)).isEqualTo(601);
    }

    @Test
    void givesUpOnATaskThatKeepsFailing() {
        assertThat(countUntilGivingUp(State.FAILED)).isEqualTo(61);
    }

    @Test
    void givesUpOnATaskThatAlwaysFailsLate() {
        for (int attempt = 1; attempt <= 10; attempt++) {
            after(Duration.ofMinutes(1), State.RUNNING, "Copied 10% of the tables.");
            after(Duration.ofHours(1), State.RUNNING, "Copied 20% of the tables.");
            assertThat(after(Duration.ofSeconds(1), State.FAILED, "disk full")).isEqualTo(attempt == 10);
        }
    }

    @Test
    void progressForgivesEarlierFailures() {
        for (int percent = 0; percent < 100; percent++) {
            after(Duration.ofHours(1), State.RUNNING, "Copied " + percent + "% of the tables.");
            assertThat(after(Duration.ofSeconds(1), State.FAILED, "connection reset"))
                    .isFalse();
        }
    }
}
