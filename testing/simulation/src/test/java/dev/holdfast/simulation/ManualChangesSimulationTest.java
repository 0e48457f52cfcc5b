package dev.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.safety.FailoverSafetyRules;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.policy.FailoverPolicy.Durability;
import dev.holdfast.model.postgres.Drift;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Changes that void the assumptions of quorum fencing, at random times and with random durations. The invariants permit the
 * loss of an acknowledged write only if the failover reports a possible loss.
 */
@Tag("sampled")
class ManualChangesSimulationTest {

    /** Fewer than ten seeds do not reach every outcome that the tests require. */
    private static final long SEEDS = Math.clamp(Long.getLong("holdfast.simulation.seeds", 100), 10, 100);

    private static final SimulationOptions QUORUM = new SimulationOptions(
            FailoverSafetyRules.DEFAULT,
            SimulationOptions.TokenCheck.EPOCH_AND_STEP,
            Optional.of(Durability.QUORUM),
            false);

    /** The agent's audit interval. If the primary fails sooner, the evidence is lost with it. */
    private static final int DETECTION_MILLIS = 1000;

    /**
     * Weakens durability, then crashes the primary.
     *
     * @param foreignReceiver whether a foreign WAL receiver confirms the writes; otherwise a setting has drifted
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void neverReportsZeroLossAfterLosingAcknowledgedWrites(boolean foreignReceiver) {
        int lossy = 0;
        int restored = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            SimulationWorld world = run(seed, started -> weakenAndLosePrimary(started, foreignReceiver));
            lossy += world.invariants.lostWrites > 0 ? 1 : 0;
            restored += world.store.count(EventType.DATA_LOSS_MEASURED) == 0 ? 1 : 0;
        }
        assertThat(lossy).as("seeds that lost writes").isPositive();
        assertThat(restored)
                .as("seeds in which durability was restored in time")
                .isPositive();
    }

    private static void weakenAndLosePrimary(SimulationWorld world, boolean foreignReceiver) {
        SimulatedNode primary = world.nodes.getFirst();
        world.invariants.guaranteeVoided = true;
        primary.commitsDoNotWait = !foreignReceiver;
        primary.impersonated = foreignReceiver ? world.nodes.get(1).id : null;
        for (SimulatedNode standby : world.nodes.subList(1, world.nodes.size())) {
            world.network.cut(primary.name, standby.name);
            world.scheduler.after(
                    world.random.nextInt(4 * DETECTION_MILLIS), () -> world.network.heal(primary.name, standby.name));
        }
        world.runUntil(world.now() + DETECTION_MILLIS);
        primary.drift = List.of(new Drift(Instant.EPOCH, "weakened", true, true));
        world.scheduler.after(world.random.nextInt(DETECTION_MILLIS), () -> {
            primary.commitsDoNotWait = false;
            primary.impersonated = null;
            primary.drift = List.of(new Drift(Instant.EPOCH, "weakened", true, false));
        });
        world.runUntil(() -> world.store.count(EventType.DRIFT_DETECTED) > 0);
        world.runUntil(world.now() + world.random.nextInt(3 * DETECTION_MILLIS));
        primary.crashMachine();
        world.runUntil(() -> world.invariants.failovers > 0);
        primary.boot();
    }

    @Test
    void replacesRolledBackPrimaryWhateverTheBootOrder() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            SimulationWorld world = run(seed, started -> {
                started.runUntil(started.now() + 2000);
                started.nodes.forEach(SimulatedNode::crashMachine);
                started.invariants.guaranteeVoided = true;
                started.nodes.getFirst().rollBack(10 + started.random.nextInt(30));
                started.nodes.forEach(node -> started.scheduler.after(started.random.nextInt(5000), node::boot));
            });
            assertThat(world.invariants.lostWrites).as("seed %d", seed).isZero();
            assertThat(world.invariants.failovers).as("seed %d", seed).isPositive();
        }
    }

    @Test
    void replacesRolledBackPrimaryWhoseStandbysRecoverSlowly() {
        int startedPrimary = 0;
        for (long seed = 1; seed <= SEEDS / 5; seed++) {
            SimulationWorld world = run(seed, started -> {
                started.runUntil(started.now() + 2000);
                started.nodes.forEach(SimulatedNode::crashMachine);
                started.invariants.guaranteeVoided = true;
                started.nodes.getFirst().rollBack(10 + started.random.nextInt(30));
                // The controller waits for up to ten start timeouts, and then starts the primary.
                long delay = started.random.nextLong(
                        15 * started.policy.timing().start().toMillis());
                for (SimulatedNode node : started.nodes) {
                    node.standbyRecoveryDelay = delay + started.random.nextInt(2000);
                    started.scheduler.after(started.random.nextInt(5000), node::boot);
                }
                started.runUntil(started.now() + delay);
            });
            assertThat(world.invariants.lostWrites).as("seed %d", seed).isZero();
            assertThat(world.invariants.failovers).as("seed %d", seed).isPositive();
            startedPrimary += world.trace.text().contains(world.nodes.getFirst().name + " starts as PRIMARY") ? 1 : 0;
        }
        assertThat(startedPrimary).as("seeds in which the primary was started").isPositive();
    }

    @Test
    void neverReportsZeroLossAfterStandbysWereRolledBack() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            SimulationWorld world = run(seed, started -> {
                started.runUntil(started.now() + 5000);
                started.nodes.forEach(SimulatedNode::crashMachine);
                started.invariants.guaranteeVoided = true;
                for (SimulatedNode standby : started.nodes.subList(1, started.nodes.size())) {
                    standby.rollBack(60);
                    started.scheduler.after(started.random.nextInt(5000), standby::boot);
                }
                started.runUntil(() -> started.invariants.failovers > 0);
                started.nodes.getFirst().boot();
            });
            assertThat(world.invariants.lostWrites).as("seed %d", seed).isPositive();
        }
    }

    private static SimulationWorld run(long seed, Consumer<SimulationWorld> scenario) {
        SimulationWorld world = new SimulationWorld(seed, QUORUM, true);
        try {
            world.runUntilHealthy();
            scenario.accept(world);
            world.runUntilHealthy();
            return world;
        } catch (RuntimeException e) {
            throw new AssertionError("seed " + seed + ": " + e + "\n" + world.trace.text(), e);
        }
    }
}
