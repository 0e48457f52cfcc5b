package dev.holdfast.gateway.forwarding.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class CacheControlTest {

    @Test
    void readsDirectivesInAnyCaseOverSeveralLines() {
        CacheControl control = CacheControl.of(List.of("Public, MAX-AGE=60 ,", " s-maxage=\"10\""));
        assertThat(control.has("public")).isTrue();
        assertThat(control.durationOf("max-age")).contains(Duration.ofMinutes(1));
        assertThat(control.durationOf("s-maxage")).contains(Duration.ofSeconds(10));
        assertThat(control.durationOf("stale-if-error")).isEmpty();
    }

    @Test
    void quotedCommaDoesNotEndDirective() {
        CacheControl control = CacheControl.of(List.of("no-cache=\"set-cookie, private\", max-age=5"));
        assertThat(control.directives().keySet()).containsExactlyInAnyOrder("no-cache", "max-age");
    }

    @Test
    void usesFirstOccurrenceAndTreatsInvalidNumberAsZero() {
        assertThat(CacheControl.of(List.of("max-age=1, max-age=100")).durationOf("max-age"))
                .contains(Duration.ofSeconds(1));
        assertThat(CacheControl.of(List.of("max-age=-5")).durationOf("max-age")).contains(Duration.ZERO);
        assertThat(CacheControl.of(List.of("max-age=soon")).durationOf("max-age"))
                .contains(Duration.ZERO);
        assertThat(CacheControl.of(List.of("max-age=99999999999999999999")).durationOf("max-age"))
                .hasValueSatisfying(time -> assertThat(time).isGreaterThan(Duration.ofDays(365)));
    }

    @SeededTest(seeds = 500)
    void arbitraryInputDoesNotHideEarlierDirective(Generator random) {
        String junk = random.text(Character.MAX_VALUE);
        CacheControl control = CacheControl.of(List.of("no-store," + junk));
        assertThat(control.has("no-store")).isTrue();
        control.directives().keySet().forEach(control::durationOf);
    }
}
