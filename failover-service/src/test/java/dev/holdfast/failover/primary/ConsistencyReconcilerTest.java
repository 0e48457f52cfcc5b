package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.report.ConsistencyCheckResult;
import dev.holdfast.api.report.ConsistencyCheckResult.Outcome;
import dev.holdfast.api.report.ConsistencyFindings;
import dev.holdfast.api.report.MemberState;
import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.policy.ConsistencyCheck;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.ServerRole;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that consistency is checked after a failover and journaled once, regardless of which replica does it. */
class ConsistencyReconcilerTest {

    private static final ClusterId DB = new ClusterId("db");
    private static final NodeId A = FakeClusters.node(DB, "a");
    private static final NodeId C = FakeClusters.node(DB, "c");

    private final FakeClusters clusters = new FakeClusters();
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final List<AutoCloseable> running = new ArrayList<>();
    private final CountDownLatch testFinished = new CountDownLatch(1);

    ConsistencyReconcilerTest() {
        clusters.declare(DB.value());
    }

    @AfterEach
    void stop() throws Exception {
        stopReplicas();
        testFinished.countDown();
        executor.close();
    }

    private void stopReplicas() throws Exception {
        for (AutoCloseable resource : running) {
            resource.close();
        }
        running.clear();
    }

    private void startReplica(AgentClientFactory factory) {
        ControllerReplica replica = ControllerReplica.start(clusters, factory, executor, registry);
        running.add(replica);
    }

    private void failPrimary() {
        clusters.await(DB, () -> clusters.isFullyRecovered(DB));
        clusters.agent(A).crash();
        clusters.setVerdict(DB, A, HealthStatus.UNHEALTHY);
    }

    private List<JournalEvent> consistencyEvents() {
        return clusters.events(DB).stream()
                .filter(event -> event.entry().type() == EventType.CONSISTENCY_CHECKED
                        || event.entry().type() == EventType.CONSISTENCY_CHECK_FAILED)
                .toList();
    }

    @Test
    void journalsNodeStatesAndDifferingResultsAfterFailover() {
        clusters.declareChecks(DB, List.of(new ConsistencyCheck("total", "shop", "SELECT 1")));
        startReplica(clusters.agentClients);
        clusters.agent(C).checkResult = "9";

        failPrimary();
        clusters.await(DB, () -> !consistencyEvents().isEmpty());

        JournalEvent checkEvent = consistencyEvents().getFirst();
        ConsistencyFindings findings = ConsistencyFindings.of(checkEvent.entry().evidence());
        assertThat(checkEvent.entry().type()).isEqualTo(EventType.CONSISTENCY_CHECK_FAILED);
        assertThat(findings.checks()).singleElement().satisfies(check -> {
            assertThat(check.outcome()).isEqualTo(Outcome.DIFFERENT);
            assertThat(List.of(
                            check.onPrimary().orElseThrow(), check.onStandby().orElseThrow()))
                    .containsExactlyInAnyOrder("10", "9");
        });
        assertThat(findings.members())
                .extracting(MemberState::health)
                .containsExactly(HealthStatus.UNHEALTHY, HealthStatus.HEALTHY, HealthStatus.HEALTHY);
        assertThat(findings.members().stream().filter(MemberState::following)).hasSize(1);
        assertThat(findings.members().stream()
                        .filter(member ->
                                member.role().filter(ServerRole.PRIMARY::equals).isPresent()))
                .singleElement()
                .satisfies(member ->
                        assertThat(member.position().orElseThrow().timeline()).isEqualTo(2));
        clusters.await(
                DB,
                () -> registry.find("holdfast.failover.checks")
                                .tags("cluster", "db", "check", "total", "outcome", "different")
                                .counter()
                        != null);
    }

    @Test
    void journalsFindingsBeforeFailoverCompletes() {
        clusters.declareChecks(DB, List.of(new ConsistencyCheck("total", "shop", "SELECT 1")));
        startReplica(clusters.agentClients);

        failPrimary();
        clusters.await(DB, () -> clusters.eventTypes(DB).contains(EventType.FAILOVER_COMPLETED));

        assertThat(clusters.eventTypes(DB))
                .containsSubsequence(
                        EventType.FAILOVER_RECOVERING, EventType.CONSISTENCY_CHECKED, EventType.FAILOVER_COMPLETED);
    }

    @Test
    void anotherReplicaRunsUnfinishedCheckExactlyOnce() throws Exception {
        clusters.declareChecks(DB, List.of(new ConsistencyCheck("total", "shop", "SELECT 1")));
        startReplica(new HangingClientFactory());
        failPrimary();
        clusters.await(DB, () -> clusters.epoch(DB) > 1 && clusters.phase(DB) == FailoverPhase.STEADY);
        stopReplicas();
        assertThat(consistencyEvents()).isEmpty();

        startReplica(clusters.agentClients);
        clusters.await(DB, () -> !consistencyEvents().isEmpty());
        assertThat(consistencyEvents().getFirst().entry().type()).isEqualTo(EventType.CONSISTENCY_CHECKED);
        assertThat(ConsistencyFindings.of(consistencyEvents().getFirst().entry().evidence())
                        .checks())
                .extracting(ConsistencyCheckResult::outcome)
                .containsExactly(Outcome.SAME);
        stopReplicas();

        startReplica(clusters.agentClients);
        clusters.agent(A).reconnect();
        clusters.setVerdict(DB, A, HealthStatus.HEALTHY);
        clusters.await(DB, () -> clusters.isFullyRecovered(DB));
        assertThat(consistencyEvents()).hasSize(1);
    }

    /** Blocks every consistency check until the test ends. */
    private final class HangingClientFactory implements AgentClientFactory {

        @Override
        public AgentApi clientFor(AgentAddress address) {
            return clusters.agentClients.clientFor(address);
        }

        @Override
        public AgentApi clientFor(AgentAddress address, Duration timeout) {
            try {
                testFinished.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return clusters.agentClients.clientFor(address);
        }
    }
}
