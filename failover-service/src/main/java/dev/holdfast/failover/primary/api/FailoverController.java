package dev.holdfast.failover.primary.api;

import dev.holdfast.api.replication.PrimaryView;
import dev.holdfast.failover.primary.api.FailoverCommands.RequestTemplate;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.SafetyOverride;
import dev.holdfast.platform.web.WriteRequest;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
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
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Handles requests to start, cancel, pause and resume failovers and switchovers. */
@RestController
@RequestMapping(path = "/api/v1/clusters/{id}", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Failover")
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
record FailoverController(FailoverCommands commands, PrimaryRequestHandler requestHandler) {

    @PostMapping("/failover")
    @Operation(operationId = "startFailover", summary = "Start a failover", description = """
            Fences and replaces the primary regardless of its health. In quorum durability, promotion requires \
            proof that no acknowledged write is lost, unless `allowDataLoss` is set.""")
    ResponseEntity<?> failover(
            @PathVariable ClusterId id,
            @Valid @RequestBody(required = false) @Nullable FailoverRequest body,
            WriteRequest write) {
        FailoverRequest request = body == null ? FailoverRequest.EMPTY : body;
        if (request.allowDataLoss()) {
            SafetyOverride.requireAllowed("allowDataLoss", request.reason());
        }
        return submit(
                write,
                id,
                Optional.of(request),
                request.toTemplate(Caller.current().name()));
    }

    @PostMapping("/switchover")
    @Operation(operationId = "startSwitchover", summary = "Start a switchover", description = """
            Shuts the primary down cleanly and promotes a standby that has all of its WAL. With `at`, starts at \
            that time if it can within a minute and failover is not paused. Without `at`, the ID of its report is \
            `CLUSTER-failover-EPOCH`, with the `epoch` of the response.""")
    ResponseEntity<?> switchover(
            @PathVariable ClusterId id,
            @Parameter(
                            description =
                                    "Proceeds despite holds, and even if failover slots are lost. Requires the `admin` scope and a reason.")
                    @RequestParam(defaultValue = "false")
                    boolean force,
            @Valid @RequestBody(required = false) @Nullable SwitchoverRequest body,
            WriteRequest write) {
        SwitchoverRequest request = body == null ? SwitchoverRequest.EMPTY : body;
        if (force) {
            SafetyOverride.requireAllowed(request.reason());
        }
        String caller = Caller.current().name();
        if (request.at().isPresent()) {
            return requestHandler.executeWrite(
                    write,
                    id,
                    Optional.of(request),
                    change -> FailoverCommands.scheduleSwitchover(change, id, request, force, caller));
        }
        return submit(write, id, Optional.of(request), request.toTemplate(Caller.current(), force));
    }

    @PostMapping("/switchover/cancel")
    @Operation(
            operationId = "cancelScheduledSwitchover",
            summary = "Cancel a scheduled switchover",
            description = "Use `/failover/cancel` for a switchover that has started.")
    ResponseEntity<?> cancelScheduledSwitchover(@PathVariable ClusterId id, WriteRequest write) {
        String caller = Caller.current().name();
        return requestHandler.executeWrite(
                write, id, Optional.empty(), change -> FailoverCommands.cancelScheduledSwitchover(change, id, caller));
    }

    @PostMapping("/failover/cancel")
    @Operation(operationId = "cancelFailover", summary = "Cancel a failover", description = """
            Cancels a running failover or switchover before promotion. The primary continues in a new epoch.""")
    ResponseEntity<?> cancel(@PathVariable ClusterId id, WriteRequest write) {
        String caller = Caller.current().name();
        var template = new RequestTemplate(Optional.empty(), epoch -> new OperatorRequest.Cancel(epoch, caller));
        return submit(write, id, Optional.empty(), template);
    }

    @PostMapping("/failover/acknowledge")
    @Operation(operationId = "acknowledgeFailovers", summary = "Acknowledge failovers", description = """
            Enables automatic failover again after flapping or a restore of the store. After a restore, this \
            adopts the current primary; first make sure that no other control plane manages the cluster. \
            Also acknowledges the loss of failover slots.""")
    ResponseEntity<?> acknowledge(
            @PathVariable ClusterId id,
            @Parameter(description = "The current primary, after a restore. Required for a webhook cluster.")
                    @RequestParam
                    Optional<NodeId> primary,
            WriteRequest write) {
        String caller = Caller.current().name();
        var template = new RequestTemplate(
                Optional.empty(), epoch -> new OperatorRequest.AcknowledgeFlapping(epoch, caller, primary));
        return submit(write, id, Optional.empty(), template);
    }

    @PostMapping("/failover/degrade")
    @Operation(operationId = "degradeDurability", summary = "Restore writes without a standby", description = """
            Lets a primary whose commits wait for a missing standby acknowledge them alone. Quorum durability and \
            automatic failover resume when a standby has caught up. Requires the scope `admin`.""")
    ResponseEntity<?> degrade(@PathVariable ClusterId id, @Valid @RequestBody DegradeRequest body, WriteRequest write) {
        SafetyOverride.requireAllowed("degrade", Optional.of(body.reason()));
        String caller = Caller.current().name();
        var template = new RequestTemplate(
                Optional.empty(), epoch -> new OperatorRequest.Degrade(epoch, caller, body.reason()));
        return submit(write, id, Optional.of(body), template);
    }

    @PostMapping("/failover/pause")
    @Operation(
            operationId = "pauseAutomaticFailover",
            summary = "Pause automatic failover",
            description = "Running and manual failovers are not affected.")
    ResponseEntity<?> pause(@PathVariable ClusterId id, @Valid @RequestBody PauseRequest body, WriteRequest write) {
        String caller = Caller.current().name();
        return requestHandler.executeWrite(
                write, id, Optional.of(body), change -> FailoverCommands.pause(change, id, caller, body.reason()));
    }

    @PostMapping("/failover/resume")
    @Operation(operationId = "resumeAutomaticFailover", summary = "Resume automatic failover")
    ResponseEntity<?> resume(@PathVariable ClusterId id, WriteRequest write) {
        String caller = Caller.current().name();
        return requestHandler.executeWrite(
                write, id, Optional.empty(), change -> FailoverCommands.resume(change, id, caller));
    }

    private ResponseEntity<?> submit(WriteRequest write, ClusterId id, Optional<?> body, RequestTemplate request) {
        return commands.submit(id, request, work -> requestHandler.executeWrite(write, id, body, work));
    }
}
