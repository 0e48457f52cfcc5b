package dev.holdfast.failover.primary.api;

import dev.holdfast.api.replication.PrimaryView;
import dev.holdfast.failover.agent.ClusterAgentClient.StatusResponses;
import dev.holdfast.failover.primary.api.FailoverCommands.RequestTemplate;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Handles requests to reinitialize standbys. */
@RestController
@RequestMapping(path = "/api/v1/clusters/{id}/nodes/{node}", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "PostgreSQL")
class ReinitializeController {

    private final FailoverCommands commands;
    private final PrimaryRequestHandler requestHandler;

    ReinitializeController(FailoverCommands commands, PrimaryRequestHandler requestHandler) {
        this.commands = commands;
        this.requestHandler = requestHandler;
    }

    @PostMapping("/reinitialize")
    @Operation(operationId = "reinitializeStandby", summary = "Reinitialize a standby", description = """
            Replaces its data with a clone of the primary and retains the old data temporarily. Follow progress in \
            `pendingReinit` of the primary state.""")
    @ApiResponse(
            responseCode = "202",
            description = "Accepted; poll the URL in Location for progress",
            content = @Content(schema = @Schema(implementation = PrimaryView.class)))
    @ApiResponse(
            responseCode = "200",
            description = "Dry run: the resulting primary state",
            content = @Content(schema = @Schema(implementation = PrimaryView.class)))
    @ApiResponse(
            responseCode = "409",
            description = "Rejected with `failover-rejected`; see `rejection` and `detail`",
            content = @Content(mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE))
    ResponseEntity<?> reinitialize(
            @PathVariable ClusterId id,
            @PathVariable NodeId node,
            @Valid @RequestBody(required = false) @Nullable ReinitializeRequest body,
            WriteRequest write) {
        ReinitializeRequest request = body == null ? ReinitializeRequest.EMPTY : body;
        String caller = Caller.current().name();
        StatusResponses responses = commands.queryAgents(id);
        var template = new RequestTemplate(
                request.epoch(),
                epoch -> new OperatorRequest.Reinitialize(
                        epoch, caller, node, request.reason().orElse("")));
        return requestHandler.executeWrite(write, id, Optional.of(request), change -> {
            FailoverCommands.requirePostgresNode(change, id, node);
            return commands.applyRequest(change, id, responses, template);
        });
    }
}
