package dev.holdfast.region.topology;

import static dev.holdfast.region.request.DocumentMedia.JSON;
import static dev.holdfast.region.request.DocumentMedia.TEXT_YAML;
import static dev.holdfast.region.request.DocumentMedia.X_YAML;
import static dev.holdfast.region.request.DocumentMedia.YAML;

import dev.holdfast.api.FaultRequest;
import dev.holdfast.api.VersionTag;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.traffic.ClusterTraffic;
import dev.holdfast.model.traffic.Fault;
import dev.holdfast.region.request.Writes;
import dev.holdfast.platform.web.WriteRequest;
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

/** What operators do with the requests to a cluster, at {@code /api/v1/clusters/{id}/fault} and {@code /cache}. */
@RestController
@RequestMapping("/api/v1/clusters/{id}")
@Tag(name = "Traffic")
class TrafficController {

    private final ClusterStateStore store;
    private final Writes writes;
    private final TrafficOrders orders;

    TrafficController(ClusterStateStore store, Writes writes, TrafficOrders orders) {
        this.store = store;
        this.writes = writes;
        this.orders = orders;
    }

    @GetMapping(path = "/fault", produces = JSON)
    @Operation(operationId = "getInjectedFault", summary = "Get the injected fault")
    @ApiResponse(responseCode = "200", description = "The active fault")
    @ApiResponse(responseCode = "204", description = "No active fault", content = @Content)
    ResponseEntity<Fault> fault(@PathVariable ClusterId id) {
        return store.<ResponseEntity<Fault>>read(view -> {
            ClusterTopology.require(view, id);
            Optional<ClusterTraffic> traffic = view.traffic(id);
            ResponseEntity.BodyBuilder answer = ResponseEntity.status(
                    traffic.flatMap(known -> running(known, view)).isPresent() ? 200 : 204);
            traffic.ifPresent(known -> answer.eTag(VersionTag.of(known.version())));
            return answer.body(traffic.flatMap(known -> running(known, view)).orElse(null));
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
    ResponseEntity<?> inject(@PathVariable ClusterId id, @RequestBody FaultRequest wanted, WriteRequest request) {
        return writes.perform(
                request, Optional.of(wanted), change -> orders.inject(change, request.preconditions(), id, wanted));
    }

    @DeleteMapping("/fault")
    @Operation(operationId = "removeInjectedFault", summary = "Remove the injected fault")
    @ApiResponse(responseCode = "204", description = "Removed", content = @Content)
    ResponseEntity<?> end(@PathVariable ClusterId id, WriteRequest request) {
        return writes.perform(request, Optional.empty(), change -> orders.end(change, request.preconditions(), id));
    }

    @PostMapping("/cache/purge")
    @Operation(operationId = "purgeResponseCache", summary = "Purge the response cache", description = """
            Gateways usually purge within a second. Stale responses for `staleIfError` are removed too.""")
    @ApiResponse(responseCode = "204", description = "Purge requested", content = @Content)
    ResponseEntity<?> purge(@PathVariable ClusterId id, WriteRequest request) {
        return writes.perform(request, Optional.empty(), change -> orders.purge(change, request.preconditions(), id));
    }

    private static Optional<Fault> running(ClusterTraffic traffic, StateView view) {
        return traffic.fault().filter(fault -> view.now().isBefore(fault.until()));
    }
}
