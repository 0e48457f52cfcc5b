package dev.holdfast.platform.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class AdaptiveTimeoutTest {

    private final AdaptiveTimeout timeout = new AdaptiveTimeout(Duration.ofMillis(200), Duration.ofSeconds(2));

    private long now = -Duration.ofDays(1).toNanos();

    @Test
    void staysAtTheMinimumWhileResponsesAreQuick() {
        respondAfter(100);

        assertThat(timeout.get(now)).hasMillis(200);
    }

    @Test
    void growsToTwiceTheResponseTimeAndDecays() {
        respondAfter(300);
        respondAfter(300);

        assertThat(timeout.get(now)).hasMillis(600);
        assertThat(timeout.get(now + AdaptiveTimeout.HALF_LIFE.toNanos())).hasMillis(300);
        assertThat(timeout.get(now + Duration.ofHours(1).toNanos())).hasMillis(200);
    }

    @Test
    void doublesOnceForTheRequestsThatOnePauseHasDelayed() {
        long resumedAt = now + Duration.ofSeconds(2).toNanos();
        for (long requestedAt = now; requestedAt < resumedAt; requestedAt += 250_000_000) {
            timeout.recordResponse(requestedAt, resumedAt);
        }

        assertThat(timeout.get(resumedAt)).hasMillis(400);
    }

    @Test
    void neverExceedsTheMaximum() {
        for (int i = 0; i < 10; i++) {
            respondAfter(5000);
        }

        assertThat(timeout.get(now)).hasSeconds(2);
    }

    private void respondAfter(long millis) {
        long requestedAt = now;
        now += Duration.ofMillis(millis).toNanos();
        timeout.recordResponse(requestedAt, now);
    }
}
