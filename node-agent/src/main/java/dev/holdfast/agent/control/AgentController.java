package dev.holdfast.agent.control;

import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.isolation.ControlPlaneContact;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.agent.postgres.replication.UpstreamCheck;
import dev.holdfast.agent.supervision.PauseDetector;
import dev.holdfast.agent.supervision.PostgresSupervisor;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.model.network.Endpoint;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Accepts commands and reports the node's state. */
@RestController
@RequestMapping(path = "/api/v1/agent", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Agent", description = "Agent of a PostgreSQL node, called by failover-service")
record AgentController(
        CommandExecutor executor,
        ReportBuilder reportBuilder,
        ReportStreamer streamer,
        ControlPlaneContact contact,
        PauseDetector pauseDetector,
        PostgresSupervisor supervisor,
        PostgresEngine engine) {

    private static final Logger log = LoggerFactory.getLogger(AgentController.class);

    static final int MAX_HOLD_MILLIS = 10_000;

    @GetMapping("/state")
    @Operation(
            summary = "Get node state",
            description = "A service passes the cluster epoch that it knows. The call is also the heartbeat that"
                    + " tells a primary that the control plane is reachable. With knownState, the response is"
                    + " delayed until PostgreSQL is in a different state or holdMillis has elapsed.")
    AgentReport state(
            @RequestParam(required = false) Optional<Long> epoch,
            @RequestParam(required = false) Optional<PostgresState> knownState,
            @RequestParam(required = false) Optional<@Min(0) @Max(MAX_HOLD_MILLIS) Integer> holdMillis)
            throws InterruptedException {
        recordContact(epoch);
        if (knownState.isPresent() && holdMillis.isPresent()) {
            // Contact is recorded when a poll starts, so the next poll must start well within the isolation timeout.
            long limitMillis = supervisor.isolationTimeout().toMillis() / 2;
            supervisor.awaitStateChange(knownState.get(), Duration.ofMillis(Math.min(holdMillis.get(), limitMillis)));
        }
        return reportBuilder.build();
    }

    @GetMapping(path = "/updates", produces = MediaType.APPLICATION_NDJSON_VALUE)
    @Operation(
            summary = "Stream node state",
            description = "Sends one line per interval for up to a minute: a report if the node has changed, and"
                    + " otherwise a confirmation of the previous one.")
    void updates(
            @RequestParam(required = false) Optional<Long> epoch,
            @RequestParam @Min(1) @Max(MAX_HOLD_MILLIS) int intervalMillis,
            HttpServletResponse response)
            throws InterruptedException {
        recordContact(epoch);
        response.setContentType(MediaType.APPLICATION_NDJSON_VALUE);
        try {
            streamer.stream(Duration.ofMillis(intervalMillis), response.getOutputStream());
        } catch (IOException e) {
            log.debug("The caller has closed its report stream: {}", e.getMessage());
        }
    }

    @PostMapping("/upstream-check")
    @Operation(
            summary = "Check the upstream",
            description = "A standby ends its WAL stream if the machine of its upstream is silent for timeoutMillis."
                    + " Responds with the state of the node after the check.")
    AgentReport checkUpstream(@RequestParam @Min(100) @Max(MAX_HOLD_MILLIS) int timeoutMillis)
            throws InterruptedException {
        Optional<Endpoint> upstream = executor.record().upstreamAddress();
        try {
            if (upstream.isPresent()) {
                new UpstreamCheck(engine.localServer()).run(upstream.get(), Duration.ofMillis(timeoutMillis));
            }
        } catch (PostgresException e) {
            log.debug("Cannot check the upstream; the report shows the state of the server: {}", e.getMessage());
        }
        return reportBuilder.build();
    }

    private void recordContact(Optional<Long> epoch) {
        pauseDetector.check();
        if (isServiceCaller()) {
            contact.recordContact(epoch, executor.record().accepted().epoch());
        }
    }

    @PostMapping("/commands")
    @Operation(
            summary = "Submit a command",
            description = "Responds when the requested state is reached, or after a short wait with IN_PROGRESS."
                    + " Repeat the command to poll for its outcome. A command whose fencing token is lower"
                    + " than an accepted one is rejected with stale-command.")
    CommandResponse submitCommand(@Valid @RequestBody AgentCommand command) throws InterruptedException {
        pauseDetector.check();
        CommandResponse response = executor.submit(command);
        contact.recordContact(
                Optional.of(command.fencingToken().epoch()),
                executor.record().accepted().epoch());
        return response.withReport(reportBuilder.build());
    }

    private static boolean isServiceCaller() {
        Authentication caller = SecurityContextHolder.getContext().getAuthentication();
        return caller != null
                && caller.getAuthorities().stream()
                        .anyMatch(authority -> Scope.NODE_CONTROL.authority().equals(authority.getAuthority()));
    }
}
