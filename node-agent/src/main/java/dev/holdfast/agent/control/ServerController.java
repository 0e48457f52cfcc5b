package dev.holdfast.agent.control;

import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.engine.ConsistencyCheckExecutor;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.agent.postgres.process.ServerLogReader;
import dev.holdfast.api.agent.CheckRequest;
import dev.holdfast.api.agent.CheckResponse;
import dev.holdfast.api.agent.LogResponse;
import dev.holdfast.api.agent.ReloadRequest;
import dev.holdfast.api.agent.ReloadResponse;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.io.IOException;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Handles requests that do not change the node's role: consistency checks, configuration reloads and log reads. */
@RestController
@RequestMapping(path = "/api/v1/agent", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Agent", description = "Agent of a PostgreSQL node, called by failover-service")
record ServerController(CommandExecutor executor, PostgresEngine engine) {

    @PostMapping("/checks")
    @Operation(
            summary = "Run a consistency check",
            description = "Runs one SELECT that returns one row, with read-only privileges. A standby first replays"
                    + " WAL up to the LSN in `after`. Responds when the query has completed or failed.")
    CheckResponse check(@Valid @RequestBody CheckRequest request) throws InterruptedException {
        executor.record().requireNode(request.cluster(), request.node());
        return new ConsistencyCheckExecutor(engine.localServer()).check(request);
    }

    @PostMapping("/reload")
    @Operation(
            summary = "Reload the PostgreSQL configuration",
            description = "The response lists invalid settings, for which the server keeps its previous values.")
    ReloadResponse reload(@Valid @RequestBody ReloadRequest request) throws InterruptedException {
        executor.record().requireNode(request.cluster(), request.node());
        return engine.reload();
    }

    @PostMapping("/log")
    @Operation(summary = "Get the end of the server log", description = "Returns lines, oldest first.")
    LogResponse log(@RequestParam @Min(1) @Max(LogResponse.MAX_LINES) int lines) {
        EngineSettings settings = engine.localServer().settings();
        try {
            return new ServerLogReader(settings.logFile(), settings.data(), settings.parameters()).read(lines);
        } catch (IOException e) {
            throw new ProblemException(ProblemCode.SERVICE_UNAVAILABLE, "Cannot read the server log: " + e);
        }
    }
}
