package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.command.AgentRecord;
import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.upgrade.InventoryRequest;
import dev.holdfast.api.upgrade.ServerInventory;
import dev.holdfast.api.upgrade.UpgradeTaskRequest;
import dev.holdfast.api.upgrade.UpgradeTaskStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Set;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Implements {@link UpgradeAgentApi}. The password is kept only in memory and in the subscriptions. */
@RestController
@RequestMapping(path = "/api/v1/agent/upgrade", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Agent", description = "Agent of a PostgreSQL node, called by failover-service")
class UpgradeController {

    private static final String NOT_PRIMARY = "The node is not a running primary.";

    private final CommandExecutor executor;
    private final PostgresEngine engine;
    private final TaskRunner runner;

    UpgradeController(CommandExecutor executor, PostgresEngine engine) {
        this.executor = executor;
        this.engine = engine;
        this.runner = new TaskRunner(engine.localServer(), engine.binaries());
    }

    @PostMapping("/inventory")
    @Operation(summary = "Inspect the server for a major upgrade", description = "Changes nothing.")
    ServerInventory inspect(@Valid @RequestBody InventoryRequest request) {
        if (!isPrimary(request.cluster(), request.node())) {
            throw new ProblemException(ProblemCode.CLUSTER_NOT_READY, NOT_PRIMARY);
        }
        try {
            return ServerInspector.inspect(
                    engine.localServer(),
                    engine.binaries(),
                    request.probedExtensions().orElse(Set.of()));
        } catch (SQLException | IOException e) {
            throw new ProblemException(ProblemCode.CLUSTER_NOT_READY, "Cannot inspect the server: " + e.getMessage());
        }
    }

    @PostMapping("/tasks")
    @Operation(
            summary = "Run a task of a major upgrade",
            description = "Starts or polls the task, and waits up to a second for its result.")
    UpgradeTaskStatus run(@Valid @RequestBody UpgradeTaskRequest request) throws InterruptedException {
        return isPrimary(request.cluster(), request.node())
                ? runner.run(request)
                : new UpgradeTaskStatus(UpgradeTaskStatus.State.FAILED, NOT_PRIMARY);
    }

    private boolean isPrimary(ClusterId cluster, NodeId node) {
        AgentRecord record = executor.record();
        record.requireNode(cluster, node);
        return record.servesAsPrimary()
                && record.fenced().isEmpty()
                && engine.localServer().isReady();
    }
}
