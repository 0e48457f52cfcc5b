package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.NodeConditions;
import dev.holdfast.model.postgres.WriteEvidence;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a primary that has lost its agent and its standbys while the observers still report it as HEALTHY. */
class DisconnectedPrimaryTest {

    private final FailoverScenario scenario = new FailoverScenario();

    DisconnectedPrimaryTest() {
        markOverdue(A);
        scenario.reportDisconnected(B, 1, 100);
        scenario.reportDisconnected(C, 1, 100);
    }

    @Test
    void isReplacedWithoutVerdict() {
        assertThat(decidePhase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(scenario.record.activeFailover().orElseThrow().toString()).contains("no standby streams from it");
    }

    @Test
    void isKeptByControllerThatNeverReachedIt() {
        scenario.reports.remove(A);

        assertThat(decidePhase()).isEqualTo(FailoverPhase.STEADY);
    }

    @ParameterizedTest
    @CsvSource({"2, FENCING", "60, STEADY"})
    void isReplacedByNewControllerOnlyIfAStandbyReceivedWalRecently(int secondsAgo, FailoverPhase phase) {
        scenario.reports.remove(A);
        scenario.uptime = Duration.ofHours(1);
        WriteEvidence evidence = new WriteEvidence(
                Optional.of(scenario.uptime.minusSeconds(secondsAgo)), Optional.empty(), false, false);
        scenario.withNodeConditions(
                NodeConditions.NONE.withWriteEvidence(evidence), () -> scenario.reportDisconnected(B, 1, 100));

        assertThat(decidePhase()).isEqualTo(phase);
    }

    @Test
    void isKeptIfItsAgentWasLostLongBeforeItsStandbys() {
        scenario.reports.computeIfPresent(
                A, (_, report) -> report.with(new NodeObservation.Freshness(Duration.ofMinutes(1), true)));

        assertThat(decidePhase()).isEqualTo(FailoverPhase.STEADY);
    }

    @Test
    void isKeptWhileItsAgentResponds() {
        scenario.reportPrimary(A, 1, 100, FailoverScenario.ANY_1);

        assertThat(decidePhase()).isEqualTo(FailoverPhase.STEADY);
    }

    @Test
    void isKeptWhileOneStandbyStreams() {
        scenario.reportFollowing(C, A, 1, 100);

        assertThat(decidePhase()).isEqualTo(FailoverPhase.STEADY);
    }

    @Test
    void isKeptIfOnlyMinorityReportsTheLoss() {
        markOverdue(C);

        assertThat(decidePhase()).isEqualTo(FailoverPhase.STEADY);
    }

    @Test
    void isKeptIfItsAgentIsSlowWhileStartingIt() {
        scenario.reportStopped(A, ServerRole.PRIMARY, ServerState.STARTING, false, 1, 100);
        markOverdue(A);

        assertThat(decidePhase()).isEqualTo(FailoverPhase.STEADY);
    }

    @Test
    void isNotSuspectedWhileFailoverIsPaused() {
        scenario.paused = true;

        assertThat(decidePhase()).isEqualTo(FailoverPhase.STEADY);
    }

    private FailoverPhase decidePhase() {
        return scenario.decide().record().phase();
    }

    private void markOverdue(NodeId node) {
        scenario.reports.computeIfPresent(
                node, (_, report) -> report.with(new NodeObservation.Freshness(Duration.ofMillis(200), true)));
    }
}
