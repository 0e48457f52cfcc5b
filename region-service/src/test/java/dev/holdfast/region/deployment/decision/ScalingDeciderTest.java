package dev.holdfast.region.deployment.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.region.model.deployment.Scaling;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

class ScalingDeciderTest {

    private static final Scaling RATE =
            new Scaling(2, 20, Optional.of(100), Optional.empty(), Optional.empty(), Duration.ofMinutes(5));

    /** New instances become ready after ten seconds and share the load evenly. */
    private static final class Simulation {

        private final ScalingDecider decider = new ScalingDecider();
        private final Scaling scaling;
        private Instant now = Instant.EPOCH;
        private Instant since = Instant.EPOCH;
        private int nodes;
        private int changes;
        private boolean receivesFullTraffic = true;
        private boolean allGatewaysReport = true;
        private int broken;

        Simulation(Scaling scaling, int nodes) {
            this.scaling = scaling;
            this.nodes = nodes;
        }

        void run(int seconds, IntToDoubleFunction rate) {
            for (int i = 0; i < seconds; i++) {
                now = now.plusSeconds(1);
                boolean ready = !now.isBefore(since.plusSeconds(10));
                double load = rate.applyAsDouble(i);
                int next = decider.decide(
                                scaling,
                                new ScalingInputs(
                                        now,
                                        nodes,
                                        (ready ? nodes : nodes - 1) - broken,
                                        since,
                                        load,
                                        allGatewaysReport,
                                        1,
                                        Duration.ofMillis((long) (load / nodes)),
                                        OptionalDouble.empty(),
                                        receivesFullTraffic))
                        .nodes();
                assertThat(next).isBetween(scaling.min(), scaling.max());
                if (next != nodes) {
                    nodes = next;
                    since = now;
                    changes++;
                }
            }
        }
    }

    @Test
    void scalesUpImmediatelyAndDownAfterStabilizationWindow() {
        Simulation simulation = new Simulation(RATE, 4);
        simulation.run(30, _ -> 400);
        assertThat(simulation.changes).isZero();
        simulation.run(14, _ -> 1000);
        assertThat(simulation.nodes).isEqualTo(8);
        simulation.run(20, _ -> 1000);
        assertThat(simulation.nodes).isEqualTo(10);
        simulation.run(299, _ -> 300);
        assertThat(simulation.nodes).isEqualTo(10);
        simulation.run(5, _ -> 300);
        assertThat(simulation.nodes).isEqualTo(5);
        simulation.run(15, _ -> 300);
        assertThat(simulation.nodes).isEqualTo(3);
        simulation.run(1000, _ -> 0);
        assertThat(simulation.nodes).isEqualTo(2);
    }

    @Test
    void restartsStabilizationWindowWhenFullTrafficReturns() {
        Simulation simulation = new Simulation(RATE, 10);
        simulation.receivesFullTraffic = false;
        simulation.run(1000, _ -> 100);
        assertThat(simulation.nodes).isEqualTo(10);
        simulation.receivesFullTraffic = true;
        simulation.run(280, _ -> 500);
        assertThat(simulation.nodes).isEqualTo(10);
        simulation.run(30, _ -> 500);
        assertThat(simulation.nodes).isEqualTo(5);
    }

    @Test
    void doesNotScaleDownWhileGatewayReportsAreIncomplete() {
        Simulation simulation = new Simulation(RATE, 10);
        simulation.run(400, _ -> 1000);
        simulation.allGatewaysReport = false;
        simulation.run(1000, _ -> 100);
        assertThat(simulation.nodes).isEqualTo(10);
        simulation.run(30, _ -> 1200);
        assertThat(simulation.nodes)
                .as("partial reports can still trigger a scale-up")
                .isEqualTo(12);
        simulation.run(1000, _ -> 100);
        simulation.allGatewaysReport = true;
        simulation.run(299, _ -> 100);
        assertThat(simulation.nodes).isEqualTo(12);
        simulation.run(5, _ -> 100);
        assertThat(simulation.nodes).isEqualTo(6);
    }

    @Test
    void brokenInstanceDelaysScaleUpAtMostTwoMinutes() {
        Simulation simulation = new Simulation(RATE, 4);
        simulation.broken = 1;
        simulation.run(119, _ -> 800);
        assertThat(simulation.nodes).isEqualTo(4);
        simulation.run(2, _ -> 800);
        assertThat(simulation.nodes).isEqualTo(8);
    }

    /** The load stays within 10% of the target, in either direction. */
    @SeededTest(seeds = 100)
    void ignoresLoadWithinTolerance(Generator random) {
        int nodes = random.between(2, 20);
        Simulation simulation = new Simulation(RATE, nodes);
        simulation.run(1000, _ -> nodes * (90 + 20 * random.nextDouble()));
        assertThat(simulation.changes).isZero();
    }

    @Test
    void scalesOnLatencyWithoutLargeOvershoot() {
        Simulation simulation = new Simulation(
                new Scaling(
                        1,
                        100,
                        Optional.empty(),
                        Optional.of(Duration.ofMillis(50)),
                        Optional.empty(),
                        Duration.ofMinutes(5)),
                2);
        simulation.run(120, _ -> 500);
        assertThat(simulation.nodes).isBetween(9, 12);
    }

    /** Twenty busy instances respond in 20 ms, which says nothing about what two would do. */
    @Test
    void removesATenthOfTheInstancesOnLatencyAlone() {
        Simulation simulation = new Simulation(withLatencyTarget(Optional.empty()), 20);
        simulation.run(590, _ -> 400);
        assertThat(simulation.nodes).isEqualTo(18);
    }

    @Test
    void doesNotScaleDownWithoutTheDeclaredCpuMetric() {
        Simulation simulation = new Simulation(withLatencyTarget(Optional.of(70)), 20);
        simulation.run(1000, _ -> 400);
        assertThat(simulation.changes).isZero();
    }

    private static Scaling withLatencyTarget(Optional<Integer> cpu) {
        return new Scaling(2, 20, Optional.empty(), Optional.of(Duration.ofMillis(200)), cpu, Duration.ofMinutes(5));
    }
}
