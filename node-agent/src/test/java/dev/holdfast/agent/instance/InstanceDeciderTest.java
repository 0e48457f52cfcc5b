package dev.holdfast.agent.instance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.instance.InstanceDecider.AttemptState;
import dev.holdfast.agent.instance.InstanceDecider.Input;
import dev.holdfast.agent.instance.InstanceDecider.Step;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstanceDeciderTest {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    @ParameterizedTest
    @CsvSource({
        "NONE,           false, true,  FETCH",
        "NONE,           true,  true,  START",
        "NONE,           false, false, NOTHING",
        "NONE,           true,  false, NOTHING",
        "FETCHING,       false, true,  NOTHING",
        "RUNNING,        true,  true,  NOTHING",
        "ORPHANS_REMAIN, true,  true,  KILL",
        "FAILED,         true,  true,  BACK_OFF",
        "FAILED,         false, false, BACK_OFF"
    })
    void startsDesiredInstance(AttemptState attempt, boolean fetched, boolean backoffElapsed, Step step) {
        assertThat(InstanceDecider.decide(
                        new Input(true, attempt, fetched, backoffElapsed, Optional.empty(), STOP_TIMEOUT)))
                .isEqualTo(step);
    }

    @ParameterizedTest
    @CsvSource({
        "NONE,           ,   MARK_TERMINATED",
        "FETCHING,       ,   MARK_TERMINATED",
        "FAILED,         ,   MARK_TERMINATED",
        "FAILED,         5,  MARK_TERMINATED",
        "RUNNING,        ,   TERMINATE",
        "RUNNING,        29, NOTHING",
        "RUNNING,        30, KILL",
        "ORPHANS_REMAIN, ,   TERMINATE",
        "ORPHANS_REMAIN, 29, NOTHING",
        "ORPHANS_REMAIN, 31, KILL"
    })
    void terminatesInstanceAndKillsItAfterTimeout(AttemptState attempt, Long secondsSinceSigterm, Step step) {
        Optional<Duration> sinceSigterm =
                Optional.ofNullable(secondsSinceSigterm).map(Duration::ofSeconds);

        assertThat(InstanceDecider.decide(new Input(false, attempt, true, true, sinceSigterm, STOP_TIMEOUT)))
                .isEqualTo(step);
    }

    @Test
    void backoffDoublesUpToOneMinute() {
        assertThat(IntStream.of(1, 2, 3, 4, 5, 6, 7, 8, Integer.MAX_VALUE)
                        .mapToObj(InstanceDecider::backoffAfter)
                        .map(Duration::toSeconds))
                .containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L, 60L);
    }
}
