package dev.holdfast.region.topology;

import dev.holdfast.api.NodeZoneRequest;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.web.PutDocument;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Receives the zones that PostgreSQL agents report. */
@RestController
@Tag(name = "Nodes")
record NodeZoneController(WriteExecutor writes, NodeService service) {

    @PutDocument("/api/v1/clusters/{id}/nodes/{node}/zone")
    @Operation(operationId = "reportNodeZone", summary = "Report the zone of a node", description = """
            Called by PostgreSQL agents. Moves the node to the zone if its cluster sets `discoverZones`. Otherwise, \
            a zone that differs from the declared one is rejected.""")
    @ApiResponse(responseCode = "204", description = "The node is in this zone", content = @Content)
    ResponseEntity<?> report(
            @PathVariable ClusterId id,
            @PathVariable NodeId node,
            @RequestBody NodeZoneRequest body,
            WriteRequest request) {
        return writes.execute(
                request, Optional.of(body), change -> service.setZone(change, request.preconditions(), id, node, body));
    }
}
