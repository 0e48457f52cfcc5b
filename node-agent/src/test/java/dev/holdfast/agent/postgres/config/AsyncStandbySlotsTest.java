package dev.holdfast.agent.postgres.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AsyncStandbySlotsTest {

    private long now;

    @Test
    void listsStandbysUntilTheyAreGoneForTheGracePeriod(@TempDir Path data) throws Exception {
        for (String slot : List.of("holdfast_a", "holdfast_b", "barman")) {
            Files.createDirectories(data.resolve("pg_replslot").resolve(slot));
        }
        AsyncStandbySlots slots = new AsyncStandbySlots(data, () -> now);
        List<String> existing = List.of("holdfast_a", "holdfast_b", "holdfast_cloning");
        assertThat(slots.setting()).isEqualTo("holdfast_a,holdfast_b");

        // The time that the server needs to start does not count.
        now += AsyncStandbySlots.GRACE_PERIOD.toNanos();
        slots.update(existing, List.of("holdfast_a"));
        assertThat(slots.setting()).isEqualTo("holdfast_a,holdfast_b");

        now += AsyncStandbySlots.GRACE_PERIOD.toNanos();
        slots.update(existing, List.of("holdfast_a"));
        assertThat(slots.setting()).isEqualTo("holdfast_a");

        slots.update(List.of("holdfast_b"), List.of("holdfast_b"));
        assertThat(slots.setting()).isEqualTo("holdfast_b");
    }
}
