package dev.holdfast.failover.promotion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.hook.FailoverHook.OnFailure;
import dev.holdfast.model.hook.FailoverHook.When;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.replication.HookRun.Outcome;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HookPlannerTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final List<FailoverHook> DECLARED =
            List.of(hook("ask", When.BEFORE), hook("tell", When.AFTER), hook("prepare", When.BEFORE));

    private ClusterPrimary stored = new ClusterPrimary(
            new ClusterId("db"), PrimaryRecord.initial(A, 1, SyncQuorum.NONE, NOW), Optional.empty(), Revision.NONE);

    private static FailoverHook hook(String name, When when) {
        return new FailoverHook(
                name, "http://hooks/", when, Duration.ofSeconds(1), OnFailure.CONTINUE, Optional.empty());
    }

    private static ActiveFailover activeFailover(ActiveFailover.Kind kind) {
        return new ActiveFailover(
                kind,
                A,
                NOW,
                "requested by me",
                Optional.of(B),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Stores a decision with these events and the given resulting state. */
    private void decide(long epoch, FailoverPhase phase, Optional<ActiveFailover> failover, EventType... events) {
        PrimaryRecord next = stored.record()
                .withFencingToken(
                        new FencingToken(epoch, stored.record().fencingToken().step() + 1))
                .transitionTo(phase, NOW, Optional.empty())
                .with(failover);
        FailoverDecision decision = new FailoverDecision(
                stored.record(),
                next,
                List.of(),
                Stream.of(events)
                        .map(type -> new FailoverEvent(type, "test event", Map.of()))
                        .toList(),
                List.of(),
                Optional.empty(),
                Optional.empty());
        stored = stored.with(next).withHooks(HookPlanner.planRunsAfter(stored, DECLARED, decision));
    }

    private void start(ActiveFailover.Kind kind) {
        decide(7, FailoverPhase.FENCING, Optional.of(activeFailover(kind)), EventType.FAILOVER_STARTED);
    }

    private boolean defersCommands() {
        return HookPlanner.shouldDeferCommands(stored.record(), stored.hooks());
    }

    private void completeHook(String hook) {
        stored = stored.withHooks(stored.hooks().without(run(hook)));
    }

    private HookRun run(String hook) {
        return stored.hooks().runs().stream()
                .filter(run -> run.hook().equals(hook))
                .findFirst()
                .orElseThrow();
    }

    private List<String> dueHooks() {
        return stored.hooks().runs().stream().map(HookRun::hook).toList();
    }

    @Test
    void beforeHooksAreDueAtStartAndAfterHooksOnceWritesAreVerified() {
        start(ActiveFailover.Kind.AUTOMATIC_FAILOVER);
        assertThat(dueHooks()).containsExactly("ask", "prepare");
        assertThat(run("ask").key()).isEqualTo("db-failover-7-ask");
        assertThat(run("ask").outcome()).isEqualTo(Outcome.STARTED);

        completeHook("ask");
        completeHook("prepare");
        Optional<ActiveFailover> same = stored.record().activeFailover();
        decide(7, FailoverPhase.PROMOTING, same, EventType.FAILOVER_PROMOTING);
        decide(7, FailoverPhase.VERIFYING, same, EventType.PRIMARY_CHANGED, EventType.FAILOVER_VERIFYING);
        assertThat(dueHooks()).isEmpty();

        // The same decision can also complete the failover.
        decide(7, FailoverPhase.STEADY, Optional.empty(), EventType.FAILOVER_RECOVERING, EventType.FAILOVER_COMPLETED);
        assertThat(dueHooks()).containsExactly("tell");
        assertThat(run("tell").outcome()).isEqualTo(Outcome.COMPLETED);
        assertThat(run("tell").from()).contains(A);
        assertThat(stored.hooks().failover()).isEmpty();
    }

    @Test
    void retryWithAnotherCandidateDoesNotRepeatHooks() {
        start(ActiveFailover.Kind.AUTOMATIC_FAILOVER);
        completeHook("ask");
        completeHook("prepare");
        Optional<ActiveFailover> retried =
                stored.record().activeFailover().map(failover -> failover.withFailedCandidate(B));

        decide(8, FailoverPhase.FENCING, retried, EventType.FAILOVER_STARTED);
        assertThat(dueHooks()).isEmpty();
        decide(8, FailoverPhase.RECOVERING, retried, EventType.FAILOVER_RECOVERING);

        assertThat(run("tell").failover()).isEqualTo("db-failover-7");
        assertThat(run("tell").epoch()).isEqualTo(8);
    }

    @ParameterizedTest
    @EnumSource(
            value = EventType.class,
            names = {"FAILOVER_CANCELLED", "FAILOVER_ABORTED"})
    void afterHooksReportCanceledOrAbortedOutcome(EventType end) {
        start(ActiveFailover.Kind.SWITCHOVER);
        completeHook("ask");
        completeHook("prepare");

        decide(7, FailoverPhase.REPOINTING, stored.record().activeFailover(), end);

        assertThat(run("tell").outcome().name()).isEqualTo(end.name().substring("FAILOVER_".length()));
    }

    @Test
    void switchoverWaitsForEveryBeforeHook() {
        start(ActiveFailover.Kind.SWITCHOVER);
        assertThat(defersCommands()).isTrue();
        completeHook("ask");
        assertThat(defersCommands()).isTrue();
        completeHook("prepare");
        assertThat(defersCommands()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(
            value = ActiveFailover.Kind.class,
            names = {"AUTOMATIC_FAILOVER", "MANUAL_FAILOVER"})
    void failoverDoesNotWaitForHooks(ActiveFailover.Kind kind) {
        start(kind);

        assertThat(dueHooks()).isNotEmpty();
        assertThat(defersCommands()).isFalse();
    }

    @Test
    void hookRejectionDefersCommandsOnlyUntilSwitchoverEnds() {
        start(ActiveFailover.Kind.SWITCHOVER);
        completeHook("prepare");
        stored = stored.withHooks(stored.hooks().rejected(run("ask"), "409 not now"));
        assertThat(defersCommands()).isTrue();
        assertThat(stored.hooks().rejected()).contains("409 not now");

        decide(7, FailoverPhase.REPOINTING, stored.record().activeFailover(), EventType.FAILOVER_CANCELLED);

        assertThat(stored.hooks().rejected()).isEmpty();
        assertThat(dueHooks()).containsExactly("tell");
    }

    @Test
    void skipsHooksDeclaredAfterFailoverStarted() {
        decide(
                3,
                FailoverPhase.RECOVERING,
                Optional.of(activeFailover(ActiveFailover.Kind.SWITCHOVER)),
                EventType.FAILOVER_RECOVERING);

        assertThat(stored.hooks()).isEqualTo(HookRuns.NONE);
    }
}
