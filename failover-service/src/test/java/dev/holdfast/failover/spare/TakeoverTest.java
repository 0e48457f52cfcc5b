package dev.holdfast.failover.spare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.failover.spare.SpareSnapshot.Member;
import dev.holdfast.failover.spare.SpareSnapshot.Question;
import dev.holdfast.failover.spare.SpareSnapshot.Service;
import dev.holdfast.failover.spare.SpareSnapshot.State;
import dev.holdfast.failover.webhook.HookAction;
import dev.holdfast.failover.webhook.ServiceCalls.Answer;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.FailoverHook;
import dev.holdfast.model.replication.FailoverPolicy;
import dev.holdfast.model.replication.Handover;
import dev.holdfast.model.replication.SpareWork;
import dev.holdfast.model.replication.SpareWork.Step;
import dev.holdfast.model.replication.SpareWork.Takeover;
import dev.holdfast.model.replication.WebhookSettings;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What is decided where webhooks activate spares. Nodes a and b serve, s and t are spares, and t comes first. */
class TakeoverTest {

    private static final Duration STABILISATION = Duration.ofMinutes(1);
    private static final Duration DRAIN = Duration.ofSeconds(30);
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId S = new NodeId("s");
    private static final NodeId T = new NodeId("t");

    private Instant now = Instant.parse("2026-01-02T03:04:05Z");
    private final Map<NodeId, Member> members = new TreeMap<>();
    private final Map<Question, Answer> answers = new HashMap<>();
    private ClusterSpares stored = ClusterSpares.none(new ClusterId("shop"));
    private WebhookSettings webhook = settings(true, true);
    private boolean paused;

    TakeoverTest() {
        for (NodeId node : List.of(A, B, S, T)) {
            come(node);
        }
        pass(Duration.ofHours(1));
    }

    private static WebhookSettings settings(boolean fence, boolean verify) {
        return new WebhookSettings(
                Optional.of("http://pdu/off").filter(url -> fence),
                "http://node/active",
                Optional.of("http://node/ready").filter(url -> verify),
                Optional.of("http://node/back"),
                Optional.empty(),
                Duration.ofSeconds(1),
                Optional.empty(),
                FailoverPolicy.Timing.DEFAULT,
                FailoverPolicy.Flapping.DEFAULT,
                List.of(hook("before", FailoverHook.When.BEFORE), hook("after", FailoverHook.When.AFTER)));
    }

    private static FailoverHook hook(String name, FailoverHook.When when) {
        return new FailoverHook(
                name, "http://pager/", when, Duration.ofSeconds(1), FailoverHook.OnFailure.CONTINUE, Optional.empty());
    }

    private void pass(Duration time) {
        now = now.plus(time);
    }

    private void put(NodeId node, State state, boolean inService, boolean unhealthy) {
        boolean serves = state == State.SERVING;
        members.put(
                node,
                new Member(
                        node,
                        node.equals(T) ? 200 : 100,
                        node.equals(S) || node.equals(T),
                        state,
                        serves ? Optional.of(now) : Optional.empty(),
                        inService,
                        unhealthy));
    }

    private void come(NodeId node) {
        put(node, State.SERVING, true, false);
    }

    private void lose(NodeId node) {
        put(node, State.AWAY, true, true);
    }

    private void withdraw(NodeId node) {
        put(node, State.AWAY, false, true);
    }

    /** The node is healthy, and gets no traffic because its region is off. */
    private void cutOff(NodeId node) {
        put(node, State.AWAY, true, false);
    }

    private SpareSnapshot snapshot() {
        return new SpareSnapshot(
                now,
                2,
                STABILISATION,
                List.copyOf(members.values()),
                stored,
                paused,
                new Service(Optional.of(webhook), DRAIN, answers));
    }

    private List<EventType> decide() {
        SpareDecision decision = SpareDecider.decide(snapshot());
        stored = decision.next();
        return decision.events().stream().map(SpareDecision.Event::type).toList();
    }

    /** What the service is asked, as {@code action node}. */
    private List<String> asked() {
        return snapshot().questions().stream()
                .map(question -> question.action() + " " + question.node())
                .toList();
    }

    /** All that is asked now has come about, or hasn't. */
    private void answer(boolean done) {
        snapshot().questions().forEach(question -> answers.put(question, new Answer(done, done ? "200" : "503")));
    }

    private List<EventType> done() {
        answer(true);
        return decide();
    }

    private List<String> hooks() {
        return stored.work().hooks().stream()
                .map(run -> run.hook() + " " + run.outcome())
                .toList();
    }

    private List<NodeId> active() {
        return stored.active().stream().map(ClusterSpares.Activation::spare).toList();
    }

    @Test
    void aSpareRestsUntilTheLostNodeIsFencedAndItIsPromotedAndVerified() {
        lose(A);
        assertThat(decide()).containsExactly(EventType.FAILOVER_STARTED);
        assertThat(asked()).containsExactly("FENCE a");
        assertThat(hooks()).containsExactly("before BEGUN");
        assertThat(decide()).isEmpty();

        assertThat(done()).containsExactly(EventType.FAILOVER_PROMOTING);
        assertThat(asked()).containsExactly("PROMOTE t");
        assertThat(done()).containsExactly(EventType.FAILOVER_VERIFYING);
        assertThat(asked()).containsExactly("VERIFY t");
        assertThat(active()).isEmpty();

        assertThat(done()).containsExactly(EventType.SPARE_ACTIVATED, EventType.FAILOVER_COMPLETED);
        assertThat(active()).containsExactly(T);
        assertThat(hooks()).containsExactly("before BEGUN", "after COMPLETED");
        assertThat(stored.work().hooks()).allSatisfy(run -> {
            assertThat(run.failover()).isEqualTo("shop-failover-1");
            assertThat(run.kind()).isEqualTo(Handover.Kind.SPARE_ACTIVATION);
            assertThat(run.from()).contains(A);
            assertThat(run.to()).contains(T);
        });
    }

    @Test
    void whatNoHookIsDeclaredForIsNotWaitedFor() {
        webhook = settings(false, false);
        lose(A);
        assertThat(decide()).containsExactly(EventType.FAILOVER_STARTED, EventType.FAILOVER_PROMOTING);
        assertThat(asked()).containsExactly("PROMOTE t");
        assertThat(done())
                .containsExactly(EventType.FAILOVER_VERIFYING, EventType.SPARE_ACTIVATED, EventType.FAILOVER_COMPLETED);
        assertThat(asked()).isEmpty();
    }

    @Test
    void whomAnOperatorTookOutOfServiceIsReplacedWithoutAFence() {
        withdraw(A);
        decide();
        assertThat(asked()).containsExactly("PROMOTE t");
    }

    @Test
    void whoIsHealthyWhereARegionIsOffIsReplacedWithoutAFenceUnlessOneWasOwed() {
        cutOff(A);
        decide();
        assertThat(asked()).containsExactly("PROMOTE t");

        lose(B);
        decide();
        answer(false);
        cutOff(B);
        assertThat(decide()).isEmpty();
        assertThat(asked()).containsExactly("PROMOTE t", "FENCE b");
    }

    @Test
    void withoutTheWordOfTheFenceNobodyIsPromotedUnlessAnOperatorTakesTheNodeOutOfService() {
        lose(A);
        decide();
        pass(webhook.timing().fence().minusMillis(1));
        answer(false);
        assertThat(decide()).isEmpty();
        pass(Duration.ofMillis(1));
        assertThat(decide()).containsExactly(EventType.FAILOVER_BLOCKED, EventType.SPARES_EXHAUSTED);
        assertThat(stored.work().takeovers())
                .singleElement()
                .extracting(Takeover::blocked)
                .isEqualTo(Optional.of("FENCE of a: 503"));
        assertThat(stored.lacking()).isOne();
        pass(Duration.ofHours(1));
        assertThat(decide()).isEmpty();
        assertThat(asked()).containsExactly("FENCE a");

        withdraw(A);
        assertThat(decide()).containsExactly(EventType.FAILOVER_PROMOTING, EventType.SPARES_SUFFICIENT);
        assertThat(asked()).containsExactly("PROMOTE t");
    }

    @Test
    void whenASpareCannotBePromotedInTimeAnotherIsCalledAndWhoeverServesFirstStays() {
        lose(A);
        decide();
        done();
        answer(false);
        pass(webhook.timing().promote());
        assertThat(decide()).containsExactly(EventType.FAILOVER_BLOCKED, EventType.FAILOVER_STARTED);
        assertThat(asked()).containsExactly("PROMOTE t", "FENCE a");
        assertThat(stored.lacking()).isZero();

        answers.put(new Question(A, HookAction.FENCE, 2), new Answer(true, "200"));
        decide();
        answers.put(new Question(S, HookAction.PROMOTE, 2), new Answer(true, "200"));
        decide();
        answers.put(new Question(S, HookAction.VERIFY, 2), new Answer(true, "200"));
        assertThat(decide())
                .containsExactly(EventType.SPARE_ACTIVATED, EventType.FAILOVER_COMPLETED, EventType.FAILOVER_GIVEN_UP);
        assertThat(active()).containsExactly(S);
        assertThat(asked()).containsExactlyInAnyOrder("REJOIN a", "REJOIN t");
        assertThat(hooks()).contains("after COMPLETED", "after GIVEN_UP");
    }

    @Test
    void aSpareThatIsLostBeforeItIsPromotedIsReplacedAtOnce() {
        lose(A);
        decide();
        lose(T);
        assertThat(decide()).containsExactly(EventType.FAILOVER_GIVEN_UP, EventType.FAILOVER_STARTED);
        assertThat(stored.work().takeovers()).extracting(Takeover::spare).containsExactly(S);
    }

    @Test
    void anActiveSpareThatIsLostIsFencedForTheNextWhichStandsInForTheSameNode() {
        replace(A);
        lose(T);
        assertThat(decide()).containsExactly(EventType.FAILOVER_STARTED);
        assertThat(asked()).containsExactly("FENCE t");
        lose(B);
        lose(S);
        assertThat(decide()).containsExactly(EventType.FAILOVER_GIVEN_UP, EventType.SPARES_EXHAUSTED);
        assertThat(asked()).containsExactly("REJOIN t");
        come(S);
        decide();
        assertThat(asked()).containsExactly("FENCE t");

        done();
        done();
        assertThat(done()).containsExactly(EventType.SPARE_ACTIVATED, EventType.FAILOVER_COMPLETED);
        assertThat(stored.active())
                .extracting(ClusterSpares.Activation::spare, ClusterSpares.Activation::lost)
                .containsExactly(tuple(T, Optional.of(A)), tuple(S, Optional.of(A)));
    }

    @Test
    void aNodeThatIsBackBeforeItWasReplacedIsToldThatItMayServe() {
        lose(A);
        decide();
        come(A);
        assertThat(decide()).containsExactly(EventType.FAILOVER_GIVEN_UP);
        // The fence may have had its way although nobody has heard of it.
        assertThat(asked()).containsExactly("REJOIN a");
        assertThat(done()).containsExactly(EventType.NODE_REJOINED);
        assertThat(stored.work().takeovers()).isEmpty();
        assertThat(asked()).isEmpty();
    }

    @Test
    void eachLostNodeIsFencedForTheSpareThatTakesItsPlace() {
        lose(A);
        lose(B);
        decide();
        assertThat(asked()).containsExactly("FENCE a", "FENCE b");
        assertThat(stored.work().takeovers()).extracting(Takeover::epoch).containsExactly(1L, 2L);
    }

    @Test
    void aFencedNodeComesBackOnceTheSpareHasItsPlaceAndNobodyHoldsItInMaintenance() {
        lose(A);
        decide();
        done();
        assertThat(asked()).containsExactly("PROMOTE t");
        done();
        done();
        assertThat(asked()).containsExactly("REJOIN a");
        withdraw(A);
        assertThat(asked()).isEmpty();
        lose(A);
        assertThat(done()).containsExactly(EventType.NODE_REJOINED);
        assertThat(active()).containsExactly(T);
    }

    @Test
    void aFencedNodeMayAlsoComeBackWhenNoSpareCanTakeItsPlace() {
        lose(S);
        lose(A);
        decide();
        done();
        answer(false);
        pass(webhook.timing().promote());
        decide();
        assertThat(asked()).containsExactly("PROMOTE t", "REJOIN a");
        come(A);
        assertThat(decide()).contains(EventType.FAILOVER_GIVEN_UP, EventType.SPARES_SUFFICIENT);
    }

    @Test
    void aFencedNodeThatIsDeletedIsToldToComeBackWhenItIsDeclaredAgainWithinAWeek() {
        lose(A);
        decide();
        done();
        done();
        done();
        members.remove(A);
        assertThat(decide()).isEmpty();
        assertThat(asked()).isEmpty();
        lose(A);
        assertThat(asked()).containsExactly("REJOIN a");

        members.remove(A);
        pass(Duration.ofDays(7));
        assertThat(decide()).containsExactly(EventType.NODE_REJOINED);
        assertThat(stored.work().rejoining()).isEmpty();
    }

    @Test
    void thereIsNothingToTellWhoIsGone() {
        stored = stored.withWork(new SpareWork(List.of(), List.of(new SpareWork.Rejoin(A, 1, now)), List.of()));
        assertThat(snapshot().hasWork()).isTrue();
        members.remove(A);
        assertThat(snapshot().hasWork()).isFalse();
    }

    @Test
    void aSpareIsTakenBackOnlyWhenItHasFinishedItsRequestsAndNotWhenItIsNeededAgain() {
        replace(A);
        come(A);
        pass(STABILISATION);
        assertThat(decide()).containsExactly(EventType.SPARE_RELEASED);
        assertThat(active()).isEmpty();
        pass(DRAIN.minusMillis(1));
        assertThat(asked()).isEmpty();
        pass(Duration.ofMillis(1));
        assertThat(asked()).containsExactly("REJOIN t");

        lose(B);
        decide();
        assertThat(asked()).containsExactly("FENCE b");
    }

    private void replace(NodeId lost) {
        lose(lost);
        decide();
        for (int step = 0; step < 4; step++) {
            done();
        }
        assertThat(active()).containsExactly(T);
        assertThat(stored.work().rejoining()).isEmpty();
    }

    @Test
    void whatHasBegunIsEndedAlsoWhilePausedAndNothingElseBegins() {
        lose(A);
        decide();
        paused = true;
        lose(B);
        assertThat(done()).containsExactly(EventType.FAILOVER_PROMOTING);
        done();
        assertThat(done()).containsExactly(EventType.SPARE_ACTIVATED, EventType.FAILOVER_COMPLETED);
        assertThat(stored.work().takeovers()).isEmpty();
    }

    @Test
    void withoutWebhooksWhatWasLeftToDoIsDone() {
        lose(A);
        decide();
        SpareSnapshot known = snapshot();
        SpareDecision decision = SpareDecider.decide(new SpareSnapshot(
                now, 2, STABILISATION, known.members(), stored, false, new Service(Optional.empty(), DRAIN, Map.of())));
        assertThat(decision.next().isActive(T)).isTrue();
        assertThat(decision.next().work().takeovers()).isEmpty();
        assertThat(decision.next().work().rejoining()).isEmpty();
    }

    /** Nodes come and go, and the service answers when and what it likes. */
    @Test
    void whateverHappensNobodyIsPromotedForANodeThatMayStillServe() {
        Random random = new Random(20_260_103);
        Set<Question> fenced = new HashSet<>();
        for (int step = 0; step < 20_000; step++) {
            pass(Duration.ofSeconds(random.nextInt(20)));
            NodeId node = List.of(A, B, S, T).get(random.nextInt(4));
            switch (random.nextInt(8)) {
                case 0, 1 -> lose(node);
                case 2 -> withdraw(node);
                case 3, 4 -> come(node);
                case 5 -> cutOff(node);
                default -> {}
            }
            List<Question> questions = new ArrayList<>(snapshot().questions());
            if (!questions.isEmpty()) {
                Question question = questions.get(random.nextInt(questions.size()));
                boolean done = random.nextInt(3) > 0;
                answers.put(question, new Answer(done, "so it is"));
                if (done && question.action() == HookAction.FENCE) {
                    fenced.add(question);
                }
            }
            Set<NodeId> toFence = new HashSet<>();
            stored.work().takeovers().stream()
                    .filter(takeover -> takeover.step() == Step.FENCING)
                    .flatMap(takeover -> takeover.lost().stream())
                    .forEach(toFence::add);
            members.values().stream().filter(Member::unhealthy).map(Member::id).forEach(toFence::add);
            members.values().stream()
                    .filter(member -> !member.inService())
                    .map(Member::id)
                    .forEach(toFence::remove);
            Map<Long, Takeover> before = new HashMap<>();
            stored.work().takeovers().forEach(takeover -> before.put(takeover.epoch(), takeover));
            decide();
            answers.clear();

            for (Takeover takeover : stored.work().takeovers()) {
                Takeover earlier = before.getOrDefault(takeover.epoch(), takeover.in(Step.FENCING, now));
                if (earlier.step() == Step.FENCING && takeover.step() != Step.FENCING) {
                    NodeId replaced = takeover.lost().orElseThrow();
                    assertThat(!toFence.contains(replaced)
                                    || fenced.contains(new Question(replaced, HookAction.FENCE, takeover.epoch())))
                            .as("step %d: %s", step, takeover)
                            .isTrue();
                }
            }
            assertThat(decide()).as("step %d settles", step).isEmpty();
            SpareWork work = stored.work();
            List<NodeId> called = new ArrayList<>(active());
            work.takeovers().forEach(takeover -> called.add(takeover.spare()));
            assertThat(called).doesNotHaveDuplicates();
            stored = stored.withWork(new SpareWork(work.takeovers(), work.rejoining(), List.of()));
        }
    }
}
