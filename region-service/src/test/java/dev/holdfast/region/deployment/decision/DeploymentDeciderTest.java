package dev.holdfast.region.deployment.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentState;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.Rollout.Phase;
import dev.holdfast.region.model.deployment.RolloutPlan;
import dev.holdfast.region.model.deployment.RolloutPlan.OnFailure;
import dev.holdfast.region.model.deployment.Strategy;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class DeploymentDeciderTest {

    private static final RegionId EU = new RegionId("eu");
    private static final RegionId US = new RegionId("us");
    private static final Duration SCALE_DOWN_DELAY = Duration.ofSeconds(60);
    private static final int MAX_TICKS = 1000;

    private static RolloutPlan plan(Strategy.Type type, List<List<RegionId>> waves, OnFailure onFailure) {
        List<Strategy.Step> steps = switch (type) {
            case ROLLING -> List.of();
            case BLUE_GREEN -> List.of(step(0, 10), step(100, 0));
            case CANARY -> List.of(step(25, 10), step(50, 10), step(100, 10));
        };
        return new RolloutPlan(
                new Strategy(
                        type, 1, 0, Duration.ofSeconds(5), steps, SCALE_DOWN_DELAY, false, Strategy.Analysis.DEFAULT),
                waves,
                Duration.ofSeconds(20),
                Duration.ofSeconds(60),
                onFailure);
    }

    private static Strategy.Step step(int share, int seconds) {
        return new Strategy.Step(share, Duration.ofSeconds(seconds), false);
    }

    private static RolloutSimulation world(Strategy.Type type, OnFailure onFailure) {
        return new RolloutSimulation(plan(type, List.of(), onFailure), List.of(EU, US));
    }

    private static void runUntil(RolloutSimulation simulation, RegionId region, Phase phase) {
        for (int i = 0; i < MAX_TICKS && simulation.rollout(region).phase() != phase; i++) {
            simulation.tick();
        }
        assertThat(simulation.rollout(region).phase()).isEqualTo(phase);
    }

    @ParameterizedTest
    @EnumSource
    void healthyReleaseReplacesAllInstancesInEveryRegion(Strategy.Type type) {
        RolloutSimulation simulation = world(type, OnFailure.HALT);

        simulation.run(MAX_TICKS);

        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.SUCCEEDED);
        assertThat(List.of(EU, US)).allSatisfy(region -> {
            assertThat(simulation.replicasIn(region))
                    .hasSize(RolloutSimulation.NODES)
                    .allMatch(replica -> replica.release() == 2);
            assertThat(simulation.share(region, 2)).isEqualTo(100);
        });
    }

    @ParameterizedTest
    @EnumSource
    void brokenReleaseIsRolledBackInEveryRegion(Strategy.Type type) {
        RolloutSimulation simulation = world(type, OnFailure.CONTINUE);
        simulation.breakRelease(2);

        simulation.run(MAX_TICKS);

        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.FAILED);
        assertThat(simulation.deployment().outcome())
                .hasValueSatisfying(reason -> assertThat(reason).contains("were ready"));
        assertThat(List.of(EU, US)).allSatisfy(region -> {
            assertThat(simulation.replicasIn(region))
                    .hasSize(RolloutSimulation.NODES)
                    .allMatch(replica -> replica.release() == 1);
            assertThat(simulation.share(region, 1)).isEqualTo(100);
        });
    }

    @Test
    void blueGreenSwitchesAllTrafficAfterGreenIsReady() {
        RolloutSimulation simulation = world(Strategy.Type.BLUE_GREEN, OnFailure.HALT);
        while (simulation.rollout(EU).phase() != Phase.AWAITING_SCALE_DOWN) {
            simulation.tick();
            assertThat(simulation.share(EU, 2)).isIn(0L, 100L);
            if (simulation.share(EU, 2) == 100) {
                assertThat(simulation.ready(EU, 2)).isEqualTo(RolloutSimulation.NODES);
            }
        }
        assertThat(simulation.ready(EU, 1))
                .as("the blue instances are retained")
                .isEqualTo(RolloutSimulation.NODES);
    }

    @Test
    void abortRestoresBlueImmediatelyAndIsIdempotent() {
        RolloutSimulation simulation = world(Strategy.Type.BLUE_GREEN, OnFailure.HALT);
        runUntil(simulation, EU, Phase.AWAITING_SCALE_DOWN);
        simulation.applyAction(DeploymentAction.ABORT);
        Instant aborted = simulation.now();

        simulation.tick();
        assertThat(simulation.share(EU, 1)).isEqualTo(100);
        simulation.run(10);
        simulation.applyAction(DeploymentAction.ABORT);
        while (simulation.ready(EU, 2) == RolloutSimulation.NODES) {
            simulation.tick();
        }

        assertThat(Duration.between(aborted, simulation.now()))
                .isBetween(SCALE_DOWN_DELAY, SCALE_DOWN_DELAY.plusSeconds(1));
        simulation.run(MAX_TICKS);
        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.ABORTED);
    }

    @Test
    void crashedReleaseServesUntilThePreviousOneIsReadyAgain() {
        RolloutSimulation simulation = world(Strategy.Type.ROLLING, OnFailure.HALT);
        runUntil(simulation, EU, Phase.BAKING);
        simulation.breakRelease(1);

        simulation.crashInstances(EU);
        simulation.tick();
        assertThat(simulation.rollout(EU).phase()).isEqualTo(Phase.ROLLING_BACK);
        assertThat(simulation.rollout(EU).actualShare()).isEqualTo(100);
        simulation.run(15);
        assertThat(simulation.share(EU, 2)).isEqualTo(100);

        simulation.setBehavior(1, ReleaseBehavior.HEALTHY);
        runUntil(simulation, EU, Phase.ROLLED_BACK);
        assertThat(simulation.share(EU, 1)).isEqualTo(100);
    }

    @Test
    void interruptedBakeWaitsForInstancesAndKeepsItsShare() {
        RolloutSimulation simulation = world(Strategy.Type.ROLLING, OnFailure.HALT);
        runUntil(simulation, EU, Phase.BAKING);

        simulation.replicasIn(EU).forEach(replica -> simulation.fail(replica.node(), Replica.Condition.UNREADY));
        simulation.tick();

        assertThat(simulation.rollout(EU).blocked().map(Rollout.Blocked::by)).hasValue(Rollout.Blocker.INSTANCES);
        assertThat(simulation.rollout(EU).actualShare()).isEqualTo(100);
        runUntil(simulation, EU, Phase.DONE);
    }

    @Test
    void canaryNeverExceedsItsShare() {
        RolloutSimulation simulation = world(Strategy.Type.CANARY, OnFailure.HALT);
        while (simulation.rollout(EU).phase() != Phase.AWAITING_SCALE_DOWN) {
            simulation.tick();
            assertThat(simulation.share(EU, 2))
                    .isLessThanOrEqualTo(simulation.rollout(EU).share());
        }
        assertThat(simulation.share(EU, 2)).isEqualTo(100);
    }

    @Test
    void nextWaveStartsOnlyAfterPreviousWaveBakes() {
        List<List<RegionId>> waves = List.of(List.of(US), List.of(EU));
        RolloutSimulation good =
                new RolloutSimulation(plan(Strategy.Type.ROLLING, waves, OnFailure.HALT), List.of(EU, US));
        runUntil(good, US, Phase.BAKING);
        good.run(18);
        assertThat(good.rollout(EU).phase()).isEqualTo(Phase.WAITING);
        good.run(3);
        assertThat(good.rollout(EU).phase()).isEqualTo(Phase.DEPLOYING);

        RolloutSimulation bad =
                new RolloutSimulation(plan(Strategy.Type.ROLLING, waves, OnFailure.HALT), List.of(EU, US));
        bad.breakRelease(2);
        bad.run(MAX_TICKS);
        assertThat(bad.deployment().state()).isEqualTo(DeploymentState.HALTED);
        assertThat(bad.rollout(US).phase()).isEqualTo(Phase.ROLLED_BACK);
        assertThat(bad.rollout(EU).phase()).isEqualTo(Phase.WAITING);
        assertThat(bad.replicasIn(EU)).allMatch(replica -> replica.release() == 1);
    }

    /** A region without instances validates nothing, so the next wave starts first. */
    @ParameterizedTest
    @CsvSource({"false, SUCCEEDED, 2", "true, FAILED, 1"})
    void regionWithoutInstancesAdoptsReleaseOfOtherRegions(boolean breaks, DeploymentState outcome, long runs) {
        List<List<RegionId>> waves = List.of(List.of(US), List.of(EU));
        RolloutSimulation simulation =
                new RolloutSimulation(plan(Strategy.Type.ROLLING, waves, OnFailure.HALT), List.of(EU, US));
        simulation.setDesiredNodes(US, 0);
        if (breaks) {
            simulation.breakRelease(2);
        }
        simulation.run(5);
        assertThat(simulation.rollout(US).phase()).isEqualTo(Phase.WAITING);
        assertThat(simulation.rollout(EU).phase()).isEqualTo(Phase.DEPLOYING);

        simulation.run(MAX_TICKS);
        assertThat(simulation.deployment().state()).isEqualTo(outcome);
        simulation.setDesiredNodes(US, RolloutSimulation.NODES);
        simulation.run(10);
        assertThat(simulation.replicasIn(US))
                .hasSize(RolloutSimulation.NODES)
                .allMatch(replica -> replica.release() == runs);
    }

    @ParameterizedTest
    @EnumSource
    void succeedsOnlyAfterSomeRegionRunsRelease(Strategy.Type type) {
        RolloutSimulation simulation = world(type, OnFailure.HALT);
        simulation.run(5);
        simulation.setDesiredNodes(EU, 0);
        simulation.setDesiredNodes(US, 0);
        simulation.run(MAX_TICKS);
        assertThat(simulation.replicasIn(EU)).isEmpty();
        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.RUNNING);

        simulation.setDesiredNodes(EU, RolloutSimulation.NODES);
        simulation.run(MAX_TICKS);
        assertThat(simulation.replicasIn(EU))
                .hasSize(RolloutSimulation.NODES)
                .allMatch(replica -> replica.release() == 2);
        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.SUCCEEDED);
    }

    @Test
    void rollbackAllPolicyRollsBackOtherRegions() {
        List<List<RegionId>> waves = List.of(List.of(US), List.of(EU));
        RolloutSimulation simulation =
                new RolloutSimulation(plan(Strategy.Type.ROLLING, waves, OnFailure.ROLLBACK_ALL), List.of(EU, US));
        runUntil(simulation, US, Phase.DONE);
        simulation.breakRelease(2);

        simulation.run(MAX_TICKS);

        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.FAILED);
        assertThat(simulation.replicasIn(US)).allMatch(replica -> replica.release() == 1);
        assertThat(simulation.replicasIn(EU)).allMatch(replica -> replica.release() == 1);
    }

    @ParameterizedTest
    @EnumSource
    void highErrorRateRollsBackBeforeNextWave(Strategy.Type type) {
        List<List<RegionId>> waves = List.of(List.of(US), List.of(EU));
        RolloutSimulation simulation = new RolloutSimulation(plan(type, waves, OnFailure.HALT), List.of(EU, US));
        simulation.injectErrorResponses(2);

        simulation.run(MAX_TICKS);

        assertThat(simulation.rollout(US).failure())
                .hasValueSatisfying(reason -> assertThat(reason).contains("were errors"));
        assertThat(simulation.replicasIn(US))
                .hasSize(RolloutSimulation.NODES)
                .allMatch(replica -> replica.release() == 1);
        assertThat(simulation.rollout(EU).phase()).isEqualTo(Phase.WAITING);
    }

    @Test
    void ignoresErrorsAfterLastBake() {
        RolloutSimulation simulation = world(Strategy.Type.ROLLING, OnFailure.ROLLBACK_ALL);
        simulation.runUntil(MAX_TICKS, deployment -> deployment.state().isFinal());
        simulation.injectErrorResponses(2);
        simulation.run(MAX_TICKS);
        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.SUCCEEDED);
    }

    @Test
    void flappingInstancesDoNotCountAsProgress() {
        RolloutSimulation simulation = world(Strategy.Type.CANARY, OnFailure.ROLLBACK_ALL);
        for (int i = 0; i < 400; i++) {
            if (i % 7 == 0) {
                simulation.replicasIn(EU).stream()
                        .filter(replica -> replica.release() == 2)
                        .forEach(replica -> simulation.fail(replica.node(), Replica.Condition.UNREADY));
            }
            simulation.tick();
        }
        assertThat(simulation.rollout(EU).failure()).isPresent();
    }

    @Test
    void rollsBackReleaseThatBreaksAfterFullRollout() {
        List<List<RegionId>> waves = List.of(List.of(US), List.of(EU));
        for (Strategy.Type type : Strategy.Type.values()) {
            RolloutSimulation simulation = new RolloutSimulation(plan(type, waves, OnFailure.HALT), List.of(EU, US));
            runUntil(simulation, US, Phase.BAKING);
            simulation.breakRelease(2);
            simulation.replicasIn(US).stream()
                    .filter(replica -> replica.release() == 2)
                    .forEach(replica -> simulation.fail(replica.node(), Replica.Condition.LOST));
            simulation.run(MAX_TICKS);
            assertThat(simulation.rollout(US).phase()).as("%s", type).isEqualTo(Phase.ROLLED_BACK);
            assertThat(simulation.replicasIn(US))
                    .hasSize(RolloutSimulation.NODES)
                    .allMatch(replica -> replica.release() == 1);
        }
    }

    /** Otherwise a third, working release could never be deployed. */
    @ParameterizedTest
    @EnumSource
    void finishesWhenPreviousReleaseIsAlsoBroken(Strategy.Type type) {
        RolloutSimulation simulation = world(type, OnFailure.ROLLBACK_ALL);
        simulation.run(5);
        simulation.breakRelease(1);
        simulation.breakRelease(2);
        List.of(EU, US)
                .forEach(region -> simulation
                        .replicasIn(region)
                        .forEach(replica -> simulation.fail(replica.node(), Replica.Condition.LOST)));
        simulation.run(MAX_TICKS);
        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.FAILED);
        assertThat(simulation.rollout(EU).failure())
                .hasValueSatisfying(reason -> assertThat(reason).contains("the previous release has 0 of"));
    }

    private static RolloutPlan withStrategy(RolloutPlan plan, UnaryOperator<Strategy> change) {
        return new RolloutPlan(
                change.apply(plan.strategy()),
                plan.waves(),
                plan.bakeTime(),
                plan.progressDeadline(),
                plan.onFailure());
    }

    private static RolloutPlan plan(Strategy.Type type) {
        return plan(type, List.of(), OnFailure.HALT);
    }

    private static RolloutSimulation withoutTraffic(RolloutPlan plan) {
        return new RolloutSimulation(plan, List.of(EU), ReleaseBehavior.HEALTHY, 0, 1);
    }

    private static void assertRunsOnly(RolloutSimulation simulation, RegionId region, long release) {
        assertThat(simulation.replicasIn(region))
                .hasSize(RolloutSimulation.NODES)
                .allMatch(replica -> replica.release() == release);
        assertThat(simulation.share(region, release)).isEqualTo(100);
    }

    @ParameterizedTest
    @CsvSource({"ROLLING, DEPLOYING, 20", "CANARY, DEPLOYING, 25", "BLUE_GREEN, BAKING, 100"})
    void releaseWithoutTrafficWaitsUntilItIsPromoted(Strategy.Type type, Phase phase, int share) {
        RolloutSimulation simulation = withoutTraffic(plan(type));
        simulation.run(MAX_TICKS);

        Rollout waiting = simulation.rollout(EU);
        assertThat(waiting.phase()).isEqualTo(phase);
        assertThat(waiting.actualShare()).isEqualTo(share);
        assertThat(waiting.blocked().map(Rollout.Blocked::by)).hasValue(Rollout.Blocker.ANALYSIS);
        assertThat(waiting.analysis().orElseThrow().message()).contains("0 of the required 100 requests");
        assertThat(simulation.deployment().stalledSince()).isPresent();
        assertThat(simulation.ready(EU, 1)).isEqualTo(RolloutSimulation.NODES);

        for (int i = 0; i < 3; i++) {
            simulation.applyAction(DeploymentAction.PROMOTE);
            simulation.run(100);
        }
        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.SUCCEEDED);
        assertThat(simulation.deployment().outcome()).hasValue("the analysis was inconclusive in regions [eu]");
    }

    @ParameterizedTest
    @EnumSource
    void fullPromotionSkipsAllWaits(Strategy.Type type) {
        RolloutSimulation simulation = withoutTraffic(plan(type));
        simulation.applyAction(DeploymentAction.PROMOTE_FULLY);
        simulation.run(30);

        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.SUCCEEDED);
        assertRunsOnly(simulation, EU, 2);
    }

    @ParameterizedTest
    @EnumSource
    void healthChecksSufficeIfDeclaredButRestartsStillFail(Strategy.Type type) {
        for (Strategy.Analysis analysis : List.of(
                Strategy.Analysis.DEFAULT.withRequireTraffic(false),
                Strategy.Analysis.DEFAULT.withPassiveRegions(List.of(EU)))) {
            RolloutPlan plan = withStrategy(plan(type), strategy -> strategy.withAnalysis(analysis));
            RolloutSimulation good = withoutTraffic(plan);
            RolloutSimulation crashing = withoutTraffic(plan);
            crashing.setBehavior(2, ReleaseBehavior.HEALTHY.exitingAfter(40));
            good.run(300);
            crashing.run(300);

            assertThat(good.deployment().state()).isEqualTo(DeploymentState.SUCCEEDED);
            assertThat(crashing.deployment().state()).isEqualTo(DeploymentState.FAILED);
            assertThat(crashing.deployment().outcome().orElseThrow()).contains("restarted");
        }
    }

    @Test
    void approvalDoesNotWaiveEvidenceOfLaterSteps() {
        RolloutSimulation simulation = withoutTraffic(blueGreenWithApproval(false));
        simulation.run(30);
        assertThat(simulation.rollout(EU).blocked().map(Rollout.Blocked::by)).hasValue(Rollout.Blocker.APPROVAL);
        assertThat(simulation.deployment().stalledSince()).isEmpty();

        simulation.applyAction(DeploymentAction.PROMOTE);
        simulation.run(MAX_TICKS);

        assertThat(simulation.rollout(EU).phase()).isEqualTo(Phase.BAKING);
    }

    private static RolloutPlan blueGreenWithApproval(boolean fallback) {
        return withStrategy(
                plan(Strategy.Type.BLUE_GREEN),
                strategy -> strategy.withSteps(List.of(new Strategy.Step(0, Duration.ZERO, true), step(100, 0)))
                        .withFallbackToNewRelease(fallback));
    }

    private static void failAll(RolloutSimulation simulation, RegionId region, long release) {
        simulation.breakRelease(release);
        simulation.replicasIn(region).stream()
                .filter(replica -> replica.release() == release)
                .forEach(replica -> simulation.fail(replica.node(), Replica.Condition.UNREADY));
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 100"})
    void unapprovedReleaseReplacesFailedOneOnlyIfDeclared(boolean fallback, int share) {
        RolloutSimulation simulation = new RolloutSimulation(blueGreenWithApproval(fallback), List.of(EU));
        simulation.run(30);
        failAll(simulation, EU, 1);
        simulation.run(30);

        assertThat(simulation.share(EU, 2)).isEqualTo(share);
        assertThat(simulation.rollout(EU).actualShare()).isEqualTo(share);

        simulation.applyAction(DeploymentAction.ABORT);
        simulation.run(MAX_TICKS);
        assertThat(simulation.share(EU, 2)).isEqualTo(share);
    }

    @Test
    void pausedReleaseIsStillAnalyzed() {
        RolloutSimulation simulation = world(Strategy.Type.CANARY, OnFailure.HALT);
        simulation.run(8);
        simulation.applyAction(DeploymentAction.PAUSE);
        simulation.run(100);
        simulation.injectErrorResponses(2);
        simulation.run(30);

        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.ROLLING_BACK);
        assertThat(simulation.share(EU, 1)).isEqualTo(100);
    }

    @Test
    void failedCanaryLosesTrafficAlthoughOnePreviousInstanceIsDown() {
        RolloutSimulation simulation = new RolloutSimulation(plan(Strategy.Type.CANARY), List.of(EU));
        simulation.breakRelease(1);
        simulation.fail(simulation.replicasIn(EU).getFirst().node(), Replica.Condition.UNREADY);
        simulation.injectErrorResponses(2);
        simulation.run(10);

        assertThat(simulation.rollout(EU).phase()).isEqualTo(Phase.ROLLING_BACK);
        assertThat(simulation.share(EU, 1)).isEqualTo(100);
    }

    @ParameterizedTest
    @EnumSource
    void fixSupersedesFailedCanaryWithoutRestoringItsTraffic(Strategy.Type type) {
        RolloutSimulation simulation = new RolloutSimulation(plan(Strategy.Type.CANARY), List.of(EU));
        simulation.injectErrorResponses(2);
        runUntil(simulation, EU, Phase.ROLLING_BACK);

        assertThat(simulation.deployNextRelease(plan(type)).state()).isEqualTo(DeploymentState.FAILED);
        simulation.runUntil(MAX_TICKS, deployment -> {
            assertThat(simulation.share(EU, 2)).isZero();
            return deployment.state().isFinal();
        });

        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.SUCCEEDED);
        assertRunsOnly(simulation, EU, 3);
    }

    @ParameterizedTest
    @EnumSource
    void fixSupersedesRunningDeploymentAtAnyTimeWhilePreviousReleaseIsDown(Strategy.Type type) {
        for (int elapsed = 0; elapsed < 120; elapsed += 9) {
            RolloutSimulation simulation = new RolloutSimulation(plan(type), List.of(EU));
            simulation.run(elapsed);
            failAll(simulation, EU, 1);
            simulation.deployNextRelease(plan(type));
            simulation.runUntil(MAX_TICKS, deployment -> deployment.state().isFinal());

            assertThat(simulation.deployment().state())
                    .as("after %d s: %s", elapsed, simulation.rollout(EU))
                    .isEqualTo(DeploymentState.SUCCEEDED);
            assertRunsOnly(simulation, EU, 3);
        }
    }

    @ParameterizedTest
    @CsvSource({"BAKING, SUPERSEDED, 1", "AWAITING_SCALE_DOWN, SUCCEEDED, 2"})
    void supersededReleaseSucceedsOnlyIfItHasBaked(Phase phase, DeploymentState state, long baseline) {
        RolloutSimulation simulation = new RolloutSimulation(plan(Strategy.Type.BLUE_GREEN), List.of(EU));
        runUntil(simulation, EU, phase);

        assertThat(simulation.deployNextRelease(plan(Strategy.Type.ROLLING)).state())
                .isEqualTo(state);
        assertThat(simulation.rollout(EU).previousRelease()).hasValue(baseline);
    }

    /** The region returns, and is turned on at once, before, during and after the deployment in the other region. */
    @ParameterizedTest
    @EnumSource
    void regionThatWasOffNeverServesOutdatedRelease(Strategy.Type type) {
        for (int outage : List.of(2, 25, 45, 70, 300)) {
            RolloutSimulation simulation = new RolloutSimulation(
                    plan(type, List.of(List.of(US), List.of(EU)), OnFailure.HALT), List.of(EU, US));
            simulation.loseRegion(US);
            simulation.run(outage);
            assertThat(simulation.rollout(US).catchingUp()).isTrue();
            assertThat(simulation.deployment().state().isFinal())
                    .isEqualTo(simulation.rollout(EU).hasEnded());

            simulation.recoverRegion(US);
            simulation.setOff(US, false);
            for (int i = 0; i < 200; i++) {
                simulation.tick();
                assertThat(simulation.share(US, 1)).isZero();
            }

            assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.SUCCEEDED);
            assertThat(simulation.rollout(US).catchingUp()).isFalse();
            assertRunsOnly(simulation, US, 2);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, SUCCEEDED, 2", "true, FAILED, 1"})
    void regionLostDuringRolloutFollowsOtherRegion(boolean fails, DeploymentState outcome, long runs) {
        for (Strategy.Type type : Strategy.Type.values()) {
            RolloutSimulation simulation = world(type, OnFailure.HALT);
            simulation.run(18);
            simulation.loseRegion(US);
            if (fails) {
                simulation.injectErrorResponses(2);
            }
            simulation.run(300);
            assertThat(simulation.deployment().state()).as("%s", type).isEqualTo(outcome);
            assertThat(simulation.rollout(US).failure()).isEmpty();

            simulation.recoverRegion(US);
            simulation.run(30);
            assertRunsOnly(simulation, US, runs);
        }
    }

    private static RolloutSimulation inWaves(Strategy.Type type) {
        return new RolloutSimulation(plan(type, List.of(List.of(EU), List.of(US)), OnFailure.HALT), List.of(EU, US));
    }

    @Test
    void releaseThatTakesItsRegionDownDoesNotReachNextWave() {
        RolloutSimulation simulation = inWaves(Strategy.Type.ROLLING);
        runUntil(simulation, EU, Phase.BAKING);
        failAll(simulation, EU, 2);
        simulation.setOff(EU, true);
        simulation.run(100);

        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.HALTED);
        assertRunsOnly(simulation, EU, 1);
        assertRunsOnly(simulation, US, 1);
    }

    @Test
    void regionThatIsStillOffFollowsLateFailure() {
        RolloutSimulation simulation = world(Strategy.Type.BLUE_GREEN, OnFailure.HALT);
        simulation.setOff(US, true);
        runUntil(simulation, EU, Phase.AWAITING_SCALE_DOWN);
        simulation.run(10);
        assertRunsOnly(simulation, US, 2);

        simulation.injectErrorResponses(2);
        simulation.run(200);

        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.FAILED);
        assertRunsOnly(simulation, US, 1);
    }

    @Test
    void lossOfFinishedRegionDoesNotFailNextWave() {
        RolloutSimulation simulation = inWaves(Strategy.Type.ROLLING);
        runUntil(simulation, EU, Phase.DONE);
        simulation.loseRegion(EU);
        simulation.run(10);
        simulation.recoverRegion(EU);
        simulation.setOff(EU, false);
        simulation.run(200);

        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.SUCCEEDED);
        assertRunsOnly(simulation, EU, 2);
    }

    @Test
    void pausedDeploymentDoesNotReachRegionThatIsTurnedOff() {
        RolloutSimulation simulation = inWaves(Strategy.Type.ROLLING);
        runUntil(simulation, EU, Phase.DONE);
        simulation.applyAction(DeploymentAction.PAUSE);
        simulation.setOff(US, true);
        simulation.run(100);

        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.PAUSED);
        assertThat(simulation.ready(US, 1)).isEqualTo(RolloutSimulation.NODES);
    }

    @Test
    void skippedRegionReturnsToSameReleaseAsOthersAfterSupersedingDeploymentFails() {
        RolloutSimulation simulation = world(Strategy.Type.ROLLING, OnFailure.HALT);
        simulation.setOff(US, true);
        runUntil(simulation, EU, Phase.BAKING);
        simulation.injectErrorResponses(3);
        simulation.deployNextRelease(plan(Strategy.Type.ROLLING));
        simulation.run(100);

        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.FAILED);
        assertRunsOnly(simulation, EU, 2);
        assertRunsOnly(simulation, US, 2);
    }

    @Test
    void fixStartsAtMinimumCapacityAlthoughPreviousReleaseNoLongerStarts() {
        RolloutSimulation simulation = new RolloutSimulation(plan(Strategy.Type.ROLLING), List.of(EU));
        simulation.setCapacity(RolloutSimulation.NODES + 1);
        runUntil(simulation, EU, Phase.BAKING);
        simulation.breakRelease(1);
        simulation.injectErrorResponses(2);
        runUntil(simulation, EU, Phase.ROLLING_BACK);
        simulation.run(5);

        simulation.deployNextRelease(plan(Strategy.Type.ROLLING));
        simulation.run(200);

        assertThat(simulation.deployment().state())
                .as("%s", simulation.rollout(EU))
                .isEqualTo(DeploymentState.SUCCEEDED);
        assertRunsOnly(simulation, EU, 3);
    }

    @Test
    void unapprovedReleaseDoesNotKeepOtherRegionFromServing() {
        RolloutSimulation simulation = new RolloutSimulation(blueGreenWithApproval(false), List.of(EU, US));
        simulation.setOff(US, true);
        simulation.run(10);
        simulation.setOff(US, false);
        failAll(simulation, EU, 1);
        simulation.run(2);

        assertThat(simulation.share(US, 1)).isEqualTo(100);
    }

    @Test
    void outdatedReleaseServesOnlyIfNoOtherRegionCan() {
        RolloutSimulation simulation = world(Strategy.Type.CANARY, OnFailure.HALT);
        simulation.setOff(US, true);
        simulation.run(10);
        assertThat(simulation.share(US, 1)).isZero();

        simulation.loseRegion(EU);
        simulation.setOff(US, false);
        simulation.tick();
        assertThat(simulation.share(US, 1)).isEqualTo(100);

        simulation.run(300);
        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.SUCCEEDED);
        assertRunsOnly(simulation, US, 2);
    }

    @Test
    void recordsUnchangedAnalysisLessAndLessOften() {
        RolloutSimulation simulation = new RolloutSimulation(blueGreenWithApproval(false), List.of(EU));
        Set<Deployment> versions = new HashSet<>();
        simulation.runUntil(
                3600,
                deployment -> versions.add(deployment) && deployment.state().isFinal());

        assertThat(versions).hasSizeBetween(10, 30);
    }

    /** The simulation checks the invariants on every tick. */
    @SeededTest(seeds = 300)
    @Tag("system")
    void maintainsAvailabilityUnderRandomFailuresAndActions(Generator random) {
        Strategy.Type type = any(Strategy.Type.class, random);
        RolloutSimulation simulation = world(type, any(OnFailure.class, random));
        for (int i = 0; i < 400; i++) {
            injectRandomEvent(simulation, random);
            simulation.tick();
        }
        List.of(EU, US).forEach(region -> simulation.setOff(region, false));
        simulation.applyAction(DeploymentAction.ABORT);
        simulation.run(MAX_TICKS);

        assertThat(simulation.deployment().state().isFinal()).isTrue();
        assertThat(List.of(EU, US))
                .allSatisfy(region -> assertThat(simulation.replicasIn(region))
                        .hasSize(RolloutSimulation.NODES)
                        .allMatch(Replica::isReady)
                        .extracting(Replica::release)
                        .containsOnly(simulation
                                .rollout(region)
                                .servingRelease(simulation.deployment().number())
                                .orElseThrow()));
    }

    private static <E extends Enum<E>> E any(Class<E> type, Random random) {
        List<E> all = List.copyOf(EnumSet.allOf(type));
        return all.get(random.nextInt(all.size()));
    }

    private static void injectRandomEvent(RolloutSimulation simulation, Random random) {
        switch (random.nextInt(60)) {
            case 0 -> simulation.applyAction(DeploymentAction.ABORT);
            case 1 -> simulation.applyAction(DeploymentAction.PAUSE);
            case 2, 3 -> simulation.applyAction(DeploymentAction.RESUME);
            case 4 -> simulation.applyAction(DeploymentAction.PROMOTE);
            case 5, 6, 7 -> {
                List<Replica> all = simulation.replicasIn(random.nextBoolean() ? EU : US);
                if (!all.isEmpty()) {
                    Replica hit = all.get(random.nextInt(all.size()));
                    simulation.fail(
                            hit.node(), random.nextBoolean() ? Replica.Condition.LOST : Replica.Condition.UNREADY);
                }
            }
            case 8 -> simulation.setOff(random.nextBoolean() ? EU : US, random.nextInt(3) == 0);
            case 9 -> simulation.replaceController();
            case 10 -> {
                if (random.nextInt(3) == 0) {
                    simulation.deployNextRelease(simulation.deployment().plan());
                }
            }
            default -> {}
        }
    }
}
