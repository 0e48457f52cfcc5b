package dev.holdfast.agent.probe;

import dev.holdfast.agent.command.AgentRecord;
import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.lease.PrimaryLease;
import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.agent.probe.RoleProbe.NodeFacts;
import dev.holdfast.agent.supervision.NodeStatus;
import dev.holdfast.agent.supervision.PauseDetector;
import dev.holdfast.agent.supervision.PostgresSupervisor;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import io.swagger.v3.oas.annotations.Hidden;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Serves role probes on the paths that load balancers already use for PostgreSQL clusters. Responds with 200 if the
 * probe passes, and with 503 otherwise.
 */
@RestController
@Hidden
class ProbeController {

    /** An older status means that the supervisor's check hangs. */
    private static final Duration MAX_STATUS_AGE = Duration.ofSeconds(5);

    /** The interval at which a waiting request rechecks the cached status. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /** Limited because probes are unauthenticated and each waiting request holds resources. Clients can retry. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    private final PostgresSupervisor supervisor;
    private final CommandExecutor executor;
    private final PauseDetector pauseDetector;
    private final SyncStateCache syncStateCache;
    private final PrimaryLease lease;
    private final LongSupplier nanoClock;
    private final Poller.Sleeper sleeper;

    ProbeController(
            PostgresSupervisor supervisor,
            CommandExecutor executor,
            PauseDetector pauseDetector,
            SyncStateCache syncStateCache,
            PrimaryLease lease,
            LongSupplier nanoClock,
            Poller.Sleeper sleeper) {
        this.supervisor = supervisor;
        this.executor = executor;
        this.pauseDetector = pauseDetector;
        this.syncStateCache = syncStateCache;
        this.lease = lease;
        this.nanoClock = nanoClock;
        this.sleeper = sleeper;
    }

    /** The response body. Load balancers use only the status code. */
    record ProbeBody(String state, String role, Optional<Long> timeline, Optional<Long> lagBytes) {}

    @RequestMapping(
            path = {
                "/",
                "/primary",
                "/master",
                "/leader",
                "/read-write",
                "/standby-leader",
                "/standby_leader",
                "/replica",
                "/read-only",
                "/read-only-sync",
                "/read-only-quorum",
                "/sync",
                "/synchronous",
                "/quorum",
                "/async",
                "/asynchronous",
                "/health",
                "/liveness",
                "/readiness"
            },
            method = {RequestMethod.GET, RequestMethod.HEAD, RequestMethod.OPTIONS},
            produces = MediaType.APPLICATION_JSON_VALUE)
    ResponseEntity<ProbeBody> probe(
            HttpServletRequest request,
            @RequestParam(required = false) Optional<String> lag,
            @RequestParam(required = false) Optional<String> wait)
            throws InterruptedException {
        RoleProbe probe = probe(request.getRequestURI());
        Optional<Long> maximumLag = lag.map(ProbeController::parseLag);
        long deadline = nanoClock.getAsLong()
                + wait.map(ProbeController::parseWait).orElse(Duration.ZERO).toNanos();
        ResponseEntity<ProbeBody> response = evaluate(probe, maximumLag);
        while (response.getStatusCode() != HttpStatus.OK && nanoClock.getAsLong() - deadline < 0) {
            sleeper.sleep(POLL_INTERVAL);
            response = evaluate(probe, maximumLag);
        }
        return response;
    }

    private ResponseEntity<ProbeBody> evaluate(RoleProbe probe, Optional<Long> maximumLag) {
        boolean roleUnverified = pauseDetector.isRoleUnverified(); // Checked before any state that may predate a pause.
        NodeStatus status = supervisor.status();
        AgentRecord record = executor.record();
        NodeFacts facts = collectFacts(status, record, roleUnverified || (record.needsLease() && !lease.isValid()));
        Optional<Boolean> synchronous = probe.needsSyncState() ? syncStateCache.get() : Optional.empty();
        boolean passes = probe.passes(facts, maximumLag, synchronous);
        String role = status.observation()
                .map(observed -> observed.inRecovery() ? "replica" : "primary")
                .orElse("unknown");
        return ResponseEntity.status(passes ? HttpStatus.OK : HttpStatus.SERVICE_UNAVAILABLE)
                .body(new ProbeBody(
                        status.state().name().toLowerCase(Locale.ROOT),
                        role,
                        status.observation().map(ServerObservation::timeline),
                        facts.lagBytes()));
    }

    private NodeFacts collectFacts(NodeStatus status, AgentRecord record, boolean roleUnverified) {
        boolean alive = nanoClock.getAsLong() - status.observedAt() < MAX_STATUS_AGE.toNanos();
        Optional<ServerObservation> observed = status.observation();
        boolean fenced = supervisor.isFenced(record);
        boolean mayBePrimary = !fenced
                && (record.servesAsPrimary() || record.assignment().isEmpty())
                && !roleUnverified
                && status.state() == PostgresState.RUNNING;
        return new NodeFacts(
                alive,
                observed.isPresent(),
                mayBePrimary && observed.filter(server -> !server.inRecovery()).isPresent(),
                !fenced && observed.filter(ServerObservation::isStreaming).isPresent(),
                observed.flatMap(ServerObservation::lagBytes));
    }

    private static RoleProbe probe(String path) {
        return switch (path.substring(1)) {
            case "", "master", "leader", "read-write" -> RoleProbe.PRIMARY;
            case "synchronous", "quorum" -> RoleProbe.SYNC;
            case "read-only-quorum" -> RoleProbe.READ_ONLY_SYNC;
            case "asynchronous" -> RoleProbe.ASYNC;
            case String name -> RoleProbe.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
        };
    }

    private static Duration parseWait(String wait) {
        return parseDuration(wait)
                .filter(duration -> !duration.isNegative() && duration.compareTo(MAX_WAIT) <= 0)
                .orElseThrow(() -> ProblemException.ofField(
                        ProblemCode.MALFORMED_REQUEST,
                        "wait",
                        "must be a duration of at most " + MAX_WAIT.toMillis() + "ms, such as 400ms (got " + wait
                                + ")"));
    }

    private static Optional<Duration> parseDuration(String text) {
        try {
            return Optional.of(DurationStyle.detectAndParse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // Not a valid duration.
        }
    }

    private static Long parseLag(String lag) {
        return LagLimit.parse(lag)
                .orElseThrow(() -> ProblemException.ofField(
                        ProblemCode.MALFORMED_REQUEST,
                        "lag",
                        "must be a size such as 10MB or 16kB, or a number of bytes (got " + lag + ")"));
    }
}
