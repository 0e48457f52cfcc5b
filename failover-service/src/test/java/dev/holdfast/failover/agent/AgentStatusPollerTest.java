package dev.holdfast.failover.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.CheckRequest;
import dev.holdfast.api.agent.CheckResponse;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.agent.LogResponse;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.api.agent.ReloadRequest;
import dev.holdfast.api.agent.ReloadResponse;
import dev.holdfast.failover.promotion.model.NodeObservation.Freshness;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.ServerState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.ResourceAccessException;

/** Tests which of an agent's reports is used, and how its age is computed. */
class AgentStatusPollerTest {

    private static final ClusterId CLUSTER = new ClusterId("orders");

    static final NodeId NODE = new NodeId("orders-1");
    static final Map<NodeId, AgentAddress> AGENTS =
            Map.of(NODE, new AgentAddress.OfNode(new ClusterId("orders"), NODE, new Endpoint("127.0.0.1", 9401)));

    private final AtomicLong clock = new AtomicLong(Duration.ofSeconds(100).toNanos());
    private final AtomicInteger changeCount = new AtomicInteger();
    private final AgentStatusPoller poller = new AgentStatusPoller(
            CLUSTER, address -> new UnreachableAgent(), Duration.ofHours(1), clock::get, changeCount::incrementAndGet);

    /** Fails every call. Tests inject reports as if they came from command responses. */
    static class UnreachableAgent implements AgentApi {

        @Override
        public AgentReport state(Optional<Long> epoch, Optional<PostgresState> known, Optional<Integer> holdMillis) {
            throw new ResourceAccessException("agent is unreachable");
        }

        @Override
        public CommandResponse execute(AgentCommand command) {
            throw new ResourceAccessException("agent is unreachable");
        }

        @Override
        public LogResponse log(int lines) {
            throw new ResourceAccessException("agent is unreachable");
        }

        @Override
        public ReloadResponse reload(ReloadRequest request) {
            throw new ResourceAccessException("agent is unreachable");
        }

        @Override
        public AgentReport checkUpstream(int timeoutMillis) {
            throw new ResourceAccessException("agent is unreachable");
        }

        @Override
        public CheckResponse check(CheckRequest request) {
            throw new ResourceAccessException("agent is unreachable");
        }
    }

    @BeforeEach
    void trackNode() {
        poller.track(AGENTS, 1);
    }

    @AfterEach
    void close() {
        poller.close();
    }

    @Test
    void ignoresOutOfOrderReport() {
        long requested = advanceClockTo(Duration.ofSeconds(1));
        poller.recordReport(report("one", 8, Duration.ofSeconds(11), PostgresState.CRASHED), requested);
        poller.recordReport(
                report("one", 7, Duration.ofSeconds(10), PostgresState.RUNNING), advanceClockTo(Duration.ofSeconds(2)));

        assertThat(latestReport().postgres()).isEqualTo(ServerState.CRASHED);
        assertThat(changeCount).hasValue(1);
    }

    @Test
    void ordersReportsOfDifferentAgentInstancesByRequestTime() {
        poller.recordReport(
                report("one", 800, Duration.ofHours(9), PostgresState.RUNNING), advanceClockTo(Duration.ofSeconds(1)));
        poller.recordReport(
                report("two", 1, Duration.ofSeconds(1), PostgresState.STOPPED), advanceClockTo(Duration.ofSeconds(2)));
        assertThat(latestReport().postgres()).isEqualTo(ServerState.STOPPED);

        poller.recordReport(
                report("one", 801, Duration.ofHours(9), PostgresState.RUNNING), advanceClockTo(Duration.ofSeconds(1)));
        assertThat(latestReport().postgres()).isEqualTo(ServerState.STOPPED);
    }

    @Test
    void mapsRunningServerWithoutWalPositionToUp() {
        poller.recordReport(
                report("one", 1, Duration.ofSeconds(1), PostgresState.RUNNING), advanceClockTo(Duration.ofSeconds(1)));

        assertThat(latestReport().postgres()).isEqualTo(ServerState.UP);
    }

    @Test
    void computesReportAgeFromRequestTimeAndAgentClock() {
        long requested = advanceClockTo(Duration.ofSeconds(1));
        poller.recordReport(report("one", 1, Duration.ofSeconds(50), PostgresState.RUNNING), requested);
        clock.addAndGet(Duration.ofSeconds(3).toNanos());
        assertThat(latestReport().age()).isEqualTo(Duration.ofSeconds(3));

        // The response to a command that was sent at the same time and took 2.5 s.
        poller.recordReport(report("one", 2, Duration.ofMillis(52_500), PostgresState.RUNNING), requested);
        assertThat(latestReport().age()).isEqualTo(Duration.ofMillis(500));
    }

    @Test
    void agentClockThatRunsFastDoesNotKeepReportFresh() {
        poller.recordReport(
                report("one", 1, Duration.ofSeconds(1), PostgresState.RUNNING), advanceClockTo(Duration.ofSeconds(1)));
        poller.recordReport(
                report("one", 2, Duration.ofSeconds(9), PostgresState.RUNNING), advanceClockTo(Duration.ofSeconds(2)));

        advanceClockTo(Duration.ofSeconds(5));

        assertThat(latestReport().age()).isEqualTo(Duration.ofSeconds(3));
    }

    @Test
    void ignoresReportFromAnotherCluster() {
        poller.recordReport(
                report(new ClusterId("mail"), "one", 1, Duration.ofSeconds(1), PostgresState.RUNNING),
                advanceClockTo(Duration.ofSeconds(1)));

        assertThat(poller.reports()).isEmpty();
        assertThat(changeCount).hasValue(0);
    }

    /** Responds to the first poll. Each later poll runs {@code onLaterPoll} and then fails. */
    private static final class RespondOnceAgent extends UnreachableAgent {

        private final CountDownLatch laterPolls;
        private final Runnable onLaterPoll;
        private boolean requested;

        RespondOnceAgent(int polls, Runnable onLaterPoll) {
            this.laterPolls = new CountDownLatch(polls);
            this.onLaterPoll = onLaterPoll;
        }

        @Override
        public AgentReport state(Optional<Long> epoch, Optional<PostgresState> known, Optional<Integer> holdMillis) {
            if (requested) {
                laterPolls.countDown();
                onLaterPoll.run();
                throw new ResourceAccessException("agent is unreachable");
            }
            requested = true;
            return report("one", 1, Duration.ofSeconds(1), PostgresState.RUNNING);
        }
    }

    @Test
    void marksAgentOverdueAfterResponseDeadline() throws InterruptedException {
        CountDownLatch ended = new CountDownLatch(1);
        RespondOnceAgent hanging = new RespondOnceAgent(1, () -> await(ended));
        Duration interval = Duration.ofMillis(20);
        try (AgentStatusPoller poller =
                new AgentStatusPoller(CLUSTER, address -> hanging, interval, clock::get, () -> {})) {
            poller.track(AGENTS, 1);
            assertThat(hanging.laterPolls.await(10, TimeUnit.SECONDS)).isTrue();
            assertThat(isOverdue(poller)).isFalse();

            clock.addAndGet(interval.plus(Freshness.MIN_RESPONSE_TIMEOUT).toNanos());
            assertThat(isOverdue(poller)).isFalse();
            clock.addAndGet(interval.toNanos() + 1);
            assertThat(isOverdue(poller)).isTrue();
        } finally {
            ended.countDown();
        }
    }

    @Test
    void marksAgentOverdueAfterTwoFailedPolls() throws InterruptedException {
        RespondOnceAgent unreachable = new RespondOnceAgent(3, () -> {});
        try (AgentStatusPoller poller =
                new AgentStatusPoller(CLUSTER, address -> unreachable, Duration.ZERO, clock::get, () -> {})) {
            poller.track(AGENTS, 1);
            assertThat(unreachable.laterPolls.await(10, TimeUnit.SECONDS)).isTrue();

            assertThat(isOverdue(poller)).isTrue();
        }
    }

    @Test
    void idleAgentCountsAsNotPolledUntilItRespondsAgain() throws InterruptedException {
        CountDownLatch held = new CountDownLatch(1);
        CountDownLatch ended = new CountDownLatch(1);
        Semaphore changes = new Semaphore(0);
        AgentApi agent = new UnreachableAgent() {
            @Override
            public AgentReport state(
                    Optional<Long> epoch, Optional<PostgresState> known, Optional<Integer> holdMillis) {
                if (holdMillis.orElseThrow() > 1_000) {
                    held.countDown();
                    await(ended);
                }
                return report("one", 1, Duration.ofSeconds(1), PostgresState.RUNNING);
            }
        };
        try (AgentStatusPoller poller =
                new AgentStatusPoller(CLUSTER, address -> agent, Duration.ofMillis(20), clock::get, changes::release)) {
            poller.track(AGENTS, 1);
            assertThat(changes.tryAcquire(10, TimeUnit.SECONDS)).isTrue();

            poller.idleFor(Duration.ofSeconds(5));
            assertThat(held.await(10, TimeUnit.SECONDS)).isTrue();
            clock.addAndGet(Duration.ofSeconds(3).toNanos());
            assertThat(poller.hasPolledAllNodes()).isFalse();

            poller.track(AGENTS, 1);
            assertThat(changes.tryAcquire(10, TimeUnit.SECONDS)).isTrue();
            assertThat(poller.hasPolledAllNodes()).isTrue();
            assertThat(isOverdue(poller)).isFalse();
        } finally {
            ended.countDown();
        }
    }

    @Test
    void waitsLongerForFirstResponseOfCandidateThanForOtherAgents() {
        CountDownLatch ended = new CountDownLatch(1);
        AgentApi agent = new UnreachableAgent() {
            @Override
            public AgentReport state(Optional<Long> epoch, Optional<PostgresState> known, Optional<Integer> hold) {
                await(ended);
                return super.state(epoch, known, hold);
            }
        };
        try (AgentStatusPoller slow =
                new AgentStatusPoller(CLUSTER, _ -> agent, Duration.ofHours(1), clock::get, () -> {})) {
            slow.track(AGENTS, 1);

            clock.addAndGet(Duration.ofSeconds(2).toNanos());
            assertThat(slow.hasPolledAllNodes()).isTrue();
            assertThat(slow.isAwaitingFirstResponse(NODE)).isTrue();

            clock.addAndGet(Duration.ofSeconds(4).toNanos());
            assertThat(slow.isAwaitingFirstResponse(NODE)).isFalse();
        } finally {
            ended.countDown();
        }
    }

    @Test
    void pollsAgainAtOnceWhenAgentEndsIdlePollEarly() throws InterruptedException {
        CountDownLatch pollAfterIdlePoll = new CountDownLatch(1);
        AgentApi agent = new UnreachableAgent() {
            private boolean idlePollEnded;

            @Override
            public AgentReport state(
                    Optional<Long> epoch, Optional<PostgresState> known, Optional<Integer> holdMillis) {
                if (idlePollEnded) {
                    pollAfterIdlePoll.countDown();
                }
                idlePollEnded = holdMillis.orElseThrow() > 1_000;
                return report("one", 1, Duration.ofSeconds(1), PostgresState.RUNNING);
            }
        };
        try (AgentStatusPoller poller =
                new AgentStatusPoller(CLUSTER, address -> agent, Duration.ofMillis(20), clock::get, () -> {})) {
            poller.track(AGENTS, 1);
            poller.idleFor(Duration.ofHours(1));

            assertThat(pollAfterIdlePoll.await(10, TimeUnit.SECONDS)).isTrue();
        }
    }

    static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isOverdue(AgentStatusPoller poller) {
        return Objects.requireNonNull(poller.reports().get(NODE)).freshness().overdue();
    }

    /** Sets the clock to this offset from the start of the test, and returns the new time. */
    private long advanceClockTo(Duration later) {
        clock.set(Duration.ofSeconds(100).plus(later).toNanos());
        return clock.get();
    }

    private dev.holdfast.failover.promotion.model.NodeObservation latestReport() {
        return Objects.requireNonNull(poller.reports().get(NODE));
    }

    static AgentReport report(String instance, long sequence, Duration uptime, PostgresState state) {
        return report(CLUSTER, instance, sequence, uptime, state);
    }

    private static AgentReport report(
            ClusterId cluster, String instance, long sequence, Duration uptime, PostgresState state) {
        return new AgentReport(
                instance,
                sequence,
                uptime,
                cluster,
                NODE,
                new FencingToken(1, 1),
                Optional.empty(),
                state,
                Optional.empty(),
                Optional.empty(),
                Promotable.NO,
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                DataLossExposure.NONE);
    }
}
