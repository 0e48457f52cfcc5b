package dev.holdfast.failover.promotion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverHook;
import dev.holdfast.model.replication.FailoverHook.OnFailure;
import dev.holdfast.model.replication.FailoverHook.When;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.Handover;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.replication.HookRun.Outcome;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HookPlanTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final List<FailoverHook> DECLARED =
            List.of(hook("ask", When.BEFORE), hook("tell", When.AFTER), hook("prepare", When.BEFORE));

    private ClusterPrimary stored = new ClusterPrimary(
            new ClusterId("db"), PrimaryRecord.initial(A, 1, Synchronous.NONE, NOW), Optional.empty(), Revision.NONE);

    private static FailoverHook hook(String name, When when) {
        return new FailoverHook(
                name, "http://hooks/", when, Duration.ofSeconds(1), OnFailure.CONTINUE, Optional.empty());
    }

    private static Handover handover(Handover.Kind kind) {
        return new Handover(kind, A, NOW, "me asked", Optional.of(B), Optional.empty(), Optional.empty());
    }

    /** Stores a decision with these events, after which the record is as given. */
    private void decide(long epoch, FailoverPhase phase, Optional<Handover> handover, EventType... events) {
        PrimaryRecord next = stored.record()
                .at(new OrderNumber(epoch, stored.record().number().step() + 1))
                .in(phase, NOW, Optional.empty())
                .with(handover);
        FailoverDecision decision = new FailoverDecision(
                stored.record(),
                next,
                List.of(),
                Stream.of(events)
                        .map(type -> new FailoverEvent(type, "so it was", Map.of()))
                        .toList(),
                List.of(),
                Optional.empty(),
                Optional.empty());
        stored = stored.with(next).withHooks(HookPlan.after(stored, DECLARED, decision));
    }

    private void begin(Handover.Kind kind) {
        decide(7, FailoverPhase.FENCING, Optional.of(handover(kind)), EventType.FAILOVER_STARTED);
    }

    private boolean holdsBack() {
        return HookPlan.holdsOrdersBack(stored.record(), stored.hooks());
    }

    private void called(String hook) {
        stored = stored.withHooks(stored.hooks().without(run(hook)));
    }

    private HookRun run(String hook) {
        return stored.hooks().runs().stream()
                .filter(run -> run.hook().equals(hook))
                .findFirst()
                .orElseThrow();
    }

    private List<String> due() {
        return stored.hooks().runs().stream().map(HookRun::hook).toList();
    }

    @Test
    void whatComesBeforeIsDueWithTheStartAndWhatComesAfterOnceWritesAreVerified() {
        begin(Handover.Kind.AUTOMATIC_FAILOVER);
        assertThat(due()).containsExactly("ask", "prepare");
        assertThat(run("ask").key()).isEqualTo("db-failover-7-ask");
        assertThat(run("ask").outcome()).isEqualTo(Outcome.BEGUN);

        called("ask");
        called("prepare");
        Optional<Handover> same = stored.record().handover();
        decide(7, FailoverPhase.PROMOTING, same, EventType.FAILOVER_PROMOTING);
        decide(7, FailoverPhase.VERIFYING, same, EventType.PRIMARY_CHANGED, EventType.FAILOVER_VERIFYING);
        assertThat(due()).isEmpty();

        // The rest may come in the same decision, which closes the operation.
        decide(7, FailoverPhase.STEADY, Optional.empty(), EventType.FAILOVER_RECOVERING, EventType.FAILOVER_COMPLETED);
        assertThat(due()).containsExactly("tell");
        assertThat(run("tell").outcome()).isEqualTo(Outcome.COMPLETED);
        assertThat(run("tell").from()).contains(A);
        assertThat(stored.hooks().failover()).isEmpty();
    }

    @Test
    void anotherCandidateIsNotAnotherFailover() {
        begin(Handover.Kind.AUTOMATIC_FAILOVER);
        called("ask");
        called("prepare");
        Optional<Handover> tried = stored.record().handover().map(handover -> handover.tried(B));

        decide(8, FailoverPhase.FENCING, tried, EventType.FAILOVER_STARTED);
        assertThat(due()).isEmpty();
        decide(8, FailoverPhase.RECOVERING, tried, EventType.FAILOVER_RECOVERING);

        assertThat(run("tell").failover()).isEqualTo("db-failover-7");
        assertThat(run("tell").epoch()).isEqualTo(8);
    }

    @ParameterizedTest
    @EnumSource(
            value = EventType.class,
            names = {"FAILOVER_CANCELLED", "FAILOVER_GIVEN_UP"})
    void whoWasToldOfTheStartIsToldThatItCameToNothing(EventType end) {
        begin(Handover.Kind.SWITCHOVER);
        called("ask");
        called("prepare");

        decide(7, FailoverPhase.REPOINTING, stored.record().handover(), end);

        assertThat(run("tell").outcome().name()).isEqualTo(end.name().substring("FAILOVER_".length()));
    }

    @Test
    void aSwitchoverWaitsForEachHookBeforeIt() {
        begin(Handover.Kind.SWITCHOVER);
        assertThat(holdsBack()).isTrue();
        called("ask");
        assertThat(holdsBack()).isTrue();
        called("prepare");
        assertThat(holdsBack()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(
            value = Handover.Kind.class,
            names = {"AUTOMATIC_FAILOVER", "MANUAL_FAILOVER"})
    void aFailoverWaitsForNoHook(Handover.Kind kind) {
        begin(kind);

        assertThat(due()).isNotEmpty();
        assertThat(holdsBack()).isFalse();
    }

    @Test
    void aRefusalHoldsBackUntilTheSwitchoverHasEndedAndConcernsNoOther() {
        begin(Handover.Kind.SWITCHOVER);
        called("prepare");
        stored = stored.withHooks(stored.hooks().refused(run("ask"), "409 not now"));
        assertThat(holdsBack()).isTrue();
        assertThat(stored.hooks().refused()).contains("409 not now");

        decide(7, FailoverPhase.REPOINTING, stored.record().handover(), EventType.FAILOVER_CANCELLED);

        assertThat(stored.hooks().refused()).isEmpty();
        assertThat(due()).containsExactly("tell");
    }

    @Test
    void whatBeganBeforeAHookWasDeclaredHasNone() {
        decide(
                3,
                FailoverPhase.RECOVERING,
                Optional.of(handover(Handover.Kind.SWITCHOVER)),
                EventType.FAILOVER_RECOVERING);

        assertThat(stored.hooks()).isEqualTo(HookRuns.NONE);
    }
}
