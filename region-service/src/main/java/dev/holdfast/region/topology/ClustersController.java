package dev.holdfast.region.topology;

import static dev.holdfast.region.request.DocumentMediaTypes.JSON;
import static dev.holdfast.region.request.DocumentMediaTypes.MERGE_PATCH;
import static dev.holdfast.region.request.DocumentMediaTypes.YAML;

import dev.holdfast.api.ClusterView;
import dev.holdfast.api.Page;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.platform.access.ChecksClusterAccess;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.declaration.OwnerClaim;
import dev.holdfast.platform.declaration.Ownership;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.web.PutDocument;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import dev.holdfast.region.declaration.Confirmation;
import dev.holdfast.region.request.Pagination;
import dev.holdfast.region.request.ResourceResponses;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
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

/** Serves {@code /api/v1/clusters}. */
@RestController
@RequestMapping("/api/v1/clusters")
@Tag(name = "Clusters")
record ClustersController(ClusterStateStore store, WriteExecutor writes, ClusterService service) {

    private static final String FORCE_DESCRIPTION = """
            Proceeds even if a cluster in service loses all serving nodes, all routes, a listener or its published \
            names. Requires the `admin` scope and a reason.""";
    private static final String CONFIRM_DESCRIPTION = """
            The cluster ID. Required to remove or replace the backup repository of a database, or to change its \
            retention so that it can keep less.""";

    @GetMapping
    @ChecksClusterAccess
    @Operation(operationId = "listClusters", summary = "List clusters", description = "Sorted by ID.")
    Page<ClusterView> list(
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @RequestParam Optional<ClusterId> after) {
        return store.read(view -> {
            Page<Cluster> page = Pagination.page(
                    view.clusters().stream()
                            .filter(ClusterAccess.current()::allows)
                            .toList(),
                    cluster -> cluster.id().value(),
                    after.map(ClusterId::value),
                    limit);
            return Pagination.map(page, cluster -> ClusterService.toView(view, cluster));
        });
    }

    @GetMapping("/{id}")
    @Operation(operationId = "getCluster", summary = "Get a cluster", description = """
            Returns the declaration and the state of each node. The ETag is the version of the declaration.""")
    ClusterView get(@PathVariable ClusterId id, HttpServletResponse response) {
        ClusterView cluster = store.read(view -> {
            Cluster found = ClusterService.require(view, id);
            ClusterAccess.current().require(view, id);
            return ClusterService.toView(view, found);
        });
        return ResourceResponses.withEtag(response, cluster.version(), cluster);
    }

    @PutDocument("/{id}")
    @Operation(operationId = "putCluster", summary = "Create or replace a cluster", description = """
            Omitted fields take their defaults, except that nodes retain their `adminState`. Omitted nodes are \
            removed without interrupting in-flight requests. A new or moved node receives traffic after it passes \
            its health check and synchronization hook.""")
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = {
                @Content(mediaType = JSON, schema = @Schema(implementation = ClusterSpec.class)),
                @Content(mediaType = YAML, schema = @Schema(implementation = ClusterSpec.class))
            })
    @ApiResponse(responseCode = "200", description = "The updated cluster")
    @ApiResponse(responseCode = "201", description = "The new cluster")
    ResponseEntity<ClusterView> declare(
            @PathVariable ClusterId id,
            @Parameter(description = FORCE_DESCRIPTION) @RequestParam(defaultValue = "false") boolean force,
            @Parameter(description = NodesController.REASON_DESCRIPTION) @RequestParam Optional<String> reason,
            @Parameter(description = CONFIRM_DESCRIPTION) @RequestParam Optional<ClusterId> confirm,
            @Parameter(description = OwnerClaim.OWNER_DESCRIPTION) @RequestParam Optional<String> owner,
            @Parameter(description = OwnerClaim.TAKE_DESCRIPTION) @RequestParam(defaultValue = "false")
                    boolean takeOwnership,
            @RequestBody ClusterSpec declaration,
            WriteRequest request) {
        var overrides =
                new ClusterService.Overrides(NodesController.authorizeForce(force, reason), new Confirmation(confirm));
        ClusterService.Validated validated = service.validate(declaration);
        return writes.execute(request, Optional.of(declaration), change -> {
            var response = service.declare(change, request.preconditions(), id, validated, overrides);
            new OwnerClaim(owner, takeOwnership).record(change, Ownership.CLUSTER, id.value());
            return response;
        });
    }

    @PatchMapping(
            path = "/{id}",
            consumes = {MERGE_PATCH, JSON},
            produces = JSON)
    @Operation(operationId = "updateCluster", summary = "Update a cluster", description = """
            Applies a JSON merge patch (RFC 7396) to the declaration. Arrays are replaced, not merged.""")
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = @Content(mediaType = MERGE_PATCH, schema = @Schema(implementation = ClusterSpec.class)))
    @ApiResponse(responseCode = "200", description = "The updated cluster")
    ResponseEntity<ClusterView> patch(
            @PathVariable ClusterId id,
            @Parameter(description = FORCE_DESCRIPTION) @RequestParam(defaultValue = "false") boolean force,
            @Parameter(description = NodesController.REASON_DESCRIPTION) @RequestParam Optional<String> reason,
            @Parameter(description = CONFIRM_DESCRIPTION) @RequestParam Optional<ClusterId> confirm,
            @RequestBody JsonNode patch,
            WriteRequest request) {
        var overrides =
                new ClusterService.Overrides(NodesController.authorizeForce(force, reason), new Confirmation(confirm));
        Optional<ClusterService.Patched> prepared = store.read(view -> ClusterService.findDeclaration(view, id))
                .map(base -> service.applyPatch(base, patch));
        return writes.execute(
                request,
                Optional.of(patch),
                change -> service.patch(change, request.preconditions(), id, patch, prepared, overrides));
    }

    @DeleteMapping("/{id}")
    @Operation(operationId = "deleteCluster", summary = "Delete a cluster", description = """
            Also deletes its nodes and its application. Data directories and backups are kept.""")
    @ApiResponse(responseCode = "204", description = "Deleted", content = @Content)
    ResponseEntity<?> delete(
            @PathVariable ClusterId id,
            @Parameter(
                            description =
                                    "The cluster ID. Required if it has a primary, instances or nodes that have joined.")
                    @RequestParam
                    Optional<ClusterId> confirm,
            WriteRequest request) {
        return writes.execute(
                request,
                Optional.empty(),
                change -> service.delete(change, request.preconditions(), id, new Confirmation(confirm)));
    }
}
