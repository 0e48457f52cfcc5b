package dev.holdfast.agent.control;

import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.postgres.engine.ConsistencyCheckExecutor;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.api.agent.CheckRequest;
import dev.holdfast.api.agent.CheckResponse;
import dev.holdfast.api.agent.ReloadRequest;
import dev.holdfast.api.agent.ReloadResponse;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Handles requests that do not change the node's role: consistency checks and configuration reloads. */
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
}
