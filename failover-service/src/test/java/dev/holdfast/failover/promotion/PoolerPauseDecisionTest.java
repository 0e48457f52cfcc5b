package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.FailoverSnapshot.PoolerPauseResult;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests switchovers in a cluster with poolers. */
class PoolerPauseDecisionTest {

    private final FailoverScenario scenario = new FailoverScenario();

    private FailoverDecision prepareSwitchover() {
        scenario.hasPoolers = true;
        scenario.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.of(B), ""));
        scenario.decide();
        scenario.reportPrepared(B, 1, 100);
        scenario.reportFollowing(C, B, 1, 100);
        return scenario.decide();
    }

    @Test
    void doesNotStopThePrimaryWithoutAResultFromThisEpoch() {
        scenario.poolerPause = Optional.of(new PoolerPauseResult(1, true, "Paused"));

        assertThat(prepareSwitchover().commands())
                .containsExactly(new NodeCommand.PausePoolers(A, scenario.record.fencingToken()));
    }

    @ParameterizedTest
    @CsvSource({"true, POOLERS_PAUSED", "false, POOLER_PAUSE_FAILED"})
    void stopsThePrimaryAfterAnyResult(boolean confirmed, EventType event) {
        Instant started = prepareSwitchover().record().since();
        scenario.advanceClock(Duration.ofMillis(300));
        scenario.poolerPause = Optional.of(new PoolerPauseResult(2, confirmed, "detail"));

        FailoverDecision decision = scenario.decide();

        assertThat(decision.events()).extracting(FailoverEvent::type).containsExactly(event);
        assertThat(decision.commands()).singleElement().isInstanceOf(NodeCommand.Fence.class);
        assertThat(decision.record().since()).as("the start of the timeouts").isEqualTo(started);
    }

    @Test
    void canceledSwitchoverNoLongerAwaitsPoolers() {
        prepareSwitchover();
        scenario.request = Optional.of(new OperatorRequest.Cancel(2, "alice"));

        assertThat(scenario.decide().record().activeFailover().orElseThrow().awaitingPoolers())
                .isEmpty();
    }

    @Test
    void failoverDoesNotAwaitPoolers() {
        scenario.hasPoolers = true;

        PrimaryRecord record = scenario.failPrimary().decide().record();

        assertThat(record.phase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(record.awaitsPoolers()).isFalse();
    }
}
