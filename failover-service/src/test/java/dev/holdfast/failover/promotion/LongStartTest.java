package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.Facts.A;
import static dev.holdfast.failover.promotion.Facts.B;
import static dev.holdfast.failover.promotion.Facts.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.AgentReport.Postgres;
import dev.holdfast.failover.promotion.AgentReport.Role;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.Exposure;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FailoverPolicy.Durability;
import dev.holdfast.model.replication.FailoverPolicy.OnCrash;
import dev.holdfast.model.replication.Lsn;
import dev.holdfast.model.replication.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server of {@code a} has exited and recovers in its place for long. All the while it answers the observers. */
class LongStartTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Facts facts = new Facts();

    private void crash() {
        facts.stopped(A, Role.PRIMARY, Postgres.CRASHED, false, 0, 0);
        facts.orphaned(B, 1, 100);
        facts.orphaned(C, 1, 100);
    }

    private void recover() {
        facts.stopped(A, Role.PRIMARY, Postgres.STARTING, false, 0, 0);
    }

    private FailoverDecision after(Duration time) {
        facts.pass(time);
        return facts.decide();
    }

    @Test
    void endsWithAFailoverThoughThePolicyIsToRestart() {
        facts.policy = Facts.policy(Durability.QUORUM, OnCrash.RESTART);
        Instant crashed = facts.now;
        crash();
        FailoverDecision first = facts.decide();
        assertThat(first.record().phase()).isEqualTo(FailoverPhase.STEADY);
        assertThat(types(first)).containsExactly(EventType.PRIMARY_STOPPED);
        assertThat(first.orders()).contains(facts.resume(100));
        recover();
        assertThat(after(LIMIT.minusMillis(1)).changes()).isFalse();

        FailoverDecision last = after(Duration.ofMillis(1));

        assertThat(last.record().phase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(last.record().handover().orElseThrow().cause()).contains("too long to start");
        assertThat(last.events().getFirst().evidence()).containsEntry("lostSince", crashed.toString());
    }

    @Test
    void endsWithAFailoverWhenAStandbyThatWasAwayIsBack() {
        crash();
        facts.unreachable(C);
        assertThat(facts.decide().record().phase()).isEqualTo(FailoverPhase.SUSPECTED);
        recover();
        after(Duration.ofSeconds(1));
        facts.orphaned(C, 1, 100);
        assertThat(facts.decide().record().phase()).isEqualTo(FailoverPhase.BLOCKED);

        assertThat(after(LIMIT).record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    @Test
    void isOverWhenTheServerRuns() {
        facts.policy = Facts.policy(Durability.QUORUM, OnCrash.RESTART);
        crash();
        facts.decide();
        facts.primary(A, 1, 100, Facts.ANY_1);
        assertThat(types(facts.decide())).containsExactly(EventType.PRIMARY_RESTARTED);
        recover();
        assertThat(after(LIMIT).record().phase()).isEqualTo(FailoverPhase.STEADY);
    }

    @Test
    void isNoneWhileAStandbyReceivesFromTheServerWhateverItsAgentSees() {
        recover();
        assertThat(facts.decide().changes()).isFalse();
        assertThat(after(LIMIT.multipliedBy(2)).changes()).isFalse();
    }

    /** As one does that has as many sessions as it may have. */
    @Test
    void isNoneOfAServerThatIsUpAndDoesNotAnswerItsAgent() {
        facts.stopped(A, Role.PRIMARY, Postgres.UP, false, 0, 0);
        facts.orphaned(B, 1, 100);
        facts.orphaned(C, 1, 100);
        assertThat(facts.decide().changes()).isFalse();
        assertThat(after(LIMIT.multipliedBy(2)).changes()).isFalse();
    }

    @Test
    void mayTakeAsLongAsAnOperatorAllowsARestart() {
        facts.request = Optional.of(new OperatorRequest.Restart(1, "alice", A, "one", Duration.ofMinutes(5), true, ""));
        facts.decide();
        crash();
        recover();
        assertThat(after(LIMIT.multipliedBy(2)).record().phase()).isEqualTo(FailoverPhase.STEADY);
        after(Duration.ofMinutes(4));
        assertThat(after(LIMIT).record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    /** Its agent has restarted it already, and does so once for each order. */
    @Test
    void beginsByItselfWhenTheServerHasExitedAfterItsRestart() {
        facts.request = Optional.of(new OperatorRequest.Restart(1, "alice", A, "one", Duration.ofMinutes(5), true, ""));
        facts.decide();
        crash();
        facts.unreachable(B);
        facts.unreachable(C);
        assertThat(facts.decide().orders()).noneMatch(Order.Resume.class::isInstance);

        facts.orphaned(B, 1, 100);
        FailoverDecision decision = after(Duration.ofMinutes(5));

        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.SUSPECTED);
        assertThat(decision.orders()).contains(facts.resume(100));
    }

    /** Its recovery would begin anew, for nothing. An agent that was restarted knows nothing of the log, and standbys do. */
    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void isNotEndedForACandidateThatLacksTooMuchByAnybodysWord(String witness) {
        Facts async = AsyncDecisionsTest.leased();
        async.exposure = knowing(witness.equals("a"));
        async.stopped(A, Role.PRIMARY, Postgres.STARTING, false, 0, 0);
        async.exposure = knowing(witness.equals("b"));
        async.orphaned(B, 1, 100);
        async.exposure = Exposure.NONE;
        async.orphaned(C, 1, 100);
        async.decide();
        async.pass(LIMIT);
        async.decide();
        async.pass(Duration.ofSeconds(1));

        FailoverDecision decision = async.decide();

        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.BLOCKED);
        assertThat(decision.record().blocked().map(Refusal::code)).contains(Refusal.Code.LAG_ABOVE_MAXIMUM);
    }

    private static Exposure knowing(boolean knows) {
        return knows ? new Exposure(Optional.empty(), Optional.of(new Lsn(200)), List.of()) : Exposure.NONE;
    }

    @Test
    void hasItsTimeAgainAfterAFailoverThatEndedItAndWasGivenUp() {
        Facts async = AsyncDecisionsTest.leased();
        async.stopped(A, Role.PRIMARY, Postgres.STARTING, false, 0, 0);
        async.orphaned(B, 1, 100);
        async.orphaned(C, 1, 100);
        async.decide();
        async.pass(LIMIT);
        assertThat(async.decide().orders()).contains(new Order.Fence(A, async.record.number(), Order.Mode.IMMEDIATE));
        async.stopped(A, Role.PRIMARY, Postgres.FENCED, false, 0, 0);
        async.unreachable(B);
        async.unreachable(C);
        async.decide();
        async.pass(Duration.ofMinutes(1));
        assertThat(types(async.decide())).contains(EventType.FAILOVER_GIVEN_UP);

        async.stopped(A, Role.PRIMARY, Postgres.STARTING, false, 0, 0);
        async.orphaned(B, 1, 100);
        async.orphaned(C, 1, 100);
        async.pass(LIMIT.minusMillis(1));
        assertThat(async.decide().record().phase()).isEqualTo(FailoverPhase.REPOINTING);
        async.pass(Duration.ofMillis(1));
        assertThat(async.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    private static List<EventType> types(FailoverDecision decision) {
        return decision.events().stream().map(FailoverEvent::type).toList();
    }
}
