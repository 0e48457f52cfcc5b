package dev.holdfast.failover.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.FailoverDecider;
import dev.holdfast.failover.promotion.FailoverDecision;
import dev.holdfast.failover.promotion.model.FailoverSnapshot;
import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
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

/** Tests the failover decider on the nodes of a service, without I/O and based only on webhook responses. */
class SyntheticAgentReportsTest {

    private static final ClusterId MAIL = new ClusterId("mail");
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");

    private final FailoverDecider decider = new FailoverDecider();
    private final Map<NodeId, HealthStatus> verdicts =
            new TreeMap<>(Map.of(A, HealthStatus.HEALTHY, B, HealthStatus.HEALTHY, C, HealthStatus.HEALTHY));
    private final Map<NodeId, LastWebhookCall> calls = new HashMap<>();
    private Instant now = Instant.parse("2026-01-02T03:04:05Z");
    private Optional<FailoverSnapshot.WriteVerification> verification = Optional.empty();
    private PrimaryRecord record = PrimaryRecord.initial(A, 1, SyncQuorum.NONE, now);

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

    private ClusterState.ClusterSnapshot members() {
        HttpClusterSpec plain = StoreFixtures.httpSpec(StoreFixtures.cluster(MAIL.value()));
        Cluster cluster =
                new Cluster(MAIL, StoreFixtures.withWebhook(plain.withRoutes(List.of()), WEBHOOK), new Revision(1));
        List<NodeHealth> health = new ArrayList<>();
        verdicts.forEach((node, status) ->
                health.add(new NodeHealth(node, status, Optional.of(status), 0, now, "test", new Revision(1), false)));
        return ClusterState.ClusterSnapshot.of(
                cluster,
                verdicts.keySet().stream().map(SyntheticAgentReportsTest::node).toList(),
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

    private Map<NodeId, NodeObservation> reports() {
        return SyntheticAgentReports.of(members(), record, calls);
    }

    private FailoverDecision decide() {
        FailoverDecision decision = decider.decide(new FailoverSnapshot(
                now,
                WEBHOOK.toFailoverPolicy(),
                record,
                verdicts.keySet().stream()
                        .map(node -> new Member(node, new RegionId("eu"), new ZoneId("a"), 100, false))
                        .toList(),
                reports(),
                verdicts.getOrDefault(record.primaryState().primary(), HealthStatus.UNKNOWN),
                false,
                verification,
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                true,
                Optional.empty(),
                List.of(),
                false,
                Optional.empty()));
        record = decision.record();
        return decision;
    }

    private void recordResponse(NodeId node, WebhookAction action, boolean done) {
        calls.put(node, new LastWebhookCall(action, record.fencingToken(), done, Duration.ZERO));
    }

    @Test
    void fencesOnlyOldPrimaryBeforePromoting() {
        verdicts.put(A, HealthStatus.UNHEALTHY);

        FailoverDecision started = decide();
        assertThat(started.record().phase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(started.commands())
                .containsExactly(new NodeCommand.Fence(A, record.fencingToken(), NodeCommand.ShutdownMode.IMMEDIATE));

        recordResponse(A, WebhookAction.FENCE, false);
        FailoverDecision waiting = decide();
        assertThat(waiting.hasChanges()).isFalse();
        assertThat(waiting.blockedReason().map(Rejection::code)).contains(Rejection.Code.NOT_FENCED);

        recordResponse(A, WebhookAction.FENCE, true);
        FailoverDecision designated = decide();
        assertThat(designated.record().primaryState().primary()).isEqualTo(B);
        assertThat(designated.commands()).contains(new NodeCommand.Promote(B, record.fencingToken(), SyncQuorum.NONE));
    }

    @Test
    void ignoresFenceResponseFromOlderEpoch() {
        recordResponse(A, WebhookAction.FENCE, true);
        verdicts.put(A, HealthStatus.UNHEALTHY);

        assertThat(decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(reports())
                .hasEntrySatisfying(A, report -> assertThat(report.postgres()).isEqualTo(ServerState.RUNNING));
    }

    @Test
    void unhealthyStandbyIsNotCandidate() {
        verdicts.put(A, HealthStatus.UNHEALTHY);
        verdicts.put(B, HealthStatus.UNHEALTHY);
        decide();
        recordResponse(A, WebhookAction.FENCE, true);

        assertThat(decide().record().primaryState().primary()).isEqualTo(C);
    }

    @Test
    void resumesFencedPrimaryAfterAbortedFailover() {
        verdicts.put(A, HealthStatus.UNHEALTHY);
        decide();
        recordResponse(A, WebhookAction.FENCE, true);
        verdicts.put(B, HealthStatus.UNHEALTHY);
        verdicts.put(C, HealthStatus.UNHEALTHY);
        decide();
        verdicts.put(A, HealthStatus.HEALTHY);
        now = now.plus(WEBHOOK.timing().fence());

        FailoverDecision aborted = decide();

        assertThat(aborted.record().phase()).isEqualTo(FailoverPhase.REPOINTING);
        assertThat(aborted.commands()).contains(new NodeCommand.Resume(A, record.fencingToken()));
    }

    @Test
    void repeatsResumeForPrimaryThatRecoversAfterAbortedFailover() {
        verdicts.put(A, HealthStatus.UNHEALTHY);
        decide();
        // The fence takes effect, but its response is lost.
        now = now.plus(WEBHOOK.timing().fence());
        assertThat(decide().record().phase()).isEqualTo(FailoverPhase.SUSPECTED);
        assertThat(decide().commands()).contains(new NodeCommand.Resume(A, record.fencingToken()));

        verdicts.put(A, HealthStatus.HEALTHY);
        FailoverDecision recovered = decide();
        assertThat(recovered.record().phase()).isEqualTo(FailoverPhase.REPOINTING);
        assertThat(recovered.commands()).contains(new NodeCommand.Resume(A, record.fencingToken()));

        recordResponse(A, WebhookAction.PROMOTE, true);
        assertThat(decide().record().phase()).isEqualTo(FailoverPhase.VERIFYING);
    }

    /** The service may have been stopped intentionally. */
    @Test
    void sendsNoCommandToUnfencedPrimaryThatIsDown() {
        verdicts.replaceAll((node, healthy) -> HealthStatus.UNHEALTHY);

        FailoverDecision decision = decide();

        assertThat(decision.record().phase()).isIn(FailoverPhase.SUSPECTED, FailoverPhase.BLOCKED);
        assertThat(decision.commands()).noneMatch(command -> command.node().equals(A));
        assertThat(decide().commands()).noneMatch(command -> command.node().equals(A));
    }

    @Test
    void resumesFirstPrimaryThatFailedBeforePromotion() {
        record = record.transitionTo(FailoverPhase.REPOINTING, now, Optional.empty());
        recordResponse(A, WebhookAction.PROMOTE, false);
        verdicts.replaceAll((node, healthy) -> HealthStatus.UNHEALTHY);
        assertThat(decide().record().phase()).isEqualTo(FailoverPhase.SUSPECTED);
        verdicts.put(A, HealthStatus.HEALTHY);
        assertThat(decide().record().phase()).isEqualTo(FailoverPhase.STEADY);

        assertThat(decide().commands()).contains(new NodeCommand.Resume(A, record.fencingToken()));
    }

    @Test
    void newControllerRepeatsRejoinInSteadyState() {
        assertThat(decide().commands())
                .contains(
                        new NodeCommand.Follow(B, record.fencingToken(), A),
                        new NodeCommand.Follow(C, record.fencingToken(), A));
        recordResponse(B, WebhookAction.REJOIN, true);
        assertThat(decide().commands()).noneMatch(command -> command.node().equals(B));
    }

    @Test
    void retriesRejoinOfFencedNodeUntilItSucceeds() {
        verdicts.put(A, HealthStatus.UNHEALTHY);
        decide();
        recordResponse(A, WebhookAction.FENCE, true);
        decide();
        recordResponse(B, WebhookAction.PROMOTE, true);
        assertThat(decide().commands()).contains(new NodeCommand.Follow(A, record.fencingToken(), B));

        recordResponse(A, WebhookAction.REJOIN, false);
        assertThat(decide().commands()).noneMatch(command -> command.node().equals(A));
        calls.put(
                A,
                new LastWebhookCall(
                        WebhookAction.REJOIN, record.fencingToken(), false, WebhookAction.REJOIN.retryDelay()));
        assertThat(decide().commands()).contains(new NodeCommand.Follow(A, record.fencingToken(), B));
        recordResponse(A, WebhookAction.REJOIN, true);
        assertThat(decide().commands()).noneMatch(command -> command.node().equals(A));
    }

    @Test
    void repeatedFailoversNeverCreateConflictingTimelines() {
        for (int failover = 0; failover < 20; failover++) {
            failOver(failover % 3 == 0);
            assertThat(record.pendingReinit()).isEmpty();
            assertThat(record.phase()).isEqualTo(FailoverPhase.STEADY);
        }
    }

    /** Runs one failover, optionally with a failed promotion of the first candidate. */
    private void failOver(boolean firstPromotionFails) {
        NodeId failed = record.primaryState().primary();
        now = now.plus(Duration.ofHours(2));
        verdicts.put(failed, HealthStatus.UNHEALTHY);
        decide();
        recordResponse(failed, WebhookAction.FENCE, true);
        decide();
        if (firstPromotionFails) {
            recordResponse(record.primaryState().primary(), WebhookAction.PROMOTE, false);
            now = now.plus(WEBHOOK.timing().promote());
            decide();
            recordResponse(record.primaryState().primary(), WebhookAction.FENCE, true);
            decide();
        }
        recordResponse(record.primaryState().primary(), WebhookAction.PROMOTE, true);
        verdicts.put(failed, HealthStatus.HEALTHY);
        decide();
        verdicts.keySet().stream()
                .filter(node -> !node.equals(record.primaryState().primary()))
                .forEach(node -> recordResponse(node, WebhookAction.REJOIN, true));
        verification = Optional.of(
                new FailoverSnapshot.WriteVerification(record.fencingToken().epoch(), true, "it serves"));
        for (int i = 0; i < 3; i++) {
            decide();
        }
    }

    /**
     * Simulates the service with random faults: hooks fail, respond late or never respond, and controllers lose their
     * state. A node is active only if its latest command allows it, so two nodes are active only if the decider permits
     * that.
     */
    @ParameterizedTest
    @ValueSource(longs = {0, 1_000, 2_000, 3_000})
    @Tag("system")
    void neverActivatesTwoNodesUnderRandomHookFailures(long firstSeed) {
        int promotions = 0;
        for (long seed = firstSeed; seed < firstSeed + 250; seed++) {
            promotions += new Simulation(seed).run();
        }
        assertThat(promotions).isGreaterThan(500);
    }

    private static final class Simulation {

        private final long seed;
        private final Random random;
        private final SyntheticAgentReportsTest fixture = new SyntheticAgentReportsTest();
        private final Set<NodeId> active = new HashSet<>(Set.of(A));
        private final Map<NodeId, FencingToken> acceptedTokens = new HashMap<>();
        private final Map<NodeId, LastWebhookCall> otherReplicaCalls = new HashMap<>();
        private final List<NodeCommand> delayed = new ArrayList<>();
        private int promotions;

        Simulation(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
        }

        int run() {
            for (int step = 0; step < 300; step++) {
                fixture.now = fixture.now.plusMillis(200 + random.nextInt(800));
                fixture.calls.replaceAll((node, call) -> new LastWebhookCall(
                        call.action(),
                        call.fencingToken(),
                        call.done(),
                        call.age().plusMillis(500)));
                if (random.nextInt(15) == 0) {
                    NodeId node = List.of(A, B, C).get(random.nextInt(3));
                    fixture.verdicts.put(node, random.nextBoolean() ? HealthStatus.HEALTHY : HealthStatus.UNHEALTHY);
                }
                if (random.nextInt(40) == 0) {
                    // Another controller takes over, with the state that it had when it last ran.
                    Map<NodeId, LastWebhookCall> known = Map.copyOf(otherReplicaCalls);
                    otherReplicaCalls.clear();
                    otherReplicaCalls.putAll(fixture.calls);
                    fixture.calls.clear();
                    if (random.nextBoolean()) {
                        fixture.calls.putAll(known);
                    }
                }
                fixture.decide().commands().forEach(this::call);
                if (!delayed.isEmpty() && random.nextInt(3) == 0) {
                    execute(delayed.remove(random.nextInt(delayed.size())));
                }
                assertThat(active)
                        .as("seed %d, step %d: %s", seed, step, fixture.record)
                        .hasSizeLessThan(2);
            }
            return promotions;
        }

        private void call(NodeCommand command) {
            Optional<WebhookAction> action = WebhookAction.of(command);
            if (action.isEmpty()) {
                return;
            }
            if (action.get() == WebhookAction.VERIFY) {
                fixture.verification = Optional.of(new FailoverSnapshot.WriteVerification(
                        command.fencingToken().epoch(), random.nextInt(4) > 0, "chance"));
                return;
            }
            LastWebhookCall last = fixture.calls.get(command.node());
            if (last != null
                    && (last.isCompleted(action.get(), command.fencingToken().epoch()) || last.isBackingOff())) {
                return;
            }
            int roll = random.nextInt(10);
            boolean done = roll < 6 && execute(command);
            if (roll >= 8) {
                delayed.add(command);
            } else if (roll >= 6) {
                // The command was executed, but the response is lost.
                execute(command);
            }
            fixture.calls.put(
                    command.node(), new LastWebhookCall(action.get(), command.fencingToken(), done, Duration.ZERO));
        }

        /** Rejects commands older than the last accepted one, as a real service must. */
        private boolean execute(NodeCommand command) {
            if (command.fencingToken().compareTo(acceptedTokens.getOrDefault(command.node(), command.fencingToken()))
                    < 0) {
                return false;
            }
            acceptedTokens.put(command.node(), command.fencingToken());
            switch (WebhookAction.of(command).orElseThrow()) {
                case PROMOTE -> {
                    active.add(command.node());
                    promotions++;
                }
                case FENCE, REJOIN -> active.remove(command.node());
                case VERIFY -> {}
            }
            return true;
        }
    }
}
