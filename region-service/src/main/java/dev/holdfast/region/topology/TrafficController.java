package dev.holdfast.region.topology;

import static dev.holdfast.region.request.DocumentMediaTypes.JSON;
import static dev.holdfast.region.request.DocumentMediaTypes.TEXT_YAML;
import static dev.holdfast.region.request.DocumentMediaTypes.X_YAML;
import static dev.holdfast.region.request.DocumentMediaTypes.YAML;

import dev.holdfast.api.FaultRequest;
import dev.holdfast.api.VersionTag;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.traffic.ClusterTraffic;
import dev.holdfast.model.traffic.Fault;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves fault injection and cache purging at {@code /api/v1/clusters/{id}/fault} and {@code /cache}. */
@RestController
@RequestMapping("/api/v1/clusters/{id}")
@Tag(name = "Traffic")
class TrafficController {

    private final ClusterStateStore store;
    private final WriteExecutor writes;
    private final ClusterTrafficService service;

    TrafficController(ClusterStateStore store, WriteExecutor writes, ClusterTrafficService service) {
        this.store = store;
        this.writes = writes;
        this.service = service;
    }

    @GetMapping(path = "/fault", produces = JSON)
    @Operation(operationId = "getInjectedFault", summary = "Get the injected fault")
    @ApiResponse(responseCode = "200", description = "The active fault")
    @ApiResponse(responseCode = "204", description = "No active fault", content = @Content)
    ResponseEntity<Fault> getFault(@PathVariable ClusterId id) {
        return store.<ResponseEntity<Fault>>read(view -> {
            ClusterService.require(view, id);
            Optional<ClusterTraffic> traffic = view.traffic(id);
            Optional<Fault> active = traffic.flatMap(ClusterTraffic::fault)
                    .filter(fault -> view.now().isBefore(fault.until()));
            ResponseEntity.BodyBuilder response = ResponseEntity.status(active.isPresent() ? 200 : 204);
            traffic.ifPresent(known -> response.eTag(VersionTag.of(known.version())));
            return response.body(active.orElse(null));
        });
    }

    @PutMapping(
            path = "/fault",
            consumes = {JSON, YAML, X_YAML, TEXT_YAML},
            produces = JSON)
    @Operation(operationId = "injectFault", summary = "Inject a fault", description = """
            Gateways delay or fail a percentage of the cluster's requests without ejecting nodes. The fault \
            replaces any previous one and expires even if the control plane is down.""")
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = @Content(mediaType = JSON, schema = @Schema(implementation = FaultRequest.class)))
    @ApiResponse(
            responseCode = "200",
            description = "The active fault",
            content = @Content(mediaType = JSON, schema = @Schema(implementation = Fault.class)))
    ResponseEntity<?> injectFault(@PathVariable ClusterId id, @RequestBody FaultRequest body, WriteRequest request) {
        return writes.execute(
                request, Optional.of(body), change -> service.injectFault(change, request.preconditions(), id, body));
    }

    @DeleteMapping("/fault")
    @Operation(operationId = "removeInjectedFault", summary = "Remove the injected fault")
    @ApiResponse(responseCode = "204", description = "Removed", content = @Content)
    ResponseEntity<?> removeFault(@PathVariable ClusterId id, WriteRequest request) {
        return writes.execute(
                request, Optional.empty(), change -> service.removeFault(change, request.preconditions(), id));
    }

    @PostMapping("/cache/purge")
    @Operation(operationId = "purgeResponseCache", summary = "Purge the response cache", description = """
            Gateways usually purge within a second. Stale responses for `staleIfError` are removed too.""")
    @ApiResponse(responseCode = "204", description = "Purge requested", content = @Content)
    ResponseEntity<?> purgeCache(@PathVariable ClusterId id, WriteRequest request) {
        return writes.execute(
                request, Optional.empty(), change -> service.purgeCache(change, request.preconditions(), id));
    }
}
