package dev.holdfast.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProcessExitIT {

    @Test
    void blocksUntilTheProcessExits() throws Exception {
        Process process = new ProcessBuilder("sleep", "600").start();
        try {
            assertThat(ProcessExit.await(process.pid(), Duration.ofMillis(1))).isTrue();
            CompletableFuture<Boolean> waiting =
                    CompletableFuture.supplyAsync(() -> ProcessExit.await(process.pid(), Duration.ofHours(1)));
            assertThat(waiting.copy()).failsWithin(Duration.ofMillis(200));

            process.destroyForcibly().waitFor();

            waiting.get(30, TimeUnit.SECONDS);
            assertThat(ProcessExit.await(process.pid(), Duration.ofHours(1))).isFalse();
        } finally {
            process.destroyForcibly();
        }
    }
}
