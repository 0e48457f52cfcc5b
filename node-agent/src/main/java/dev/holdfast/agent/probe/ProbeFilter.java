package dev.holdfast.agent.probe;

import dev.holdfast.agent.command.AgentRecord;
import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.lease.PrimaryLease;
import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.agent.probe.RoleProbe.NodeFacts;
import dev.holdfast.agent.supervision.PauseDetector;
import dev.holdfast.agent.supervision.PostgresSupervisor;
import dev.holdfast.agent.supervision.ServerStatus;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.platform.web.ProblemWriter;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Serves role probes on the paths that load balancers already use for PostgreSQL clusters. Responds with 200 if the
 * probe passes, and with 503 otherwise. Load balancers have no tokens and probe often, so this filter responds before
 * authentication, tracing and Spring MVC, which cost several times as much as the probe.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 1) // Ahead of the authentication filters.
record ProbeFilter(
        PostgresSupervisor supervisor,
        CommandExecutor executor,
        PauseDetector pauseDetector,
        SyncStateCache syncStateCache,
        PrimaryLease lease,
        LongSupplier nanoClock,
        Poller.Sleeper sleeper,
        JsonMapper mapper,
        ProblemWriter problems)
        implements Filter {

    private static final Set<String> PATHS = Set.of(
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
            "/readiness");

    private static final Set<String> METHODS = Set.of("GET", "HEAD", "OPTIONS");

    /** An older status means that the supervisor's check hangs. */
    private static final Duration MAX_STATUS_AGE = Duration.ofSeconds(5);

    /** The interval at which a waiting request rechecks the cached status. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /** Limited because probes are unauthenticated and each waiting request holds resources. Clients can retry. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    /** The response body. Load balancers use only the status code. */
    record ProbeBody(String state, String role, Optional<Long> timeline, Optional<Long> lagBytes) {}

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (!(request instanceof HttpServletRequest http
                && PATHS.contains(http.getRequestURI())
                && METHODS.contains(http.getMethod()))) {
            chain.doFilter(request, response);
            return;
        }
        try {
            write(probe(http), MediaType.APPLICATION_JSON_VALUE, (HttpServletResponse) response);
        } catch (ProblemException e) {
            write(problems.toResponse(e), MediaType.APPLICATION_PROBLEM_JSON_VALUE, (HttpServletResponse) response);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServletException("Interrupted while waiting for the probe to pass", e);
        }
    }

    private void write(ResponseEntity<?> entity, String contentType, HttpServletResponse response) throws IOException {
        byte[] body = mapper.writeValueAsBytes(entity.getBody());
        response.setStatus(entity.getStatusCode().value());
        response.setContentType(contentType);
        response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }

    private ResponseEntity<ProbeBody> probe(HttpServletRequest request) throws InterruptedException {
        Optional<String> lag = Optional.ofNullable(request.getParameter("lag"));
        Optional<String> wait = Optional.ofNullable(request.getParameter("wait"));
        RoleProbe probe = probe(request.getRequestURI());
        Optional<Long> maximumLag = lag.map(ProbeFilter::parseLag);
        long deadline = nanoClock.getAsLong()
                + wait.map(ProbeFilter::parseWait).orElse(Duration.ZERO).toNanos();
        ResponseEntity<ProbeBody> response = evaluate(probe, maximumLag);
        while (response.getStatusCode() != HttpStatus.OK && nanoClock.getAsLong() - deadline < 0) {
            sleeper.sleep(POLL_INTERVAL);
            response = evaluate(probe, maximumLag);
        }
        return response;
    }

    private ResponseEntity<ProbeBody> evaluate(RoleProbe probe, Optional<Long> maximumLag) {
        boolean roleUnverified = pauseDetector.isRoleUnverified(); // Checked before any state that may predate a pause.
        ServerStatus status = supervisor.status();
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

    private NodeFacts collectFacts(ServerStatus status, AgentRecord record, boolean roleUnverified) {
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
