package dev.holdfast.region.deployment.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.region.deployment.model.DeploymentState;
import dev.holdfast.region.deployment.model.Rollout;
import dev.holdfast.region.deployment.model.Rollout.Phase;
import dev.holdfast.region.deployment.model.RolloutPlan;
import dev.holdfast.region.deployment.model.RolloutPlan.OnFailure;
import dev.holdfast.region.deployment.model.Strategy;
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
    private static final Duration SCALE_DOWN_DELAY = Duration.ofSeconds(60);
    private static final int MAX_TICKS = 1000;

    private static RolloutPlan plan(Strategy.Type type, List<List<RegionId>> waves, OnFailure onFailure) {
        List<Strategy.Step> steps = switch (type) {
            case ROLLING -> List.of();
            case BLUE_GREEN -> List.of(step(0, 10), step(100, 0));
            case CANARY -> List.of(step(25, 10), step(50, 10), step(100, 10));
        };
        return new RolloutPlan(
                new Strategy(type, 1, 0, steps, SCALE_DOWN_DELAY, Strategy.Analysis.DEFAULT),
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
        runUntil(good, US, Phase.DONE);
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
    void ignoresErrorsAfterBakeTime() {
        RolloutSimulation simulation = world(Strategy.Type.ROLLING, OnFailure.ROLLBACK_ALL);
        runUntil(simulation, EU, Phase.DONE);
        simulation.run(25);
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
            runUntil(simulation, US, type == Strategy.Type.ROLLING ? Phase.DONE : Phase.AWAITING_SCALE_DOWN);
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

    private static RegionRolloutSnapshot canary(Duration held, ReleaseStats before, ReleaseStats after) {
        Instant now = Instant.EPOCH.plus(held);
        return new RegionRolloutSnapshot(
                now,
                plan(Strategy.Type.CANARY, List.of(), OnFailure.HALT),
                2,
                Rollout.waiting(Optional.of(1L), Instant.EPOCH)
                        .transitionTo(Phase.DEPLOYING, Instant.EPOCH)
                        .updateHold(true, Duration.ofSeconds(60), Instant.EPOCH),
                4,
                List.of(new Replica(new NodeId("canary"), 2, Replica.Condition.READY, Instant.EPOCH)),
                false,
                Map.of(1L, before, 2L, after));
    }

    @Test
    void higherErrorRateFailsImmediately() {
        RegionRolloutSnapshot faulty = canary(
                Duration.ofSeconds(1),
                new ReleaseStats(1000, 10, Duration.ofMillis(20)),
                new ReleaseStats(100, 7, Duration.ofMillis(20)));

        assertThat(RegionRolloutDecider.decide(faulty).next().failure())
                .hasValue("7.0% of its responses were errors (limit 6.0%)");
    }

    @ParameterizedTest
    @CsvSource({"1, 20, 200, false", "10, 20, 200, true", "10, 5, 50, false", "10, 200, 300, false"})
    void higherLatencyFailsAtEndOfHold(int held, int before, int after, boolean isFailure) {
        RegionRolloutSnapshot slow = canary(
                Duration.ofSeconds(held),
                new ReleaseStats(1000, 0, Duration.ofMillis(before)),
                new ReleaseStats(100, 0, Duration.ofMillis(after)));

        assertThat(RegionRolloutDecider.decide(slow).next().failure().isPresent())
                .isEqualTo(isFailure);
    }

    /** The simulation checks the invariants on every tick. */
    @Property(tries = 300)
    @Tag("system")
    void maintainsAvailabilityUnderRandomFailuresAndActions(@ForAll long seed) {
        Random random = new Random(seed);
        Strategy.Type type = any(Strategy.Type.class, random);
        RolloutSimulation simulation = world(type, any(OnFailure.class, random));
        for (int i = 0; i < 400; i++) {
            injectRandomEvent(simulation, random);
            simulation.tick();
        }
        simulation.applyAction(DeploymentAction.ABORT);
        simulation.run(MAX_TICKS);
        assertThat(simulation.deployment().state().isFinal()).isTrue();
        assertThat(List.of(EU, US))
                .allSatisfy(region -> assertThat(simulation.replicasIn(region))
                        .hasSize(RolloutSimulation.NODES)
                        .allMatch(Replica::isReady)
                        .extracting(Replica::release)
                        .containsOnly(
                                simulation.rollout(region).servingRelease(2).orElseThrow()));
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
            default -> {}
        }
    }
}
