package dev.holdfast.region.deployment.api;

import dev.holdfast.api.Page;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.web.PutDocument;
import dev.holdfast.platform.web.SafetyOverride;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import dev.holdfast.region.model.deployment.Host;
import dev.holdfast.region.request.Pagination;
import dev.holdfast.region.request.ResourceResponses;
import dev.holdfast.region.store.RegionResources;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves {@code /api/v1/hosts}. */
@RestController
@RequestMapping("/api/v1/hosts")
@Tag(name = "Hosts")
record HostsController(ClusterStateStore store, WriteExecutor writes, HostService service) {

    @GetMapping
    @Operation(operationId = "listHosts", summary = "List hosts", description = "Sorted by ID.")
    Page<HostView> list(
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @RequestParam Optional<HostId> after) {
        return store.read(view -> {
            Page<Host> page = Pagination.page(
                    view.resources(RegionResources.HOST), host -> host.id().value(), after.map(HostId::value), limit);
            return new Page<>(HostService.toViews(view, page.items()), page.next());
        });
    }

    @GetMapping("/{id}")
    @Operation(operationId = "getHost", summary = "Get a host")
    HostView get(@PathVariable HostId id, HttpServletResponse response) {
        HostView host = store.read(view -> HostService.readView(view, id));
        return ResourceResponses.withEtag(response, host.version(), host);
    }

    @PutDocument("/{id}")
    @Operation(
            operationId = "putHost",
            summary = "Create or replace a host",
            description = "To empty a host, set its capacity to 0 and deploy its applications again.")
    @ApiResponse(responseCode = "200", description = "The updated host")
    @ApiResponse(responseCode = "201", description = "The new host")
    ResponseEntity<HostView> declare(@PathVariable HostId id, @RequestBody HostSpec declaration, WriteRequest request) {
        return writes.execute(
                request,
                Optional.of(declaration),
                change -> service.declare(change, request.preconditions(), id, declaration));
    }

    @DeleteMapping("/{id}")
    @Operation(operationId = "deleteHost", summary = "Delete a host", description = """
            Rejected until the host reports that its instances have stopped. Use `force` for a host that is \
            permanently lost.""")
    @ApiResponse(responseCode = "204", description = "Deleted", content = @Content)
    ResponseEntity<?> delete(
            @PathVariable HostId id,
            @Parameter(description = "Deletes without waiting for the host. Requires the `admin` scope and a reason.")
                    @RequestParam(defaultValue = "false")
                    boolean force,
            @Parameter(description = "Reason, required with `force`.") @RequestParam Optional<String> reason,
            WriteRequest request) {
        if (force) {
            SafetyOverride.requireAllowed(reason);
        }
        return writes.execute(
                request,
                Optional.empty(),
                change -> service.delete(change, request.preconditions(), id, force ? reason : Optional.empty()));
    }
}
