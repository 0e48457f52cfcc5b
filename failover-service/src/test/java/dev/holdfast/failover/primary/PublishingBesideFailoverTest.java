package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.publication.PretendedPlace;
import dev.holdfast.failover.publication.PublicationLoop;
import dev.holdfast.failover.publication.PublicationMetrics;
import dev.holdfast.failover.publication.PublicationTimings;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Failovers of pretended nodes whose endpoints are published at a place that answers when the test lets it. */
class PublishingBesideFailoverTest {

    private static final ClusterId DB = new ClusterId("db");
    private static final NodeId A = PretendedClusters.node(DB, "a");

    private final PretendedClusters world = new PretendedClusters();
    private final ExecutorService orders = Executors.newVirtualThreadPerTaskExecutor();
    private final List<AutoCloseable> running = new ArrayList<>();
    private final PretendedPlace place = new PretendedPlace();

    @BeforeEach
    void start() {
        world.declare(DB.value());
        ClusterStateReplica copy = new ClusterStateReplica(
                world.store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory());
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        PrimaryLoop primaries = new PrimaryLoop(
                new PrimaryRunner.SharedState(world.store, world.store, copy),
                new PrimaryRunner.Reach(world.calls, world.web, orders),
                new PrimaryTimings(Duration.ofMillis(20), Duration.ofMillis(500), Duration.ofMillis(20)),
                new PrimaryRunner.Self("replica", System::nanoTime, new FailoverMetrics(registry, world.store)),
                Thread.ofPlatform().factory(),
                wake -> {});
        PublicationLoop publication = new PublicationLoop(
                new PublicationLoop.SharedState(world.store, copy, primaries::keeps),
                members -> List.of(place),
                new PublicationTimings(
                        Duration.ofSeconds(30), Duration.ofMillis(50), Duration.ofMillis(200), Duration.ofMillis(20)),
                InstantSource.system(),
                System::nanoTime,
                new PublicationMetrics(registry));
        copy.start();
        primaries.start();
        running.addAll(List.of(publication, primaries, copy));
        world.await(DB, () -> world.isWhole(DB) && place.leadsTo(A.value()));
    }

    @AfterEach
    void stop() throws Exception {
        place.answerAgain();
        for (AutoCloseable one : running) {
            one.close();
        }
        orders.close();
    }

    @Test
    void theNameFollowsTheNewPrimaryAndTheJournalTellsOfBoth() {
        loseThePrimary();

        NodeId promoted = world.primary(DB).record().reign().primary();
        world.await(DB, () -> place.leadsTo(promoted.value()));
        world.await(
                DB,
                () -> world.types(DB).lastIndexOf(EventType.ENDPOINTS_PUBLISHED)
                        > world.types(DB).lastIndexOf(EventType.PRIMARY_CHANGED));
        assertThat(world.types(DB))
                .containsSubsequence(
                        EventType.FAILOVER_PROMOTING, EventType.PRIMARY_CHANGED, EventType.ENDPOINTS_PUBLISHED);
    }

    @Test
    void aFailoverDoesNotWaitForAPlaceThatHangs() {
        place.hang();

        loseThePrimary();

        assertThat(place.leadsTo(A.value())).isTrue();
        place.answerAgain();
        world.await(
                DB,
                () -> place.leadsTo(world.primary(DB).record().reign().primary().value()));
    }

    /** Returns once another node is primary and nothing runs any more. */
    private void loseThePrimary() {
        long epoch = world.epoch(DB);
        world.agent(A).die();
        world.verdict(DB, A, HealthStatus.UNHEALTHY);
        world.await(DB, () -> world.phase(DB) == FailoverPhase.STEADY && world.epoch(DB) > epoch);
        assertThat(world.primary(DB).record().reign().primary()).isNotEqualTo(A);
    }
}
