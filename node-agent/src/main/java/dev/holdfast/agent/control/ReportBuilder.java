package dev.holdfast.agent.control;

import dev.holdfast.agent.command.AgentRecord;
import dev.holdfast.agent.command.AgentRecord.LastCommand;
import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.command.FailureTrackingCommandHandler;
import dev.holdfast.agent.command.RoleAssignment;
import dev.holdfast.agent.isolation.StandbyReplies;
import dev.holdfast.agent.lease.PrimaryLease;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.agent.supervision.PauseDetector;
import dev.holdfast.agent.supervision.PostgresSupervisor;
import dev.holdfast.agent.supervision.ServerStatus;
import dev.holdfast.agent.supervision.StorageProbe;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.api.agent.ReportUpdate;
import dev.holdfast.api.agent.StandbyView;
import dev.holdfast.model.id.DnsLabel;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.postgres.DivergedWal;
import dev.holdfast.model.postgres.Drift;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.NodeConditions;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.Promotable;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Builds agent reports. Each report queries the server again and omits values that are unavailable. Thread-safe. */
@Component
final class ReportBuilder {

    private static final Logger log = LoggerFactory.getLogger(ReportBuilder.class);

    /** Standbys reply every second. One that is silent this long may be down although its connection is open. */
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(3);

    /** How long a confirmation may rely on {@link Details}, which otherwise change only with the record or the server. */
    private static final Duration DETAILS_INTERVAL = Duration.ofSeconds(3);

    private final PostgresEngine engine;
    private final CommandExecutor executor;
    private final PostgresSupervisor supervisor;
    private final PauseDetector pauseDetector;
    private final PrimaryLease lease;
    private final StorageProbe storage;
    private final FailureTrackingCommandHandler failures;
    private final LongSupplier nanoClock;
    private final AtomicLong sequence = new AtomicLong();
    private volatile Optional<WalPosition> confirmed = Optional.empty();
    private volatile Optional<Details> lastDetails = Optional.empty();

    /** The parts of a report that are read from files or need further queries. */
    private record Details(
            AgentRecord record,
            long readAt,
            Optional<Lsn> forkedAt,
            Optional<NodeParameters> parameters,
            Optional<FencingToken> clonedBy,
            List<DivergedWal> divergedWal,
            List<String> retainedDirectories,
            Optional<String> lastRestartId,
            List<NodeProblem> problems) {}

    ReportBuilder(
            PostgresEngine engine,
            CommandExecutor executor,
            PostgresSupervisor supervisor,
            PauseDetector pauseDetector,
            PrimaryLease lease,
            StorageProbe storage,
            FailureTrackingCommandHandler failures,
            LongSupplier nanoClock) {
        this.engine = engine;
        this.executor = executor;
        this.supervisor = supervisor;
        this.pauseDetector = pauseDetector;
        this.lease = lease;
        this.storage = storage;
        this.failures = failures;
        this.nanoClock = nanoClock;
    }

    AgentReport build() {
        return build(this::observeServer);
    }

    /**
     * Confirms the previous report if the supervisor's check finds the node as that report describes it, and otherwise
     * builds a new one. A new report never uses the supervisor's observation, which may predate the last command.
     */
    ReportUpdate update(AgentReport previous, ServerStatus status) {
        // Taken first, so that the report of a command that the record below does not show yet has a higher number.
        long number = sequence.incrementAndGet();
        Duration checkedAt = lease.uptime().minusNanos(nanoClock.getAsLong() - status.startedAt());
        AgentRecord record = executor.record();
        Optional<ServerObservation> observed = status.observation();
        if (observed.isEmpty() || record.fenced().isPresent() || !executor.isIdle()) {
            return ReportUpdate.of(build());
        }
        try {
            engine.queries().ping();
        } catch (PostgresException e) {
            log.debug("{}", e.getMessage());
            return ReportUpdate.of(build(Optional::empty));
        }
        WalStatus wal = walStatus(record, status.state(), observed);
        Details details = lastDetails
                .filter(last -> last.record().equals(record)
                        && nanoClock.getAsLong() - last.readAt() < DETAILS_INTERVAL.toNanos())
                .orElseGet(() -> readDetails(record, observed, wal));
        AgentReport current = assemble(checkedAt, status, status.state(), observed, wal, details);
        return withoutTimes(current).equals(withoutTimes(previous))
                ? new ReportUpdate(number, checkedAt.truncatedTo(ChronoUnit.MILLIS), Optional.empty())
                : ReportUpdate.of(build());
    }

    /** Omits what differs between any two reports. A standby that stops replying still shows in the sender. */
    private static AgentReport withoutTimes(AgentReport report) {
        return report.with(copy -> copy.sequence(0)
                .uptime(Duration.ZERO)
                .standbys(report.standbys().stream()
                        .map(standby -> standby.withMillisSinceLastReply(0))
                        .toList()));
    }

    private AgentReport build(Supplier<Optional<ServerObservation>> observer) {
        // Read first, because the recipient assumes that the report is at least as recent as this time.
        Duration uptime = lease.uptime();
        // Read before the server is queried, so that a command accepted in between is not reported as done.
        AgentRecord record = executor.record();
        ServerStatus status = supervisor.status();
        // Read before the end of WAL, so that a server reported as fenced had already stopped when its WAL was read.
        PostgresState state = postgresState(record, status);
        Optional<ServerObservation> observed = observer.get();
        WalStatus walStatus = walStatus(record, state, observed);
        Details details = readDetails(record, observed, walStatus);
        return assemble(uptime, status, state, observed, walStatus, details).withSequence(sequence.incrementAndGet());
    }

    private Details readDetails(AgentRecord record, Optional<ServerObservation> observed, WalStatus walStatus) {
        long readAt = nanoClock.getAsLong();
        List<NodeProblem> found = new ArrayList<>();
        Optional<NodeParameters> parameters =
                bestEffort("parameters", () -> Optional.of(engine.parameterStatus(observed)));
        parameters
                .map(NodeParameters::overridden)
                .filter(overridden -> !overridden.isEmpty())
                .ifPresent(overridden -> found.add(new NodeProblem(
                        NodeProblem.Type.DRIFT, "overrides declared parameters: " + String.join("; ", overridden))));
        Optional<FencingToken> clonedBy =
                required("whether its data is a clone", engine.localServer()::clonedBy, found);
        List<DivergedWal> divergedWal = required(
                        "its record of diverged WAL", () -> Optional.of(engine.divergedWal()), found)
                .orElse(List.of());
        Details details = new Details(
                record,
                readAt,
                walStatus
                        .position()
                        .flatMap(at -> bestEffort("fork", () -> engine.queries().forkLsn(at.timeline()))),
                parameters,
                clonedBy,
                divergedWal,
                bestEffort(
                                "retained data",
                                () -> Optional.of(engine.maintenance().retainedDirectories()))
                        .map(retained -> retained.stream().map(Path::toString).toList())
                        .orElse(List.of()),
                bestEffort("restart", engine::lastRestartId),
                List.copyOf(found));
        lastDetails = Optional.of(details);
        return details;
    }

    /** Returns a report without a sequence number. */
    private AgentReport assemble(
            Duration uptime,
            ServerStatus status,
            PostgresState state,
            Optional<ServerObservation> observed,
            WalStatus walStatus,
            Details details) {
        AgentRecord record = details.record();
        Optional<AgentReport.Sender> sender =
                observed.flatMap(server -> engine.senderReport(server, flushLsnByStandby(server, status.replies())));
        sender.flatMap(senders -> senders.effective().confirmedLsn(senders.flushed()))
                .flatMap(lsn -> walStatus.position().map(own -> new WalPosition(own.timeline(), lsn)))
                .ifPresent(this::recordConfirmed);
        return new AgentReport(
                lease.instanceId(),
                0,
                uptime,
                record.cluster(),
                record.node(),
                record.accepted(),
                record.last().map(LastCommand::response),
                state,
                status.detail().or(engine.maintenance()::archivingError),
                observed.map(ServerObservation::role).or(() -> bestEffort("role", () -> roleOfStopped(record))),
                walStatus.promotable(),
                walStatus.stoppedCleanly(),
                walStatus.position(),
                details.forkedAt(),
                observed.flatMap(server -> upstreamNode(record, server)),
                sender,
                details.clonedBy(),
                observed.flatMap(ServerObservation::replayed),
                observed.map(server -> standbyViews(server, status.replies())).orElse(List.of()),
                observed.map(ServerObservation::systemIdentifier)
                        .or(() -> bestEffort("system", engine.queries()::systemIdentifier)),
                observed.map(ServerObservation::serverVersion),
                pauseDetector.lastPause(),
                details.retainedDirectories(),
                details.lastRestartId(),
                details.parameters(),
                observed.map(ServerObservation::slots).orElse(List.of()),
                new DataLossExposure(
                        record.leasedIn().map(_ -> lease.remainingTime()),
                        supervisor.lastKnownLsn(),
                        details.divergedWal(),
                        engine.audit().recentDrifts(),
                        conditions(observed.or(status::observation), details.problems())));
    }

    private NodeConditions conditions(Optional<ServerObservation> observed, List<NodeProblem> found) {
        return new NodeConditions(
                storage.stalledFor(),
                observed.map(ServerObservation::applyDelay).orElse(Duration.ZERO),
                observed.map(ServerObservation::logicalSlots).orElse(List.of()),
                failures.repeated(),
                Stream.concat(found.stream(), problems(observed).stream()).toList(),
                confirmed,
                engine.maintenance().diskUsedPercent(),
                supervisor.positionUnknownFor().truncatedTo(ChronoUnit.MILLIS),
                engine.audit().subscriptions(),
                observed.map(ServerObservation::replicationSlots),
                supervisor.writeHistory().toEvidence(engine.maintenance().isDiskFull(), storage.isSlow()));
    }

    private List<NodeProblem> problems(Optional<ServerObservation> observed) {
        List<NodeProblem> problems = new ArrayList<>(engine.problems().current());
        storage.problem().ifPresent(problems::add);
        failures.problem(observed.filter(ServerObservation::isStreaming).isPresent())
                .ifPresent(problems::add);
        engine.maintenance()
                .archivingError()
                .ifPresent(error ->
                        problems.add(new NodeProblem(NodeProblem.Type.TASK_FAILING, "has unarchived WAL: " + error)));
        engine.audit().recentDrifts().stream()
                .filter(Drift::ongoing)
                .forEach(drift ->
                        problems.add(new NodeProblem(NodeProblem.Type.DRIFT, "has drifted: " + drift.description())));
        return problems;
    }

    /** The primary forgets what a standby confirmed when that standby disconnects. */
    private synchronized void recordConfirmed(WalPosition position) {
        confirmed = confirmed
                .filter(highest -> highest.timeline() == position.timeline()
                        && position.flushed().isBefore(highest.flushed()))
                .or(() -> Optional.of(position));
    }

    /** Reports a fenced server without waiting for the supervisor's next check, because a switchover waits for it. */
    private PostgresState postgresState(AgentRecord record, ServerStatus status) {
        return supervisor.isDurablyFenced(record) ? PostgresState.FENCED : status.state();
    }

    private static boolean isDown(PostgresState state) {
        return switch (state) {
            case ABSENT, STOPPED, FENCED, CRASHED -> true;
            case STARTING, RUNNING, CLOSED -> false;
        };
    }

    /** The node's WAL position, and whether it can be promoted. */
    private record WalStatus(Promotable promotable, boolean stoppedCleanly, Optional<WalPosition> position) {}

    private WalStatus walStatus(AgentRecord record, PostgresState state, Optional<ServerObservation> observed) {
        if (observed.isPresent()) {
            ServerObservation server = observed.get();
            return new WalStatus(
                    promotable(record, server),
                    false,
                    server.endKnown()
                            ? server.flushed().map(end -> new WalPosition(Math.toIntExact(server.timeline()), end))
                            : Optional.empty());
        }
        Optional<WalPosition> end =
                isDown(state) ? bestEffort("end", engine.queries()::cleanShutdownPosition) : Optional.empty();
        return new WalStatus(Promotable.NO, end.isPresent(), end);
    }

    private Promotable promotable(AgentRecord record, ServerObservation server) {
        if (record.countsAsPrepared()) {
            return Promotable.PREPARED;
        }
        boolean detached = record.countsAsDetached()
                && bestEffort("detachment", () -> Optional.of(engine.isDetached(server)))
                        .orElse(false);
        return detached ? Promotable.DETACHED : Promotable.NO;
    }

    private Optional<ServerObservation> observeServer() {
        return engine.queries().isUp()
                ? bestEffort("server", () -> Optional.of(engine.queries().observeQuickly()))
                : Optional.empty();
    }

    /**
     * Returns the role of a stopped server. A promotion whose outcome was not observed may still have completed. A new
     * database whose first start has failed is a primary too, so that the control plane starts it.
     */
    private Optional<PostgresRole> roleOfStopped(AgentRecord record) throws PostgresException {
        boolean isNew = record.assignment().isEmpty()
                && engine.localServer().dataDirectory().isMarkedNew();
        if ((isNew || record.mayBePromoted())
                && !engine.localServer().isRunning()
                && engine.queries().hasPrimaryData()) {
            return Optional.of(PostgresRole.PRIMARY);
        }
        return record.assignment().map(RoleAssignment::role);
    }

    private static Optional<NodeId> upstreamNode(AgentRecord record, ServerObservation server) {
        return record.assignment()
                .flatMap(RoleAssignment::upstream)
                .filter(upstream -> server.isStreamingFrom(upstream.address()))
                .map(RoleAssignment.Upstream::node);
    }

    /** Returns the flush LSN of each streaming standby that has replied recently. */
    private Map<NodeId, Lsn> flushLsnByStandby(ServerObservation server, StandbyReplies replies) {
        Map<NodeId, Lsn> flushed = new HashMap<>();
        for (ServerObservation.Standby standby : server.standbys()) {
            boolean responsive = replies.sinceLastReply(standby.name(), nanoClock.getAsLong())
                    .filter(sinceLastReply -> sinceLastReply.compareTo(REPLY_TIMEOUT) > 0)
                    .isEmpty();
            if (responsive
                    && standby.state().equals("streaming")
                    && standby.name().matches(DnsLabel.PATTERN)) {
                standby.flushed().ifPresent(end -> flushed.merge(new NodeId(standby.name()), end, ReportBuilder::min));
            }
        }
        return flushed;
    }

    private static Lsn min(Lsn one, Lsn other) {
        return one.isBefore(other) ? one : other;
    }

    private List<StandbyView> standbyViews(ServerObservation server, StandbyReplies replies) {
        long now = nanoClock.getAsLong();
        return server.standbys().stream()
                .map(standby -> new StandbyView(
                        standby.name(),
                        standby.state(),
                        standby.syncState(),
                        standby.sent(),
                        standby.written(),
                        standby.flushed(),
                        standby.replayed(),
                        replies.sinceLastReply(standby.name(), now)
                                .map(Duration::toMillis)
                                .orElse(0L)))
                .toList();
    }

    private interface Lookup<T> {
        Optional<T> get() throws PostgresException;
    }

    /** Returns empty if the lookup fails, so that the value is omitted from the report. */
    private static <T> Optional<T> bestEffort(String what, Lookup<T> lookup) {
        try {
            return lookup.get();
        } catch (PostgresException e) {
            log.debug("{}: {}", what, e.getMessage());
            return Optional.empty();
        }
    }

    /** Like {@link #bestEffort}, for a value whose absence would mean that no write was lost. Adds the failure. */
    private static <T> Optional<T> required(String what, Lookup<T> lookup, List<NodeProblem> failures) {
        try {
            return lookup.get();
        } catch (PostgresException e) {
            failures.add(new NodeProblem(NodeProblem.Type.AUDIT_FAILED, "cannot read " + what + ": " + e.getMessage()));
            return Optional.empty();
        }
    }
}
