package dev.holdfast.region.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.deployment.DeploymentState;
import dev.holdfast.model.deployment.Rollout;
import dev.holdfast.model.deployment.Rollout.Phase;
import dev.holdfast.model.deployment.RolloutPlan;
import dev.holdfast.model.deployment.RolloutPlan.OnFailure;
import dev.holdfast.model.deployment.Strategy;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class DeploymentDeciderTest {

    private static final RegionId EU = new RegionId("eu");
    private static final RegionId US = new RegionId("us");
    private static final Duration KEPT = Duration.ofSeconds(60);
    private static final int LONG = 1000;

    private static RolloutPlan plan(Strategy.Type type, List<List<RegionId>> waves, OnFailure onFailure) {
        List<Strategy.Step> steps = switch (type) {
            case ROLLING -> List.of();
            case BLUE_GREEN -> List.of(step(0, 10), step(100, 0));
            case CANARY -> List.of(step(25, 10), step(50, 10), step(100, 10));
        };
        return new RolloutPlan(
                new Strategy(type, 1, 0, steps, KEPT, Strategy.Analysis.DEFAULT),
                waves,
                Duration.ofSeconds(20),
                Duration.ofSeconds(60),
                onFailure);
    }

    private static Strategy.Step step(int share, int seconds) {
        return new Strategy.Step(share, Duration.ofSeconds(seconds), false);
    }

    private static RolloutWorld world(Strategy.Type type, OnFailure onFailure) {
        return new RolloutWorld(plan(type, List.of(), onFailure), List.of(EU, US));
    }

    private static void runUntil(RolloutWorld world, RegionId region, Phase phase) {
        for (int i = 0; i < LONG && world.rollout(region).phase() != phase; i++) {
            world.tick();
        }
        assertThat(world.rollout(region).phase()).isEqualTo(phase);
    }

    @ParameterizedTest
    @EnumSource
    void aGoodReleaseReachesEveryRegionAndNothingElseIsLeft(Strategy.Type type) {
        RolloutWorld world = world(type, OnFailure.HALT);

        world.run(LONG);

        assertThat(world.deployment().state()).isEqualTo(DeploymentState.SUCCEEDED);
        assertThat(List.of(EU, US)).allSatisfy(region -> {
            assertThat(world.of(region)).hasSize(RolloutWorld.NODES).allMatch(replica -> replica.release() == 2);
            assertThat(world.share(region, 2)).isEqualTo(100);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aBadReleaseGoesBackWhereverItWasTried(Strategy.Type type) {
        RolloutWorld world = world(type, OnFailure.CONTINUE);
        world.breakRelease(2);

        world.run(LONG);

        assertThat(world.deployment().state()).isEqualTo(DeploymentState.FAILED);
        assertThat(world.deployment().outcome())
                .hasValueSatisfying(why -> assertThat(why).contains("were ready"));
        assertThat(List.of(EU, US)).allSatisfy(region -> {
            assertThat(world.of(region)).hasSize(RolloutWorld.NODES).allMatch(replica -> replica.release() == 1);
            assertThat(world.share(region, 1)).isEqualTo(100);
        });
    }

    @Test
    void greenGetsNoTrafficBeforeAllOfItIsReadyAndHasHeldAndThenAllAtOnce() {
        RolloutWorld world = world(Strategy.Type.BLUE_GREEN, OnFailure.HALT);
        while (world.rollout(EU).phase() != Phase.KEEPING) {
            world.tick();
            assertThat(world.share(EU, 2)).isIn(0L, 100L);
            if (world.share(EU, 2) == 100) {
                assertThat(world.ready(EU, 2)).isEqualTo(RolloutWorld.NODES);
            }
        }
        assertThat(world.ready(EU, 1)).as("blue is kept").isEqualTo(RolloutWorld.NODES);
    }

    @Test
    void abortingGivesBlueTheTrafficAtOnceAndASecondAbortKeepsTheDelay() {
        RolloutWorld world = world(Strategy.Type.BLUE_GREEN, OnFailure.HALT);
        runUntil(world, EU, Phase.KEEPING);
        world.operate(DeploymentAction.ABORT);
        Instant aborted = world.now();

        world.tick();
        assertThat(world.share(EU, 1)).isEqualTo(100);
        world.run(10);
        world.operate(DeploymentAction.ABORT);
        while (world.ready(EU, 2) == RolloutWorld.NODES) {
            world.tick();
        }

        assertThat(Duration.between(aborted, world.now())).isBetween(KEPT, KEPT.plusSeconds(1));
        world.run(LONG);
        assertThat(world.deployment().state()).isEqualTo(DeploymentState.ABORTED);
    }

    @Test
    void aCanaryGetsItsShareAndNoMore() {
        RolloutWorld world = world(Strategy.Type.CANARY, OnFailure.HALT);
        while (world.rollout(EU).phase() != Phase.KEEPING) {
            world.tick();
            assertThat(world.share(EU, 2)).isLessThanOrEqualTo(world.rollout(EU).share());
        }
        assertThat(world.share(EU, 2)).isEqualTo(100);
    }

    @Test
    void theNextWaveWaitsUntilTheFirstHasBakedAndNeverBeginsWhenThatFailed() {
        List<List<RegionId>> waves = List.of(List.of(US), List.of(EU));
        RolloutWorld good = new RolloutWorld(plan(Strategy.Type.ROLLING, waves, OnFailure.HALT), List.of(EU, US));
        runUntil(good, US, Phase.DONE);
        good.run(18);
        assertThat(good.rollout(EU).phase()).isEqualTo(Phase.WAITING);
        good.run(3);
        assertThat(good.rollout(EU).phase()).isEqualTo(Phase.DEPLOYING);

        RolloutWorld bad = new RolloutWorld(plan(Strategy.Type.ROLLING, waves, OnFailure.HALT), List.of(EU, US));
        bad.breakRelease(2);
        bad.run(LONG);
        assertThat(bad.deployment().state()).isEqualTo(DeploymentState.HALTED);
        assertThat(bad.rollout(US).phase()).isEqualTo(Phase.RETURNED);
        assertThat(bad.rollout(EU).phase()).isEqualTo(Phase.WAITING);
        assertThat(bad.of(EU)).allMatch(replica -> replica.release() == 1);
    }

    /** It proves nothing, so the next wave is the first one. */
    @ParameterizedTest
    @CsvSource({"false, SUCCEEDED, 2", "true, FAILED, 1"})
    void aRegionWithoutInstancesGetsInTheEndWhatHasProvenItselfElsewhere(
            boolean breaks, DeploymentState outcome, long runs) {
        List<List<RegionId>> waves = List.of(List.of(US), List.of(EU));
        RolloutWorld world = new RolloutWorld(plan(Strategy.Type.ROLLING, waves, OnFailure.HALT), List.of(EU, US));
        world.want(US, 0);
        if (breaks) {
            world.breakRelease(2);
        }
        world.run(5);
        assertThat(world.rollout(US).phase()).isEqualTo(Phase.WAITING);
        assertThat(world.rollout(EU).phase()).isEqualTo(Phase.DEPLOYING);

        world.run(LONG);
        assertThat(world.deployment().state()).isEqualTo(outcome);
        world.want(US, RolloutWorld.NODES);
        world.run(10);
        assertThat(world.of(US)).hasSize(RolloutWorld.NODES).allMatch(replica -> replica.release() == runs);
    }

    @ParameterizedTest
    @EnumSource
    void aDeploymentSucceedsOnlyWhenSomeRegionHasRunIt(Strategy.Type type) {
        RolloutWorld world = world(type, OnFailure.HALT);
        world.run(5);
        world.want(EU, 0);
        world.want(US, 0);
        world.run(LONG);
        assertThat(world.of(EU)).isEmpty();
        assertThat(world.deployment().state()).isEqualTo(DeploymentState.RUNNING);

        world.want(EU, RolloutWorld.NODES);
        world.run(LONG);
        assertThat(world.of(EU)).hasSize(RolloutWorld.NODES).allMatch(replica -> replica.release() == 2);
        assertThat(world.deployment().state()).isEqualTo(DeploymentState.SUCCEEDED);
    }

    @Test
    void aFailureTakesTheOthersBackWherePolicySaysSo() {
        List<List<RegionId>> waves = List.of(List.of(US), List.of(EU));
        RolloutWorld world =
                new RolloutWorld(plan(Strategy.Type.ROLLING, waves, OnFailure.ROLLBACK_ALL), List.of(EU, US));
        runUntil(world, US, Phase.DONE);
        world.breakRelease(2);

        world.run(LONG);

        assertThat(world.deployment().state()).isEqualTo(DeploymentState.FAILED);
        assertThat(world.of(US)).allMatch(replica -> replica.release() == 1);
        assertThat(world.of(EU)).allMatch(replica -> replica.release() == 1);
    }

    @ParameterizedTest
    @EnumSource
    void aReleaseThatOnlyItsUsersFindBadGoesBackBeforeTheNextWaveGetsIt(Strategy.Type type) {
        List<List<RegionId>> waves = List.of(List.of(US), List.of(EU));
        RolloutWorld world = new RolloutWorld(plan(type, waves, OnFailure.HALT), List.of(EU, US));
        world.failUsersOf(2);

        world.run(LONG);

        assertThat(world.rollout(US).failure())
                .hasValueSatisfying(why -> assertThat(why).contains("were errors"));
        assertThat(world.of(US)).hasSize(RolloutWorld.NODES).allMatch(replica -> replica.release() == 1);
        assertThat(world.rollout(EU).phase()).isEqualTo(Phase.WAITING);
    }

    @Test
    void whatHasServedWellForLongEnoughIsNotJudgedAnyMore() {
        RolloutWorld world = world(Strategy.Type.ROLLING, OnFailure.ROLLBACK_ALL);
        runUntil(world, EU, Phase.DONE);
        world.run(25);
        world.failUsersOf(2);
        world.run(LONG);
        assertThat(world.deployment().state()).isEqualTo(DeploymentState.SUCCEEDED);
    }

    @Test
    void instancesThatComeAndGoAreNoProgress() {
        RolloutWorld world = world(Strategy.Type.CANARY, OnFailure.ROLLBACK_ALL);
        for (int i = 0; i < 400; i++) {
            if (i % 7 == 0) {
                world.of(EU).stream()
                        .filter(replica -> replica.release() == 2)
                        .forEach(replica -> world.fail(replica.node(), Replica.Condition.UNREADY));
            }
            world.tick();
        }
        assertThat(world.rollout(EU).failure()).isPresent();
    }

    @Test
    void aReleaseThatBreaksAfterItHasArrivedGoesBackAsWell() {
        List<List<RegionId>> waves = List.of(List.of(US), List.of(EU));
        for (Strategy.Type type : Strategy.Type.values()) {
            RolloutWorld world = new RolloutWorld(plan(type, waves, OnFailure.HALT), List.of(EU, US));
            runUntil(world, US, type == Strategy.Type.ROLLING ? Phase.DONE : Phase.KEEPING);
            world.breakRelease(2);
            world.of(US).stream()
                    .filter(replica -> replica.release() == 2)
                    .forEach(replica -> world.fail(replica.node(), Replica.Condition.LOST));
            world.run(LONG);
            assertThat(world.rollout(US).phase()).as("%s", type).isEqualTo(Phase.RETURNED);
            assertThat(world.of(US)).hasSize(RolloutWorld.NODES).allMatch(replica -> replica.release() == 1);
        }
    }

    /** Or nobody could ever deploy a third one that works. */
    @ParameterizedTest
    @EnumSource
    void aDeploymentEndsAlthoughTheReleaseBeforeItDoesNotWorkEither(Strategy.Type type) {
        RolloutWorld world = world(type, OnFailure.ROLLBACK_ALL);
        world.run(5);
        world.breakRelease(1);
        world.breakRelease(2);
        List.of(EU, US)
                .forEach(region ->
                        world.of(region).forEach(replica -> world.fail(replica.node(), Replica.Condition.LOST)));
        world.run(LONG);
        assertThat(world.deployment().state()).isEqualTo(DeploymentState.FAILED);
        assertThat(world.rollout(EU).failure())
                .hasValueSatisfying(why -> assertThat(why).contains("the release before it has 0 of"));
    }

    private static RegionSnapshot canary(Duration held, Answered before, Answered after) {
        Instant now = Instant.EPOCH.plus(held);
        return new RegionSnapshot(
                now,
                plan(Strategy.Type.CANARY, List.of(), OnFailure.HALT),
                2,
                Rollout.waiting(Optional.of(1L), Instant.EPOCH)
                        .enters(Phase.DEPLOYING, Instant.EPOCH)
                        .holds(true, Duration.ofSeconds(60), Instant.EPOCH),
                4,
                List.of(new Replica(new NodeId("canary"), 2, Replica.Condition.READY, Instant.EPOCH)),
                false,
                Map.of(1L, before, 2L, after));
    }

    @Test
    void moreErrorsThanBeforeAreAFailureAtOnce() {
        RegionSnapshot faulty = canary(
                Duration.ofSeconds(1),
                new Answered(1000, 10, Duration.ofMillis(20)),
                new Answered(100, 7, Duration.ofMillis(20)));

        assertThat(RegionDecider.decide(faulty).next().failure())
                .hasValue("7.0 % of its answers were errors, and 6.0 % are allowed");
    }

    @ParameterizedTest
    @CsvSource({"1, 20, 200, false", "10, 20, 200, true", "10, 5, 50, false", "10, 200, 300, false"})
    void muchSlowerAnswersThanBeforeAreAFailureWhenTheHoldHasEnded(int held, int before, int after, boolean isFailure) {
        RegionSnapshot slow = canary(
                Duration.ofSeconds(held),
                new Answered(1000, 0, Duration.ofMillis(before)),
                new Answered(100, 0, Duration.ofMillis(after)));

        assertThat(RegionDecider.decide(slow).next().failure().isPresent()).isEqualTo(isFailure);
    }

    /** What has to hold whatever happens is checked by the world at every tick. */
    @Property(tries = 300)
    @Tag("system")
    void whateverFailsAndWhateverOperatorsDoEnoughInstancesServe(@ForAll long seed) {
        Random random = new Random(seed);
        Strategy.Type type = any(Strategy.Type.class, random);
        RolloutWorld world = world(type, any(OnFailure.class, random));
        for (int i = 0; i < 400; i++) {
            disturb(world, random);
            world.tick();
        }
        world.operate(DeploymentAction.ABORT);
        world.run(LONG);
        assertThat(world.deployment().state().isFinal()).isTrue();
        assertThat(List.of(EU, US))
                .allSatisfy(region -> assertThat(world.of(region))
                        .hasSize(RolloutWorld.NODES)
                        .allMatch(Replica::isReady)
                        .extracting(Replica::release)
                        .containsOnly(world.rollout(region).runs(2).orElseThrow()));
    }

    private static <E extends Enum<E>> E any(Class<E> type, Random random) {
        List<E> all = List.copyOf(EnumSet.allOf(type));
        return all.get(random.nextInt(all.size()));
    }

    private static void disturb(RolloutWorld world, Random random) {
        switch (random.nextInt(60)) {
            case 0 -> world.operate(DeploymentAction.ABORT);
            case 1 -> world.operate(DeploymentAction.PAUSE);
            case 2, 3 -> world.operate(DeploymentAction.RESUME);
            case 4 -> world.operate(DeploymentAction.PROMOTE);
            case 5, 6, 7 -> {
                List<Replica> all = world.of(random.nextBoolean() ? EU : US);
                if (!all.isEmpty()) {
                    Replica hit = all.get(random.nextInt(all.size()));
                    world.fail(hit.node(), random.nextBoolean() ? Replica.Condition.LOST : Replica.Condition.UNREADY);
                }
            }
            default -> {}
        }
    }
}
