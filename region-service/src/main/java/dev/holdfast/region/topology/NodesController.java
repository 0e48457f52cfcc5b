package dev.holdfast.region.topology;

import static dev.holdfast.region.request.DocumentMediaTypes.JSON;
import static dev.holdfast.region.request.DocumentMediaTypes.MERGE_PATCH;
import static dev.holdfast.region.request.DocumentMediaTypes.YAML;

import dev.holdfast.api.AdminStateRequest;
import dev.holdfast.api.NodeView;
import dev.holdfast.api.Page;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeSpec;
import dev.holdfast.platform.access.ChecksClusterAccess;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.PutDocument;
import dev.holdfast.platform.web.SafetyOverride;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import dev.holdfast.region.declaration.TextValidator;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.request.Pagination;
import dev.holdfast.region.request.ResourceResponses;
import dev.holdfast.region.status.CurrentHealth;
import dev.holdfast.region.status.TopologyStatus;
import dev.holdfast.region.team.OwnAddresses;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;

/** Serves the part of {@code /api/v1/nodes} that declares nodes and sets their admin state. */
@RestController
@RequestMapping("/api/v1/nodes")
@Tag(name = "Nodes")
record NodesController(ClusterStateStore store, WriteExecutor writes, NodeService service) {

    private static final String FORCE_DESCRIPTION =
            "Proceeds even for the last serving node. Requires the `admin` scope and a reason.";

    static final String REASON_DESCRIPTION = "Reason, required with `force`.";

    @GetMapping
    @ChecksClusterAccess
    @Operation(operationId = "listNodes", summary = "List nodes", description = "Sorted by ID.")
    Page<NodeView> list(
            @RequestParam Optional<ClusterId> cluster,
            @RequestParam Optional<RegionId> region,
            @RequestParam Optional<ZoneId> zone,
            @RequestParam Optional<AdminState> adminState,
            @RequestParam Optional<HealthStatus> health,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @RequestParam Optional<NodeId> after) {
        List<NodeView> matching = store.read(NodesController::allNodeViews).stream()
                .filter(node -> cluster.isEmpty() || cluster.equals(node.spec().cluster()))
                .filter(node ->
                        region.isEmpty() || region.get().equals(node.spec().region()))
                .filter(node -> zone.isEmpty() || zone.get().equals(node.spec().zone()))
                .filter(node -> adminState.isEmpty()
                        || adminState.get() == node.status().adminState())
                .filter(node ->
                        health.isEmpty() || health.get() == node.status().health())
                .toList();
        return Pagination.page(matching, node -> node.id().value(), after.map(NodeId::value), limit);
    }

    @GetMapping("/{id}")
    @Operation(operationId = "getNode", summary = "Get a node")
    NodeView get(@PathVariable NodeId id, HttpServletResponse response) {
        NodeView node = store.read(view -> {
            Node found = NodeService.require(view, id);
            ClusterAccess.current().require(view, found.cluster());
            return NodeService.toView(view, found);
        });
        return ResourceResponses.withEtag(response, node.version(), node);
    }

    @PutDocument("/{id}")
    @Operation(operationId = "putNode", summary = "Create or replace a node", description = """
            A new or moved node receives traffic after it passes its health check and synchronization hook. Taking \
            the last serving node out of service requires `force`.""")
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = {
                @Content(mediaType = JSON, schema = @Schema(implementation = NodeSpec.class)),
                @Content(mediaType = YAML, schema = @Schema(implementation = NodeSpec.class))
            })
    @ApiResponse(responseCode = "200", description = "The updated node")
    @ApiResponse(responseCode = "201", description = "The new node")
    ResponseEntity<NodeView> declare(
            @PathVariable NodeId id,
            @Parameter(description = FORCE_DESCRIPTION) @RequestParam(defaultValue = "false") boolean force,
            @Parameter(description = REASON_DESCRIPTION) @RequestParam Optional<String> reason,
            @RequestBody NodeSpec declaration,
            WriteRequest request) {
        Optional<String> forceReason = authorizeForce(force, reason);
        OwnAddresses.Found own = service.findOwnAddresses(declaration);
        return writes.execute(
                request,
                Optional.of(declaration),
                change -> service.declare(change, request.preconditions(), id, declaration, own, forceReason));
    }

    @PatchMapping(
            path = "/{id}",
            consumes = {MERGE_PATCH, JSON},
            produces = JSON)
    @Operation(
            operationId = "updateNode",
            summary = "Update a node",
            description = "Applies a JSON merge patch (RFC 7396) to the declaration.")
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = @Content(mediaType = MERGE_PATCH, schema = @Schema(implementation = NodeSpec.class)))
    @ApiResponse(responseCode = "200", description = "The updated node")
    ResponseEntity<NodeView> patch(
            @PathVariable NodeId id,
            @Parameter(description = FORCE_DESCRIPTION) @RequestParam(defaultValue = "false") boolean force,
            @Parameter(description = REASON_DESCRIPTION) @RequestParam Optional<String> reason,
            @RequestBody JsonNode patch,
            WriteRequest request) {
        Optional<String> forceReason = authorizeForce(force, reason);
        OwnAddresses.Found own = service.findOwnAddresses(store, id, patch);
        return writes.execute(
                request,
                Optional.of(patch),
                change -> service.patch(change, request.preconditions(), id, patch, own, forceReason));
    }

    @DeleteMapping("/{id}")
    @Operation(operationId = "deleteNode", summary = "Delete a node", description = """
            In-flight requests continue; drain the node first to wait for them. Deleting the last serving node \
            requires `force`.""")
    @ApiResponse(responseCode = "204", description = "Deleted", content = @Content)
    ResponseEntity<?> delete(
            @PathVariable NodeId id,
            @Parameter(description = FORCE_DESCRIPTION) @RequestParam(defaultValue = "false") boolean force,
            @Parameter(description = REASON_DESCRIPTION) @RequestParam Optional<String> reason,
            WriteRequest request) {
        Optional<String> forceReason = authorizeForce(force, reason);
        return writes.execute(
                request, Optional.empty(), change -> service.delete(change, request.preconditions(), id, forceReason));
    }

    @PutDocument("/{id}/admin-state")
    @Operation(operationId = "setNodeAdminState", summary = "Set node admin state", description = """
            Takes effect immediately. Use the drain, maintenance and enable operations to track completion. A node \
            that leaves `MAINTENANCE` synchronizes again. Taking the last serving node out of service requires \
            `force`.""")
    @ApiResponse(responseCode = "200", description = "The updated node")
    ResponseEntity<NodeView> setAdminState(
            @PathVariable NodeId id,
            @Parameter(description = FORCE_DESCRIPTION) @RequestParam(defaultValue = "false") boolean force,
            @RequestBody AdminStateRequest body,
            WriteRequest request) {
        if (force) {
            SafetyOverride.requireAllowed(body.reason());
        }
        return writes.execute(
                request,
                Optional.of(body),
                change -> service.setAdminState(change, request.preconditions(), id, body, force));
    }

    /** Authorizes a forced change and returns its reason, or empty if {@code force} is false. */
    static Optional<String> authorizeForce(boolean force, Optional<String> reason) {
        if (!force) {
            return Optional.empty();
        }
        SafetyOverride.requireAllowed(reason);
        Violations violations = new Violations();
        reason.ifPresent(text -> TextValidator.check("reason", text, violations));
        violations.throwIfAny();
        return reason;
    }

    private static List<NodeView> allNodeViews(StateView view) {
        return ClusterStateReplica.readAll(view).clusters().values().stream()
                .filter(snapshot -> ClusterAccess.current().allows(snapshot.cluster()))
                .map(CurrentHealth.of(view))
                .flatMap(snapshot -> snapshot.nodes().stream().map(node -> TopologyStatus.nodeView(node, snapshot)))
                .sorted(Comparator.comparing(NodeView::id))
                .toList();
    }
}
