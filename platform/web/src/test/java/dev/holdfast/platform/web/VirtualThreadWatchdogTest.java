package dev.holdfast.platform.web;

import static dev.holdfast.platform.web.VirtualThreadWatchdog.MAX_MISSED_CHECKS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class VirtualThreadWatchdogTest {

    private final Queue<Runnable> scheduled = new ArrayDeque<>();
    private final VirtualThreadWatchdog watchdog = new VirtualThreadWatchdog(scheduled::add);

    @Test
    void reportsStallWhenProbeNeverRuns() {
        passChecksUpToTheLimit();

        assertThat(watchdog.check()).isFalse();
        assertThat(scheduled).hasSize(1);
    }

    @Test
    void lateProbeRestartsTheCount() {
        passChecksUpToTheLimit();

        scheduled.remove().run();

        passChecksUpToTheLimit();
    }

    private void passChecksUpToTheLimit() {
        for (int i = 0; i < MAX_MISSED_CHECKS; i++) {
            assertThat(watchdog.check()).isTrue();
        }
    }
}
