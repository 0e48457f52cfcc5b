package dev.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.promotion.safety.FailoverSafetyRules;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.policy.FailoverPolicy.Durability;
import dev.holdfast.model.policy.FailoverPolicy.FailureDomain;
import dev.holdfast.model.policy.FailoverPolicy.OnStandbyLoss;
import dev.holdfast.model.replication.FailoverPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Simulates clusters in which {@code pg-1} and {@code pg-2} share a region, and the others are in one or two more. */
@Tag("sampled")
class FailureDomainSimulationTest {

    private static final long SEEDS = Long.getLong("holdfast.simulation.seeds", 500);
    private static final long FIRST_SEED = Long.getLong("holdfast.simulation.from", 1);
    private static final RegionId WEST = new RegionId("west");
    private static final RegionId EAST = new RegionId("east");

    /** In simulated milliseconds. */
    private static final long MAX_OUTAGE = 5000;

    /** Observers that lose most nodes at once suspect their own network for this many milliseconds (ADR 8). */
    private static final long OBSERVER_ISOLATION = 30_000;

    private static final SimulationOptions QUORUM = new SimulationOptions(
            FailoverSafetyRules.DEFAULT,
            SimulationOptions.TokenCheck.EPOCH_AND_STEP,
            Optional.of(Durability.QUORUM),
            false);

    @Test
    void survivesLossOfAnyRegionAfterRandomFaults() {
        forEachSeed(world -> {
            world.run();
            settle(world);
            degradeIfOneNodeCanRemain(world);
            List<SimulatedNode> lost = nodesIn(
                    world,
                    world.members
                            .get(world.random.nextInt(world.members.size()))
                            .region());
            if (world.random.nextBoolean()) {
                lost.forEach(SimulatedNode::crashMachine);
            } else {
                partition(world, lost);
            }
            assertWritesResume(world, lost);

            world.policy = world.policy.withOnStandbyLoss(OnStandbyLoss.WAIT);
            world.network.healAll();
            lost.forEach(SimulatedNode::boot);
            settle(world);
            RegionId region = world.members.stream()
                    .filter(member -> member.id().equals(primary(world)))
                    .findFirst()
                    .orElseThrow()
                    .region();
            assertThat(nodesIn(world, region))
                    .extracting(node -> node.id)
                    .doesNotContainAnyElementsOf(
                            world.store.record().primaryState().guaranteed().standbys());
        });
    }

    @Test
    void survivesRegionWhoseNodesFailOneAfterTheOther() {
        forEachSeed(world -> {
            settle(world);
            degradeIfOneNodeCanRemain(world);
            for (SimulatedNode node : nodesIn(world, WEST)) {
                world.runUntil(world.now() + world.random.nextInt(2000));
                // Losing a candidate whose new timeline was never observed needs an operator (ADR 10, decision 12).
                while (world.store.record().phase() == FailoverPhase.PROMOTING) {
                    world.runUntil(world.now() + 10);
                }
                node.crashMachine();
            }
            assertWritesResume(world, nodesIn(world, WEST));
        });
    }

    @Test
    void switchesOverToPotentialStandby() {
        forEachSeed(world -> {
            settle(world);
            NodeId target = world.nodes.get(1).id;
            world.store.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.of(target), ""));
            settle(world);
            assertThat(primary(world)).isEqualTo(target);
        });
    }

    @Test
    void withoutDeclarationLossOfPrimaryRegionBlocksFailover() {
        SimulationWorld world = newWorld(1, false);
        world.policy = world.policy.withFailureDomain(FailureDomain.NODE).withSynchronousStandbys(1);
        settle(world);
        nodesIn(world, WEST).forEach(SimulatedNode::crashMachine);
        world.runUntil(world.now() + MAX_OUTAGE + OBSERVER_ISOLATION);
        assertThat(world.store.record().phase()).isEqualTo(FailoverPhase.BLOCKED);
    }

    private static void forEachSeed(Consumer<SimulationWorld> scenario) {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            SimulationWorld world = newWorld(seed, SEEDS == 1);
            try {
                scenario.accept(world);
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError(
                        "seed " + seed + " (run it alone for a trace): " + world.store.record() + "\n"
                                + world.trace.text(),
                        failure);
            }
        }
    }

    private static SimulationWorld newWorld(long seed, boolean traced) {
        SimulationWorld world = new SimulationWorld(seed, QUORUM, traced);
        List<RegionId> regions = List.of(WEST, WEST, EAST, seed % 2 == 0 ? EAST : new RegionId("north"), EAST);
        for (int index = 0; index < world.members.size(); index++) {
            Member member = world.members.get(index);
            world.members.set(
                    index,
                    new Member(member.id(), regions.get(index), member.zone(), member.priority(), member.nofailover()));
        }
        world.policy = world.policy.withFailureDomain(FailureDomain.REGION);
        return world;
    }

    /** A cluster can also be healthy between two steps of a quorum change. */
    private static void settle(SimulationWorld world) {
        world.runUntilHealthy();
        world.runUntil(world.now() + 3000);
        world.runUntilHealthy();
    }

    private static void degradeIfOneNodeCanRemain(SimulationWorld world) {
        if (world.nodes.size() == 3) {
            world.policy = world.policy.withOnStandbyLoss(OnStandbyLoss.DEGRADE);
        }
    }

    private static void assertWritesResume(SimulationWorld world, List<SimulatedNode> lost) {
        boolean isMajority = 2 * lost.size() > world.nodes.size();
        world.runUntil(world.now() + MAX_OUTAGE + (isMajority ? OBSERVER_ISOLATION : 0));
        int before = world.invariants.acknowledgedWrites();
        world.runUntil(world.now() + 500);
        assertThat(world.invariants.acknowledgedWrites()).isGreaterThan(before);
    }

    /** The nodes still reach each other, and their clients keep writing. */
    private static void partition(SimulationWorld world, List<SimulatedNode> isolated) {
        List<String> peers = new ArrayList<>();
        world.nodes.stream().filter(node -> !isolated.contains(node)).forEach(node -> peers.add(node.name));
        world.controllers.forEach(controller -> peers.add(controller.name));
        world.observers.forEach(observer -> peers.add(observer.name));
        for (SimulatedNode node : isolated) {
            for (String peer : peers) {
                world.network.cut(node.name, peer);
                world.network.cut(peer, node.name);
            }
        }
    }

    private static NodeId primary(SimulationWorld world) {
        return world.store.record().primaryState().primary();
    }

    private static List<SimulatedNode> nodesIn(SimulationWorld world, RegionId region) {
        return world.members.stream()
                .filter(member -> member.region().equals(region))
                .map(member -> world.node(member.id()))
                .toList();
    }
}
