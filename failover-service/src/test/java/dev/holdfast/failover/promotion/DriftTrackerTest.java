package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.ANY_1;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.postgres.Drift;
import dev.holdfast.model.postgres.NodeConditions;
import dev.holdfast.model.replication.PendingDataLossCheck;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DriftTrackerTest {

    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
    private static final String WEAKENED = "synchronous_commit is local";

    private final FailoverScenario failoverScenario = new FailoverScenario();

    private static Drift weakened(boolean ongoing) {
        return new Drift(NOON, WEAKENED, true, ongoing);
    }

    private void withDrift(Runnable report, Drift... drift) {
        failoverScenario.exposure = new DataLossExposure(
                Optional.empty(), Optional.empty(), List.of(), List.of(drift), NodeConditions.NONE);
        report.run();
        failoverScenario.exposure = DataLossExposure.NONE;
    }

    private void primaryReports(long lsn, Drift... drift) {
        withDrift(() -> failoverScenario.reportPrimary(A, 1, lsn, ANY_1), drift);
    }

    private List<EventType> decide() {
        return failoverScenario.decide().events().stream()
                .map(FailoverEvent::type)
                .toList();
    }

    private List<String> risks() {
        return failoverScenario.record.drift().durabilityRisks();
    }

    /** Detaches both standbys at LSN 100, and returns the data loss that the promotion reports. */
    private String lossOfPromotion() {
        failoverScenario.reportDetached(B, 1, 100);
        failoverScenario.reportDetached(C, 1, 100);
        return failoverScenario.decide().events().stream()
                .filter(event -> event.type() == EventType.FAILOVER_PROMOTING)
                .flatMap(event -> Optional.ofNullable(event.evidence().get("dataLossSummary")).stream())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void journalsEachDriftOnceEvenIfTheAgentsClockIsSetBack() {
        Drift first = new Drift(NOON, "first", false, true);
        withDrift(() -> failoverScenario.reportFollowing(B, A, 1, 100), first);
        assertThat(decide()).containsExactly(EventType.DRIFT_DETECTED);
        assertThat(failoverScenario.decide().hasChanges()).isFalse();

        withDrift(
                () -> failoverScenario.reportFollowing(B, A, 1, 100),
                first,
                new Drift(NOON.minusSeconds(60), "second", false, true));

        assertThat(failoverScenario.decide().events())
                .extracting(FailoverEvent::message)
                .containsExactly("b: second");
        assertThat(risks()).isEmpty();
    }

    @Test
    void keepsARiskUntilItsCauseHasEndedAndTheQuorumHasCaughtUp() {
        primaryReports(100, weakened(true));
        decide();
        assertThat(failoverScenario.decide().hasChanges()).isFalse();
        assertThat(risks()).containsExactly("a: " + WEAKENED);

        primaryReports(200, weakened(false));
        assertThat(decide()).doesNotContain(EventType.DURABILITY_RESTORED);
        assertThat(risks()).isNotEmpty();

        primaryReports(300, weakened(false));
        failoverScenario.reportFollowing(C, A, 1, 200);
        assertThat(decide()).containsExactly(EventType.DURABILITY_RESTORED);
        assertThat(risks()).isEmpty();
    }

    @Test
    void keepsARiskWhileTheSynchronousSettingsAreNotInEffect() {
        primaryReports(100, weakened(true));
        decide();

        failoverScenario.reportChangingSettings(A);
        decide();

        assertThat(risks()).isNotEmpty();
    }

    @Test
    void reportsUnknownLossForAFailoverDuringARisk() {
        // The drift has already ended when the controller first sees it, and the primary is lost at the same time.
        primaryReports(200, weakened(false));
        failoverScenario.failPrimary().decide();

        assertThat(lossOfPromotion()).isEqualTo("unknown, because durability was weakened: a: " + WEAKENED);
        assertThat(failoverScenario.record.possibleDataLosses())
                .extracting(PendingDataLossCheck::formerPrimary)
                .containsExactly(A);
    }

    @Test
    void reportsNoLossIfTheCandidateHasAllWalOfAStoppedPrimary() {
        primaryReports(100, weakened(true));
        failoverScenario.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.empty(), ""));
        failoverScenario.decide();
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, true, 1, 100);

        assertThat(lossOfPromotion()).isEqualTo("no acknowledged write");
    }
}
