package dev.holdfast.quickstart.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OrphanWatchdogIT {

    @TempDir
    private Path directory;

    @Test
    void stopsLastListedProcessesWhenPipeCloses() throws Exception {
        Process forgotten = new ProcessBuilder("sleep", "600").start();
        Process watched = new ProcessBuilder("sleep", "600").start();
        try {
            OrphanWatchdog watchdog = new OrphanWatchdog(directory.resolve("guard.log"));
            watchdog.watch(List.of(forgotten.pid()));
            watchdog.watch(List.of(watched.pid()));
            watchdog.close();
            await().atMost(Duration.ofSeconds(10)).until(() -> !watched.isAlive());
            assertThat(forgotten.isAlive()).isTrue();
        } finally {
            forgotten.destroyForcibly();
            watched.destroyForcibly();
        }
    }
}
