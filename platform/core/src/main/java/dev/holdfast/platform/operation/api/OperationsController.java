package dev.holdfast.platform.operation.api;

import dev.holdfast.api.Page;
import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.access.ChecksClusterAccess;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.operation.Operations;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists, confirms and cancels operations. */
@RestController
@RequestMapping(path = "/api/v1/operations", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Operations")
class OperationsController {

    private final ClusterStateStore store;
    private final WriteExecutor writes;

    OperationsController(ClusterStateStore store, WriteExecutor writes) {
        this.store = store;
        this.writes = writes;
    }

    @GetMapping
    @ChecksClusterAccess
    @Operation(
            operationId = "listOperations",
            summary = "List operations",
            description = "Returns the most recently changed first.")
    Page<OperationView> operations(
            @RequestParam Optional<ClusterId> cluster,
            @RequestParam Optional<OperationState> state,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @Parameter(description = "Cursor from `next` of the previous page.") @RequestParam Optional<String> after) {
        return OperationView.page(
                after,
                limit,
                before -> store.read(view -> ClusterAccess.current()
                        .merge(
                                view,
                                cluster,
                                each -> view.operations(each, state, before, limit + 1),
                                found -> found.version())));
    }

    @GetMapping("/{id}")
    @Operation(operationId = "getOperation", summary = "Get an operation")
    @ApiResponse(responseCode = "200", content = @Content(schema = @Schema(implementation = OperationView.class)))
    ResponseEntity<OperationView> operation(@PathVariable OperationId id) {
        var operation = store.read(view -> Operations.require(view, id));
        return ResponseEntity.ok().eTag(VersionTag.of(operation.version())).body(OperationView.of(operation));
    }

    @PostMapping("/{id}/cancel")
    @Operation(operationId = "cancelOperation", summary = "Cancel an operation", description = """
            A draining node is enabled again, and a restarting node is returned to service first. No further nodes \
            are changed. A DR plan starts no further steps, and a live drill undoes its changes.""")
    @ApiResponse(responseCode = "202", content = @Content(schema = @Schema(implementation = OperationView.class)))
    ResponseEntity<?> cancel(@PathVariable OperationId id, WriteRequest request) {
        String caller = Caller.current().name();
        return apply(request, "", id, change -> Operations.cancel(change, id, caller));
    }

    @PostMapping("/{id}/confirm")
    @Operation(
            operationId = "confirmOperationStep",
            summary = "Confirm a waiting step",
            description = "Approves a step of a DR plan, or confirms a restart that an operator performs.")
    @ApiResponse(responseCode = "202", content = @Content(schema = @Schema(implementation = OperationView.class)))
    ResponseEntity<?> confirm(
            @PathVariable OperationId id,
            @Valid @RequestBody(required = false) @Nullable ConfirmRequest body,
            WriteRequest request) {
        ConfirmRequest confirmed = body == null ? ConfirmRequest.EMPTY : body;
        if (confirmed.node().isPresent() && confirmed.step().isPresent()) {
            throw ProblemException.ofField(ProblemCode.VALIDATION_FAILED, "step", "must not be set together with node");
        }
        Optional<String> step = confirmed.node().map(node -> "restart/" + node).or(confirmed::step);
        String caller = Caller.current().name();
        return apply(request, confirmed, id, change -> Operations.confirm(change, id, step, caller));
    }

    private ResponseEntity<?> apply(
            WriteRequest request,
            Object body,
            OperationId id,
            Function<StateChange, dev.holdfast.platform.store.operation.Operation> command) {
        return writes.execute(request, Optional.of(body), change -> {
            request.preconditions()
                    .require(
                            "operation " + id,
                            Optional.of(Operations.require(change, id).version()));
            OperationView view = OperationView.of(command.apply(change));
            return request.dryRun() ? ResponseEntity.ok(view) : OperationStarter.accepted(view);
        });
    }
}
