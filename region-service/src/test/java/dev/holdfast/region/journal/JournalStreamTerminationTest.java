package dev.holdfast.region.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** Tests the unexpected termination of a journal stream. */
@Timeout(30)
@ExtendWith(OutputCaptureExtension.class)
class JournalStreamTerminationTest {

    private static final JournalSettings SETTINGS = new JournalSettings(Duration.ofMillis(50), 1, Duration.ofHours(1));

    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> Instant.EPOCH);
    private final SseEmitter emitter = new SseEmitter(0L);
    private final JournalStream stream = new JournalStream(
            store, SETTINGS, System::nanoTime, JournalFilter.ALL, ClusterAccess.ALL, Revision.NONE, emitter);

    @Test
    void clientDisconnectIsNotLoggedAsError(CapturedOutput output) {
        emitter.complete();

        stream.run();

        assertThat(output).doesNotContain("journal stream failed");
    }

    @Test
    void internalFailureIsLoggedAsError(CapturedOutput output) {
        store.change(change -> change.record(JournalEntry.of(EventType.OBSERVER_LOST, "test", "happened")));

        // The store rejects nested calls, which provides an internal failure that ends the stream.
        store.read(view -> {
            stream.run();
            return true;
        });

        assertThat(output).contains("journal stream failed");
    }
}
