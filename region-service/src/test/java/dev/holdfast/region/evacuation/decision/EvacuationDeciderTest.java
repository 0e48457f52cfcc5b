package dev.holdfast.region.evacuation.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.region.load.RegionLoads;
import dev.holdfast.region.load.ResponseRate;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.model.evacuation.Evacuation.Phase;
import dev.holdfast.region.model.evacuation.EvacuationImpact;
import dev.holdfast.region.model.evacuation.EvacuationPlan;
import dev.holdfast.region.safety.ControlSetting;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EvacuationDeciderTest {

    private static final RegionId EU = new RegionId("eu");
    private static final RegionId US = new RegionId("us");
    private static final ClusterId SHOP = new ClusterId("shop");
    private static final ClusterId ORDERS = new ClusterId("orders");
    private static final Duration HOLD = Duration.ofSeconds(10);

    /** Simulates 100 requests per second, split evenly between two regions that can each serve {@code capacity}. */
    private static final class Simulation {

        private Instant now = Instant.EPOCH;
        private ControlSetting control = ControlSetting.on(100);
        private boolean healthy = true;
        private boolean otherRegionHealthy = true;
        private int nodes = 2;
        private double capacity = 1000;
        private boolean trafficKnown = true;
        private double errorsElsewhere;
        private final List<ClusterId> unreadyApplications = new ArrayList<>();
        private final List<ClusterId> primaries = new ArrayList<>();
        private final List<ClusterId> blockedPrimaries = new ArrayList<>();
        private final Set<ClusterId> failingSwitchovers = new HashSet<>();
        private Evacuation evacuation;

        Simulation(Evacuation.Cause cause, EvacuationPlan plan) {
            evacuation = new Evacuation(
                    EU,
                    1,
                    cause,
                    plan,
                    Phase.MOVING_PRIMARIES,
                    0,
                    now,
                    Optional.empty(),
                    Set.of(),
                    false,
                    "",
                    new EvacuationImpact(0, 0, Optional.empty(), Optional.empty(), List.of(), List.of(), List.of()),
                    "ada",
                    Optional.empty(),
                    now,
                    Optional.empty(),
                    Revision.NONE);
        }

        private double share() {
            return control.state() == ControlState.OFF ? 0 : control.share() / 100.0;
        }

        void tick() {
            now = now.plusSeconds(1);
            RegionLoads.Load evacuatedLoad = new RegionLoads.Load(50 * share(), 2, OptionalDouble.of(capacity));
            RegionLoads.Load otherLoad = new RegionLoads.Load(100 - 50 * share(), 2, OptionalDouble.of(capacity));
            double before = share();
            EvacuationDecider.Decision decision = EvacuationDecider.decide(new EvacuationSnapshot(
                    now,
                    evacuation,
                    control,
                    new RegionHealth(
                            EU,
                            nodes,
                            0,
                            healthy
                                    ? Optional.empty()
                                    : Optional.of(new RegionHealth.Failure("simulated failure", Optional.empty())),
                            new RegionResponseRates(
                                    new ResponseRate(evacuatedLoad.rate(), 0, Duration.ZERO),
                                    new ResponseRate(
                                            otherLoad.rate(), otherLoad.rate() * errorsElsewhere, Duration.ZERO))),
                    otherRegionHealthy,
                    new RegionLoads(Map.of(SHOP, Map.of(EU, evacuatedLoad, US, otherLoad)), Map.of(), trafficKnown),
                    unreadyApplications,
                    primaries,
                    blockedPrimaries,
                    List.of()));
            evacuation = decision.next();
            control = decision.control().orElse(control);
            primaries.removeIf(
                    cluster -> decision.switchovers().contains(cluster) && !failingSwitchovers.contains(cluster));
            assertThat(share() < before && !otherRegionHealthy)
                    .as("traffic was moved away while no other region was healthy: %s", evacuation)
                    .isFalse();
            assertThat(share() > before && evacuation.drainsRegion())
                    .as("traffic increased while the region was being evacuated: %s", evacuation)
                    .isFalse();
            boolean planned = healthy && evacuation.phase() == Phase.DRAINING;
            assertThat(planned && share() < before && 100 - 50 * share() > 0.85 * capacity + 1)
                    .as("the other regions were overloaded: %s", evacuation)
                    .isFalse();
        }

        void run(int seconds) {
            for (int i = 0; i < seconds; i++) {
                tick();
            }
        }
    }

    private static EvacuationPlan plan(ClusterId... primaries) {
        return new EvacuationPlan(List.of(10, 50, 100), HOLD, 85, true, List.of(primaries), Duration.ofMinutes(1));
    }

    @Test
    void movesPrimariesInOrderThenTrafficInStages() {
        Simulation simulation = new Simulation(Evacuation.Cause.MANUAL, plan(SHOP));
        simulation.primaries.addAll(List.of(ORDERS, SHOP));
        simulation.tick();
        assertThat(simulation.primaries).containsExactly(ORDERS);
        simulation.run(3);
        assertThat(simulation.primaries).isEmpty();
        assertThat(simulation.control).isEqualTo(ControlSetting.on(90));
        simulation.run(9);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(90));
        simulation.run(1);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(50));
        simulation.run(10);
        assertThat(simulation.control).isEqualTo(ControlSetting.OFF);
        assertThat(simulation.evacuation.phase()).isEqualTo(Phase.EVACUATED);

        // A manual evacuation requires a manual failback.
        simulation.run(1000);
        assertThat(simulation.evacuation.phase()).isEqualTo(Phase.EVACUATED);
        simulation.evacuation = EvacuationCommand.FAILBACK
                .apply(simulation.evacuation, "back", simulation.now)
                .orElseThrow();
        simulation.run(25);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(100));
        assertThat(simulation.evacuation.hasEnded()).isTrue();
    }

    @Test
    void failureDuringFailbackRetriesAfterStabilizationWindow() {
        Simulation simulation = new Simulation(Evacuation.Cause.MANUAL, plan());
        simulation.run(30);
        simulation.evacuation = EvacuationCommand.FAILBACK
                .apply(simulation.evacuation, "back", simulation.now)
                .orElseThrow();
        simulation.run(2);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(10));
        simulation.healthy = false;
        simulation.run(100);
        assertThat(simulation.control).isEqualTo(ControlSetting.OFF);
        simulation.healthy = true;
        simulation.run(60);
        assertThat(simulation.control).isEqualTo(ControlSetting.OFF);
        simulation.run(30);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(100));
    }

    @Test
    void stageWaitsForCapacityInOtherRegions() {
        Simulation simulation = new Simulation(Evacuation.Cause.MANUAL, plan());
        simulation.capacity = 80;
        simulation.run(100);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(90));
        assertThat(simulation.evacuation.status()).contains("85%").contains("shop");
        simulation.capacity = 200;
        simulation.run(12);
        assertThat(simulation.control).isEqualTo(ControlSetting.OFF);
    }

    @Test
    void stageWaitsForTargetInstancesUntilTimeout() {
        Simulation simulation = new Simulation(Evacuation.Cause.MANUAL, plan());
        simulation.unreadyApplications.add(SHOP);
        simulation.run(100);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(100));
        assertThat(simulation.evacuation.status()).contains("the instances of [shop]");
        simulation.unreadyApplications.clear();
        simulation.run(1);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(90));

        // The instances never start.
        simulation.unreadyApplications.add(SHOP);
        simulation.run(129);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(90));
        simulation.run(1);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(50));

        simulation.unreadyApplications.clear();
        simulation.run(10);
        simulation.evacuation = EvacuationCommand.FAILBACK
                .apply(simulation.evacuation, "back", simulation.now)
                .orElseThrow();
        simulation.unreadyApplications.add(SHOP);
        simulation.run(100);
        assertThat(simulation.control).isEqualTo(ControlSetting.OFF);
        simulation.unreadyApplications.clear();
        simulation.run(1);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(10));
    }

    @Test
    void stuckPrimaryDelaysEvacuationOnlyUntilTimeout() {
        Simulation simulation = new Simulation(Evacuation.Cause.MANUAL, plan());
        simulation.primaries.addAll(List.of(ORDERS, SHOP));
        simulation.failingSwitchovers.add(ORDERS);
        simulation.run(60);
        assertThat(simulation.primaries).containsExactly(ORDERS, SHOP);
        simulation.run(2);
        assertThat(simulation.primaries).containsExactly(ORDERS);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(100));
        simulation.run(2);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(90));
        simulation.run(30);
        assertThat(simulation.control).isEqualTo(ControlSetting.OFF);
        assertThat(simulation.primaries).containsExactly(ORDERS);
        assertThat(simulation.evacuation.stuck()).containsExactly(ORDERS);
        simulation.failingSwitchovers.clear();
        simulation.run(2);
        assertThat(simulation.primaries).isEmpty();
        assertThat(simulation.evacuation.stuck()).isEmpty();
    }

    @Test
    void reportsAPrimaryThatHasNoHealthyStandbyToMoveTo() {
        Simulation simulation = new Simulation(Evacuation.Cause.MANUAL, plan());
        simulation.blockedPrimaries.add(ORDERS);

        simulation.run(30);

        assertThat(simulation.evacuation.phase()).isEqualTo(Phase.EVACUATED);
        assertThat(simulation.evacuation.stuck()).containsExactly(ORDERS);
    }

    @Test
    void stageHoldsWhileOtherRegionsHaveHigherErrorRate() {
        Simulation simulation = new Simulation(Evacuation.Cause.MANUAL, plan());
        simulation.run(3);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(90));
        simulation.errorsElsewhere = 0.3;
        simulation.run(100);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(90));
        assertThat(simulation.evacuation.status()).contains("the error rate is 30% in the other regions");
        simulation.errorsElsewhere = 0.05;
        simulation.run(10);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(90));
        simulation.run(1);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(50));
    }

    @Test
    void movesNoTrafficWhileLoadIsUnknown() {
        Simulation simulation = new Simulation(Evacuation.Cause.MANUAL, plan());
        simulation.trafficKnown = false;
        simulation.run(100);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(100));
        assertThat(simulation.evacuation.status()).contains("waiting for traffic reports");
        simulation.trafficKnown = true;
        simulation.run(1);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(90));
    }

    @Test
    void failbackHoldsItsStageWhileTrafficIsUnknown() {
        Simulation simulation = new Simulation(Evacuation.Cause.MANUAL, plan());
        simulation.run(30);
        simulation.evacuation = EvacuationCommand.FAILBACK
                .apply(simulation.evacuation, "back", simulation.now)
                .orElseThrow();
        simulation.trafficKnown = false;

        simulation.run(100);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(10));

        simulation.trafficKnown = true;
        simulation.run(5);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(10));
        simulation.run(20);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(100));
    }

    @Test
    void doesNotFailBackToRegionWithoutNodes() {
        Simulation simulation = new Simulation(Evacuation.Cause.FAILURE, plan());
        simulation.run(30);
        assertThat(simulation.evacuation.phase()).isEqualTo(Phase.EVACUATED);
        simulation.nodes = 0;
        simulation.run(1000);
        assertThat(simulation.control).isEqualTo(ControlSetting.OFF);
        simulation.nodes = 2;
        simulation.run(60);
        assertThat(simulation.control).isEqualTo(ControlSetting.OFF);
        simulation.run(30);
        assertThat(simulation.control).isEqualTo(ControlSetting.on(100));
    }

    @Test
    void evacuationNeverRaisesReducedShare() {
        Simulation off = new Simulation(Evacuation.Cause.MANUAL, plan());
        off.control = ControlSetting.OFF;
        off.run(5);
        assertThat(off.evacuation.phase()).isEqualTo(Phase.EVACUATED);

        Simulation reduced = new Simulation(Evacuation.Cause.MANUAL, plan());
        reduced.control = ControlSetting.on(70);
        reduced.run(3);
        assertThat(reduced.control).isEqualTo(ControlSetting.on(50));
        reduced.run(20);
        assertThat(reduced.evacuation.phase()).isEqualTo(Phase.EVACUATED);
    }

    /** The simulation checks the invariants on every tick. */
    @SeededTest(seeds = 300)
    void failbackCompletesAfterRandomFailuresAndActions(Generator random) {
        Simulation simulation =
                new Simulation(random.nextBoolean() ? Evacuation.Cause.MANUAL : Evacuation.Cause.FAILURE, plan());
        for (int i = 0; i < 500 && !simulation.evacuation.hasEnded(); i++) {
            switch (random.nextInt(40)) {
                case 0 -> simulation.healthy = !simulation.healthy;
                case 1 -> simulation.otherRegionHealthy = !simulation.otherRegionHealthy;
                case 2 -> simulation.capacity = 60 + random.nextInt(200);
                case 3, 4 -> {
                    EvacuationCommand action = List.of(
                                    EvacuationCommand.PAUSE, EvacuationCommand.RESUME, EvacuationCommand.FAILBACK)
                            .get(random.nextInt(3));
                    simulation.evacuation = action.apply(simulation.evacuation, "", simulation.now)
                            .orElse(simulation.evacuation);
                }
                default -> {}
            }
            simulation.tick();
        }
        simulation.healthy = true;
        simulation.otherRegionHealthy = true;
        simulation.capacity = 1000;
        simulation.evacuation = EvacuationCommand.RESUME
                .apply(simulation.evacuation, "", simulation.now)
                .orElse(simulation.evacuation);
        simulation.run(200);
        simulation.evacuation = EvacuationCommand.FAILBACK
                .apply(simulation.evacuation, "", simulation.now)
                .orElse(simulation.evacuation);
        simulation.run(200);
        assertThat(simulation.evacuation.hasEnded())
                .as("%s", simulation.evacuation)
                .isTrue();
        assertThat(simulation.control).isEqualTo(ControlSetting.on(100));
    }
}
