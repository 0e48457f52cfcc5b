package dev.holdfast.health.observer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.health.observer.SimulatedWorld.NodeBehavior;
import dev.holdfast.health.observer.SimulatedWorld.Partition;
import dev.holdfast.health.observer.SimulatedWorld.Replica;
import dev.holdfast.health.watch.OpinionTracker;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.check.HealthCheckBuilder;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates the whole path from checks to verdicts, with three observers on one store. */
@Tag("integration")
class ObserverSimulationTest {

    private static final Duration BOUND = HealthCheck.DEFAULT
            .interval()
            .multipliedBy(HealthCheck.DEFAULT.fall())
            .plus(HealthCheck.DEFAULT.timeout());

    private static final Endpoint NEW_ADDRESS = new Endpoint("10.0.0.2", 8080);

    private static final NodeBehavior HANGS = (observerId, now) -> ProbeOutcome.TIMEOUT;

    private static final NodeBehavior REFUSES = (observerId, now) -> ProbeOutcome.REFUSED;

    @Test
    void marksNewNodesHealthyWithinOneInterval() {
        SimulatedWorld world = startedWorld(1, 4);
        assertThat(world.verdicts()).hasSize(4).allSatisfy(event -> {
            assertThat(event.entry().type()).isEqualTo(EventType.NODE_BECAME_HEALTHY);
            assertThat(event.at()).isBefore(SimulatedWorld.START.plusMillis(1_100));
        });
        assertThat(world.health("shop-1").incarnation()).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void detectsFrozenNodeWithinBoundAtAnyPhase(long seed) {
        SimulatedWorld world = startedWorld(seed, 4);
        world.advance(Duration.ofMillis(new Random(seed).nextInt(1_000)));
        Instant frozen = world.clock.instant();
        world.behaviors.put(new NodeId("shop-2"), HANGS);
        world.advance(Duration.ofSeconds(10));

        JournalEvent verdict = world.events(EventType.NODE_BECAME_UNHEALTHY).getFirst();
        assertThat(Duration.between(frozen, verdict.at())).isLessThanOrEqualTo(BOUND);
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY)).hasSize(1);
        assertThat(verdict.entry().evidence()).containsEntry("quorum", 2).containsKey("observers");
        NodeHealth health = world.health("shop-2");
        assertThat(health.status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(health.incarnation()).isEqualTo(1);
    }

    @Test
    void recoveredNodeIsHealthyAfterRiseIntervals() {
        SimulatedWorld world = startedWorld(3, 4);
        world.behaviors.put(new NodeId("shop-2"), REFUSES);
        world.advance(Duration.ofSeconds(10));
        Instant recoveredAt = world.clock.instant();
        world.behaviors.remove(new NodeId("shop-2"));
        world.advance(Duration.ofSeconds(10));

        JournalEvent verdict = world.verdicts().getLast();
        assertThat(verdict.entry().type()).isEqualTo(EventType.NODE_BECAME_HEALTHY);
        assertThat(Duration.between(recoveredAt, verdict.at())).isLessThan(Duration.ofMillis(3_500));
    }

    /** The observer is live in the response to each of its heartbeats, so it sees no change of the voters. */
    @Test
    void countsOpinionPublishedDuringLateHeartbeatAtTheNextHeartbeat() {
        SimulatedWorld world = new SimulatedWorld(1);
        world.declare("shop", HealthCheck.DEFAULT, 1);
        Replica observer = world.observer("health-1", 1);
        world.advance(Duration.ofSeconds(3));
        observer.heartbeatsLate = true;
        world.advance(InMemoryClusterStateStore.OBSERVER_TTL.plusSeconds(1));
        world.declareNode("shop", "shop-2");
        world.applyTopology();
        world.advance(Duration.ofSeconds(3));
        assertThat(world.store.<List<NodeOpinion>>read(view -> view.opinionsOn(new NodeId("shop-2"))))
                .hasSize(1);
        assertThat(world.allHealth()).hasSize(1);

        observer.heartbeatsLate = false;
        world.advance(Duration.ofSeconds(1));

        assertThat(world.allHealth()).hasSize(2);
        world.assertAllHealthy();
    }

    @Test
    void marksNodeDegradedOnceAndClearsItAfterRecovery() {
        SimulatedWorld world = startedWorld(4, 4);
        world.behaviors.put(new NodeId("shop-2"), (observerId, now) -> ProbeOutcome.DEGRADED);
        world.advance(Duration.ofSeconds(20));
        assertThat(world.health("shop-2").degraded()).isTrue();
        assertThat(world.health("shop-2").routable()).isTrue();
        assertThat(world.events(EventType.NODE_BECAME_DEGRADED)).hasSize(1);
        assertThat(world.opinionsOn("shop-2")).hasSize(3).allMatch(NodeOpinion::degraded);

        // An occasional slow response does not make the node degraded.
        world.behaviors.put(
                new NodeId("shop-2"),
                (observerId, now) -> now.toSeconds() % 5 == 0 ? ProbeOutcome.DEGRADED : ProbeOutcome.SUCCESS);
        world.advance(Duration.ofSeconds(60));
        assertThat(world.health("shop-2").degraded()).isFalse();
        assertThat(world.events(EventType.NODE_BECAME_DEGRADED)).hasSize(1);
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY)).isEmpty();
    }

    @Test
    void flapDampingExtendsRecoveryPeriod() {
        SimulatedWorld world = new SimulatedWorld(6);
        world.declare("shop", check("{'flapDamping': {'limit': 2, 'recoveryPeriod': '3m'}}"), 4);
        world.observers(3);
        NodeId node = new NodeId("shop-2");
        for (int i = 0; i < 2; i++) {
            world.advance(Duration.ofSeconds(60));
            assertThat(world.health("shop-2").routable()).isTrue();
            world.behaviors.put(node, REFUSES);
            world.advance(Duration.ofSeconds(10));
            world.behaviors.remove(node);
        }
        OpinionTracker tracker =
                world.replicas.values().iterator().next().runtime.tracker();
        world.advance(Duration.ofSeconds(170));
        assertThat(world.health("shop-2").routable()).isFalse();
        assertThat(Duration.between(
                        world.clock.instant(), tracker.dampedUntil(node).orElseThrow()))
                .isBetween(Duration.ofSeconds(8), Duration.ofSeconds(12));
        world.advance(Duration.ofSeconds(15));
        assertThat(world.health("shop-2").routable()).isTrue();
        assertThat(tracker.dampedUntil(node)).isEmpty();
    }

    @Test
    void flapDampingSurvivesObserverRestarts() {
        SimulatedWorld world = new SimulatedWorld(7);
        world.declare("shop", check("{'flapDamping': {'limit': 2, 'recoveryPeriod': '3m'}}"), 4);
        world.observers(3);
        NodeId node = new NodeId("shop-2");
        for (int i = 0; i < 2; i++) {
            world.advance(Duration.ofSeconds(60));
            world.behaviors.put(node, REFUSES);
            world.advance(Duration.ofSeconds(10));
            world.behaviors.remove(node);
        }
        for (Replica replica : List.copyOf(world.replicas.values())) {
            replica.restart();
            world.advance(Duration.ofSeconds(10));
        }
        world.advance(Duration.ofSeconds(140));
        assertThat(world.health("shop-2").routable()).isFalse();
        world.advance(Duration.ofSeconds(40));
        assertThat(world.health("shop-2").routable()).isTrue();

        // Earlier transitions still count, so one more failure triggers damping again.
        world.behaviors.put(node, REFUSES);
        world.advance(Duration.ofSeconds(10));
        world.behaviors.remove(node);
        world.replicas.values().forEach(Replica::restart);
        world.advance(Duration.ofSeconds(60));
        assertThat(world.health("shop-2").routable()).isFalse();
    }

    @Test
    void distributesNodesAmongObserversAndReassignsThemAfterLoss() {
        SimulatedWorld world = new SimulatedWorld(11);
        world.declare("shop", HealthCheck.DEFAULT, 40);
        List<Replica> observers = world.observers(5);
        world.advance(Duration.ofSeconds(10));
        world.assertAllHealthy();
        assertThat(world.allHealth())
                .allSatisfy(health -> assertThat(world.opinionsOn(health.node().value()))
                        .as("each node is assigned to three observers")
                        .hasSize(3));
        assertThat(observers)
                .allSatisfy(observer ->
                        assertThat(observer.runtime.tracker().allOpinions()).hasSizeBetween(12, 36));

        Replica lost = observers.getFirst();
        lost.runtime.dispose();
        world.advance(Duration.ofSeconds(20));
        world.assertAllHealthy();
        assertThat(world.events(EventType.NODE_HEALTH_BECAME_UNKNOWN)).isEmpty();
        assertThat(world.allHealth())
                .allSatisfy(health -> assertThat(world.opinionsOn(health.node().value()))
                        .filteredOn(opinion -> !opinion.observer().equals(lost.settings.id()))
                        .hasSize(3));

        world.behaviors.put(new NodeId("shop-7"), REFUSES);
        world.advance(Duration.ofSeconds(10));
        assertThat(world.health("shop-7").status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY)).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(Partition.class)
    void onePartitionedObserverChangesNoVerdict(Partition partition) {
        SimulatedWorld world = startedWorld(5, 6);
        int before = world.verdicts().size();
        Replica one = world.replicas.values().iterator().next();
        one.partitions.add(partition);
        world.advance(Duration.ofSeconds(60));
        assertThat(world.verdicts()).hasSize(before);
        one.partitions.clear();
        world.advance(Duration.ofSeconds(60));
        assertThat(world.verdicts()).hasSize(before);
        assertThat(world.events(EventType.OBSERVER_BECAME_ISOLATED)).hasSize(partition == Partition.NODES ? 1 : 0);
        assertThat(world.events(EventType.OBSERVER_REJOINED)).hasSize(partition == Partition.NODES ? 1 : 0);
        assertThat(world.events(EventType.OBSERVER_LOST)).hasSize(partition == Partition.STORE ? 1 : 0);
        assertThat(world.allObservers()).allMatch(Observer::canVote);
    }

    @ParameterizedTest
    @EnumSource(Partition.class)
    void twoPartitionedObserversMakeVerdictsUnknownAndRetainLastDecision(Partition partition) {
        SimulatedWorld world = startedWorld(6, 6);
        List<Replica> two = world.replicas.values().stream().limit(2).toList();
        two.forEach(replica -> replica.partitions.add(partition));
        world.advance(Duration.ofMinutes(2));
        assertThat(world.allHealth()).hasSize(6).allSatisfy(health -> {
            assertThat(health.status()).isEqualTo(HealthStatus.UNKNOWN);
            assertThat(health.decided()).contains(HealthStatus.HEALTHY);
            assertThat(health.incarnation()).isZero();
        });
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY)).isEmpty();

        two.forEach(replica -> replica.partitions.clear());
        world.advance(Duration.ofSeconds(20));
        assertThat(world.allHealth()).allMatch(health -> health.status() == HealthStatus.HEALTHY);
        assertThat(world.verdicts()).hasSize(18);
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void partitionCausesNoDownOpinionAtAnyCheckInterval(long seed) {
        SimulatedWorld world = new SimulatedWorld(seed);
        world.declare("fast", check(Duration.ofMillis(250), Duration.ofMillis(200), 1), 2);
        world.declare("shop", HealthCheck.DEFAULT, 3);
        world.declare("slow", check(Duration.ofSeconds(20), Duration.ofSeconds(5), 3), 10);
        world.observer("health-1", 1);
        world.advance(Duration.ofSeconds(30 + seed));
        world.replicas.values().forEach(replica -> replica.partitions.add(Partition.NODES));
        world.advance(Duration.ofMinutes(5));
        world.replicas.values().forEach(replica -> replica.partitions.clear());
        world.advance(Duration.ofSeconds(30));
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY)).isEmpty();
        assertThat(world.allHealth()).hasSize(15).allMatch(health -> health.status() == HealthStatus.HEALTHY);
    }

    @Test
    void reportsAnyNumberOfKilledNodes() {
        SimulatedWorld world = startedWorld(8, 4);
        for (int i = 1; i <= 4; i++) {
            world.behaviors.put(new NodeId("shop-" + i), REFUSES);
        }
        world.advance(BOUND);
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY)).hasSize(4);
        assertThat(world.events(EventType.OBSERVER_BECAME_ISOLATED)).isEmpty();
    }

    /** Use {@code -Dholdfast.bound.seeds=1000} for a long run. */
    @ParameterizedTest
    @CsvSource({"1,3", "2,3", "3,3", "4,3", "1,2", "2,2", "3,2", "4,2"})
    @Tag("system")
    void detectsFrozenNodesWithinBoundDespiteRarelyCheckedClusters(int frozen, int fall) {
        HealthCheck fast = check(Duration.ofMillis(250), Duration.ofMillis(200), fall);
        Duration bound = fast.interval().multipliedBy(fall).plus(fast.timeout());
        for (long seed = 0; seed < Integer.getInteger("holdfast.bound.seeds", 20); seed++) {
            SimulatedWorld world = new SimulatedWorld(seed);
            world.declare("fast", fast, 8);
            world.declare("shop", HealthCheck.DEFAULT, 4);
            world.declare("slow", check(Duration.ofSeconds(20), Duration.ofSeconds(5), 3), 30);
            world.observer("health-1", 1);
            Random random = new Random(~seed);
            world.advance(Duration.ofMillis(30_000 + random.nextInt(20_000)));
            Map<NodeId, Instant> frozenAt = new HashMap<>();
            for (int node = 1; node <= frozen; node++) {
                NodeId id = new NodeId("fast-" + node);
                frozenAt.put(id, world.clock.instant());
                world.behaviors.put(id, HANGS);
                world.advance(Duration.ofMillis(random.nextInt(400)));
            }
            world.advance(Duration.ofSeconds(5));
            assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY))
                    .as("seed %d", seed)
                    .hasSize(frozen)
                    .allSatisfy(event -> {
                        NodeId node = event.entry().node().orElseThrow();
                        assertThat(Duration.between(frozenAt.get(node), event.at()))
                                .isLessThanOrEqualTo(bound);
                    });
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void losingMostNodesSuspendsVerdictsOnlyTemporarily(int survivors) {
        SimulatedWorld world = startedWorld(19, 10);
        for (int node = survivors + 1; node <= 10; node++) {
            world.behaviors.put(new NodeId("shop-" + node), HANGS);
        }
        world.advance(Duration.ofSeconds(25));
        assertThat(world.allHealth()).allMatch(health -> health.status() == HealthStatus.UNKNOWN);
        world.advance(Duration.ofSeconds(15));
        assertThat(world.allHealth())
                .hasSize(10)
                .allSatisfy(health -> assertThat(health.status())
                        .isEqualTo(
                                Integer.parseInt(health.node().value().substring(5)) <= survivors
                                        ? HealthStatus.HEALTHY
                                        : HealthStatus.UNHEALTHY));
        assertThat(world.allObservers()).allMatch(Observer::canVote);
        assertThat(world.events(EventType.OBSERVER_BECAME_ISOLATED)).hasSize(3);

        world.behaviors.clear();
        world.advance(Duration.ofSeconds(60));
        world.assertAllHealthy();
    }

    @Test
    void reportsLossOfAllNodesOnceNewNodeRespondsPersistently() {
        SimulatedWorld world = startedWorld(20, 6);
        for (int node = 1; node <= 6; node++) {
            world.behaviors.put(new NodeId("shop-" + node), HANGS);
        }
        world.advance(Duration.ofMinutes(5));
        assertThat(world.allHealth()).allMatch(health -> health.status() == HealthStatus.UNKNOWN);
        world.declareNode("shop", "shop-7");
        world.applyTopology();
        world.advance(Duration.ofSeconds(40));
        assertThat(world.health("shop-7").status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY)).hasSize(6);
    }

    @Test
    void outvotesObserverPartitionedFromMostNodes() {
        SimulatedWorld world = startedWorld(21, 6);
        int before = world.verdicts().size();
        Replica one = world.replicas.values().iterator().next();
        for (int node = 2; node <= 6; node++) {
            world.behaviors.put(
                    new NodeId("shop-" + node),
                    (observerId, now) ->
                            observerId.equals(one.settings.id()) ? ProbeOutcome.TIMEOUT : ProbeOutcome.SUCCESS);
        }
        world.advance(Duration.ofMinutes(5));
        assertThat(world.verdicts()).hasSize(before);
        world.behaviors.clear();
        world.advance(Duration.ofMinutes(1));
        assertThat(world.verdicts()).hasSize(before);
        assertThat(one.runtime.tracker().count(Opinion.UP)).isEqualTo(6);
        assertThat(world.allObservers()).allMatch(Observer::canVote);
    }

    @Test
    void reportsAnyNumberOfNodesThatAcceptAndClose() {
        SimulatedWorld world = startedWorld(22, 4);
        for (int node = 2; node <= 4; node++) {
            world.behaviors.put(new NodeId("shop-" + node), (observerId, now) -> ProbeOutcome.UNEXPECTED_RESPONSE);
        }
        world.advance(BOUND);
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY)).hasSize(3);
        assertThat(world.events(EventType.OBSERVER_BECAME_ISOLATED)).isEmpty();
    }

    @Test
    void publishesCurrentOpinionsAfterStoreRecovers() {
        SimulatedWorld world = startedWorld(9, 4);
        world.store.startOutage();
        world.behaviors.put(new NodeId("shop-1"), REFUSES);
        world.behaviors.put(new NodeId("shop-2"), REFUSES);
        world.advance(Duration.ofSeconds(30));
        world.behaviors.remove(new NodeId("shop-2"));
        world.advance(Duration.ofSeconds(30));
        world.store.endOutage();
        world.advance(Duration.ofSeconds(5));
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY))
                .singleElement()
                .satisfies(event -> assertThat(event.entry().node()).contains(new NodeId("shop-1")));
        assertThat(world.health("shop-2").routable()).isTrue();
        assertThat(world.health("shop-1").routable()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void discardsTimeoutsObservedDuringStorePartition(long seed) {
        SimulatedWorld world = startedWorld(seed, 6);
        List<Replica> two = world.replicas.values().stream().limit(2).toList();
        two.forEach(replica -> replica.partitions.add(Partition.STORE));
        for (int node = 1; node <= 3; node++) {
            world.behaviors.put(new NodeId("shop-" + node), failsFor(two, ProbeOutcome.TIMEOUT));
        }
        world.advance(Duration.ofSeconds(60));
        assertThat(two)
                .extracting(replica -> replica.runtime.tracker().count(Opinion.DOWN))
                .containsOnly(3L);

        two.forEach(replica -> replica.partitions.clear());
        world.behaviors.clear();
        world.advance(Duration.ofSeconds(20));
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY)).isEmpty();
        assertThat(world.allHealth()).hasSize(6).allMatch(health -> health.status() == HealthStatus.HEALTHY);
    }

    @Test
    void nodesLostDuringStoreOutageDoNotCauseIsolation() {
        SimulatedWorld world = startedWorld(28, 10);
        world.store.startOutage();
        for (int node = 1; node <= 6; node++) {
            world.behaviors.put(new NodeId("shop-" + node), HANGS);
        }
        world.advance(Duration.ofSeconds(60));
        world.store.endOutage();
        world.advance(Duration.ofSeconds(8));
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY)).hasSize(6);
        assertThat(world.events(EventType.OBSERVER_BECAME_ISOLATED)).isEmpty();
    }

    @Test
    void reconfirmsNodeThatTimedOutDuringStoreOutage() {
        SimulatedWorld world = startedWorld(25, 4);
        world.store.startOutage();
        world.behaviors.put(new NodeId("shop-1"), HANGS);
        world.advance(Duration.ofSeconds(30));
        world.store.endOutage();
        world.advance(Duration.ofSeconds(8));
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY))
                .singleElement()
                .satisfies(event -> assertThat(event.entry().node()).contains(new NodeId("shop-1")));
    }

    @Test
    void returningObserversWithdrawStaleOpinions() {
        SimulatedWorld world = new SimulatedWorld(26);
        world.declare("shop", HealthCheck.DEFAULT, 40);
        List<Replica> two = world.observers(5).subList(0, 2);
        world.advance(Duration.ofSeconds(10));
        NodeId node = world.allHealth().stream()
                .map(NodeHealth::node)
                .filter(id -> two.stream()
                        .allMatch(replica ->
                                replica.runtime.tracker().currentOpinion(id).isPresent()))
                .findFirst()
                .orElseThrow();
        world.behaviors.put(node, failsFor(two, ProbeOutcome.REFUSED));
        world.advance(Duration.ofSeconds(10));
        assertThat(world.health(node.value()).status()).isEqualTo(HealthStatus.UNHEALTHY);

        two.forEach(replica -> replica.runtime.dispose());
        world.advance(Duration.ofSeconds(20));
        assertThat(world.health(node.value()).status()).isEqualTo(HealthStatus.HEALTHY);

        world.behaviors.clear();
        two.forEach(Replica::restart);
        world.advance(Duration.ofSeconds(20));
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY)).hasSize(1);
        assertThat(world.allObservers()).allMatch(Observer::canVote);
    }

    @Test
    void restartedIsolatedObserverRejoinsOnlyWhenNodesAreReachable() {
        SimulatedWorld world = startedWorld(27, 6);
        Replica one = world.replicas.values().iterator().next();
        one.partitions.add(Partition.NODES);
        world.advance(Duration.ofSeconds(10));
        assertThat(world.events(EventType.OBSERVER_BECAME_ISOLATED)).hasSize(1);
        one.restart();
        world.advance(Duration.ofSeconds(10));
        assertThat(world.events(EventType.OBSERVER_REJOINED)).isEmpty();

        one.partitions.clear();
        world.advance(Duration.ofSeconds(10));
        assertThat(world.events(EventType.OBSERVER_REJOINED)).hasSize(1);
        assertThat(world.allObservers()).allMatch(Observer::canVote);
    }

    @Test
    void rollingRestartOfObserversChangesNoVerdict() {
        SimulatedWorld world = startedWorld(10, 4);
        world.behaviors.put(new NodeId("shop-4"), REFUSES);
        world.advance(Duration.ofSeconds(10));
        int before = world.verdicts().size();
        for (Replica replica : List.copyOf(world.replicas.values())) {
            replica.restart();
            world.advance(Duration.ofSeconds(10));
        }
        assertThat(world.verdicts()).hasSize(before);
    }

    @Test
    void redeclaredNodeGetsNewVerdict() {
        SimulatedWorld world = startedWorld(11, 2);
        world.applyTopology();
        world.delete(new NodeId("shop-1"));
        world.declareNode("shop", "shop-1");
        world.applyTopology();
        world.advance(Duration.ofSeconds(1));
        assertThat(world.health("shop-1").status()).isEqualTo(HealthStatus.HEALTHY);
    }

    @Test
    void republishesOpinionOnRedeclaredNodeAfterOthersHaveDecided() {
        SimulatedWorld world = startedWorld(14, 2);
        List<Replica> others = List.copyOf(world.replicas.values());
        Replica late = others.getFirst();
        world.delete(new NodeId("shop-1"));
        world.declareNode("shop", "shop-1");
        others.stream().skip(1).forEach(Replica::applyTopology);
        world.advance(Duration.ofSeconds(1));
        assertThat(world.health("shop-1").status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(world.opinionsOn("shop-1")).hasSize(2);

        late.applyTopology();
        world.advance(Duration.ofMillis(100));
        assertThat(world.opinionsOn("shop-1"))
                .hasSize(3)
                .anyMatch(opinion -> opinion.observer().equals(late.settings.id()));
    }

    @Test
    void nodeRedeclaredAfterObservedDeletionGetsNewVerdict() {
        SimulatedWorld world = startedWorld(15, 2);
        world.delete(new NodeId("shop-1"));
        world.applyTopology();
        world.declareNode("shop", "shop-1");
        world.applyTopology();
        world.advance(Duration.ofMillis(1_100));
        assertThat(world.health("shop-1").status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(world.opinionsOn("shop-1")).hasSize(3);
    }

    @Test
    void usesOnlyChecksAtNewAddressAfterNodeMoves() {
        SimulatedWorld world = startedWorld(16, 2);
        world.move("shop-1", NEW_ADDRESS);
        world.move("shop-2", NEW_ADDRESS);
        world.behaviors.put(new NodeId("shop-2"), REFUSES);
        Instant moved = world.clock.instant();
        world.applyTopology();
        world.advance(Duration.ofMillis(1_100));
        assertThat(world.health("shop-1").status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(world.opinionsOn("shop-1"))
                .hasSize(3)
                .allSatisfy(opinion -> assertThat(opinion.evidence().at()).isAfter(moved));
        world.advance(Duration.ofSeconds(3));
        assertThat(world.health("shop-2").status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(world.events(EventType.NODE_BECAME_HEALTHY)).hasSize(3);
    }

    @Test
    void ignoresOpinionOnPreviousAddress() {
        SimulatedWorld world = startedWorld(17, 2);
        world.move("shop-1", NEW_ADDRESS);
        world.behaviors.put(new NodeId("shop-1"), REFUSES);
        world.advance(Duration.ofSeconds(40));
        assertThat(world.replicas.values())
                .allSatisfy(replica -> assertThat(replica.runtime.tracker().count(Opinion.DOWN))
                        .isEqualTo(1));
        assertThat(world.opinionsOn("shop-1")).isEmpty();

        world.behaviors.remove(new NodeId("shop-1"));
        world.applyTopology();
        world.advance(Duration.ofMillis(1_100));
        assertThat(world.health("shop-1").status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY)).isEmpty();
    }

    @Test
    void doesNotRestoreOpinionForNewAddress() {
        SimulatedWorld world = startedWorld(18, 2);
        world.behaviors.put(new NodeId("shop-1"), REFUSES);
        world.advance(Duration.ofSeconds(5));
        world.move("shop-1", NEW_ADDRESS);
        world.behaviors.remove(new NodeId("shop-1"));
        world.replicas.values().forEach(Replica::restart);
        world.advance(Duration.ofMillis(1_100));
        assertThat(world.health("shop-1").status()).isEqualTo(HealthStatus.HEALTHY);
    }

    @Test
    void ignoresOpinionOnDeletedNode() {
        SimulatedWorld world = startedWorld(12, 2);
        world.delete(new NodeId("shop-1"));
        world.behaviors.put(new NodeId("shop-1"), REFUSES);
        world.behaviors.put(new NodeId("shop-2"), REFUSES);
        world.advance(Duration.ofSeconds(5));
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY))
                .singleElement()
                .satisfies(event -> assertThat(event.entry().node()).contains(new NodeId("shop-2")));
    }

    @Test
    void retainsOpinionsWhenSettingsChange() {
        SimulatedWorld world = startedWorld(13, 2);
        int before = world.verdicts().size();
        world.declare("shop", check(Duration.ofMillis(200), Duration.ofMillis(100), 2), 2);
        world.advance(Duration.ofSeconds(2));
        assertThat(world.verdicts()).hasSize(before);
        Instant frozen = world.clock.instant();
        world.behaviors.put(new NodeId("shop-1"), HANGS);
        world.advance(Duration.ofSeconds(2));
        assertThat(Duration.between(
                        frozen,
                        world.events(EventType.NODE_BECAME_UNHEALTHY).getFirst().at()))
                .isLessThanOrEqualTo(Duration.ofMillis(500));
    }

    /** Use {@code -Dholdfast.flapping.seeds=10000} for a long run. */
    @Test
    @Tag("system")
    void checkFailingHalfTheTimeCausesAtMostTwoTransitions() {
        int seeds = Integer.getInteger("holdfast.flapping.seeds", 200);
        int maxTransitions = 0;
        for (long seed = 0; seed < seeds; seed++) {
            SimulatedWorld world = startedWorld(seed, 4);
            int before = world.verdicts().size();
            Random coin = new Random(~seed);
            world.behaviors.put(
                    new NodeId("shop-3"),
                    (observerId, now) -> coin.nextBoolean()
                            ? ProbeOutcome.SUCCESS
                            : coin.nextBoolean() ? ProbeOutcome.TIMEOUT : ProbeOutcome.UNEXPECTED_RESPONSE);
            world.advance(Duration.ofMinutes(1));
            world.behaviors.remove(new NodeId("shop-3"));
            world.advance(Duration.ofMinutes(1));
            int transitions = world.verdicts().size() - before;
            assertThat(transitions).as("transitions with seed %d", seed).isLessThanOrEqualTo(2);
            world.assertAllHealthy();
            maxTransitions = Math.max(maxTransitions, transitions);
        }
        assertThat(maxTransitions)
                .as("at least one seed causes both transitions")
                .isEqualTo(2);
    }

    private static NodeBehavior failsFor(List<Replica> observers, ProbeOutcome failure) {
        List<ObserverId> affected =
                observers.stream().map(replica -> replica.settings.id()).toList();
        return (observerId, now) -> affected.contains(observerId) ? failure : ProbeOutcome.SUCCESS;
    }

    private static SimulatedWorld startedWorld(long seed, int nodes) {
        SimulatedWorld world = new SimulatedWorld(seed);
        world.declare("shop", HealthCheck.DEFAULT, nodes);
        world.observers(3);
        world.advance(Duration.ofSeconds(3));
        return world;
    }

    private static HealthCheck check(String declared) {
        return HoldfastJson.jsonMapper().readValue(declared.replace('\'', '"'), HealthCheck.class);
    }

    private static HealthCheck check(Duration interval, Duration timeout, int fall) {
        HealthCheck defaults = HealthCheck.DEFAULT;
        return HealthCheckBuilder.builder()
                .type(defaults.type())
                .path(Optional.of(defaults.requestPath()))
                .expectedStatus(Optional.of(defaults.expectedStatus().orElseThrow()))
                .port(defaults.port())
                .tlsVerify(Optional.of(defaults.verifiesTls()))
                .interval(interval)
                .timeout(timeout)
                .rise(defaults.rise())
                .fall(fall)
                .jitter(defaults.jitter())
                .build();
    }
}
