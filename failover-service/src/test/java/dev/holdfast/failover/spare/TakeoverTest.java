package dev.holdfast.failover.spare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.failover.spare.SpareSnapshot.ManagedService;
import dev.holdfast.failover.spare.SpareSnapshot.Member;
import dev.holdfast.failover.spare.SpareSnapshot.PendingRequest;
import dev.holdfast.failover.spare.SpareSnapshot.State;
import dev.holdfast.failover.webhook.WebhookAction;
import dev.holdfast.failover.webhook.WebhookClient.Response;
import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.PendingSpareWork;
import dev.holdfast.model.replication.PendingSpareWork.Step;
import dev.holdfast.model.replication.PendingSpareWork.Takeover;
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

/**
 * Tests the decisions for webhook-activated spares. Nodes a and b serve, s and t are spares, and t has the higher
 * priority.
 */
class TakeoverTest {

    private static final Duration STABILIZATION = Duration.ofMinutes(1);
    private static final Duration DRAIN = Duration.ofSeconds(30);
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId S = new NodeId("s");
    private static final NodeId T = new NodeId("t");

    private Instant now = Instant.parse("2026-01-02T03:04:05Z");
    private final Map<NodeId, Member> members = new TreeMap<>();
    private final Map<PendingRequest, Response> responses = new HashMap<>();
    private ClusterSpares stored = ClusterSpares.none(new ClusterId("shop"));
    private WebhookSettings webhook = settings(true, true);
    private boolean paused;

    TakeoverTest() {
        for (NodeId node : List.of(A, B, S, T)) {
            markServing(node);
        }
        advance(Duration.ofHours(1));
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

    private void advance(Duration time) {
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

    private void markServing(NodeId node) {
        put(node, State.SERVING, true, false);
    }

    private void markFailed(NodeId node) {
        put(node, State.UNAVAILABLE, true, true);
    }

    private void markOutOfService(NodeId node) {
        put(node, State.UNAVAILABLE, false, true);
    }

    /** The node is healthy, but receives no traffic because its region is off. */
    private void markRegionOff(NodeId node) {
        put(node, State.UNAVAILABLE, true, false);
    }

    private SpareSnapshot snapshot() {
        return new SpareSnapshot(
                now,
                2,
                STABILIZATION,
                List.copyOf(members.values()),
                stored,
                paused,
                new ManagedService(Optional.of(webhook), DRAIN, responses),
                Map.of());
    }

    private List<EventType> decide() {
        SpareDecision decision = SpareDecider.decide(snapshot());
        stored = decision.next();
        return decision.events().stream().map(SpareDecision.Event::type).toList();
    }

    /** Returns the pending requests as {@code action node}. */
    private List<String> pendingRequests() {
        return snapshot().pendingRequests().stream()
                .map(request -> request.action() + " " + request.node())
                .toList();
    }

    /** Responds to all pending requests with success or failure. */
    private void respond(boolean done) {
        snapshot()
                .pendingRequests()
                .forEach(request -> responses.put(request, new Response(done, done ? "200" : "503")));
    }

    private List<EventType> completeRequests() {
        respond(true);
        return decide();
    }

    private List<String> hooks() {
        return stored.pendingWork().hooks().stream()
                .map(run -> run.hook() + " " + run.outcome())
                .toList();
    }

    private List<NodeId> active() {
        return stored.active().stream().map(ClusterSpares.Activation::spare).toList();
    }

    @Test
    void activatesSpareOnlyAfterFencePromoteAndVerify() {
        markFailed(A);
        assertThat(decide()).containsExactly(EventType.FAILOVER_STARTED);
        assertThat(pendingRequests()).containsExactly("FENCE a");
        assertThat(hooks()).containsExactly("before STARTED");
        assertThat(decide()).isEmpty();

        assertThat(completeRequests()).containsExactly(EventType.FAILOVER_PROMOTING);
        assertThat(pendingRequests()).containsExactly("PROMOTE t");
        assertThat(completeRequests()).containsExactly(EventType.FAILOVER_VERIFYING);
        assertThat(pendingRequests()).containsExactly("VERIFY t");
        assertThat(active()).isEmpty();

        assertThat(completeRequests()).containsExactly(EventType.SPARE_ACTIVATED, EventType.FAILOVER_COMPLETED);
        assertThat(active()).containsExactly(T);
        assertThat(hooks()).containsExactly("before STARTED", "after COMPLETED");
        assertThat(stored.pendingWork().hooks()).allSatisfy(run -> {
            assertThat(run.failover()).isEqualTo("shop-failover-1");
            assertThat(run.kind()).isEqualTo(ActiveFailover.Kind.SPARE_ACTIVATION);
            assertThat(run.from()).contains(A);
            assertThat(run.to()).contains(T);
        });
    }

    @Test
    void skipsStepsWithoutHook() {
        webhook = settings(false, false);
        markFailed(A);
        assertThat(decide()).containsExactly(EventType.FAILOVER_STARTED, EventType.FAILOVER_PROMOTING);
        assertThat(pendingRequests()).containsExactly("PROMOTE t");
        assertThat(completeRequests())
                .containsExactly(EventType.FAILOVER_VERIFYING, EventType.SPARE_ACTIVATED, EventType.FAILOVER_COMPLETED);
        assertThat(pendingRequests()).isEmpty();
    }

    @Test
    void replacesDisabledNodeWithoutFencing() {
        markOutOfService(A);
        decide();
        assertThat(pendingRequests()).containsExactly("PROMOTE t");
    }

    @Test
    void replacesHealthyNodeInOffRegionWithoutFencingUnlessFenceIsPending() {
        markRegionOff(A);
        decide();
        assertThat(pendingRequests()).containsExactly("PROMOTE t");

        markFailed(B);
        decide();
        respond(false);
        markRegionOff(B);
        assertThat(decide()).isEmpty();
        assertThat(pendingRequests()).containsExactly("PROMOTE t", "FENCE b");
    }

    @Test
    void blocksPromotionUntilNodeIsFencedOrDisabled() {
        markFailed(A);
        decide();
        advance(webhook.timing().fence().minusMillis(1));
        respond(false);
        assertThat(decide()).isEmpty();
        advance(Duration.ofMillis(1));
        assertThat(decide()).containsExactly(EventType.FAILOVER_BLOCKED, EventType.SPARES_EXHAUSTED);
        assertThat(stored.pendingWork().takeovers())
                .singleElement()
                .extracting(Takeover::blocked)
                .isEqualTo(Optional.of("FENCE of a: 503"));
        assertThat(stored.shortfall()).isOne();
        advance(Duration.ofHours(1));
        assertThat(decide()).isEmpty();
        assertThat(pendingRequests()).containsExactly("FENCE a");

        markOutOfService(A);
        assertThat(decide()).containsExactly(EventType.FAILOVER_PROMOTING, EventType.SPARES_SUFFICIENT);
        assertThat(pendingRequests()).containsExactly("PROMOTE t");
    }

    @Test
    void startsSecondSpareAfterPromotionTimeoutAndKeepsFirstToServe() {
        markFailed(A);
        decide();
        completeRequests();
        respond(false);
        advance(webhook.timing().promote());
        assertThat(decide()).containsExactly(EventType.FAILOVER_BLOCKED, EventType.FAILOVER_STARTED);
        assertThat(pendingRequests()).containsExactly("PROMOTE t", "FENCE a");
        assertThat(stored.shortfall()).isZero();

        responses.put(new PendingRequest(A, WebhookAction.FENCE, 2), new Response(true, "200"));
        decide();
        responses.put(new PendingRequest(S, WebhookAction.PROMOTE, 2), new Response(true, "200"));
        decide();
        responses.put(new PendingRequest(S, WebhookAction.VERIFY, 2), new Response(true, "200"));
        assertThat(decide())
                .containsExactly(EventType.SPARE_ACTIVATED, EventType.FAILOVER_COMPLETED, EventType.FAILOVER_ABORTED);
        assertThat(active()).containsExactly(S);
        assertThat(pendingRequests()).containsExactlyInAnyOrder("REJOIN a", "REJOIN t");
        assertThat(hooks()).contains("after COMPLETED", "after ABORTED");
    }

    @Test
    void immediatelyReplacesSpareThatFailsBeforePromotion() {
        markFailed(A);
        decide();
        markFailed(T);
        assertThat(decide()).containsExactly(EventType.FAILOVER_ABORTED, EventType.FAILOVER_STARTED);
        assertThat(stored.pendingWork().takeovers()).extracting(Takeover::spare).containsExactly(S);
    }

    @Test
    void fencesFailedActiveSpareAndNextSpareReplacesOriginalNode() {
        replace(A);
        markFailed(T);
        assertThat(decide()).containsExactly(EventType.FAILOVER_STARTED);
        assertThat(pendingRequests()).containsExactly("FENCE t");
        markFailed(B);
        markFailed(S);
        assertThat(decide()).containsExactly(EventType.FAILOVER_ABORTED, EventType.SPARES_EXHAUSTED);
        assertThat(pendingRequests()).containsExactly("REJOIN t");
        markServing(S);
        decide();
        assertThat(pendingRequests()).containsExactly("FENCE t");

        completeRequests();
        completeRequests();
        assertThat(completeRequests()).containsExactly(EventType.SPARE_ACTIVATED, EventType.FAILOVER_COMPLETED);
        assertThat(stored.active())
                .extracting(ClusterSpares.Activation::spare, ClusterSpares.Activation::replacedNode)
                .containsExactly(tuple(T, Optional.of(A)), tuple(S, Optional.of(A)));
    }

    @Test
    void rejoinsNodeThatRecoversBeforeReplacement() {
        markFailed(A);
        decide();
        markServing(A);
        assertThat(decide()).containsExactly(EventType.FAILOVER_ABORTED);
        // The fence may have taken effect even though no response was received.
        assertThat(pendingRequests()).containsExactly("REJOIN a");
        assertThat(completeRequests()).containsExactly(EventType.NODE_REJOINED);
        assertThat(stored.pendingWork().takeovers()).isEmpty();
        assertThat(pendingRequests()).isEmpty();
    }

    @Test
    void fencesEachFailedNodeInItsOwnTakeover() {
        markFailed(A);
        markFailed(B);
        decide();
        assertThat(pendingRequests()).containsExactly("FENCE a", "FENCE b");
        assertThat(stored.pendingWork().takeovers()).extracting(Takeover::epoch).containsExactly(1L, 2L);
    }

    @Test
    void rejoinsFencedNodeAfterTakeoverUnlessInMaintenance() {
        markFailed(A);
        decide();
        completeRequests();
        assertThat(pendingRequests()).containsExactly("PROMOTE t");
        completeRequests();
        completeRequests();
        assertThat(pendingRequests()).containsExactly("REJOIN a");
        markOutOfService(A);
        assertThat(pendingRequests()).isEmpty();
        markFailed(A);
        assertThat(completeRequests()).containsExactly(EventType.NODE_REJOINED);
        assertThat(active()).containsExactly(T);
    }

    @Test
    void rejoinsFencedNodeWhenNoSpareCanReplaceIt() {
        markFailed(S);
        markFailed(A);
        decide();
        completeRequests();
        respond(false);
        advance(webhook.timing().promote());
        decide();
        assertThat(pendingRequests()).containsExactly("PROMOTE t", "REJOIN a");
        markServing(A);
        assertThat(decide()).contains(EventType.FAILOVER_ABORTED, EventType.SPARES_SUFFICIENT);
    }

    @Test
    void rejoinsDeletedFencedNodeIfRedeclaredWithinWeek() {
        markFailed(A);
        decide();
        completeRequests();
        completeRequests();
        completeRequests();
        members.remove(A);
        assertThat(decide()).isEmpty();
        assertThat(pendingRequests()).isEmpty();
        markFailed(A);
        assertThat(pendingRequests()).containsExactly("REJOIN a");

        members.remove(A);
        advance(Duration.ofDays(7));
        assertThat(decide()).containsExactly(EventType.NODE_REJOINED);
        assertThat(stored.pendingWork().rejoining()).isEmpty();
    }

    @Test
    void hasNoWorkForDeletedNode() {
        stored = stored.withPendingWork(
                new PendingSpareWork(List.of(), List.of(new PendingSpareWork.Rejoin(A, 1, now)), List.of()));
        assertThat(snapshot().hasWork()).isTrue();
        members.remove(A);
        assertThat(snapshot().hasWork()).isFalse();
    }

    @Test
    void rejoinsReleasedSpareAfterDrainUnlessNeededAgain() {
        replace(A);
        markServing(A);
        advance(STABILIZATION);
        assertThat(decide()).containsExactly(EventType.SPARE_RELEASED);
        assertThat(active()).isEmpty();
        advance(DRAIN.minusMillis(1));
        assertThat(pendingRequests()).isEmpty();
        advance(Duration.ofMillis(1));
        assertThat(pendingRequests()).containsExactly("REJOIN t");

        markFailed(B);
        decide();
        assertThat(pendingRequests()).containsExactly("FENCE b");
    }

    private void replace(NodeId replacedNode) {
        markFailed(replacedNode);
        decide();
        for (int step = 0; step < 4; step++) {
            completeRequests();
        }
        assertThat(active()).containsExactly(T);
        assertThat(stored.pendingWork().rejoining()).isEmpty();
    }

    @Test
    void completesRunningTakeoverButStartsNoneWhilePaused() {
        markFailed(A);
        decide();
        paused = true;
        markFailed(B);
        assertThat(completeRequests()).containsExactly(EventType.FAILOVER_PROMOTING);
        completeRequests();
        assertThat(completeRequests()).containsExactly(EventType.SPARE_ACTIVATED, EventType.FAILOVER_COMPLETED);
        assertThat(stored.pendingWork().takeovers()).isEmpty();
    }

    @Test
    void completesPendingWorkWhenWebhooksAreRemoved() {
        markFailed(A);
        decide();
        SpareSnapshot known = snapshot();
        SpareDecision decision = SpareDecider.decide(new SpareSnapshot(
                now,
                2,
                STABILIZATION,
                known.members(),
                stored,
                false,
                new ManagedService(Optional.empty(), DRAIN, Map.of()),
                Map.of()));
        assertThat(decision.next().isActive(T)).isTrue();
        assertThat(decision.next().pendingWork().takeovers()).isEmpty();
        assertThat(decision.next().pendingWork().rejoining()).isEmpty();
    }

    /** Nodes fail and recover at random, and the service responds at random. */
    @Test
    void neverPromotesSpareWhileReplacedNodeMayStillServe() {
        Random random = new Random(20_260_103);
        Set<PendingRequest> fenced = new HashSet<>();
        for (int step = 0; step < 20_000; step++) {
            advance(Duration.ofSeconds(random.nextInt(20)));
            NodeId node = List.of(A, B, S, T).get(random.nextInt(4));
            switch (random.nextInt(8)) {
                case 0, 1 -> markFailed(node);
                case 2 -> markOutOfService(node);
                case 3, 4 -> markServing(node);
                case 5 -> markRegionOff(node);
                default -> {}
            }
            List<PendingRequest> requests = new ArrayList<>(snapshot().pendingRequests());
            if (!requests.isEmpty()) {
                PendingRequest request = requests.get(random.nextInt(requests.size()));
                boolean done = random.nextInt(3) > 0;
                responses.put(request, new Response(done, "random result"));
                if (done && request.action() == WebhookAction.FENCE) {
                    fenced.add(request);
                }
            }
            Set<NodeId> toFence = new HashSet<>();
            stored.pendingWork().takeovers().stream()
                    .filter(takeover -> takeover.step() == Step.FENCING)
                    .flatMap(takeover -> takeover.replacedNode().stream())
                    .forEach(toFence::add);
            members.values().stream().filter(Member::unhealthy).map(Member::id).forEach(toFence::add);
            members.values().stream()
                    .filter(member -> !member.inService())
                    .map(Member::id)
                    .forEach(toFence::remove);
            Map<Long, Takeover> before = new HashMap<>();
            stored.pendingWork().takeovers().forEach(takeover -> before.put(takeover.epoch(), takeover));
            decide();
            responses.clear();

            for (Takeover takeover : stored.pendingWork().takeovers()) {
                Takeover earlier = before.getOrDefault(takeover.epoch(), takeover.transitionTo(Step.FENCING, now));
                if (earlier.step() == Step.FENCING && takeover.step() != Step.FENCING) {
                    NodeId replaced = takeover.replacedNode().orElseThrow();
                    assertThat(!toFence.contains(replaced)
                                    || fenced.contains(
                                            new PendingRequest(replaced, WebhookAction.FENCE, takeover.epoch())))
                            .as("step %d: %s", step, takeover)
                            .isTrue();
                }
            }
            assertThat(decide()).as("step %d converges", step).isEmpty();
            PendingSpareWork pendingWork = stored.pendingWork();
            List<NodeId> assigned = new ArrayList<>(active());
            pendingWork.takeovers().forEach(takeover -> assigned.add(takeover.spare()));
            assertThat(assigned).doesNotHaveDuplicates();
            stored = stored.withPendingWork(
                    new PendingSpareWork(pendingWork.takeovers(), pendingWork.rejoining(), List.of()));
        }
    }

    @Test
    void fencesNodeThatFailsRequestsAndKeepsTheSpareAfterItRejoins() {
        stored = stored.withFailing(List.of(new ClusterSpares.FailingNode(A, now)));

        assertThat(decide()).containsExactly(EventType.FAILOVER_STARTED);
        assertThat(pendingRequests()).containsExactly("FENCE a");
        completeRequests();
        completeRequests();
        completeRequests();
        assertThat(pendingRequests()).containsExactly("REJOIN a");
        assertThat(completeRequests()).containsExactly(EventType.NODE_REJOINED);

        advance(Duration.ofHours(1));
        assertThat(decide()).isEmpty();
        assertThat(active()).containsExactly(T);
    }
}
