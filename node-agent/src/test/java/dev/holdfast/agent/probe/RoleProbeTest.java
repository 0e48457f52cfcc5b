package dev.holdfast.agent.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.probe.RoleProbe.NodeFacts;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleProbeTest {

    private static final NodeFacts PRIMARY = new NodeFacts(true, true, true, false, Optional.empty());

    private static final NodeFacts REPLICA = new NodeFacts(true, true, false, true, Optional.of(1000L));

    private static final NodeFacts DISCONNECTED = new NodeFacts(true, true, false, false, Optional.empty());

    @Test
    void passesByRole() {
        assertThat(passingProbes(PRIMARY, Optional.empty()))
                .isEqualTo("PRIMARY READ_ONLY READ_ONLY_SYNC HEALTH LIVENESS READINESS");
        assertThat(passingProbes(REPLICA, Optional.of(true)))
                .isEqualTo("REPLICA READ_ONLY SYNC READ_ONLY_SYNC HEALTH LIVENESS READINESS");
        assertThat(passingProbes(REPLICA, Optional.of(false)))
                .isEqualTo("REPLICA READ_ONLY ASYNC HEALTH LIVENESS READINESS");
        assertThat(passingProbes(REPLICA, Optional.empty())).isEqualTo("REPLICA READ_ONLY HEALTH LIVENESS READINESS");
        assertThat(passingProbes(DISCONNECTED, Optional.empty())).isEqualTo("HEALTH LIVENESS");
        assertThat(passingProbes(new NodeFacts(false, true, true, true, Optional.of(0L)), Optional.of(true)))
                .isEmpty();
    }

    @Test
    void replicaFailsWithExcessiveOrUnknownLag() {
        assertThat(RoleProbe.REPLICA.passes(REPLICA, Optional.of(1000L), Optional.empty()))
                .isTrue();
        assertThat(RoleProbe.REPLICA.passes(REPLICA, Optional.of(999L), Optional.empty()))
                .isFalse();
        NodeFacts unknown = new NodeFacts(true, true, false, true, Optional.empty());
        assertThat(RoleProbe.REPLICA.passes(unknown, Optional.of(1L), Optional.empty()))
                .isFalse();
        assertThat(RoleProbe.REPLICA.passes(unknown, Optional.empty(), Optional.empty()))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1048576, 1048576", "16kB, 16384", "10MB, 10485760", "1 GB, 1073741824"})
    void parsesPostgresSizes(String text, long bytes) {
        assertThat(LagLimit.parse(text)).hasValue(bytes);
    }

    @ParameterizedTest
    @CsvSource({"much", "-1", "10 XB", "999999999999999TB"})
    void rejectsInvalidSizes(String text) {
        assertThat(LagLimit.parse(text)).isEmpty();
    }

    private static String passingProbes(NodeFacts facts, Optional<Boolean> synchronous) {
        return String.join(
                " ",
                Arrays.stream(RoleProbe.values())
                        .filter(probe -> probe.passes(facts, Optional.empty(), synchronous))
                        .map(Enum::name)
                        .toList());
    }
}
