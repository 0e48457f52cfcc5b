package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.Rejection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks that the failover manual covers every phase and rejection code. */
class FailoverDocumentTest {

    @Test
    void documentsEveryPhaseAndRejectionCode() throws IOException {
        String document = Files.readString(Path.of("..", "docs", "concepts/failover.md"));
        for (FailoverPhase phase : FailoverPhase.values()) {
            assertThat(document).contains("\n| `" + phase + "` |");
        }
        for (Rejection.Code code : Rejection.Code.values()) {
            assertThat(document).contains("\n| `" + code + "` |");
        }
    }
}
