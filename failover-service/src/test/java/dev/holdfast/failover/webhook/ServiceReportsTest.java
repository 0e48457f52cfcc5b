package dev.holdfast.failover.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.AgentReport;
import dev.holdfast.failover.promotion.FailoverDecider;
import dev.holdfast.failover.promotion.FailoverDecision;
import dev.holdfast.failover.promotion.FailoverSnapshot;
import dev.holdfast.failover.promotion.Member;
import dev.holdfast.failover.promotion.Order;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FailoverPolicy;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Refusal;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.replication.WebhookSettings;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.ZoneId;
import dev.holdfast.model.StoreFixtures;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The decider over a service's nodes, without any I/O: what the hooks answered is all there is to go by. */
class ServiceReportsTest {

    private static final ClusterId MAIL = new ClusterId("mail");
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");

    private final FailoverDecider decider = new FailoverDecider();
    private final Map<NodeId, HealthStatus> verdicts =
            new TreeMap<>(Map.of(A, HealthStatus.HEALTHY, B, HealthStatus.HEALTHY, C, HealthStatus.HEALTHY));
    private final Map<NodeId, LastCall> calls = new HashMap<>();
    private Instant now = Instant.parse("2026-01-02T03:04:05Z");
    private Optional<FailoverSnapshot.Verification> verification = Optional.empty();
    private PrimaryRecord record = PrimaryRecord.initial(A, 1, Synchronous.NONE, now);

    private static final WebhookSettings WEBHOOK = new WebhookSettings(
            Optional.of("http://hooks/fence"),
            "http://hooks/promote",
            Optional.empty(),
            Optional.of("http://hooks/rejoin"),
            Optional.empty(),
            Duration.ofSeconds(1),
            Optional.empty(),
            FailoverPolicy.Timing.DEFAULT,
            FailoverPolicy.Flapping.DEFAULT,
            List.of());

    private ClusterState.Members members() {
        ClusterSettings plain = StoreFixtures.cluster(MAIL.value()).settings();
        Cluster cluster = new Cluster(
                MAIL,
                plain.change()
                        .redundancy(Redundancy.ACTIVE_PASSIVE)
                        .routes(List.of())
                        .webhook(Optional.of(WEBHOOK))
                        .build(),
                new Revision(1));
        List<NodeHealth> health = new ArrayList<>();
        verdicts.forEach((node, status) ->
                health.add(new NodeHealth(node, status, Optional.of(status), 0, now, "test", new Revision(1))));
        return ClusterState.Members.of(
                cluster,
                verdicts.keySet().stream().map(ServiceReportsTest::node).toList(),
                health,
                Optional.empty());
    }

    private static Node node(NodeId id) {
        return new Node(
                id,
                MAIL,
                new RegionId("eu"),
                new ZoneId("a"),
                new Endpoint(id.value(), 80),
                1,
                FailoverTraits.DEFAULT,
                Map.of(),
                AdminState.ENABLED,
                Optional.of(0L),
                new Revision(1));
    }

    private Map<NodeId, AgentReport> reports() {
        return ServiceReports.of(members(), record, calls);
    }

    private FailoverDecision decide() {
        FailoverDecision decision = decider.decide(new FailoverSnapshot(
                now,
                WEBHOOK.failover(),
                record,
                verdicts.keySet().stream()
                        .map(node -> new Member(node, new RegionId("eu"), 100, false))
                        .toList(),
                reports(),
                verdicts.getOrDefault(record.reign().primary(), HealthStatus.UNKNOWN),
                false,
                verification,
                Optional.empty()));
        record = decision.record();
        return decision;
    }

    private void answered(NodeId node, HookAction action, boolean done) {
        calls.put(node, new LastCall(action, record.number(), done, Duration.ZERO));
    }

    @Test
    void onlyTheOldPrimaryIsFencedAndNobodyPromotedBeforeItIs() {
        verdicts.put(A, HealthStatus.UNHEALTHY);

        FailoverDecision begun = decide();
        assertThat(begun.record().phase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(begun.orders()).containsExactly(new Order.Fence(A, record.number(), Order.Mode.IMMEDIATE));

        answered(A, HookAction.FENCE, false);
        FailoverDecision waiting = decide();
        assertThat(waiting.changes()).isFalse();
        assertThat(waiting.inaction().map(Refusal::code)).contains(Refusal.Code.NOT_FENCED);

        answered(A, HookAction.FENCE, true);
        FailoverDecision designated = decide();
        assertThat(designated.record().reign().primary()).isEqualTo(B);
        assertThat(designated.orders()).contains(new Order.Promote(B, record.number(), Synchronous.NONE));
    }

    @Test
    void whatAFenceAnsweredInAnOlderEpochProvesNothing() {
        answered(A, HookAction.FENCE, true);
        verdicts.put(A, HealthStatus.UNHEALTHY);

        assertThat(decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(reports())
                .hasEntrySatisfying(A, report -> assertThat(report.postgres()).isEqualTo(AgentReport.Postgres.RUNNING));
    }

    @Test
    void aStandbyThatIsNotHealthyIsNoCandidate() {
        verdicts.put(A, HealthStatus.UNHEALTHY);
        verdicts.put(B, HealthStatus.UNHEALTHY);
        decide();
        answered(A, HookAction.FENCE, true);

        assertThat(decide().record().reign().primary()).isEqualTo(C);
    }

    @Test
    void aPrimaryThatWasFencedInVainIsToldToGoOn() {
        verdicts.put(A, HealthStatus.UNHEALTHY);
        decide();
        answered(A, HookAction.FENCE, true);
        verdicts.put(B, HealthStatus.UNHEALTHY);
        verdicts.put(C, HealthStatus.UNHEALTHY);
        decide();
        verdicts.put(A, HealthStatus.HEALTHY);
        now = now.plus(WEBHOOK.timing().fence());

        FailoverDecision given = decide();

        assertThat(given.record().phase()).isEqualTo(FailoverPhase.REPOINTING);
        assertThat(given.orders()).contains(new Order.Resume(A, record.number()));
    }

    @Test
    void aPrimaryThatIsBackOnlyOnceItsFailoverWasGivenUpIsToldToGoOnUntilItDoes() {
        verdicts.put(A, HealthStatus.UNHEALTHY);
        decide();
        // The fence has its way, and its answer is lost.
        now = now.plus(WEBHOOK.timing().fence());
        assertThat(decide().record().phase()).isEqualTo(FailoverPhase.SUSPECTED);
        assertThat(decide().orders()).contains(new Order.Resume(A, record.number()));

        verdicts.put(A, HealthStatus.HEALTHY);
        FailoverDecision back = decide();
        assertThat(back.record().phase()).isEqualTo(FailoverPhase.REPOINTING);
        assertThat(back.orders()).contains(new Order.Resume(A, record.number()));

        answered(A, HookAction.PROMOTE, true);
        assertThat(decide().record().phase()).isEqualTo(FailoverPhase.VERIFYING);
    }

    /** Its service may have been stopped on purpose. */
    @Test
    void aPrimaryThatIsDownAndWasNeverFencedIsLeftAlone() {
        verdicts.replaceAll((node, healthy) -> HealthStatus.UNHEALTHY);

        FailoverDecision decision = decide();

        assertThat(decision.record().phase()).isIn(FailoverPhase.SUSPECTED, FailoverPhase.BLOCKED);
        assertThat(decision.orders()).noneMatch(order -> order.node().equals(A));
        assertThat(decide().orders()).noneMatch(order -> order.node().equals(A));
    }

    @Test
    void aFirstPrimaryThatWasLostBeforeItWasPromotedIsStillToldThatItIsActive() {
        record = record.in(FailoverPhase.REPOINTING, now, Optional.empty());
        answered(A, HookAction.PROMOTE, false);
        verdicts.replaceAll((node, healthy) -> HealthStatus.UNHEALTHY);
        assertThat(decide().record().phase()).isEqualTo(FailoverPhase.SUSPECTED);
        verdicts.put(A, HealthStatus.HEALTHY);
        assertThat(decide().record().phase()).isEqualTo(FailoverPhase.STEADY);

        assertThat(decide().orders()).contains(new Order.Resume(A, record.number()));
    }

    @Test
    void anotherControllerTellsStandbysToRejoinOnceMoreAlsoInTheSteadyState() {
        assertThat(decide().orders())
                .contains(new Order.Follow(B, record.number(), A), new Order.Follow(C, record.number(), A));
        answered(B, HookAction.REJOIN, true);
        assertThat(decide().orders()).noneMatch(order -> order.node().equals(B));
    }

    @Test
    void aFencedNodeRejoinsAndIsLeftAloneOnceItWasToldSo() {
        verdicts.put(A, HealthStatus.UNHEALTHY);
        decide();
        answered(A, HookAction.FENCE, true);
        decide();
        answered(B, HookAction.PROMOTE, true);
        assertThat(decide().orders()).contains(new Order.Follow(A, record.number(), B));

        answered(A, HookAction.REJOIN, false);
        assertThat(decide().orders()).noneMatch(order -> order.node().equals(A));
        calls.put(A, new LastCall(HookAction.REJOIN, record.number(), false, HookAction.REJOIN.pause()));
        assertThat(decide().orders()).contains(new Order.Follow(A, record.number(), B));
        answered(A, HookAction.REJOIN, true);
        assertThat(decide().orders()).noneMatch(order -> order.node().equals(A));
    }

    @Test
    void noEpochOpensAHistoryThatCouldBeTakenForAnother() {
        for (int failover = 0; failover < 20; failover++) {
            failOver(failover % 3 == 0);
            assertThat(record.doubtful()).isEmpty();
            assertThat(record.phase()).isEqualTo(FailoverPhase.STEADY);
        }
    }

    /** One failover; with {@code stumbling} the first candidate can't be promoted. */
    private void failOver(boolean stumbling) {
        NodeId lost = record.reign().primary();
        now = now.plus(Duration.ofHours(2));
        verdicts.put(lost, HealthStatus.UNHEALTHY);
        decide();
        answered(lost, HookAction.FENCE, true);
        decide();
        if (stumbling) {
            answered(record.reign().primary(), HookAction.PROMOTE, false);
            now = now.plus(WEBHOOK.timing().promote());
            decide();
            answered(record.reign().primary(), HookAction.FENCE, true);
            decide();
        }
        answered(record.reign().primary(), HookAction.PROMOTE, true);
        verdicts.put(lost, HealthStatus.HEALTHY);
        decide();
        verdicts.keySet().stream()
                .filter(node -> !node.equals(record.reign().primary()))
                .forEach(node -> answered(node, HookAction.REJOIN, true));
        verification =
                Optional.of(new FailoverSnapshot.Verification(record.number().epoch(), true, "it serves"));
        for (int i = 0; i < 3; i++) {
            decide();
        }
    }

    /**
     * A model of the service under chance: hooks fail, answer late or not at all, controllers forget what they knew. Whoever
     * is active was let by the newest order about it, so two are active only if the decider allows it.
     */
    @ParameterizedTest
    @ValueSource(longs = {0, 1_000, 2_000, 3_000})
    @Tag("system")
    void twoNodesAreNeverActiveWhateverTheHooksDo(long first) {
        int promotions = 0;
        for (long seed = first; seed < first + 250; seed++) {
            promotions += new World(seed).run();
        }
        assertThat(promotions).isGreaterThan(500);
    }

    private static final class World {

        private final long seed;
        private final Random random;
        private final ServiceReportsTest facts = new ServiceReportsTest();
        private final Set<NodeId> active = new HashSet<>(Set.of(A));
        private final Map<NodeId, OrderNumber> obeyed = new HashMap<>();
        private final Map<NodeId, LastCall> elsewhere = new HashMap<>();
        private final List<Order> delayed = new ArrayList<>();
        private int promotions;

        World(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
        }

        int run() {
            for (int step = 0; step < 300; step++) {
                facts.now = facts.now.plusMillis(200 + random.nextInt(800));
                facts.calls.replaceAll((node, call) -> new LastCall(
                        call.action(), call.number(), call.done(), call.ago().plusMillis(500)));
                if (random.nextInt(15) == 0) {
                    NodeId node = List.of(A, B, C).get(random.nextInt(3));
                    facts.verdicts.put(node, random.nextBoolean() ? HealthStatus.HEALTHY : HealthStatus.UNHEALTHY);
                }
                if (random.nextInt(40) == 0) {
                    // Another controller goes on, with what it knew when it last did.
                    Map<NodeId, LastCall> known = Map.copyOf(elsewhere);
                    elsewhere.clear();
                    elsewhere.putAll(facts.calls);
                    facts.calls.clear();
                    if (random.nextBoolean()) {
                        facts.calls.putAll(known);
                    }
                }
                facts.decide().orders().forEach(this::call);
                if (!delayed.isEmpty() && random.nextInt(3) == 0) {
                    obey(delayed.remove(random.nextInt(delayed.size())));
                }
                assertThat(active)
                        .as("seed %d, step %d: %s", seed, step, facts.record)
                        .hasSizeLessThan(2);
            }
            return promotions;
        }

        private void call(Order order) {
            Optional<HookAction> action = HookAction.of(order);
            if (action.isEmpty()) {
                return;
            }
            if (action.get() == HookAction.VERIFY) {
                facts.verification = Optional.of(
                        new FailoverSnapshot.Verification(order.number().epoch(), random.nextInt(4) > 0, "chance"));
                return;
            }
            LastCall last = facts.calls.get(order.node());
            if (last != null && (last.holds(action.get(), order.number().epoch()) || last.rests())) {
                return;
            }
            int chance = random.nextInt(10);
            boolean done = chance < 6 && obey(order);
            if (chance >= 8) {
                delayed.add(order);
            } else if (chance >= 6) {
                // It was done, and the answer is lost.
                obey(order);
            }
            facts.calls.put(order.node(), new LastCall(action.get(), order.number(), done, Duration.ZERO));
        }

        /** As a service must: what is older than what it has obeyed is refused. */
        private boolean obey(Order order) {
            if (order.number().compareTo(obeyed.getOrDefault(order.node(), order.number())) < 0) {
                return false;
            }
            obeyed.put(order.node(), order.number());
            switch (HookAction.of(order).orElseThrow()) {
                case PROMOTE -> {
                    active.add(order.node());
                    promotions++;
                }
                case FENCE, REJOIN -> active.remove(order.node());
                case VERIFY -> {}
            }
            return true;
        }
    }
}
