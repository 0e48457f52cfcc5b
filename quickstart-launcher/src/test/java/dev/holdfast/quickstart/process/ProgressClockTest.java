package dev.holdfast.quickstart.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.quickstart.process.ProgressClock.ThreadTimes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProgressClockTest {

    private static final Path THREAD = Path.of("1");

    private final AtomicLong nanos = new AtomicLong();
    private final Map<Path, ThreadTimes> threads = new HashMap<>();
    private final ProgressClock clock = new ProgressClock(nanos::get, () -> Map.copyOf(threads));

    @Test
    void runsAtTheShareOfCpuTimeThatThreadsReceive() {
        threads.put(THREAD, new ThreadTimes(1_000, 3_000));

        assertThat(advanceOneMinute()).hasSeconds(15);
    }

    @Test
    void runsAtFullSpeedOnceAStarvedProcessHangs() {
        threads.put(THREAD, new ThreadTimes(1_000, 3_000));
        advanceOneMinute();

        assertThat(advanceOneMinute()).hasSeconds(60);
    }

    @Test
    void runsAtFullSpeedForABusyLoopThatDoesNotWait() {
        threads.put(THREAD, new ThreadTimes(60_000, 0));

        assertThat(advanceOneMinute()).hasSeconds(60);
    }

    @Test
    void runsAtFullSpeedWithoutStatistics() {
        assertThat(advanceOneMinute()).hasSeconds(60);
    }

    private Duration advanceOneMinute() {
        long before = clock.getAsLong();
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        return Duration.ofNanos(clock.getAsLong() - before);
    }
}
