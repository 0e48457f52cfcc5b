package dev.holdfast.failover.agent;

import static dev.holdfast.failover.agent.AgentStatusPollerTest.NODE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.AgentStreamApi;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.api.agent.ReportUpdate;
import dev.holdfast.failover.promotion.model.NodeObservation.Freshness;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpStatus;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/** Tests that the updates of a stream have the ages and deadlines of polls. Both ends read the same clock. */
class ReportStreamTest {

    private static final Duration INTERVAL = Duration.ofMillis(20);
    private static final Duration DEADLINE = INTERVAL.plus(Freshness.MIN_RESPONSE_TIMEOUT);

    private final AtomicLong clock = new AtomicLong();
    private final AtomicLong sequence = new AtomicLong();
    private final AtomicInteger polls = new AtomicInteger();
    private final AtomicInteger streams = new AtomicInteger();
    private final BlockingQueue<Consumer<Consumer<ReportUpdate>>> script = new LinkedBlockingQueue<>();
    private final Semaphore delivered = new Semaphore(0);
    private final Semaphore canceled = new Semaphore(0);
    private volatile boolean refusesPolls;

    private final AgentApi agent = new AgentStatusPollerTest.UnreachableAgent() {
        @Override
        public AgentReport state(Optional<Long> epoch, Optional<PostgresState> known, Optional<Integer> holdMillis) {
            // In steps, because one slow response would extend the timeout.
            if (polls.incrementAndGet() >= 2 && clock.get() < AgentStatusPoller.STREAM_DELAY.toNanos()) {
                advance(Freshness.MIN_RESPONSE_TIMEOUT.dividedBy(2));
            }
            return refusesPolls ? super.state(epoch, known, holdMillis) : report(PostgresState.RUNNING);
        }
    };

    private final AgentStatusPoller poller = newPoller(agent, (_, _, listener) -> runScript(listener));

    @BeforeEach
    void openStream() throws InterruptedException {
        poller.track(AgentStatusPollerTest.AGENTS, 1);
        await().until(() -> streams.get() == 1);
        deliver(ReportUpdate.of(report(PostgresState.RUNNING)));
    }

    @AfterEach
    void close() {
        poller.close();
    }

    @Test
    void confirmationIsAsOldAsTheCheckBehindIt() throws InterruptedException {
        int pollsBefore = polls.get();
        advance(Duration.ofMillis(500));
        ReportUpdate confirmation = confirmation();
        advance(Duration.ofMillis(15));

        deliver(confirmation);

        assertThat(latest().freshness()).isEqualTo(new Freshness(Duration.ofMillis(15), false));
        assertThat(polls).hasValue(pollsBefore);
    }

    @Test
    void silentAgentIsOverdueAsSoonAsWithPolls() {
        advance(DEADLINE);
        assertThat(latest().freshness().overdue()).isFalse();

        advance(Duration.ofNanos(1));

        assertThat(latest().freshness().overdue()).isTrue();
    }

    @Test
    void updateThatWasHeldUpIsNeitherFreshNorOnTime() throws InterruptedException {
        advance(INTERVAL);
        ReportUpdate confirmation = confirmation();
        advance(Duration.ofMillis(1_500));

        deliver(confirmation);

        assertThat(latest().freshness()).isEqualTo(new Freshness(Duration.ofMillis(1_500), true));
    }

    @Test
    void confirmationDoesNotReplaceLaterResponseToCommand() throws InterruptedException {
        Duration checkedAt = uptime();
        advance(Duration.ofMillis(10));
        poller.recordReport(report(PostgresState.FENCED), clock.get());

        deliver(new ReportUpdate(sequence.incrementAndGet(), checkedAt, Optional.empty()));

        assertThat(latest().postgres()).isEqualTo(ServerState.FENCED);
    }

    @Test
    void crashedAgentIsOverdueWithoutWaitingForTheDeadline() {
        refusesPolls = true;

        script.add(_ -> {
            throw new ResourceAccessException("connection reset");
        });

        await().until(() -> latest().freshness().overdue());
    }

    @Test
    void pollsAgentThatRejectsStreams() {
        int pollsBefore = polls.get();
        script.add(_ -> {
            throw new HttpClientErrorException(HttpStatus.NOT_FOUND);
        });
        await().until(() -> polls.get() > pollsBefore);

        advance(AgentStatusPoller.STREAM_DELAY);

        int pollsAfterDelay = polls.get();
        await().until(() -> polls.get() > pollsAfterDelay + 2);
        assertThat(streams).hasValue(1);
    }

    @Test
    void abandonsSilentStreamAndPollsAgain() throws InterruptedException {
        advance(INTERVAL.plus(AgentStatusPoller.STREAM_TIMEOUT));

        assertThat(canceled.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
        await().until(() -> !latest().freshness().overdue());
    }

    @Test
    void closingCancelsTheStream() throws InterruptedException {
        poller.close();

        assertThat(canceled.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void streamsFromAgentWhoseFirstResponseWasSlow() throws InterruptedException {
        poller.close();
        Semaphore opened = new Semaphore(0);
        AtomicInteger requests = new AtomicInteger();
        AgentApi slowAtFirst = new AgentStatusPollerTest.UnreachableAgent() {
            @Override
            public AgentReport state(Optional<Long> epoch, Optional<PostgresState> known, Optional<Integer> hold) {
                if (requests.getAndIncrement() == 0 || known.isPresent()) {
                    advance(Duration.ofMillis(500)); // Does not show when within this time the report was built.
                }
                return report(PostgresState.RUNNING);
            }
        };
        try (AgentStatusPoller other = newPoller(slowAtFirst, (_, _, _) -> opened.release())) {
            other.track(AgentStatusPollerTest.AGENTS, 1);

            assertThat(opened.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    /** Closing the response must not drain it, because a frozen agent never ends its stream. */
    @Test
    void interruptCancelsReadOfRealConnection() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            AgentStreamApi api = new HttpClients(RestClient.builder(), Duration.ofSeconds(30), Credentials.NONE)
                    .agentClients(AgentStreamApi.class, Duration.ofHours(1))
                    .apply(new AgentAddress.OfNode(
                            new ClusterId("orders"), NODE, new Endpoint("127.0.0.1", server.getLocalPort())));
            ReportStream stream = ReportStream.of(api);
            Semaphore received = new Semaphore(0);
            FutureTask<Boolean> reading =
                    new FutureTask<>(() -> stream.read(Optional.empty(), INTERVAL, _ -> received.release()), true);
            Thread reader = Thread.startVirtualThread(reading);
            try (Socket frozen = server.accept()) {
                String line = "{\"sequence\":7,\"uptime\":\"3s\"}\n";
                frozen.getOutputStream()
                        .write(
                                ("HTTP/1.1 200 OK\r\nContent-Type: application/x-ndjson\r\nTransfer-Encoding: chunked\r\n\r\n"
                                                + Integer.toHexString(line.length()) + "\r\n" + line + "\r\n")
                                        .getBytes(StandardCharsets.UTF_8));
                assertThat(received.tryAcquire(30, TimeUnit.SECONDS)).isTrue();

                reader.interrupt();

                assertThatThrownBy(() -> reading.get(30, TimeUnit.SECONDS))
                        .hasCauseInstanceOf(ResourceAccessException.class);
            }
        }
    }

    @Test
    void readerIgnoresUnknownFieldsAndRejectsTruncatedLine() {
        String lines = "{\"sequence\":7,\"uptime\":\"3s\",\"added\":1}\n{\"sequence\":8,\"upt";
        ReportStream stream =
                ReportStream.of((_, _) -> new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8)));
        List<ReportUpdate> updates = new ArrayList<>();

        assertThatThrownBy(() -> stream.read(Optional.empty(), INTERVAL, updates::add))
                .isInstanceOf(RestClientException.class);
        assertThat(updates).containsExactly(new ReportUpdate(7, Duration.ofSeconds(3), Optional.empty()));
    }

    private AgentStatusPoller newPoller(AgentApi api, ReportStream stream) {
        AgentClientFactory clients = new AgentClientFactory() {
            @Override
            public AgentApi clientFor(AgentAddress address) {
                return api;
            }

            @Override
            public Optional<ReportStream> streamFor(AgentAddress address) {
                return Optional.of(stream);
            }
        };
        return new AgentStatusPoller(new ClusterId("orders"), clients, INTERVAL, clock::get, () -> {});
    }

    private void runScript(Consumer<ReportUpdate> listener) {
        streams.incrementAndGet();
        try {
            while (true) {
                script.take().accept(listener);
                delivered.release();
            }
        } catch (InterruptedException e) {
            canceled.release();
            throw new ResourceAccessException("canceled");
        }
    }

    private void deliver(ReportUpdate update) throws InterruptedException {
        script.add(listener -> listener.accept(update));
        assertThat(delivered.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
    }

    private ReportUpdate confirmation() {
        return new ReportUpdate(sequence.incrementAndGet(), uptime(), Optional.empty());
    }

    private AgentReport report(PostgresState state) {
        return AgentStatusPollerTest.report("one", sequence.incrementAndGet(), uptime(), state);
    }

    private Duration uptime() {
        return Duration.ofNanos(clock.get());
    }

    private void advance(Duration time) {
        clock.addAndGet(time.toNanos());
    }

    private dev.holdfast.failover.promotion.model.NodeObservation latest() {
        return Objects.requireNonNull(poller.reports().get(NODE));
    }
}
