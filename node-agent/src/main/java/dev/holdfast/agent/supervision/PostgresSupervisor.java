package dev.holdfast.agent.supervision;

import dev.holdfast.agent.command.AgentRecord;
import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.command.RoleAssignment;
import dev.holdfast.agent.isolation.ControlPlaneContact;
import dev.holdfast.agent.isolation.IsolationDecider;
import dev.holdfast.agent.isolation.PrimaryConnectivity;
import dev.holdfast.agent.isolation.StandbyReplies;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.agent.postgres.process.ServerMonitor;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supervises the server: observes it, restarts a standby, and fences an isolated primary. Call {@link #reconcile} from one
 * thread; the status can be read from any thread.
 */
public final class PostgresSupervisor implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(PostgresSupervisor.class);

    private static final String TASK = "supervise its server";

    /** Standbys reply every second. */
    static final Duration MAX_REPLY_GAP = Duration.ofSeconds(2);

    private final PostgresEngine engine;
    private final CommandExecutor executor;
    private final PauseDetector pauseDetector;
    private final ControlPlaneContact controlPlane;
    private final SupervisorTimings timings;
    private final LongSupplier nanoClock;
    private final WriteHistory writeHistory;
    private final ServerMonitor monitor;
    private final DataPresence dataPresence;
    private final Lock statusLock = new ReentrantLock();
    private final Condition statusChange = statusLock.newCondition();
    private volatile ServerStatus status;
    private volatile Optional<Lsn> lastKnownLsn = Optional.empty();
    private volatile OptionalLong positionUnknownSince = OptionalLong.empty();
    private OptionalLong lastAttempt = OptionalLong.empty();
    private Optional<RoleMarker> roleMarker = Optional.empty();

    public PostgresSupervisor(
            PostgresEngine engine,
            CommandExecutor executor,
            PauseDetector pauseDetector,
            ControlPlaneContact controlPlane,
            SupervisorTimings timings,
            LongSupplier nanoClock,
            Supplier<Duration> uptime) {
        this.engine = engine;
        this.executor = executor;
        this.pauseDetector = pauseDetector;
        this.controlPlane = controlPlane;
        this.timings = timings;
        this.nanoClock = nanoClock;
        this.writeHistory = new WriteHistory(uptime);
        this.monitor = engine.queries().newMonitor();
        this.dataPresence = new DataPresence(engine);
        this.status = ServerStatus.unknown(nanoClock.getAsLong());
    }

    /** A WAL marker that was written to see which standbys receive it, and the pause that it verifies. */
    private record RoleMarker(OptionalLong unverifiedSince, Lsn end) {}

    public ServerStatus status() {
        return status;
    }

    /** Returns whether the server must not serve. A primary that is stepping down serves until its shutdown starts. */
    public boolean isFenced(AgentRecord record) {
        return record.fenced().isPresent()
                && !(executor.isSteppingDown() && engine.localServer().isReady());
    }

    /** Returns whether a fenced server has stopped, and no restart of it or of the agent can make it a primary. */
    public boolean isDurablyFenced(AgentRecord record) {
        return record.fenced().isPresent()
                && executor.isFencePersisted()
                && engine.queries().hasStoppedAsStandby();
    }

    /**
     * Waits until PostgreSQL leaves the known state or the timeout expires.
     *
     * @throws InterruptedException if interrupted before the state changes or the timeout expires
     */
    public void awaitStateChange(PostgresState known, Duration timeout) throws InterruptedException {
        awaitStatus(next -> next.state() != known, timeout);
    }

    /**
     * Waits until the status meets the condition or the timeout expires, and returns the status at that time.
     *
     * @throws InterruptedException if interrupted before the condition is met or the timeout expires
     */
    public ServerStatus awaitStatus(Predicate<ServerStatus> condition, Duration timeout) throws InterruptedException {
        statusLock.lock();
        try {
            long remaining = timeout.toNanos();
            while (!condition.test(status) && remaining > 0) {
                remaining = statusChange.awaitNanos(remaining);
            }
            return status;
        } finally {
            statusLock.unlock();
        }
    }

    /**
     * Returns whether the node may soon depend on requests from the control plane to keep serving: after a pause, or as
     * a primary whose synchronous standbys have stopped replying.
     */
    public boolean needsControlPlaneContact() {
        AgentRecord record = executor.record();
        SyncQuorum quorum = record.syncQuorum().orElse(SyncQuorum.NONE);
        long limit =
                Math.min(MAX_REPLY_GAP.toNanos(), timings.isolationTimeout().toNanos() / 2);
        return pauseDetector.isRoleUnverified()
                || (record.servesAsPrimary()
                        && !quorum.guaranteesNothing()
                        && lastQuorumReplyAt(quorum, status.replies())
                                .filter(at -> nanoClock.getAsLong() - at < limit)
                                .isEmpty());
    }

    private static Optional<Long> lastQuorumReplyAt(SyncQuorum quorum, StandbyReplies replies) {
        return replies.lastQuorumReplyAt(
                quorum.required(), quorum.standbys().stream().map(NodeId::value).toList());
    }

    /** Returns how long a primary may run without contact with the control plane or its synchronous standbys. */
    public Duration isolationTimeout() {
        return timings.isolationTimeout();
    }

    /** Returns the cluster's end of WAL as last observed on this node, or empty if it was never observed. */
    public Optional<Lsn> lastKnownLsn() {
        return lastKnownLsn;
    }

    /** Returns for how long this agent has seen no running server with a known WAL position; zero if it sees one. */
    public Duration positionUnknownFor() {
        OptionalLong since = positionUnknownSince;
        return since.isPresent() ? Duration.ofNanos(nanoClock.getAsLong() - since.getAsLong()) : Duration.ZERO;
    }

    public WriteHistory writeHistory() {
        return writeHistory;
    }

    /** Observes the server once and acts on the result. Failures are retried by the next call. */
    public void reconcile() {
        pauseDetector.check();
        long startedAt = nanoClock.getAsLong();
        AgentRecord record = executor.record();
        boolean idle = executor.isIdle();
        boolean running = engine.queries().isUp();
        try {
            Optional<ServerObservation> observed = running ? observe() : Optional.empty();
            StandbyReplies replies = observed.map(
                            now -> status.replies().withReplies(replyTimes(now), nanoClock.getAsLong()))
                    .orElse(status.replies());
            if (observed.filter(ServerObservation::endKnown).isPresent()) {
                positionUnknownSince = OptionalLong.empty();
            } else if (positionUnknownSince.isEmpty()) {
                positionUnknownSince = OptionalLong.of(nanoClock.getAsLong());
            }
            updateWriteHistory(record, observed, replies);
            lastKnownLsn = observed.flatMap(ServerObservation::lastKnownLsn).or(() -> lastKnownLsn);
            publish(status(startedAt, record, idle, running, observed, replies));
            repair(record, idle, running, observed);
            checkIsolation(record, idle, observed, replies);
            engine.problems().clear(TASK);
        } catch (PostgresException e) {
            engine.problems().recordFailure(TASK, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        monitor.close();
    }

    private Optional<ServerObservation> observe() {
        try {
            return Optional.of(monitor.observe());
        } catch (PostgresException e) {
            log.debug("{}", e.getMessage());
            return Optional.empty();
        }
    }

    private void updateWriteHistory(AgentRecord record, Optional<ServerObservation> observed, StandbyReplies replies) {
        Optional<Lsn> received =
                status.observation().filter(ServerObservation::isStreaming).flatMap(ServerObservation::flushed);
        if (received.isPresent()
                && observed.filter(next -> next.inRecovery() && !next.flushed().equals(received))
                        .isPresent()) {
            writeHistory.recordWalReceived();
        }
        writeHistory.recordQuorumSilence(observed.filter(next -> !next.inRecovery() && record.servesAsPrimary())
                .flatMap(_ -> record.syncQuorum())
                .flatMap(quorum -> lastQuorumReplyAt(quorum, replies))
                .map(at -> Duration.ofNanos(nanoClock.getAsLong() - at)));
    }

    private void publish(ServerStatus next) {
        statusLock.lock();
        try {
            status = next;
            statusChange.signalAll();
        } finally {
            statusLock.unlock();
        }
    }

    private ServerStatus status(
            long startedAt,
            AgentRecord record,
            boolean idle,
            boolean running,
            Optional<ServerObservation> observed,
            StandbyReplies replies)
            throws PostgresException {
        PostgresState state;
        Optional<String> detail = Optional.empty();
        boolean absent = dataPresence.check(record.assignment().isPresent(), idle);
        if (isDurablyFenced(record)) {
            state = PostgresState.FENCED;
            detail = record.fenced().map(AgentRecord.Fenced::reason);
        } else if (running) {
            // A server that is up but does not respond to the agent may still be serving clients.
            boolean up = observed.isPresent() || engine.localServer().isReady();
            state = !up
                    ? PostgresState.STARTING
                    : engine.queries().areClientsBlocked() ? PostgresState.CLOSED : PostgresState.RUNNING;
        } else if (absent) {
            state = PostgresState.ABSENT;
        } else {
            // A server that has a role and no running task should be running.
            boolean shouldRun =
                    idle && record.assignment().isPresent() && record.fenced().isEmpty();
            state = shouldRun ? PostgresState.CRASHED : PostgresState.STOPPED;
        }
        if (state != status.state()) {
            log.info("PostgreSQL state changed to {} from {}", state, status.state());
        }
        return new ServerStatus(startedAt, nanoClock.getAsLong(), state, detail, observed, replies);
    }

    private void repair(AgentRecord record, boolean idle, boolean running, Optional<ServerObservation> observed)
            throws PostgresException {
        long now = nanoClock.getAsLong();
        boolean backoffElapsed = lastAttempt.isEmpty()
                || now - lastAttempt.getAsLong() >= timings.retryInterval().toNanos();
        boolean fenced = record.fenced().isPresent();
        RepairDecider.Step step = RepairDecider.decide(new RepairDecider.Input(
                idle,
                fenced,
                record.assignment().map(RoleAssignment::role),
                fenced ? status.state() != PostgresState.FENCED : running,
                engine.queries().isMarkedAsStandby(),
                idle
                        && running
                        && record.upstreamAddress().isPresent()
                        && engine.queries().lacksUpstream(observed),
                backoffElapsed));
        boolean started = switch (step) {
            case NOTHING -> false;
            case STOP ->
                executor.runIfIdle("complete the fence", current -> {
                    // A command may have started the server since the record was read.
                    if (current.fenced().isPresent()) {
                        engine.fence(true);
                    }
                });
            case START_STANDBY ->
                executor.runIfIdle(
                        "start the standby",
                        current -> engine.restoreStandby(current.upstreamAddress(), current.accepted()));
            case CONNECT_STANDBY ->
                executor.runIfIdle("connect the standby to its upstream", current -> {
                    // A command may have completed since the record was read.
                    if (current.equals(record)) {
                        engine.connectStandby(current.upstreamAddress().orElseThrow());
                    }
                });
            case MARK_AS_STANDBY -> {
                // Only when idle, because a command may be about to start it as a primary.
                executor.runIfIdle(
                        "mark the stopped server as a standby",
                        current -> engine.localServer().markAsStandby());
                yield false;
            }
        };
        if (started) {
            lastAttempt = OptionalLong.of(now);
        }
    }

    private void checkIsolation(
            AgentRecord record, boolean idle, Optional<ServerObservation> observed, StandbyReplies replies)
            throws PostgresException {
        OptionalLong unverifiedSince = pauseDetector.unverifiedSince();
        if (!record.servesAsPrimary() || isFenced(record)) {
            unverifiedSince.ifPresent(pauseDetector::confirmRole); // Only a serving primary must verify its role.
            return;
        }
        SyncQuorum quorum = record.syncQuorum().orElse(SyncQuorum.NONE);
        boolean clientsBlocked = engine.queries().areClientsBlocked();
        boolean quorumConfirmed = isConfirmedByQuorum(unverifiedSince, clientsBlocked, quorum, observed);
        IsolationDecider.Step step = IsolationDecider.decide(
                connectivity(unverifiedSince, quorum, replies, quorumConfirmed, clientsBlocked),
                timings.isolationTimeout(),
                timings.confirmationTimeout());
        switch (step) {
            case CONTINUE -> {}
            case CONFIRM -> {
                log.info("Confirmed the primary role");
                unverifiedSince.ifPresent(pauseDetector::confirmRole);
            }
            case BLOCK_CLIENTS -> {
                if (record.fenced().isPresent()) {
                    executor.fenceSelf("the primary role was not confirmed after a pause during a switchover");
                } else {
                    executor.runIfIdle(
                            "block clients until the primary role is confirmed",
                            current -> engine.blockClients(current.syncQuorum()));
                }
            }
            case FENCE ->
                executor.fenceSelf("no contact with the control plane or the synchronous standbys for "
                        + timings.isolationTimeout().toMillis() + " ms");
        }
        if (clientsBlocked && quorumConfirmed && idle) {
            executor.runIfIdle("unblock clients", current -> engine.unblockClients(current.syncQuorum()));
        }
    }

    private PrimaryConnectivity connectivity(
            OptionalLong unverifiedSince,
            SyncQuorum quorum,
            StandbyReplies replies,
            boolean quorumConfirmed,
            boolean clientsBlocked) {
        long now = nanoClock.getAsLong();
        Optional<Long> quorumReplyAt = lastQuorumReplyAt(quorum, replies);
        return new PrimaryConnectivity(
                quorum.required(),
                controlPlane.sinceLastContact(),
                controlPlane.timeSinceConfirmed(),
                quorumReplyAt.map(at -> Duration.ofNanos(now - at)),
                unverifiedSince.isPresent()
                        ? Optional.of(Duration.ofNanos(now - unverifiedSince.getAsLong()))
                        : Optional.empty(),
                quorumConfirmed,
                clientsBlocked);
    }

    /** Returns whether the quorum has flushed WAL that was written after the pause, or after clients were blocked. */
    private boolean isConfirmedByQuorum(
            OptionalLong unverifiedSince,
            boolean clientsBlocked,
            SyncQuorum quorum,
            Optional<ServerObservation> observed)
            throws PostgresException {
        if ((unverifiedSince.isEmpty() && !clientsBlocked) || quorum.guaranteesNothing()) {
            roleMarker = Optional.empty();
            return clientsBlocked && quorum.guaranteesNothing();
        }
        if (observed.isEmpty() || observed.get().inRecovery()) {
            return false;
        }
        if (roleMarker.isEmpty() || !roleMarker.get().unverifiedSince().equals(unverifiedSince)) {
            roleMarker = Optional.of(
                    new RoleMarker(unverifiedSince, engine.localServer().writeWalMarker()));
            return false;
        }
        return observed.get().isFlushedByQuorum(quorum, roleMarker.get().end());
    }

    private static Map<String, String> replyTimes(ServerObservation observed) {
        Map<String, String> times = new HashMap<>();
        observed.standbys().forEach(standby -> times.put(standby.name(), standby.lastReply()));
        return times;
    }
}
