package dev.holdfast.endtoend.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endtoend.site.History.Write;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HistoryTest {

    @Test
    void reportsMissingWritesAndIgnoresUnacknowledgedOnes() {
        Write kept = write("a", 1, 0, 1);
        Write lost = write("a", 1, 2, 3);

        assertThat(history(kept, lost).lost(Set.of(kept.id(), "timed out"))).containsExactly(lost);
    }

    @Test
    void reportsWriteSentToFormerPrimaryAfterTakeover() {
        Write stale = write("a", 1, 4, 5);

        assertThat(history(write("a", 1, 0, 1), write("b", 2, 2, 3), stale, write("b", 2, 6, 7))
                        .splitBrain())
                .containsExactly(stale);
    }

    @Test
    void allowsLateAcknowledgmentFromPausedPrimary() {
        assertThat(history(write("a", 1, 0, 5), write("b", 2, 2, 3), write("b", 2, 6, 7))
                        .splitBrain())
                .isEmpty();
    }

    @Test
    void allowsFormerPrimaryToBePromotedAgain() {
        assertThat(history(write("a", 1, 0, 1), write("b", 2, 2, 3), write("a", 3, 4, 5))
                        .splitBrain())
                .isEmpty();
    }

    @Test
    void reportsTwoPrimariesWithTheSameTimelineId() {
        Write second = write("c", 2, 2, 3);

        assertThat(history(write("b", 2, 0, 1), second).splitBrain()).containsExactly(second);
    }

    @Test
    void attributesToMinorityOnlyWritesThatStartAndEndDuringPartition() {
        Write during = write("a", 1, 12, 13);
        History history = history(write("a", 1, 9, 11), during, write("b", 2, 14, 15), write("a", 1, 19, 21));

        assertThat(history.acknowledgedBy("a", nanos(10), nanos(20))).containsExactly(during);
    }

    @Test
    void countsOutagesAtBothEndsOfTheInterval() {
        History history = history(write("a", 1, 0, 1500), write("a", 1, 0, 2000), write("a", 1, 0, 9000));

        assertThat(history.longestOutage(0, nanos(2100))).isEqualTo(Duration.ofMillis(1500));
        assertThat(history.longestOutage(0, nanos(4000))).isEqualTo(Duration.ofSeconds(2));
        assertThat(history.availability(0, nanos(4000))).isEqualTo(0.125);
    }

    @Test
    void isUnavailableThroughGatewaysIfOnlyDirectWritesSucceed() {
        History history = history(new Write("direct", "a", 1, false, 0, nanos(500)));

        assertThat(history.availability(0, nanos(1000))).isOne();
        assertThat(history.throughGateways().availability(0, nanos(1000))).isZero();
    }

    private static History history(Write... writes) {
        return new History(List.of(writes));
    }

    private static Write write(String server, long timeline, long sentMillis, long acknowledgedMillis) {
        return new Write(server + sentMillis, server, timeline, true, nanos(sentMillis), nanos(acknowledgedMillis));
    }

    private static long nanos(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
