package dev.holdfast.failover.promotion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.postgres.ReplicationSlot;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.Rejection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HoldsTest {

    private static final Set<String> UPGRADE_SLOTS = Set.of(ReplicationSlot.UPGRADE_PREFIX + "0_5");

    private static HeldCluster held(Hold.Type type) {
        return new HeldCluster(List.of(new Hold(type, "4711", "the copy needs it")), Set.of(), true);
    }

    @ParameterizedTest
    @CsvSource({
        "KEEP_PRIMARY, false, true",
        "KEEP_RUNNING, false, false",
        "WRITES_PAUSED, true, true",
        "WRITES_FENCED, true, true",
        "SYNCHRONIZE_SLOTS, true, true",
        "UNKNOWN, true, true"
    })
    void restrictsOnlyPlannedInterruptionsOfThePrimary(Hold.Type type, boolean switchesOver, boolean restarts) {
        assertThat(held(type).rollsOut()).isEqualTo(switchesOver);
        assertThat(held(type).switchOver(false, false).isEmpty()).isEqualTo(switchesOver);
        assertThat(held(type).restartPrimary(false).isEmpty()).isEqualTo(restarts);

        assertThat(held(type).restart(FailoverScenario.B, false)).isEmpty();
        assertThat(held(type).switchOver(true, false)).isEmpty();
        assertThat(held(type).restartPrimary(true)).isEmpty();
        assertThat(held(type).switchOver(false, true)).isEmpty();
        assertThat(held(type).request(new OperatorRequest.Failover(1, "ada", Optional.empty(), false, "")))
                .isEmpty();
        assertThat(held(type).failsOverAtOnce()).isTrue();
    }

    @Test
    void externalRestartDelaysOnlyTheParameterRollout() {
        assertThat(held(Hold.Type.EXTERNAL_RESTART).rollsOut()).isFalse();
        assertThat(held(Hold.Type.EXTERNAL_RESTART).switchOver(false, false)).isEmpty();
        assertThat(held(Hold.Type.EXTERNAL_RESTART).failsOverAtOnce()).isTrue();
    }

    @Test
    void namesTheOperationAndTheRemedies() {
        assertThat(held(Hold.Type.KEEP_PRIMARY)
                        .switchOver(false, false)
                        .orElseThrow()
                        .reason())
                .contains("operation 4711", "the copy needs it", "in place", "force=true");
        assertThat(held(Hold.Type.KEEP_PRIMARY).rolloutDetail())
                .isEqualTo(
                        "a must be restarted to apply [shared_buffers], which waits for operation 4711: the copy needs it");
    }

    @Test
    void switchoverWaitsUntilTheSlotsOfAnUpgradeAreSynchronized() {
        assertThat(new HeldCluster(List.of(), UPGRADE_SLOTS, false).rollsOut()).isFalse();
        assertThat(new HeldCluster(List.of(), UPGRADE_SLOTS, false)
                        .switchOver(false, false)
                        .map(Rejection::code))
                .contains(Rejection.Code.SLOTS_NOT_SYNCHRONIZED);
        assertThat(new HeldCluster(List.of(), UPGRADE_SLOTS, true).rollsOut()).isTrue();
    }

    @Test
    void lossOfThePrimaryWaitsOnlyForTheSlotsOfConsumers() {
        assertThat(new HeldCluster(List.of(), UPGRADE_SLOTS, true).failsOverAtOnce())
                .isTrue();
        assertThat(new HeldCluster(List.of(), UPGRADE_SLOTS, false).switchOver(false, true))
                .isEmpty();

        assertThat(new HeldCluster(List.of(), Set.of("cdc"), true).failsOverAtOnce())
                .isFalse();
        assertThat(new HeldCluster(List.of(), Set.of("cdc"), false).switchOver(false, true))
                .isPresent();
    }
}
