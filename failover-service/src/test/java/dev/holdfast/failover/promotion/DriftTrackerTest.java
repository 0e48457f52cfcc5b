package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.Facts.A;
import static dev.holdfast.failover.promotion.Facts.ANY_1;
import static dev.holdfast.failover.promotion.Facts.B;
import static dev.holdfast.failover.promotion.Facts.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.Drift;
import dev.holdfast.model.replication.Exposure;
import dev.holdfast.model.replication.NodeConditions;
import dev.holdfast.model.replication.OpenLoss;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DriftTrackerTest {

    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
    private static final String WEAKENED = "synchronous_commit is local";

    private final Facts facts = new Facts();

    private static Drift weakened(boolean ongoing) {
        return new Drift(NOON, WEAKENED, true, ongoing);
    }

    private void withDrift(Runnable report, Drift... drift) {
        facts.exposure =
                new Exposure(Optional.empty(), Optional.empty(), List.of(), List.of(drift), NodeConditions.NONE);
        report.run();
        facts.exposure = Exposure.NONE;
    }

    private void primaryReports(long lsn, Drift... drift) {
        withDrift(() -> facts.primary(A, 1, lsn, ANY_1), drift);
    }

    private List<EventType> decide() {
        return facts.decide().events().stream().map(FailoverEvent::type).toList();
    }

    private List<String> risks() {
        return facts.record.drift().durabilityRisks();
    }

    /** Detaches both standbys at LSN 100, and returns the data loss that the promotion reports. */
    private String lossOfPromotion() {
        facts.detached(B, 1, 100);
        facts.detached(C, 1, 100);
        return facts.decide().events().stream()
                .filter(event -> event.type() == EventType.FAILOVER_PROMOTING)
                .flatMap(event -> Optional.ofNullable(event.evidence().get("loss")).stream())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void journalsEachDriftOnceEvenIfTheAgentsClockIsSetBack() {
        Drift first = new Drift(NOON, "first", false, true);
        withDrift(() -> facts.following(B, A, 1, 100), first);
        assertThat(decide()).containsExactly(EventType.DRIFT_DETECTED);
        assertThat(facts.decide().changes()).isFalse();

        withDrift(() -> facts.following(B, A, 1, 100), first, new Drift(NOON.minusSeconds(60), "second", false, true));

        assertThat(facts.decide().events()).extracting(FailoverEvent::text).containsExactly("b: second");
        assertThat(risks()).isEmpty();
    }

    @Test
    void keepsARiskUntilItsCauseHasEndedAndTheQuorumHasCaughtUp() {
        primaryReports(100, weakened(true));
        decide();
        assertThat(facts.decide().changes()).isFalse();
        assertThat(risks()).containsExactly("a: " + WEAKENED);

        primaryReports(200, weakened(false));
        assertThat(decide()).doesNotContain(EventType.DURABILITY_RESTORED);
        assertThat(risks()).isNotEmpty();

        primaryReports(300, weakened(false));
        facts.following(C, A, 1, 200);
        assertThat(decide()).containsExactly(EventType.DURABILITY_RESTORED);
        assertThat(risks()).isEmpty();
    }

    @Test
    void keepsARiskWhileTheSynchronousSettingsAreNotInEffect() {
        primaryReports(100, weakened(true));
        decide();

        facts.changingSettings(A);
        decide();

        assertThat(risks()).isNotEmpty();
    }

    @Test
    void reportsUnknownLossForAFailoverDuringARisk() {
        // The drift has already ended when the controller first sees it, and the primary is lost at the same time.
        primaryReports(200, weakened(false));
        facts.lost().decide();

        assertThat(lossOfPromotion()).isEqualTo("unknown, because durability was weakened: a: " + WEAKENED);
        assertThat(facts.record.possibleLosses()).extracting(OpenLoss::former).containsExactly(A);
    }

    @Test
    void reportsNoLossIfTheCandidateHasAllWalOfAStoppedPrimary() {
        primaryReports(100, weakened(true));
        facts.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.empty(), ""));
        facts.decide();
        facts.stopped(A, AgentReport.Role.PRIMARY, AgentReport.Postgres.FENCED, true, 1, 100);

        assertThat(lossOfPromotion()).isEqualTo("no acknowledged write");
    }
}
