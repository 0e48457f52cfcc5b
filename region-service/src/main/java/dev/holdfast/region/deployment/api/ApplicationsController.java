package dev.holdfast.region.deployment.api;

import static dev.holdfast.region.request.DocumentMediaTypes.JSON;

import dev.holdfast.api.ApplicationScale;
import dev.holdfast.api.Page;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.platform.access.ChecksClusterAccess;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.web.PutDocument;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import dev.holdfast.region.declaration.Confirmation;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.request.Pagination;
import dev.holdfast.region.request.ResourceResponses;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.team.TeamLimits;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves {@code /api/v1/applications}. */
@RestController
@RequestMapping("/api/v1/applications")
@Tag(name = "Applications")
record ApplicationsController(
        ClusterStateStore store, WriteExecutor writes, ApplicationService service, InstanceOutputReader output) {

    @GetMapping
    @ChecksClusterAccess
    @Operation(operationId = "listApplications", summary = "List applications", description = "Sorted by ID.")
    Page<ApplicationView> list(
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @RequestParam Optional<ClusterId> after) {
        return store.read(view -> {
            Predicate<Optional<ClusterId>> allowed = ClusterAccess.current().filter(view);
            Page<Application> page = Pagination.page(
                    view.resources(RegionResources.APPLICATION).stream()
                            .filter(application -> allowed.test(Optional.of(application.cluster())))
                            .toList(),
                    application -> application.cluster().value(),
                    after.map(ClusterId::value),
                    limit);
            return Pagination.map(page, application -> ApplicationService.toView(view, application));
        });
    }

    @GetMapping("/{id}")
    @Operation(operationId = "getApplication", summary = "Get an application")
    ApplicationView get(@PathVariable ClusterId id, HttpServletResponse response) {
        ApplicationView application =
                store.read(view -> ApplicationService.toView(view, ApplicationService.require(view, id)));
        return ResourceResponses.withEtag(response, application.version(), application);
    }

    @GetMapping("/{id}/instances/{instance}/output")
    @Operation(
            operationId = "getInstanceOutput",
            summary = "Get instance output",
            description = "Returns the last lines of output, oldest first.")
    List<String> output(
            @PathVariable ClusterId id,
            @PathVariable NodeId instance,
            @RequestParam(defaultValue = "100") @Min(1) @Max(1000) int lines) {
        return output.tail(id, instance, lines);
    }

    @PutDocument("/{id}")
    @Operation(operationId = "putApplication", summary = "Create or replace an application", description = """
            Requires a cluster with the same ID, which defines routes and health checks. Instance counts apply \
            immediately; other changes apply with the next deployment.""")
    @ApiResponse(responseCode = "200", description = "The updated application")
    @ApiResponse(responseCode = "201", description = "The new application")
    ResponseEntity<ApplicationView> declare(
            @PathVariable ClusterId id,
            @Parameter(description = "The application ID. Required to stop all instances in a region.") @RequestParam
                    Optional<ClusterId> confirm,
            @RequestBody ApplicationSpec declaration,
            WriteRequest request) {
        return writes.execute(request, Optional.of(declaration), change -> {
            TeamLimits.checkApplication(
                    ClusterAccess.current().selection(), declaration, change.resource(RegionResources.APPLICATION, id));
            return service.declare(change, request.preconditions(), id, declaration, new Confirmation(confirm));
        });
    }

    @GetMapping("/{id}/regions/{region}/scale")
    @Operation(operationId = "getApplicationScale", summary = "Get the instance count in a region")
    ApplicationScale getScale(@PathVariable ClusterId id, @PathVariable RegionId region, HttpServletResponse response) {
        Application application = store.read(view -> ApplicationService.require(view, id));
        return ResourceResponses.withEtag(
                response, application.version(), ApplicationService.scaleOf(application, region));
    }

    @PutMapping(path = "/{id}/regions/{region}/scale", consumes = JSON, produces = JSON)
    @Operation(operationId = "scaleApplication", summary = "Set the instance count in a region", description = """
            Changes `nodes` in the declaration of the application, or `scaling.min` if the region is autoscaled.""")
    @ApiResponse(responseCode = "200", description = "The new count")
    ResponseEntity<ApplicationScale> scale(
            @PathVariable ClusterId id,
            @PathVariable RegionId region,
            @Parameter(description = "The application ID. Required to stop all instances in the region.") @RequestParam
                    Optional<ClusterId> confirm,
            @RequestBody ApplicationScale body,
            WriteRequest request) {
        return writes.execute(
                request,
                Optional.of(body),
                change -> service.scale(change, request.preconditions(), id, region, body, new Confirmation(confirm)));
    }

    @PostMapping(path = "/{id}/resume", produces = JSON)
    @Operation(operationId = "resumeApplication", summary = "Resume an application", description = """
            Ends the pause that follows the import of a control-plane snapshot. The application returns to the release \
            and the instance counts in the snapshot. Starting a deployment also ends the pause.""")
    @ApiResponse(responseCode = "200", description = "The application")
    ResponseEntity<ApplicationView> resume(@PathVariable ClusterId id, WriteRequest request) {
        return writes.execute(request, Optional.empty(), change -> service.resume(change, request.preconditions(), id));
    }

    @DeleteMapping("/{id}")
    @Operation(
            operationId = "deleteApplication",
            summary = "Delete an application",
            description = "Stops its instances. The cluster is not deleted.")
    @ApiResponse(responseCode = "204", description = "Deleted", content = @Content)
    ResponseEntity<?> delete(
            @PathVariable ClusterId id,
            @Parameter(description = "The application ID. Required if it has instances.") @RequestParam
                    Optional<ClusterId> confirm,
            WriteRequest request) {
        return writes.execute(
                request,
                Optional.empty(),
                change -> service.delete(change, request.preconditions(), id, new Confirmation(confirm)));
    }
}
