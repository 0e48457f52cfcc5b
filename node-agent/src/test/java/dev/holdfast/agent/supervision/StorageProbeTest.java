package dev.holdfast.agent.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.postgres.Lsn;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class StorageProbeTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Queue<Runnable> writes = new ArrayDeque<>();

    private long now;

    private long flushed;

    private boolean failing;

    private final StorageProbe probe =
            new StorageProbe(this::write, () -> Optional.of(new Lsn(flushed)), TIMEOUT, writes::add, () -> now);

    private void write() throws IOException {
        if (failing) {
            throw new IOException("Read-only file system");
        }
    }

    private void advance(int seconds, Runnable eachSecond) {
        for (int i = 0; i < seconds; i++) {
            now += Duration.ofSeconds(1).toNanos();
            probe.check();
            eachSecond.run();
        }
    }

    @Test
    void reportsBlockedWriteAfterTimeoutUntilItCompletes() {
        advance(10, () -> {});
        assertThat(probe.stalledFor()).isEmpty();
        advance(1, () -> {});
        assertThat(probe.stalledFor()).contains(TIMEOUT.plusSeconds(1));
        assertThat(writes).hasSize(1);
        advance(2, () -> writes.remove().run());
        assertThat(probe.stalledFor()).isEmpty();
    }

    @Test
    void reportsWritesThatKeepFailing() {
        failing = true;
        advance(11, () -> writes.remove().run());
        assertThat(probe.stalledFor()).isPresent();
    }

    @Test
    void ignoresBusyDiskThatStillFlushesWal() {
        advance(60, () -> flushed++);
        assertThat(probe.stalledFor()).isEmpty();
    }

    @Test
    void ignoresPauseOfWholeMachine() {
        advance(1, () -> {});
        now += Duration.ofMinutes(5).toNanos();
        probe.check();
        assertThat(probe.stalledFor()).isEmpty();
    }
}
