package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.endtoend.AcknowledgedWrites.Row;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcknowledgedWritesTest {

    @Test
    void measuresOutageBetweenGatewayAcknowledgments() {
        AcknowledgedWrites writes = new AcknowledgedWrites(List.of(
                throughGateway("c", "db-2", 70, 90),
                throughGateway("a", "db-1", 1, 10),
                direct("b", "db-1", 45, 50),
                throughGateway("d", "db-2", 91, 95)));

        assertThat(writes.longestWriteOutage(100)).isEqualTo(Duration.ofNanos(80));
    }

    @Test
    void countsOngoingOutageUntilEndOfRun() {
        AcknowledgedWrites writes = new AcknowledgedWrites(List.of(
                throughGateway("a", "db-1", 1, 10),
                throughGateway("b", "db-1", 11, 20),
                throughGateway("late", "db-2", 30, 500)));

        assertThat(writes.longestWriteOutage(100)).isEqualTo(Duration.ofNanos(80));
    }

    @Test
    void cannotMeasureOutageWithoutGatewayAcknowledgments() {
        AcknowledgedWrites writes = new AcknowledgedWrites(List.of(direct("a", "db-1", 1, 10)));

        assertThatThrownBy(() -> writes.longestWriteOutage(100)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void detectsSplitBrainForRowSentToFormerPrimaryAfterTakeover() {
        AcknowledgedWrites writes = new AcknowledgedWrites(List.of(
                direct("before", "db-1", 1, 10),
                direct("frozen in flight", "db-1", 15, 60),
                throughGateway("first on new primary", "db-2", 20, 30),
                direct("too late", "db-1", 61, 62)));

        assertThat(writes.splitBrain()).containsExactly("too late by db-1");
    }

    private static Row throughGateway(String name, String server, long sentAt, long acknowledgedAt) {
        return new Row(name, server, true, sentAt, acknowledgedAt);
    }

    private static Row direct(String name, String server, long sentAt, long acknowledgedAt) {
        return new Row(name, server, false, sentAt, acknowledgedAt);
    }
}
