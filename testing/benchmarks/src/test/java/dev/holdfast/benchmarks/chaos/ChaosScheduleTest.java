package dev.holdfast.benchmarks.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChaosScheduleTest {

    @Test
    void dependsOnlyOnTheSeed() {
        assertThat(rounds(1)).isEqualTo(rounds(1)).isNotEqualTo(rounds(2));
    }

    @Test
    void includesEveryKindOfFault() {
        Set<Class<?>> kinds = new HashSet<>();
        rounds(1).forEach(round -> round.faults().forEach(fault -> kinds.add(fault.getClass())));

        assertThat(kinds).containsExactlyInAnyOrder(ChaosFault.class.getPermittedSubclasses());
    }

    @Test
    void injectsConcurrentFaultsIntoDifferentSites() {
        assertThat(rounds(1))
                .anyMatch(round -> round.faults().size() == 2)
                .allSatisfy(round -> assertThat(round.faults())
                        .extracting(ChaosFault::site)
                        .doesNotHaveDuplicates()
                        .isSubsetOf(1, 2, 3));
    }

    private static List<ChaosSchedule.Round> rounds(long seed) {
        return Stream.generate(new ChaosSchedule(seed)::next).limit(200).toList();
    }
}
