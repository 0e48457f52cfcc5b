package dev.holdfast.agent.postgres.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ActivityTrackerTest {

    private final ActivityTracker tracker = new ActivityTracker();

    @Test
    void isQuietOnlyAfterSeveralEqualSamples() {
        assertThat(tracker.quietPeriod()).isEmpty();
        assertThat(record("a", ActivityTracker.SETTLING_SAMPLES)).isEmpty();
        assertThat(record("a", 1)).isPresent();
        assertThat(record("b", 1)).isEmpty();
    }

    @Test
    void startsAnotherPeriodAfterChangeThatReaderHasMissed() {
        OptionalLong first = record("a", 10);
        assertThat(record("a", 1)).isEqualTo(first);

        record("b", 1);

        assertThat(record("a", 10)).isPresent().isNotEqualTo(first);
    }

    @Test
    void limitsTheLengthOfPeriod() {
        OptionalLong first = record("a", 10);

        assertThat(record("a", ActivityTracker.SAMPLES_PER_PERIOD)).isPresent().isNotEqualTo(first);
    }

    @Test
    void isNotQuietAfterGapInSamples() {
        OptionalLong first = record("a", 10);

        tracker.reset();

        assertThat(tracker.quietPeriod()).isEmpty();
        assertThat(record("a", 10)).isPresent().isNotEqualTo(first);
    }

    private OptionalLong record(String sample, int times) {
        for (int count = 0; count < times; count++) {
            tracker.record(sample);
        }
        return tracker.quietPeriod();
    }
}
