package dev.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.Rules;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.FailoverPolicy.Durability;
import dev.holdfast.model.topology.NodeId;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Failovers under faults, one world for each seed. A failing seed tells its story and how to run it alone. Any number of them:
 *
 * <pre>./mvnw -pl testing/simulation -am test -Dtest=FailoverSimulationTest -Dsurefire.failIfNoSpecifiedTests=false
 *      -Dholdfast.simulation.seeds=100000 -Dholdfast.simulation.from=1</pre>
 */
class FailoverSimulationTest {

    private static final int USUAL = 2000;
    private static final long SEEDS = Long.getLong("holdfast.simulation.seeds", USUAL);
    private static final long FROM = Long.getLong("holdfast.simulation.from", 1);

    private static final int SLOW_WORLDS = 200;

    /** Each is played once for every step of a controller. */
    private static final int CONTROLLER_WORLDS = 20;

    private static final Options QUORUM =
            new Options(Rules.SOUND, Options.Check.EPOCH_AND_STEP, Optional.of(Durability.QUORUM), false);

    /** All but that of an operator who allows the loss of data, which would make every check void, and two that are rare. */
    private static final int MOST_EDGES = 24;

    /** Some mistakes show in one world of some hundreds only. */
    private static final long MOST_SEEDS_TO_FIND_A_MISTAKE = 4000;

    @Test
    @Tag("sampled")
    void keepsItsPromisesWhateverFails(TestInfo test) {
        long failovers = 0;
        long writes = 0;
        long restarts = 0;
        long clones = 0;
        Set<String> edges = new TreeSet<>();
        for (long seed = FROM; seed < FROM + SEEDS; seed++) {
            World world = Simulation.run(seed, Options.SOUND, test);
            failovers += world.invariants.failovers;
            writes += world.invariants.acknowledgedWrites();
            edges.addAll(world.invariants.edges);
            restarts += world.store.count(EventType.NODE_RESTARTED);
            clones += world.store.count(EventType.NODE_CLONE_ORDERED);
        }
        if (SEEDS >= USUAL) {
            // The faults reach what they are to test.
            assertThat(failovers).isGreaterThan(SEEDS);
            assertThat(writes).isGreaterThan(100 * SEEDS);
            assertThat(restarts).as("servers restarted by order").isGreaterThan(SEEDS / 20);
            assertThat(clones).as("nodes that were to be cloned").isGreaterThan(SEEDS / 50);
            assertThat(edges).as("edges that were taken").hasSizeGreaterThanOrEqualTo(MOST_EDGES);
        }
    }

    /**
     * Seeds that found a fault once: divergence of a standby that is not synchronous (34), two timelines of one number (38), an
     * answer that comes after a thaw (162), a primary that became one unseen and stopped (87) or was cut off (956), tries
     * that gave nobody time (1496, 2337), and a candidate that a late order had fenced (2741). They did so in the world as it was
     * then. In this one: a node that was promoted soon after it had been down, and was replaced at once, and so on without an
     * end, because the observers had not yet seen it well again (12, 41, 183, 340, 348).
     */
    @ParameterizedTest
    @ValueSource(longs = {12, 34, 38, 41, 87, 162, 183, 340, 348, 956, 1496, 2337, 2741})
    void staysMended(long seed, TestInfo test) {
        assertThat(Simulation.run(seed, Options.SOUND, test).invariants.acknowledgedWrites())
                .isPositive();
    }

    /** Each way takes up to 200 ms, as long as an observer waits for an answer. */
    @Test
    void keepsAPrimaryThatServesHoweverLateTheObserversHear() {
        int mistakes = 0;
        for (long seed = 1; seed <= SLOW_WORLDS; seed++) {
            World world = new World(seed, Options.SOUND, false);
            mistakes += world.runSlowly(200, 30_000);
            assertThat(world.store.record().number().epoch())
                    .as("the epoch of seed %d", seed)
                    .isEqualTo(1);
        }
        assertThat(mistakes).isGreaterThan(SLOW_WORLDS);
    }

    /** It answers the observers meanwhile, and its agent says only that it starts. */
    @Test
    void replacesAPrimaryThatRecoversForLong() {
        for (long seed = 1; seed <= SLOW_WORLDS; seed++) {
            World world = new World(seed, Options.SOUND, false);
            assertThat(world.recoverForLong(60_000))
                    .as("milliseconds without writes in seed %d", seed)
                    .isLessThan(10_000);
        }
    }

    /** Both let go at about the same time, and the one that wasn't asked for may have a little more of the log. */
    @Test
    void theTargetOfAFailoverBecomesPrimaryWhoeverReceivedTheLastWrites() {
        for (long seed = 1; seed <= SLOW_WORLDS; seed++) {
            World world = new World(seed, QUORUM, true);
            NodeId target = world.nodes.get(1).id;
            assertThat(world.failOverTo(target)).as(() -> world.story.text()).isEqualTo(target);
            assertThat(world.store.record().number().epoch())
                    .as("the epoch of seed %d", seed)
                    .isEqualTo(2);
        }
    }

    /** @param apart for how many milliseconds the others received nothing; after a second writes no longer count on them */
    @ParameterizedTest
    @ValueSource(longs = {300, 3000})
    void aStandbyThatMustNotBePromotedHandsOnWhatOnlyItReceived(long apart) {
        for (long seed = 1; seed <= SLOW_WORLDS; seed++) {
            World world = new World(seed, QUORUM, false);
            assertThat(world.losePrimaryAfterWritesThatOnlyTheIneligibleHave(apart))
                    .as("milliseconds without writes in seed %d", seed)
                    .isLessThan(5000);
            assertThat(world.store.count(EventType.STANDBY_CATCHES_UP)).isPositive();
        }
    }

    /** With the usual lease, and the tick by which another replica notices that it is free. */
    @Test
    void whateverADeadControllerHasBegunAnotherEndsWithinFourSeconds() {
        long lease = 2200;
        for (long seed = 1; seed <= CONTROLLER_WORLDS; seed++) {
            int step = 1;
            for (OptionalLong took = afterDeathIn(step, seed, lease);
                    took.isPresent();
                    took = afterDeathIn(step, seed, lease)) {
                assertThat(took.getAsLong())
                        .as("milliseconds after the death in step %d of seed %d", step, seed)
                        .isLessThanOrEqualTo(4000);
                step++;
            }
            assertThat(step).as("steps of seed %d", seed).isGreaterThan(10);
        }
    }

    private static OptionalLong afterDeathIn(int step, long seed, long lease) {
        return new World(seed, QUORUM, false).loseControllerInStep(step, lease);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("system")
    void noticesABrokenRule(BrokenRules broken) {
        assertThat(violation(new Options(broken.rules(), Options.Check.EPOCH_AND_STEP)))
                .isPresent();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "EPOCH_AND_STEP")
    @Tag("system")
    void noticesAgentsThatObeyOldOrders(Options.Check check) {
        assertThat(violation(new Options(Rules.SOUND, check))).isPresent();
    }

    /** The first promise of safety that is broken; getting stuck doesn't count. */
    private static Optional<String> violation(Options options) {
        for (long seed = 1; seed <= MOST_SEEDS_TO_FIND_A_MISTAKE; seed++) {
            try {
                new World(seed, options, false).run();
            } catch (InvariantBroken.NotWell stuck) {
                // Another seed may show more.
            } catch (InvariantBroken broken) {
                return Optional.of(broken.toString());
            }
        }
        return Optional.empty();
    }
}
