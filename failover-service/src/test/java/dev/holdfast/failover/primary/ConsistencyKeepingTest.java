package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.failover.agent.AgentCalls;
import dev.holdfast.failover.consistency.CheckResult;
import dev.holdfast.failover.consistency.CheckResult.Outcome;
import dev.holdfast.failover.consistency.Findings;
import dev.holdfast.failover.consistency.MemberState;
import dev.holdfast.failover.promotion.AgentReport.Role;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.replication.ConsistencyCheck;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.NodeId;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What is looked through after a failover, and that it is journaled once, whoever does it. */
class ConsistencyKeepingTest {

    private static final ClusterId DB = new ClusterId("db");
    private static final NodeId A = PretendedClusters.node(DB, "a");
    private static final NodeId C = PretendedClusters.node(DB, "c");

    private final PretendedClusters world = new PretendedClusters();
    private final ExecutorService orders = Executors.newVirtualThreadPerTaskExecutor();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final List<AutoCloseable> running = new ArrayList<>();
    private final CountDownLatch over = new CountDownLatch(1);

    ConsistencyKeepingTest() {
        world.declare(DB.value());
    }

    @AfterEach
    void stop() throws Exception {
        end();
        over.countDown();
        orders.close();
    }

    private void end() throws Exception {
        for (AutoCloseable one : running) {
            one.close();
        }
        running.clear();
    }

    private void replica(String name, AgentCalls calls) {
        ClusterStateReplica copy = new ClusterStateReplica(
                world.store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory());
        PrimaryLoop loop = new PrimaryLoop(
                new PrimaryRunner.SharedState(world.store, world.store, copy),
                new PrimaryRunner.Reach(calls, world.web, orders),
                new PrimaryTimings(Duration.ofMillis(20), Duration.ofMillis(500), Duration.ofMillis(20)),
                new PrimaryRunner.Self(name, System::nanoTime, new FailoverMetrics(registry, world.store)),
                Thread.ofPlatform().factory());
        copy.start();
        loop.start();
        running.add(loop);
        running.add(copy);
    }

    private void losePrimary() {
        world.await(DB, () -> world.isWhole(DB));
        world.agent(A).die();
        world.verdict(DB, A, HealthStatus.UNHEALTHY);
    }

    private List<JournalEvent> looks() {
        return world.events(DB).stream()
                .filter(event -> event.entry().type() == EventType.CONSISTENCY_CHECKED
                        || event.entry().type() == EventType.CONSISTENCY_CHECK_FAILED)
                .toList();
    }

    @Test
    void afterAFailoverEveryNodeIsLookedAtAndADifferenceIsToldWithBothResults() {
        world.declareChecks(DB, List.of(new ConsistencyCheck("total", "shop", "SELECT 1")));
        replica("one", world.calls);
        world.agent(C).checked = "9";

        losePrimary();
        world.await(DB, () -> !looks().isEmpty());

        JournalEvent told = looks().getFirst();
        Findings found = Findings.of(told.entry().evidence());
        assertThat(told.entry().type()).isEqualTo(EventType.CONSISTENCY_CHECK_FAILED);
        assertThat(found.checks()).singleElement().satisfies(check -> {
            assertThat(check.outcome()).isEqualTo(Outcome.DIFFERENT);
            assertThat(List.of(
                            check.onPrimary().orElseThrow(), check.onStandby().orElseThrow()))
                    .containsExactlyInAnyOrder("10", "9");
        });
        assertThat(found.members())
                .extracting(MemberState::health)
                .containsExactly(HealthStatus.UNHEALTHY, HealthStatus.HEALTHY, HealthStatus.HEALTHY);
        assertThat(found.members().stream().filter(MemberState::follows)).hasSize(1);
        assertThat(found.members().stream()
                        .filter(member ->
                                member.role().filter(Role.PRIMARY::equals).isPresent()))
                .singleElement()
                .satisfies(member ->
                        assertThat(member.position().orElseThrow().timeline()).isEqualTo(2));
        world.await(
                DB,
                () -> registry.find("holdfast.failover.checks")
                                .tags("cluster", "db", "check", "total", "outcome", "different")
                                .counter()
                        != null);
    }

    @Test
    void whatWasFoundIsJournaledBeforeTheFailoverIsCompleted() {
        world.declareChecks(DB, List.of(new ConsistencyCheck("total", "shop", "SELECT 1")));
        replica("one", world.calls);

        losePrimary();
        world.await(DB, () -> world.types(DB).contains(EventType.FAILOVER_COMPLETED));

        assertThat(world.types(DB))
                .containsSubsequence(
                        EventType.FAILOVER_RECOVERING, EventType.CONSISTENCY_CHECKED, EventType.FAILOVER_COMPLETED);
    }

    @Test
    void anotherReplicaLooksWhenTheFirstHasNotAndNobodyLooksTwice() throws Exception {
        world.declareChecks(DB, List.of(new ConsistencyCheck("total", "shop", "SELECT 1")));
        replica("one", new Hanging());
        losePrimary();
        world.await(DB, () -> world.epoch(DB) > 1 && world.phase(DB) == FailoverPhase.STEADY);
        end();
        assertThat(looks()).isEmpty();

        replica("two", world.calls);
        world.await(DB, () -> !looks().isEmpty());
        assertThat(looks().getFirst().entry().type()).isEqualTo(EventType.CONSISTENCY_CHECKED);
        assertThat(Findings.of(looks().getFirst().entry().evidence()).checks())
                .extracting(CheckResult::outcome)
                .containsExactly(Outcome.SAME);
        end();

        replica("three", world.calls);
        world.agent(A).comeBack();
        world.verdict(DB, A, HealthStatus.HEALTHY);
        world.await(DB, () -> world.isWhole(DB));
        assertThat(looks()).hasSize(1);
    }

    /** No check ever returns before the test ends. */
    private final class Hanging implements AgentCalls {

        @Override
        public AgentApi at(Endpoint address) {
            return world.calls.at(address);
        }

        @Override
        public AgentApi at(Endpoint address, Duration timeout) {
            try {
                over.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return world.calls.at(address);
        }
    }
}
