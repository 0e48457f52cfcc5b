package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.endtoend.Acknowledgements.Row;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcknowledgementsTest {

    @Test
    void theLongestSilenceIsBetweenAnswersThroughTheGateway() {
        Acknowledgements seen = new Acknowledgements(List.of(
                throughGateway("c", "db-2", 70, 90),
                throughGateway("a", "db-1", 1, 10),
                direct("b", "db-1", 45, 50),
                throughGateway("d", "db-2", 91, 95)));

        assertThat(seen.longestSilence(100)).isEqualTo(Duration.ofNanos(80));
    }

    @Test
    void anOutageThatStillRunsAtTheEndCountsUpToThere() {
        Acknowledgements seen = new Acknowledgements(List.of(
                throughGateway("a", "db-1", 1, 10),
                throughGateway("b", "db-1", 11, 20),
                throughGateway("late", "db-2", 30, 500)));

        assertThat(seen.longestSilence(100)).isEqualTo(Duration.ofNanos(80));
    }

    @Test
    void whoeverHeardNothingThroughTheGatewayKnowsOfNoOutage() {
        Acknowledgements seen = new Acknowledgements(List.of(direct("a", "db-1", 1, 10)));

        assertThatThrownBy(() -> seen.longestSilence(100)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aRowIsOfTwoPrimariesWhenItWasSentToTheFormerOneAfterAnotherHadAnswered() {
        Acknowledgements seen = new Acknowledgements(List.of(
                direct("before", "db-1", 1, 10),
                direct("frozen on the way", "db-1", 15, 60),
                throughGateway("first of the next", "db-2", 20, 30),
                direct("too late", "db-1", 61, 62)));

        assertThat(seen.splitBrain()).containsExactly("too late by db-1");
    }

    private static Row throughGateway(String name, String server, long sentAt, long answeredAt) {
        return new Row(name, server, true, sentAt, answeredAt);
    }

    private static Row direct(String name, String server, long sentAt, long answeredAt) {
        return new Row(name, server, false, sentAt, answeredAt);
    }
}
