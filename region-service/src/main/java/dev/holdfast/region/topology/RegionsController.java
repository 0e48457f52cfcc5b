package dev.holdfast.region.topology;

import static dev.holdfast.region.request.DocumentMediaTypes.JSON;
import static dev.holdfast.region.request.DocumentMediaTypes.MERGE_PATCH;
import static dev.holdfast.region.request.DocumentMediaTypes.YAML;

import dev.holdfast.api.Page;
import dev.holdfast.api.RegionSpec;
import dev.holdfast.api.RegionView;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.declaration.OwnerClaim;
import dev.holdfast.platform.declaration.Ownership;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.web.PutDocument;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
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

/** Serves {@code /api/v1/regions}. */
@RestController
@RequestMapping("/api/v1/regions")
@Tag(name = "Regions")
record RegionsController(ClusterStateStore store, WriteExecutor writes, RegionService service) {

    @GetMapping
    @Operation(operationId = "listRegions", summary = "List regions", description = "Sorted by ID.")
    Page<RegionView> list(
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @RequestParam Optional<RegionId> after) {
        return store.read(view -> {
            Page<Region> page =
                    Pagination.page(view.regions(), region -> region.id().value(), after.map(RegionId::value), limit);
            return new Page<>(RegionService.toViews(view, page.items()), page.next());
        });
    }

    @GetMapping("/{id}")
    @Operation(operationId = "getRegion", summary = "Get a region")
    RegionView get(@PathVariable RegionId id, HttpServletResponse response) {
        RegionView region = store.read(view -> RegionService.toView(view, RegionService.require(view, id)));
        return ResourceResponses.withEtag(response, region.version(), region);
    }

    @PutDocument("/{id}")
    @Operation(operationId = "putRegion", summary = "Create or replace a region")
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = {
                @Content(mediaType = JSON, schema = @Schema(implementation = RegionSpec.class)),
                @Content(mediaType = YAML, schema = @Schema(implementation = RegionSpec.class))
            })
    @ApiResponse(responseCode = "200", description = "The updated region")
    @ApiResponse(responseCode = "201", description = "The new region")
    ResponseEntity<RegionView> declare(
            @PathVariable RegionId id,
            @Parameter(description = OwnerClaim.OWNER_DESCRIPTION) @RequestParam Optional<String> owner,
            @Parameter(description = OwnerClaim.TAKE_DESCRIPTION) @RequestParam(defaultValue = "false")
                    boolean takeOwnership,
            @RequestBody RegionSpec declaration,
            WriteRequest request) {
        return writes.execute(request, Optional.of(declaration), change -> {
            var response = service.declare(change, request.preconditions(), id, declaration);
            new OwnerClaim(owner, takeOwnership).record(change, Ownership.REGION, id.value());
            return response;
        });
    }

    @PatchMapping(
            path = "/{id}",
            consumes = {MERGE_PATCH, JSON},
            produces = JSON)
    @Operation(
            operationId = "updateRegion",
            summary = "Update a region",
            description = "Applies a JSON merge patch (RFC 7396) to the declaration.")
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = @Content(mediaType = MERGE_PATCH, schema = @Schema(implementation = RegionSpec.class)))
    @ApiResponse(responseCode = "200", description = "The updated region")
    ResponseEntity<RegionView> patch(@PathVariable RegionId id, @RequestBody JsonNode patch, WriteRequest request) {
        return writes.execute(
                request, Optional.of(patch), change -> service.patch(change, request.preconditions(), id, patch));
    }

    @DeleteMapping("/{id}")
    @Operation(operationId = "deleteRegion", summary = "Delete a region", description = """
            Rejected if the region has nodes or hosts, a safety rule covers it, or all other regions are off.""")
    @ApiResponse(responseCode = "204", description = "Deleted", content = @Content)
    ResponseEntity<?> delete(@PathVariable RegionId id, WriteRequest request) {
        return writes.execute(request, Optional.empty(), change -> service.delete(change, request.preconditions(), id));
    }
}
