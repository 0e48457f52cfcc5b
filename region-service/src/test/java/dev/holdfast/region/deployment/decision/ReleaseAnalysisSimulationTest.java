package dev.holdfast.region.deployment.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentState;
import dev.holdfast.region.model.deployment.RolloutPlan;
import dev.holdfast.region.model.deployment.Strategy;
import dev.holdfast.region.model.deployment.StrategyBuilder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Crosses each strategy with each defect and request rate, with default settings. The first release has 1% errors. */
@Tag("integration")
class ReleaseAnalysisSimulationTest {

    private static final RegionId EU = new RegionId("eu");
    private static final List<Double> RATES = List.of(0.1, 1.0, 10.0, 100.0, 1000.0);

    /** A canary with 10% of 0.1 requests per second needs hours for its sample. */
    private static final int MAX_TICKS = 24 * 3600;

    private static final int SEEDS = Integer.getInteger("holdfast.analysis.seeds", 20);
    private static final ReleaseBehavior USUAL = ReleaseBehavior.HEALTHY.withErrorRate(_ -> 0.01);

    enum Defect {
        ONLY_ERRORS("were errors"),
        SOME_ERRORS("were errors"),
        LATE_ERRORS("were errors"),
        CRASH_AFTER_A_MINUTE("restarted"),
        CRASH_AFTER_FOUR_MINUTES("restarted"),
        SLOW("latency"),
        SLOW_TAIL("latency"),
        LATE_SLOWDOWN("latency"),
        NEVER_READY("were ready");

        private final String reason;

        Defect(String reason) {
            this.reason = reason;
        }

        ReleaseBehavior behavior() {
            return switch (this) {
                case ONLY_ERRORS -> USUAL.withErrorRate(_ -> 1);
                case SOME_ERRORS -> USUAL.withErrorRate(_ -> 0.2);
                case LATE_ERRORS -> USUAL.withErrorRate(age -> age < 180 ? 0.01 : 1);
                case CRASH_AFTER_A_MINUTE -> USUAL.exitingAfter(60);
                case CRASH_AFTER_FOUR_MINUTES -> USUAL.exitingAfter(240);
                case SLOW -> USUAL.withMedianMillis(_ -> 2000);
                case SLOW_TAIL -> USUAL.withSlowFraction(0.25);
                case LATE_SLOWDOWN -> USUAL.withMedianMillis(age -> age < 180 ? 10 : 2000);
                case NEVER_READY -> USUAL.neverStarting();
            };
        }
    }

    private static RolloutSimulation start(
            Strategy.Type type, ReleaseBehavior first, ReleaseBehavior second, double rate, long seed) {
        RolloutPlan defaults = RolloutPlan.DEFAULT;
        RolloutPlan plan = new RolloutPlan(
                StrategyBuilder.builder().type(type).build(),
                List.of(),
                defaults.bakeTime(),
                defaults.progressDeadline(),
                defaults.onFailure());
        RolloutSimulation simulation = new RolloutSimulation(plan, List.of(EU), first, rate, seed);
        simulation.setBehavior(2, second);
        return simulation;
    }

    private static Deployment finish(RolloutSimulation simulation) {
        simulation.runUntil(
                MAX_TICKS,
                deployment ->
                        deployment.state().isFinal() || deployment.failure().isPresent());
        return simulation.deployment();
    }

    private static void assertFails(Defect defect, List<Double> rates, int seeds) {
        for (Strategy.Type type : Strategy.Type.values()) {
            for (double rate : rates) {
                for (int seed = 0; seed < seeds; seed++) {
                    Deployment ended = finish(start(type, USUAL, defect.behavior(), rate, seed));

                    assertThat(ended.failure())
                            .as("%s at %s requests per second, seed %d: %s", type, rate, seed, ended.regions())
                            .hasValueSatisfying(failure -> assertThat(failure).contains(defect.reason));
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void defectiveReleaseFails(Defect defect) {
        assertFails(defect, List.of(1.0, 100.0), 1);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("system")
    void defectiveReleaseFailsAtAnyRate(Defect defect) {
        assertFails(defect, RATES, SEEDS / 4);
    }

    @Test
    @Tag("system")
    void atMostOnePercentOfGoodReleasesDoNotSucceed() {
        List<String> unsuccessful = new ArrayList<>();
        for (Strategy.Type type : Strategy.Type.values()) {
            for (double rate : RATES) {
                for (int seed = 0; seed < SEEDS; seed++) {
                    Deployment ended = finish(start(type, USUAL, USUAL, rate, seed));
                    if (ended.state() != DeploymentState.SUCCEEDED) {
                        unsuccessful.add("%s at %s requests per second, seed %d: %s"
                                .formatted(type, rate, seed, ended.regions()));
                    }
                }
            }
        }
        int runs = Strategy.Type.values().length * RATES.size() * SEEDS;
        System.out.printf("good_releases=%d unsuccessful=%d%n", runs, unsuccessful.size());

        assertThat(unsuccessful).hasSizeLessThanOrEqualTo(runs / 100);
    }

    @ParameterizedTest
    @EnumSource
    void releaseThatIsSlowOnlyWhileItWarmsUpSucceeds(Strategy.Type type) {
        ReleaseBehavior cold = USUAL.withMedianMillis(age -> age < 15 ? 1000 : 10);

        assertThat(finish(start(type, USUAL, cold, 100, 1)).state()).isEqualTo(DeploymentState.SUCCEEDED);
    }

    @ParameterizedTest
    @EnumSource
    void slowAndUnreliableServiceKeepsItsBaselineAcrossTakeovers(Strategy.Type type) {
        ReleaseBehavior usual = USUAL.withErrorRate(_ -> 0.15).withMedianMillis(_ -> 300);
        RolloutSimulation simulation = start(type, usual, usual, 100, 1);
        for (int i = 0; i < 12; i++) {
            simulation.run(45);
            simulation.replaceController();
        }

        assertThat(finish(simulation).state()).isEqualTo(DeploymentState.SUCCEEDED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void outageOfSharedDependencyDoesNotFailCanary(boolean takesOver) {
        RolloutSimulation simulation = start(Strategy.Type.CANARY, USUAL, USUAL, 100, 1);
        simulation.run(130);
        ReleaseBehavior outage = USUAL.withErrorRate(_ -> 0.4).withMedianMillis(_ -> 500);
        List.of(1L, 2L).forEach(release -> simulation.setBehavior(release, outage));
        simulation.run(30);
        List.of(1L, 2L).forEach(release -> simulation.setBehavior(release, USUAL));

        simulation.run(5);
        if (takesOver) {
            simulation.replaceController();
        }

        assertThat(finish(simulation).failure()).isEmpty();
        assertThat(simulation.deployment().state()).isEqualTo(DeploymentState.SUCCEEDED);
    }

    @ParameterizedTest
    @EnumSource
    void releaseThatIsAsBrokenAsThePreviousOneDoesNotSucceed(Strategy.Type type) {
        for (ReleaseBehavior broken : List.of(Defect.ONLY_ERRORS.behavior(), Defect.CRASH_AFTER_A_MINUTE.behavior())) {
            RolloutSimulation simulation = start(type, broken, broken, 10, 1);

            assertThat(simulation.runUntil(1200, deployment -> deployment.state() == DeploymentState.SUCCEEDED))
                    .isFalse();
        }
    }

    @ParameterizedTest
    @EnumSource
    void fixIsNotComparedWithLatencyOfErrors(Strategy.Type type) {
        ReleaseBehavior usual = USUAL.withMedianMillis(_ -> 200);
        RolloutSimulation simulation = start(type, usual, usual, 100, 1);
        simulation.setBehavior(1, Defect.ONLY_ERRORS.behavior());

        assertThat(finish(simulation).state()).isEqualTo(DeploymentState.SUCCEEDED);
    }

    @ParameterizedTest
    @EnumSource
    void fixOfReleaseThatNeverWorkedSucceeds(Strategy.Type type) {
        ReleaseBehavior fix = USUAL.withMedianMillis(_ -> 200);

        assertThat(finish(start(type, Defect.ONLY_ERRORS.behavior(), fix, 100, 1))
                        .state())
                .isEqualTo(DeploymentState.SUCCEEDED);
    }

    @Test
    void historyCompletesErrorBaselineOfBlueGreenDeployment() {
        ReleaseBehavior unreliable = USUAL.withErrorRate(_ -> 0.1);

        assertThat(finish(start(Strategy.Type.BLUE_GREEN, unreliable, unreliable, 1, 1))
                        .state())
                .isEqualTo(DeploymentState.SUCCEEDED);
    }
}
