package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.primary.MortalReplica.Blow;
import dev.holdfast.failover.promotion.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * At one boundary of a controller's steps, at each of them in turn, the controller dies or the store is restarted. What was begun
 * is ended, by whomever, and once. How long that takes is printed; FailoverSimulationTest holds it to what is promised.
 */
@Tag("system")
class StepBoundariesIT {

    private static final ClusterId DB = new ClusterId("db");
    private static final NodeId A = PretendedClusters.node(DB, "a");

    /** The lease is shorter than the usual one. */
    private static final PrimaryTimings TIMINGS =
            new PrimaryTimings(Duration.ofMillis(20), Duration.ofMillis(500), Duration.ofMillis(20));

    private static final int WORLDS_AT_ONCE = 8;

    enum Beginning {
        LOSS {
            @Override
            void in(PretendedClusters world) {
                world.agent(A).die();
                world.verdict(DB, A, HealthStatus.UNHEALTHY);
            }
        },
        SWITCHOVER {
            @Override
            void in(PretendedClusters world) {
                FailoverDesk.Outcome outcome =
                        world.request(DB, epoch -> new OperatorRequest.Switchover(epoch, "me", Optional.empty(), ""));
                assertThat(outcome.refused()).isEmpty();
            }
        };

        abstract void in(PretendedClusters world);
    }

    @ParameterizedTest
    @EnumSource
    void anotherEndsWhatADeadOneHasBegun(Beginning beginning) throws Exception {
        playAtEachBoundary(beginning, Blow.DEATH);
    }

    @ParameterizedTest
    @EnumSource
    void whatWasBegunIsEndedWhenTheStoreIsRestarted(Beginning beginning) throws Exception {
        playAtEachBoundary(beginning, Blow.STORE_RESTART);
    }

    /**
     * What came of one blow.
     *
     * @param boundaries that the first controller has passed
     * @param ended how long after the blow writes were verified; empty when they had been before
     */
    private record Played(int boundaries, Optional<Duration> ended) {}

    private static void playAtEachBoundary(Beginning beginning, Blow blow) throws Exception {
        int boundaries = play(beginning, Integer.MAX_VALUE, blow).boundaries();
        List<Future<Played>> worlds = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(WORLDS_AT_ONCE)) {
            for (int boundary = 1; boundary <= boundaries; boundary++) {
                int struck = boundary;
                worlds.add(threads.submit(() -> play(beginning, struck, blow)));
            }
        }
        int reached = 0;
        List<Duration> ended = new ArrayList<>();
        for (int boundary = 1; boundary <= boundaries; boundary++) {
            Played played = worlds.get(boundary - 1).get();
            reached += played.boundaries() >= boundary ? 1 : 0;
            played.ended().ifPresent(ended::add);
        }
        assertThat(reached).as("boundaries at which something happened").isGreaterThan(10);
        assertThat(ended).as("blows before writes were verified").hasSizeGreaterThan(5);
        System.out.printf(
                "%s, %s at %d boundaries: writes verified after %d to %d ms%n",
                beginning,
                blow,
                ended.size(),
                Collections.min(ended).toMillis(),
                Collections.max(ended).toMillis());
    }

    private static Played play(Beginning beginning, int struck, Blow blow) {
        StoreRestart restart = new StoreRestart();
        PretendedClusters world = new PretendedClusters();
        world.declare(DB.value());
        try (MortalReplica first = new MortalReplica(world, "first", TIMINGS, restart)) {
            world.await(DB, () -> world.isWhole(DB));
            first.strikeAt(struck, blow);
            try (MortalReplica _ = new MortalReplica(world, "second", TIMINGS, restart)) {
                long before = world.epoch(DB);
                beginning.in(world);
                world.await(
                        DB,
                        () -> world.epoch(DB) > before
                                && world.types(DB).contains(EventType.FAILOVER_COMPLETED)
                                && !world.primary(DB).record().reign().primary().equals(A));
                List<NodeId> primaries = PretendedClusters.nodes(DB).stream()
                        .filter(node -> world.agent(node).isPrimary())
                        .toList();
                assertThat(primaries)
                        .as("primaries after %s at boundary %d", blow, struck)
                        .containsExactly(world.primary(DB).record().reign().primary());
                // Ended once, by whomever, and nothing was begun again.
                assertThat(world.types(DB).stream().filter(EventType.FAILOVER_STARTED::equals))
                        .as("beginnings after %s at boundary %d", blow, struck)
                        .hasSize(1);
                assertThat(world.types(DB).stream().filter(EventType.FAILOVER_COMPLETED::equals))
                        .hasSize(1);
                return new Played(first.boundaries(), first.struckAt().flatMap(at -> verifiedAfter(world, at)));
            }
        }
    }

    private static Optional<Duration> verifiedAfter(PretendedClusters world, Instant blow) {
        return world.events(DB).stream()
                .filter(event -> event.entry().type() == EventType.FAILOVER_RECOVERING)
                .map(event -> Duration.between(blow, event.at()))
                .filter(Duration::isPositive)
                .findFirst();
    }
}
