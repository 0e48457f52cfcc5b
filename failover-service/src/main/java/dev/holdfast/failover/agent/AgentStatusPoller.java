package dev.holdfast.failover.agent;

import static dev.holdfast.failover.agent.ResponseDeadline.FAILURE_THRESHOLD;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.AgentStreamApi;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.api.agent.ReportUpdate;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.NodeObservation.Freshness;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.platform.client.CallFailures;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestClientResponseException;

/**
 * Polls the agents of one cluster, each on its own virtual thread, and caches their latest reports. A poll also shows
 * the agent that the control plane is alive. Polling does not depend on the store.
 *
 * <p>While a server runs and its agent responds promptly, a {@link ReportStream} replaces the polls. Its updates have the
 * interval and the deadline of responses, but most only confirm the previous report (ADR 15).
 *
 * <p>During an idle period, each agent holds one long poll. Its report becomes old meanwhile, so it counts as not polled
 * until it has responded to an ordinary poll again.
 */
public final class AgentStatusPoller implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(AgentStatusPoller.class);

    /** Confirms a failure sooner than the next poll would, but outlasts a burst of connection resets. */
    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    /** Exceeds any idle period. Constant, so that the clients can be reused. */
    private static final Duration IDLE_POLL_TIMEOUT = Duration.ofSeconds(7);

    /** The first request of a process also loads its HTTP client, which can take longer than an agent may. */
    private static final Duration FIRST_RESPONSE_TIME = Duration.ofSeconds(5);

    /** How long an agent is polled before a stream is opened, and after one has ended early. */
    static final Duration STREAM_DELAY = Duration.ofSeconds(5);

    /** A partition closes no connection, so a stream that is silent this long beyond the interval counts as failed. */
    static final Duration STREAM_TIMEOUT = Duration.ofSeconds(2);

    private final ClusterId cluster;
    private final AgentClientFactory clientFactory;
    private final Duration interval;
    private final LongSupplier nanoClock;
    private final Runnable onChange;
    private final Map<NodeId, ReceivedReport> latestReports = new ConcurrentHashMap<>();
    private final Map<NodeId, NodePoller> pollers = new ConcurrentHashMap<>();
    private final AtomicLong epoch = new AtomicLong();

    /** The end of the idle period. Guarded by {@code this}. */
    private long idleUntil;

    /** The planned end of the last idle period. Long polls are cheaper than streams for a cluster that is often idle. */
    private volatile long lastIdleEnd;

    /**
     * The latest report of an agent.
     *
     * @param requestedAt the earliest time at which the report can have been created
     */
    private record ReceivedReport(AgentReport report, long requestedAt) {

        boolean isNewerThan(ReceivedReport other) {
            return report.instance().equals(other.report.instance())
                    ? report.sequence() > other.report.sequence()
                    : requestedAt - other.requestedAt > 0;
        }

        /**
         * Refines the timestamp with the agent's own clock. A report can be newer than its request, for example after a
         * slow command. It is never newer than {@code now}, even if the agent's clock runs fast.
         */
        ReceivedReport adjustAgainstEarlier(ReceivedReport earlier, long now) {
            if (!report.instance().equals(earlier.report.instance())) {
                return this;
            }
            long elapsed = report.uptime().minus(earlier.report.uptime()).toNanos();
            return new ReceivedReport(report, Math.min(now, Math.max(requestedAt, earlier.requestedAt + elapsed)));
        }
    }

    /**
     * Creates a poller.
     *
     * @param interval time between two polls of an agent
     * @param onChange called when a report changes or an idle period must end; a new WAL position counts only for a node prepared for promotion.
     *     Must not block.
     */
    public AgentStatusPoller(
            ClusterId cluster,
            AgentClientFactory clientFactory,
            Duration interval,
            LongSupplier nanoClock,
            Runnable onChange) {
        this.cluster = cluster;
        this.clientFactory = clientFactory;
        this.interval = interval;
        this.nanoClock = nanoClock;
        this.onChange = onChange;
        this.idleUntil = nanoClock.getAsLong();
        this.lastIdleEnd = idleUntil;
    }

    /**
     * Polls exactly these agents from now on, and ends any idle period. The standbys of a late node are asked whether
     * its machine responds, so that they have the answer when it is overdue (ADR 82).
     *
     * @param knownEpoch the cluster's epoch, which is sent to the agents; 0 if unknown
     */
    public synchronized void track(Map<NodeId, AgentAddress> agents, long knownEpoch) {
        epoch.set(knownEpoch);
        long now = nanoClock.getAsLong();
        idleUntil = now;
        pollers.values().removeIf(poller -> {
            boolean obsolete = !poller.address.equals(agents.get(poller.node));
            if (obsolete) {
                poller.close();
                latestReports.remove(poller.node);
            }
            return obsolete;
        });
        agents.forEach((node, address) -> {
            NodePoller previous = pollers.get(node);
            if (previous == null || (previous.outdated && previous.heldUntil - now > interval.toNanos())) {
                // A long poll cannot be shortened, so it is abandoned.
                Optional.ofNullable(previous).ifPresent(NodePoller::close);
                NodePoller poller = new NodePoller(node, address, previous != null);
                // Register before starting, because responses from unregistered nodes are ignored.
                pollers.put(node, poller);
                poller.start();
            }
        });
        latestReports.forEach((node, latest) -> latest.report()
                .upstream()
                .map(pollers::get)
                .filter(upstream -> upstream.pending.isLate(now))
                .ifPresent(upstream -> Optional.ofNullable(pollers.get(node))
                        .ifPresent(standby -> standby.checkUpstream(upstream.pending.gracePeriod()))));
    }

    /**
     * Starts an idle period, in which only a change of the server's state or a failed poll is reported.
     *
     * @param period at most 5 s
     */
    public synchronized void idleFor(Duration period) {
        idleUntil = nanoClock.getAsLong() + period.toNanos();
        lastIdleEnd = idleUntil;
    }

    /** Returns the latest report of each agent that has ever responded. */
    public Map<NodeId, NodeObservation> reports() {
        long now = nanoClock.getAsLong();
        Map<NodeId, NodeObservation> reports = new HashMap<>();
        latestReports.forEach((node, newest) -> {
            NodePoller poller = pollers.get(node);
            boolean overdue = poller == null || poller.pending.isOverdue(now);
            Freshness freshness = new Freshness(Duration.ofNanos(now - newest.requestedAt()), overdue);
            reports.put(node, AgentApiMapper.toReport(newest.report(), freshness));
        });
        return reports;
    }

    /** Returns whether every agent has responded or is overdue, so that a missing report means an unreachable agent. */
    public boolean hasPolledAllNodes() {
        long now = nanoClock.getAsLong();
        return pollers.values().stream()
                .allMatch(poller ->
                        (latestReports.containsKey(poller.node) && !poller.outdated) || poller.pending.isOverdue(now));
    }

    /** Returns the nodes whose agents have recently fallen silent or failed. Most are only slow, and not yet overdue. */
    public Set<NodeId> lateNodes() {
        long now = nanoClock.getAsLong();
        return pollers.values().stream()
                .filter(poller -> poller.pending.isLate(now))
                .map(poller -> poller.node)
                .collect(Collectors.toSet());
    }

    /** Returns the time after which {@link #track} should be called, because an agent may be late by then. */
    public Duration untilNextTrack(Duration limit) {
        long now = nanoClock.getAsLong();
        return Duration.ofNanos(pollers.values().stream()
                .mapToLong(poller -> poller.pending.untilLate(now))
                .filter(remaining -> remaining > 0)
                .reduce(limit.toNanos(), Math::min));
    }

    /** Returns whether the agent has neither responded nor failed since its polling began a few seconds ago. */
    public boolean isAwaitingFirstResponse(NodeId node) {
        NodePoller poller = pollers.get(node);
        return poller != null
                && !latestReports.containsKey(node)
                && poller.pending.failures() < FAILURE_THRESHOLD
                && nanoClock.getAsLong() - poller.startedAt < FIRST_RESPONSE_TIME.toNanos();
    }

    /** Records a report from the response to a request that was sent at {@code requestedAt}. */
    void recordReport(AgentReport report, long requestedAt) {
        if (!pollers.containsKey(report.node()) || !report.cluster().equals(cluster)) {
            log.warn(
                    "Ignoring an unexpected agent report in cluster {}: it is for node {} of cluster {}",
                    cluster,
                    report.node(),
                    report.cluster());
            return;
        }
        ReceivedReport received = new ReceivedReport(report, requestedAt);
        ReceivedReport[] before = new ReceivedReport[1];
        ReceivedReport newest = latestReports.compute(report.node(), (node, known) -> {
            before[0] = known;
            return known == null
                    ? received
                    : received.isNewerThan(known) ? received.adjustAgainstEarlier(known, nanoClock.getAsLong()) : known;
        });
        if (before[0] == null || isSignificantChange(before[0].report(), newest.report())) {
            onChange.run();
        }
    }

    private static boolean isSignificantChange(AgentReport before, AgentReport after) {
        return before.state() != after.state()
                || !before.role().equals(after.role())
                || !before.acceptedToken().equals(after.acceptedToken())
                || before.promotable() != after.promotable()
                || !before.upstream().equals(after.upstream())
                || !before.sender()
                        .map(sender -> sender.effective())
                        .equals(after.sender().map(sender -> sender.effective()))
                || before.position().isPresent() != after.position().isPresent()
                || (after.promotable() == Promotable.PREPARED
                        && !before.position().equals(after.position()))
                || before.exposure().leaseRemaining().isPresent()
                        != after.exposure().leaseRemaining().isPresent()
                || !before.exposure().divergedWal().equals(after.exposure().divergedWal())
                || !before.lastRestartId().equals(after.lastRestartId())
                || !before.parameters().equals(after.parameters())
                || !before.slots().equals(after.slots());
    }

    @Override
    public void close() {
        pollers.values().forEach(NodePoller::close);
        pollers.clear();
        latestReports.clear();
    }

    /** Polls one agent until closed. */
    private final class NodePoller {

        private final NodeId node;
        private final AgentAddress address;
        private final AgentApi agent;
        private final CountDownLatch closed = new CountDownLatch(1);
        private final long startedAt = nanoClock.getAsLong();
        private boolean reachable = true;
        private final ResponseDeadline pending = new ResponseDeadline(startedAt);

        /** Limits the checks of the upstream to one at a time, and to one for each interval. */
        private volatile long nextCheckAt = startedAt;

        private volatile Optional<Thread> streamReader = Optional.empty();
        private volatile long lastUpdateAt;
        private long streamAfter = startedAt + STREAM_DELAY.toNanos();

        /** Whether the latest report was recent when it arrived. The ages of a stream's updates build on it. */
        private boolean prompt;

        /** Whether the latest report may have aged during an idle period. */
        private volatile boolean outdated;

        /** When the current poll ends at the latest. */
        private volatile long heldUntil = nanoClock.getAsLong();

        private NodePoller(NodeId node, AgentAddress address, boolean outdated) {
            this.outdated = outdated;
            this.node = node;
            this.address = address;
            this.agent = clientFactory.clientFor(address);
        }

        private void start() {
            Thread.ofVirtual().name("agent-poller-" + node).start(this::run);
        }

        private void close() {
            closed.countDown();
            streamReader.ifPresent(Thread::interrupt);
        }

        private void run() {
            try {
                do {
                    streamOrPoll();
                } while (!closed.await(nanosUntilNextPoll(), TimeUnit.NANOSECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private void streamOrPoll() throws InterruptedException {
            Optional<ReportStream> stream = shouldStream() ? clientFactory.streamFor(address) : Optional.empty();
            if (stream.isPresent() && prompt) {
                follow(stream.get());
                return;
            }
            if (stream.isPresent()) {
                // Only a request that the agent does not hold shows how recent its reports are.
                pollOnce();
                streamAfter = nanoClock.getAsLong() + STREAM_DELAY.toNanos();
            }
            poll();
        }

        private boolean shouldStream() {
            return !outdated
                    && pending.failures() == 0
                    && nanoClock.getAsLong() - streamAfter >= 0
                    && !wasIdleRecently()
                    && Optional.ofNullable(latestReports.get(node))
                            .filter(latest -> latest.report().state() == PostgresState.RUNNING)
                            .isPresent();
        }

        private boolean wasIdleRecently() {
            return nanoClock.getAsLong() - lastIdleEnd < STREAM_DELAY.toNanos();
        }

        /** Reads the stream on another thread until it ends, because a read has no timeout of its own. */
        private void follow(ReportStream stream) throws InterruptedException {
            long requestedAt = nanoClock.getAsLong();
            lastUpdateAt = requestedAt;
            AtomicReference<Optional<RestClientException>> failure = new AtomicReference<>(Optional.empty());
            Thread reader = Thread.ofVirtual().name("agent-stream-" + node).start(() -> {
                try {
                    stream.read(
                            Optional.of(epoch.get()).filter(known -> known > 0),
                            interval,
                            new UpdateRecorder(requestedAt));
                } catch (RestClientException e) {
                    failure.set(Optional.of(e));
                }
            });
            streamReader = Optional.of(reader);
            boolean silent = false;
            while (reader.isAlive() && !silent && !wasIdleRecently() && closed.getCount() > 0) {
                long remaining = lastUpdateAt + interval.plus(STREAM_TIMEOUT).toNanos() - nanoClock.getAsLong();
                silent = !reader.join(Duration.ofNanos(remaining)) && remaining <= 0;
            }
            reader.interrupt();
            reader.join();
            streamReader = Optional.empty();

            long now = nanoClock.getAsLong();
            heldUntil = now;
            if (now - requestedAt < AgentStreamApi.MAX_DURATION.toNanos()) {
                streamAfter = now + STREAM_DELAY.toNanos();
            }
            Optional<RestClientException> error =
                    closed.getCount() > 0 && !wasIdleRecently() ? failure.get() : Optional.empty();
            if (error.isPresent() && error.get() instanceof RestClientResponseException) {
                // The agent refused the stream. If more than that is wrong, the next poll fails too.
                streamAfter = now + AgentStreamApi.MAX_DURATION.toNanos();
            } else if (error.isPresent()) {
                recordFailure(silent ? "its report stream is silent" : CallFailures.describe(error.get()));
            }
        }

        /** Records the updates of one stream. */
        private final class UpdateRecorder implements Consumer<ReportUpdate> {

            private final long requestedAt;
            private Optional<AgentReport> previous = Optional.empty();

            private UpdateRecorder(long requestedAt) {
                this.requestedAt = requestedAt;
            }

            @Override
            public void accept(ReportUpdate update) {
                previous = update.report().or(() -> previous);
                AgentReport report = previous.filter(known ->
                                known.node().equals(node) && known.cluster().equals(cluster))
                        .orElseThrow(() -> new RestClientException("the stream has no report of this node"));
                ReceivedReport latest = latestReports.get(node);
                if (closed.getCount() == 0 || latest == null) {
                    return;
                }
                if (update.report().isPresent()) {
                    recordReport(report, requestedAt);
                } else if (update.uptime().compareTo(latest.report().uptime()) > 0) {
                    // Otherwise, the response to a command has brought a later observation.
                    recordReport(report.withSequence(update.sequence()).withUptime(update.uptime()), requestedAt);
                }
                // Updates that are held up on the way still arrive at regular intervals, so their age counts too.
                long now = nanoClock.getAsLong();
                long createdAt = latestReports.getOrDefault(node, latest).requestedAt();
                prompt = now - createdAt <= interval.toNanos();
                lastUpdateAt = prompt ? now : createdAt + interval.toNanos();
                pending.recordResponse(now, lastUpdateAt + interval.toNanos());
            }
        }

        /** Returns zero or less if the agent held the long poll for the whole interval. */
        private long nanosUntilNextPoll() {
            return heldUntil - nanoClock.getAsLong();
        }

        /** Returns how long the agent may hold the poll that starts now. */
        private Duration beginPoll(long now) {
            synchronized (AgentStatusPoller.this) {
                boolean idle = !outdated && idleUntil - now > interval.toNanos();
                heldUntil = idle ? idleUntil : now + interval.toNanos();
                if (idle) {
                    pending.expect(now, nextResponseAt());
                    outdated = true;
                }
                return Duration.ofNanos(heldUntil - now);
            }
        }

        private void poll() {
            long requestedAt = nanoClock.getAsLong();
            boolean refresh = outdated;
            Duration hold = beginPoll(requestedAt);
            long known = epoch.get();
            // Without a known state, the agent responds immediately.
            Optional<PostgresState> state = refresh
                    ? Optional.empty()
                    : Optional.ofNullable(latestReports.get(node))
                            .map(newest -> newest.report().state());
            try {
                AgentReport report = requestState(known, state, hold);
                if (closed.getCount() == 0) {
                    return;
                }
                if (!report.node().equals(node)) {
                    recordFailure("the agent belongs to node " + report.node());
                    return;
                }
                recordReport(report, requestedAt);
                pending.recordResponse(nanoClock.getAsLong(), nextResponseAt());
                ReceivedReport latest = latestReports.get(node);
                prompt = latest != null && nanoClock.getAsLong() - latest.requestedAt() <= interval.toNanos();
                if (!reachable) {
                    log.info("Agent of node {} at {} is reachable again", node, address.endpoint());
                }
                reachable = true;
                if (refresh) {
                    outdated = false;
                    onChange.run();
                }
            } catch (RestClientException e) {
                if (closed.getCount() > 0) {
                    recordFailure(CallFailures.describe(e));
                }
            }
        }

        private AgentReport requestState(long knownEpoch, Optional<PostgresState> knownState, Duration hold) {
            boolean idle = hold.compareTo(interval) > 0;
            try {
                return (idle ? clientFactory.clientFor(address, IDLE_POLL_TIMEOUT) : agent)
                        .state(
                                knownEpoch > 0 ? Optional.of(knownEpoch) : Optional.empty(),
                                knownState,
                                Optional.of(Math.toIntExact(hold.toMillis())));
            } finally {
                if (idle) {
                    // An agent ends the poll early if it needs contact sooner. The next poll is an ordinary one, so
                    // the interval still limits the rate if polls fail.
                    heldUntil = nanoClock.getAsLong();
                }
            }
        }

        /** Allows for the wait until the next poll, and for one more interval during which the agent holds it. */
        private long nextResponseAt() {
            return nanoClock.getAsLong() + Math.max(0, nanosUntilNextPoll()) + interval.toNanos();
        }

        private void recordFailure(String error) {
            int failures = pending.recordFailure();
            if (reachable) {
                log.warn("Failed to poll the agent of node {} at {}: {}", node, address.endpoint(), error);
            }
            reachable = false;
            if (failures < FAILURE_THRESHOLD) {
                heldUntil = nanoClock.getAsLong() + Math.min(interval.toNanos(), RETRY_DELAY.toNanos());
            } else if (failures == FAILURE_THRESHOLD) {
                pollers.values().stream()
                        .filter(other -> other.pending.failures() == 0)
                        .forEach(NodePoller::pollOnce);
            }
            if (outdated && failures <= FAILURE_THRESHOLD) {
                onChange.run();
            }
        }

        /** Requests a report beside the long poll, which does not end when a standby loses its upstream. */
        private void pollOnce() {
            requestBesidePoll(() -> requestState(epoch.get(), Optional.empty(), interval));
        }

        private void checkUpstream(Duration timeout) {
            long now = nanoClock.getAsLong();
            if (now - nextCheckAt >= 0) {
                nextCheckAt = now + IDLE_POLL_TIMEOUT.toNanos();
                requestBesidePoll(() -> {
                    try {
                        return clientFactory
                                .clientFor(address, IDLE_POLL_TIMEOUT)
                                .checkUpstream(Math.toIntExact(timeout.toMillis()));
                    } finally {
                        nextCheckAt = now + interval.toNanos();
                    }
                });
            }
        }

        private void requestBesidePoll(Supplier<AgentReport> request) {
            Thread.ofVirtual().name("agent-poll-" + node).start(() -> {
                long requestedAt = nanoClock.getAsLong();
                try {
                    AgentReport report = request.get();
                    if (closed.getCount() > 0 && report.node().equals(node)) {
                        recordReport(report, requestedAt);
                        onChange.run();
                    }
                } catch (RestClientException e) {
                    log.debug("Additional request to node {} failed; only regular polls count as failures", node, e);
                }
            });
        }
    }
}
