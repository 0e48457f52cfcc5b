package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.policy.FailoverPolicy.Durability;
import dev.holdfast.model.policy.FailoverPolicy.OnCrash;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a primary {@code a} that has crashed and recovers slowly in place while it keeps responding to the observers.
 */
class PrimaryStartTimeoutTest {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

    private final FailoverScenario failoverScenario = new FailoverScenario();

    private void crash() {
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.CRASHED, false, 0, 0);
        failoverScenario.reportDisconnected(B, 1, 100);
        failoverScenario.reportDisconnected(C, 1, 100);
    }

    private void startRecovery() {
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.STARTING, false, 0, 0);
    }

    private FailoverDecision decideAfter(Duration time) {
        failoverScenario.advanceClock(time);
        return failoverScenario.decide();
    }

    @Test
    void failsOverAtTimeoutDespiteRestartPolicy() {
        failoverScenario.policy = FailoverScenario.policy(Durability.QUORUM, OnCrash.RESTART);
        Instant crashed = failoverScenario.now;
        crash();
        FailoverDecision first = failoverScenario.decide();
        assertThat(first.record().phase()).isEqualTo(FailoverPhase.STEADY);
        assertThat(types(first)).containsExactly(EventType.PRIMARY_STOPPED);
        assertThat(first.commands()).contains(failoverScenario.resumeCommand(100));
        startRecovery();
        assertThat(decideAfter(START_TIMEOUT.minusMillis(1)).hasChanges()).isFalse();

        FailoverDecision last = decideAfter(Duration.ofMillis(1));

        assertThat(last.record().phase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(last.record().activeFailover().orElseThrow().cause()).contains("exceeded its start timeout");
        assertThat(last.events().getFirst().evidence()).containsEntry("lostSince", crashed.toString());
    }

    @Test
    void failsOverAtTimeoutOnceStandbyReturns() {
        crash();
        failoverScenario.markUnreachable(C);
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.SUSPECTED);
        startRecovery();
        decideAfter(Duration.ofSeconds(1));
        failoverScenario.reportDisconnected(C, 1, 100);
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.BLOCKED);

        assertThat(decideAfter(START_TIMEOUT).record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    @Test
    void resetsWhenServerRuns() {
        failoverScenario.policy = FailoverScenario.policy(Durability.QUORUM, OnCrash.RESTART);
        crash();
        failoverScenario.decide();
        failoverScenario.reportPrimary(A, 1, 100, FailoverScenario.ANY_1);
        assertThat(types(failoverScenario.decide())).containsExactly(EventType.PRIMARY_RESTARTED);
        startRecovery();
        assertThat(decideAfter(START_TIMEOUT).record().phase()).isEqualTo(FailoverPhase.STEADY);
    }

    @Test
    void doesNotApplyWhileStandbyStreamsFromPrimary() {
        startRecovery();
        assertThat(failoverScenario.decide().hasChanges()).isFalse();
        assertThat(decideAfter(START_TIMEOUT.multipliedBy(2)).hasChanges()).isFalse();
    }

    /** This happens when the server has reached its connection limit. */
    @Test
    void doesNotApplyToServerThatIsUpButUnresponsive() {
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.UP, false, 0, 0);
        failoverScenario.reportDisconnected(B, 1, 100);
        failoverScenario.reportDisconnected(C, 1, 100);
        assertThat(failoverScenario.decide().hasChanges()).isFalse();
        assertThat(decideAfter(START_TIMEOUT.multipliedBy(2)).hasChanges()).isFalse();
    }

    @Test
    void honorsTimeoutOfRequestedRestart() {
        failoverScenario.request =
                Optional.of(new OperatorRequest.Restart(1, "alice", A, "one", Duration.ofMinutes(5), true, ""));
        failoverScenario.decide();
        crash();
        startRecovery();
        assertThat(decideAfter(START_TIMEOUT.multipliedBy(2)).record().phase()).isEqualTo(FailoverPhase.STEADY);
        decideAfter(Duration.ofMinutes(4));
        assertThat(decideAfter(START_TIMEOUT).record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    /** The agent has already restarted the server, and does so only once per command. */
    @Test
    void resumesServerThatExitedAfterRequestedRestart() {
        failoverScenario.request =
                Optional.of(new OperatorRequest.Restart(1, "alice", A, "one", Duration.ofMinutes(5), true, ""));
        failoverScenario.decide();
        crash();
        failoverScenario.markUnreachable(B);
        failoverScenario.markUnreachable(C);
        assertThat(failoverScenario.decide().commands()).noneMatch(NodeCommand.Resume.class::isInstance);

        failoverScenario.reportDisconnected(B, 1, 100);
        FailoverDecision decision = decideAfter(Duration.ofMinutes(5));

        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.SUSPECTED);
        assertThat(decision.commands()).contains(failoverScenario.resumeCommand(100));
    }

    /**
     * Recovery would have to start over needlessly. A restarted agent does not know the WAL position, but standbys do.
     */
    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void doesNotInterruptRecoveryIfAnyNodeReportsExcessiveLag(String witness) {
        FailoverScenario async = AsyncDecisionsTest.leased();
        async.exposure = exposureWithKnownLsn(witness.equals("a"));
        async.reportStopped(A, ServerRole.PRIMARY, ServerState.STARTING, false, 0, 0);
        async.exposure = exposureWithKnownLsn(witness.equals("b"));
        async.reportDisconnected(B, 1, 100);
        async.exposure = DataLossExposure.NONE;
        async.reportDisconnected(C, 1, 100);
        async.decide();
        async.advanceClock(START_TIMEOUT);
        async.decide();
        async.advanceClock(Duration.ofSeconds(1));

        FailoverDecision decision = async.decide();

        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.BLOCKED);
        assertThat(decision.record().blocked().map(Rejection::code)).contains(Rejection.Code.LAG_ABOVE_MAXIMUM);
    }

    private static DataLossExposure exposureWithKnownLsn(boolean knows) {
        return knows
                ? new DataLossExposure(Optional.empty(), Optional.of(new Lsn(200)), List.of())
                : DataLossExposure.NONE;
    }

    @Test
    void resetsAfterAbortedFailoverInterruptsRecovery() {
        FailoverScenario async = AsyncDecisionsTest.leased();
        async.reportStopped(A, ServerRole.PRIMARY, ServerState.STARTING, false, 0, 0);
        async.reportDisconnected(B, 1, 100);
        async.reportDisconnected(C, 1, 100);
        async.decide();
        async.advanceClock(START_TIMEOUT);
        assertThat(async.decide().commands())
                .contains(new NodeCommand.Fence(A, async.record.fencingToken(), NodeCommand.ShutdownMode.IMMEDIATE));
        async.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, false, 0, 0);
        async.markUnreachable(B);
        async.markUnreachable(C);
        async.decide();
        async.advanceClock(Duration.ofMinutes(1));
        assertThat(types(async.decide())).contains(EventType.FAILOVER_ABORTED);

        async.reportStopped(A, ServerRole.PRIMARY, ServerState.STARTING, false, 0, 0);
        async.reportDisconnected(B, 1, 100);
        async.reportDisconnected(C, 1, 100);
        async.advanceClock(START_TIMEOUT.minusMillis(1));
        assertThat(async.decide().record().phase()).isEqualTo(FailoverPhase.REPOINTING);
        async.advanceClock(Duration.ofMillis(1));
        assertThat(async.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    private static List<EventType> types(FailoverDecision decision) {
        return decision.events().stream().map(FailoverEvent::type).toList();
    }
}
