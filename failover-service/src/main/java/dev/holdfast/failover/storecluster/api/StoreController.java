package dev.holdfast.failover.storecluster.api;

import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.failover.primary.api.DegradeRequest;
import dev.holdfast.failover.primary.api.FailoverCommands.RequestTemplate;
import dev.holdfast.failover.primary.api.FailoverRequest;
import dev.holdfast.failover.primary.api.SwitchoverRequest;
import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.storecluster.StoreReconciler;
import dev.holdfast.failover.storecluster.decision.StoreStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.signal.ReplicaReporter;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.SafetyOverride;
import dev.holdfast.platform.web.WriteRequest;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows and operates the store cluster. No request needs the store itself. */
@RestController
@RequestMapping(path = StoreController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Store")
record StoreController(Optional<StoreReconciler> reconciler, Optional<ReplicaReporter> reporter) {

    static final String PATH = "/api/v1/store";

    private static final ProblemType NOT_MANAGED =
            ProblemType.of(409, "store-not-managed", "Holdfast does not run the store");
    private static final String ACCEPTED = "Accepted; poll the URL in Location for progress";
    private static final String DRY_RUN = "Dry run: the resulting state";

    @GetMapping
    @Operation(operationId = "getStore", summary = "Get the store cluster", description = """
            Works while the store is down. The events are copied to the journal as `STORE_CHANGED`.""")
    ResponseEntity<StoreView> get() {
        return reconciler
                .map(running -> toResponse(ResponseEntity.ok(), running.status()))
                .orElseGet(
                        () -> ResponseEntity.ok(StoreView.unmanaged(reporter.flatMap(ReplicaReporter::failingSince))));
    }

    @PostMapping("/switchover")
    @Operation(operationId = "startStoreSwitchover", summary = "Start a switchover of the store", description = """
            Moves the store's primary without data loss. It cannot be scheduled. Like the other requests to the store \
            cluster, it fails with `store-not-managed` if the store is external or a single server.""")
    @ApiResponse(responseCode = "202", description = ACCEPTED)
    @ApiResponse(responseCode = "200", description = DRY_RUN)
    ResponseEntity<StoreView> switchover(
            @Valid @RequestBody(required = false) @Nullable SwitchoverRequest body, WriteRequest write) {
        SwitchoverRequest request = body == null ? SwitchoverRequest.EMPTY : body;
        if (request.at().isPresent()) {
            throw ProblemException.ofField(
                    ProblemCode.VALIDATION_FAILED,
                    "at",
                    "must be omitted, because a switchover of the store cannot be scheduled");
        }
        request.target().ifPresent(this::requireMember);
        return submit(write, request.toTemplate(Caller.current(), false));
    }

    @PostMapping("/failover")
    @Operation(operationId = "startStoreFailover", summary = "Start a failover of the store", description = """
            Replaces the store's primary regardless of its health. With `allowDataLoss`, this recovers from the \
            permanent loss of two nodes.""")
    @ApiResponse(responseCode = "202", description = ACCEPTED)
    @ApiResponse(responseCode = "200", description = DRY_RUN)
    ResponseEntity<StoreView> failover(
            @Valid @RequestBody(required = false) @Nullable FailoverRequest body, WriteRequest write) {
        FailoverRequest request = body == null ? FailoverRequest.EMPTY : body;
        if (request.allowDataLoss()) {
            SafetyOverride.requireAllowed("allowDataLoss", request.reason());
        }
        request.target().ifPresent(this::requireMember);
        return submit(write, request.toTemplate(Caller.current().name()));
    }

    @PostMapping("/degrade")
    @Operation(operationId = "degradeStore", summary = "Run the store without a standby", description = """
            Lets the store's primary acknowledge commits alone until a standby has caught up. Requires the scope \
            `admin`.""")
    @ApiResponse(responseCode = "202", description = ACCEPTED)
    @ApiResponse(responseCode = "200", description = DRY_RUN)
    ResponseEntity<StoreView> degrade(@Valid @RequestBody DegradeRequest body, WriteRequest write) {
        SafetyOverride.requireAllowed("degrade", Optional.of(body.reason()));
        String caller = Caller.current().name();
        return submit(
                write,
                new RequestTemplate(
                        Optional.empty(), epoch -> new OperatorRequest.Degrade(epoch, caller, body.reason())));
    }

    private void requireMember(NodeId node) {
        List<NodeId> nodes = requireManaged().status().observation().members().stream()
                .map(Member::id)
                .toList();
        if (!nodes.contains(node)) {
            throw ProblemException.ofField(
                    ProblemCode.VALIDATION_FAILED,
                    "target",
                    "must be one of the store's nodes, " + nodes + " (got " + node + ")");
        }
    }

    private StoreReconciler requireManaged() {
        return reconciler.orElseThrow(() -> new ProblemException(
                NOT_MANAGED, "The store is external or a single server, because holdfast.store-cluster is not set."));
    }

    private ResponseEntity<StoreView> submit(WriteRequest write, RequestTemplate request) {
        StoreStatus status = requireManaged().submit(request, write);
        return write.dryRun()
                ? ResponseEntity.ok()
                        .header(WriteRequest.DRY_RUN_HEADER, "true")
                        .body(StoreView.of(status))
                : toResponse(ResponseEntity.accepted().location(URI.create(PATH)), status);
    }

    private static ResponseEntity<StoreView> toResponse(ResponseEntity.BodyBuilder response, StoreStatus status) {
        status.record().ifPresent(record -> response.eTag(VersionTag.of(record.version())));
        return response.body(StoreView.of(status));
    }
}
