package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.publication.FakeEndpointProvider;
import dev.holdfast.failover.publication.PublicationReconciler;
import dev.holdfast.failover.publication.PublicationTimings;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.TestControllers;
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

/** Tests failovers of fake nodes whose endpoints are published to a provider that the test can block. */
class PublicationDuringFailoverTest {

    private static final ClusterId DB = new ClusterId("db");
    private static final NodeId A = FakeClusters.node(DB, "a");

    private final FakeClusters clusters = new FakeClusters();
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final List<AutoCloseable> running = new ArrayList<>();
    private final FakeEndpointProvider provider = new FakeEndpointProvider();

    @BeforeEach
    void start() {
        clusters.declare(DB.value());
        ControllerReplica replica =
                ControllerReplica.start(clusters, clusters.agentClients, executor, new SimpleMeterRegistry());
        Controller<PublicationReconciler.Key> publication = TestControllers.of(
                replica.runtime(),
                replica.cache(),
                (owner, state) -> new PublicationReconciler(
                        owner,
                        state,
                        _ -> List.of(provider),
                        new PublicationTimings(
                                Duration.ofSeconds(30),
                                Duration.ofMillis(50),
                                Duration.ofMillis(200),
                                Duration.ofSeconds(2)),
                        InstantSource.system()));
        publication.start();
        running.add(publication::stop);
        running.add(replica);
        clusters.await(DB, () -> clusters.isFullyRecovered(DB) && provider.hasPrimary(A.value()));
    }

    @AfterEach
    void stop() throws Exception {
        provider.resume();
        for (AutoCloseable resource : running) {
            resource.close();
        }
        executor.close();
    }

    @Test
    void publishesNewPrimaryAndJournalsBothChanges() {
        failPrimary();

        NodeId promoted = clusters.primary(DB).record().primaryState().primary();
        clusters.await(DB, () -> provider.hasPrimary(promoted.value()));
        clusters.await(
                DB,
                () -> clusters.eventTypes(DB).lastIndexOf(EventType.ENDPOINTS_PUBLISHED)
                        > clusters.eventTypes(DB).lastIndexOf(EventType.PRIMARY_CHANGED));
        assertThat(clusters.eventTypes(DB))
                .containsSubsequence(
                        EventType.FAILOVER_PROMOTING, EventType.PRIMARY_CHANGED, EventType.ENDPOINTS_PUBLISHED);
    }

    @Test
    void failoverDoesNotWaitForHangingProvider() {
        provider.hang();

        failPrimary();

        assertThat(provider.hasPrimary(A.value())).isTrue();
        provider.resume();
        clusters.await(
                DB,
                () -> provider.hasPrimary(
                        clusters.primary(DB).record().primaryState().primary().value()));
    }

    /** Fails the primary and waits until another node has replaced it and the cluster is steady. */
    private void failPrimary() {
        long epoch = clusters.epoch(DB);
        clusters.agent(A).crash();
        clusters.setVerdict(DB, A, HealthStatus.UNHEALTHY);
        clusters.await(DB, () -> clusters.phase(DB) == FailoverPhase.STEADY && clusters.epoch(DB) > epoch);
        assertThat(clusters.primary(DB).record().primaryState().primary()).isNotEqualTo(A);
    }
}
