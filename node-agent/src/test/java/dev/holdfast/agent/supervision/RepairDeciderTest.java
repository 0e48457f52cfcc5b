package dev.holdfast.agent.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.supervision.RepairDecider.Input;
import dev.holdfast.agent.supervision.RepairDecider.Step;
import dev.holdfast.api.agent.PostgresRole;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RepairDeciderTest {

    private static final Optional<PostgresRole> PRIMARY = Optional.of(PostgresRole.PRIMARY);

    private static final Optional<PostgresRole> STANDBY = Optional.of(PostgresRole.STANDBY);

    @Test
    void startsStoppedStandby() {
        assertThat(RepairDecider.decide(new Input(true, false, STANDBY, false, true, false, true)))
                .isEqualTo(Step.START_STANDBY);
        assertThat(RepairDecider.decide(new Input(true, false, STANDBY, false, true, false, false)))
                .isEqualTo(Step.NOTHING);
    }

    @Test
    void marksStoppedPrimaryAsStandbyInsteadOfStartingIt() {
        assertThat(RepairDecider.decide(new Input(true, false, PRIMARY, false, false, false, true)))
                .isEqualTo(Step.MARK_AS_STANDBY);
        assertThat(RepairDecider.decide(new Input(true, false, PRIMARY, false, true, false, true)))
                .isEqualTo(Step.NOTHING);
    }

    @Test
    void keepsFencedServerStopped() {
        assertThat(RepairDecider.decide(new Input(true, true, STANDBY, false, true, false, true)))
                .isEqualTo(Step.NOTHING);
        assertThat(RepairDecider.decide(new Input(true, true, PRIMARY, true, true, false, true)))
                .isEqualTo(Step.STOP);
    }

    @Test
    void ignoresBusyUnassignedOrRunningServer() {
        assertThat(RepairDecider.decide(new Input(false, true, PRIMARY, true, false, false, true)))
                .isEqualTo(Step.NOTHING);
        assertThat(RepairDecider.decide(new Input(true, false, Optional.empty(), false, false, false, true)))
                .isEqualTo(Step.NOTHING);
        assertThat(RepairDecider.decide(new Input(true, false, PRIMARY, true, false, false, true)))
                .isEqualTo(Step.NOTHING);
    }

    @Test
    void connectsRunningStandbyThatLacksItsUpstream() {
        assertThat(RepairDecider.decide(new Input(true, false, STANDBY, true, true, true, true)))
                .isEqualTo(Step.CONNECT_STANDBY);
        assertThat(RepairDecider.decide(new Input(true, false, STANDBY, true, true, true, false)))
                .isEqualTo(Step.NOTHING);
    }
}
