package dev.holdfast.failover.maintenance.api;

import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.maintenance.decision.OperationParametersBuilder;
import dev.holdfast.failover.maintenance.decision.OperationSpec;
import dev.holdfast.failover.maintenance.decision.OperationType;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.operation.api.OperationStarter;
import dev.holdfast.platform.operation.api.OperationView;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.SafetyOverride;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Starts operations on nodes and clusters. */
@RestController
@RequestMapping(path = "/api/v1", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Operations")
@ApiResponse(
        responseCode = "202",
        description = "Started; poll the URL in Location for progress",
        content = @Content(schema = @Schema(implementation = OperationView.class)))
@ApiResponse(
        responseCode = "200",
        description = "Dry run: the planned steps",
        content = @Content(schema = @Schema(implementation = OperationPlanView.class)))
@ApiResponse(
        responseCode = "409",
        description =
                "operation-in-progress, last-healthy-node, node-is-primary, cluster-not-ready or wrong-kind-of-cluster",
        content = @Content(mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE))
record OperationStartController(OperationCommands commands, WriteExecutor writes) {

    @PostMapping("/nodes/{id}/drain")
    @Operation(operationId = "drainNode", summary = "Drain a node", description = """
            Stops new requests and waits for in-flight requests. On timeout, completes and reports how many \
            remained.""")
    ResponseEntity<?> drain(
            @PathVariable NodeId id,
            @Parameter(
                            description =
                                    "Proceeds even for the last serving node. Requires the `admin` scope and a reason.")
                    @RequestParam(defaultValue = "false")
                    boolean force,
            @Valid @RequestBody(required = false) @Nullable NodeOperationRequest body,
            WriteRequest write) {
        return startOnNode(OperationType.DRAIN, id, body, force, write);
    }

    @PostMapping("/nodes/{id}/maintenance")
    @Operation(
            operationId = "startNodeMaintenance",
            summary = "Start node maintenance",
            description = "Drains the node and takes it out of service.")
    ResponseEntity<?> maintenance(
            @PathVariable NodeId id,
            @Parameter(
                            description =
                                    "Proceeds even for the last serving node. Requires the `admin` scope and a reason.")
                    @RequestParam(defaultValue = "false")
                    boolean force,
            @Valid @RequestBody(required = false) @Nullable NodeOperationRequest body,
            WriteRequest write) {
        return startOnNode(OperationType.MAINTENANCE, id, body, force, write);
    }

    @PostMapping("/nodes/{id}/enable")
    @Operation(
            operationId = "enableNode",
            summary = "Enable a node",
            description = "The operation completes when the node receives traffic.")
    ResponseEntity<?> enable(
            @PathVariable NodeId id,
            @Valid @RequestBody(required = false) @Nullable NodeOperationRequest body,
            WriteRequest write) {
        return startOnNode(OperationType.ENABLE, id, body, false, write);
    }

    @PostMapping("/nodes/{id}/restart")
    @Operation(operationId = "restartDatabaseNode", summary = "Restart a database node", description = """
            Waits until the cluster can tolerate it, restarts PostgreSQL and waits for replication. By default, a \
            primary switches over first.""")
    ResponseEntity<?> restart(
            @PathVariable NodeId id,
            @Parameter(description = "Proceeds even if writes will block. Requires the `admin` scope and a reason.")
                    @RequestParam(defaultValue = "false")
                    boolean force,
            @Valid @RequestBody(required = false) @Nullable ServerRestartRequest body,
            WriteRequest write) {
        ServerRestartRequest request = body == null ? ServerRestartRequest.EMPTY : body;
        var parameters = OperationParametersBuilder.builder()
                .reason(request.reason())
                .force(force)
                .nodes(List.of())
                .restartTimeout(request.restartTimeout())
                .healthyTimeout(request.healthyTimeout())
                .primary(Optional.of(request.primary()))
                .build();
        OperationSpec spec = new OperationSpec(OperationType.RESTART, Optional.of(id), parameters);
        return start(write, request, spec, clusterOfNode(id, write));
    }

    @PostMapping("/clusters/{id}/rolling-restart")
    @Operation(operationId = "startRollingRestart", summary = "Start a rolling restart", description = """
            Drains, restarts, checks and enables the nodes in turn, and stops at the first that does not recover. \
            Without a restart hook, an operator restarts and confirms each node. PostgreSQL clusters restart \
            standbys first and the primary last.""")
    ResponseEntity<?> rollingRestart(
            @PathVariable ClusterId id,
            @Parameter(description = "Proceeds with too few serving nodes. Requires the `admin` scope and a reason.")
                    @RequestParam(defaultValue = "false")
                    boolean force,
            @Valid @RequestBody(required = false) @Nullable RollingRestartRequest body,
            WriteRequest write) {
        RollingRestartRequest request = body == null ? RollingRestartRequest.EMPTY : body;
        var parameters = OperationParametersBuilder.builder()
                .reason(request.reason())
                .force(force)
                .maxUnavailable(Optional.of(request.maxUnavailable()))
                .nodes(request.nodes())
                .restartTimeout(request.restartTimeout())
                .healthyTimeout(request.healthyTimeout())
                .primary(request.primary())
                .external(request.external())
                .build();
        OperationSpec spec = new OperationSpec(OperationType.ROLLING_RESTART, Optional.empty(), parameters);
        return start(write, request, spec, change -> {
            Cluster cluster = change.cluster(id).orElseThrow(() -> ProblemException.notFound(id));
            write.preconditions().require("cluster " + id, Optional.of(cluster.version()));
            return id;
        });
    }

    private ResponseEntity<?> startOnNode(
            OperationType type, NodeId id, @Nullable NodeOperationRequest body, boolean force, WriteRequest write) {
        NodeOperationRequest request = body == null ? NodeOperationRequest.EMPTY : body;
        var parameters = OperationParametersBuilder.builder()
                .reason(request.reason())
                .force(force)
                .nodes(List.of())
                .timeout(request.timeout())
                .build();
        OperationSpec spec = new OperationSpec(type, Optional.of(id), parameters);
        return start(write, request, spec, clusterOfNode(id, write));
    }

    private Function<StateChange, ClusterId> clusterOfNode(NodeId id, WriteRequest write) {
        return change -> {
            Node node = change.node(id).orElseThrow(() -> ProblemException.notFound(id));
            write.preconditions().require("node " + id, Optional.of(node.version()));
            return node.cluster();
        };
    }

    /** Starts the operation on the cluster that {@code target} returns after checking the preconditions. */
    private ResponseEntity<?> start(
            WriteRequest write, Object body, OperationSpec spec, Function<StateChange, ClusterId> target) {
        if (spec.parameters().force()) {
            SafetyOverride.requireAllowed(spec.parameters().reason());
        }
        String caller = Caller.current().name();
        return writes.execute(write, Optional.of(body), change -> {
            var operation = commands.start(change, target.apply(change), spec, caller);
            return write.dryRun()
                    ? ResponseEntity.ok(OperationPlanView.of(operation))
                    : OperationStarter.accepted(OperationView.of(operation));
        });
    }
}
