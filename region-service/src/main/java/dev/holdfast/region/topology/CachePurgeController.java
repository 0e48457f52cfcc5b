package dev.holdfast.region.topology;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import dev.holdfast.region.request.ResourceResponses;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves purges of a cluster's response cache. */
@RestController
@Tag(name = "Clusters")
record CachePurgeController(WriteExecutor writes) {

    @PostMapping("/api/v1/clusters/{id}/cache/purge")
    @Operation(operationId = "purgeResponseCache", summary = "Purge the response cache", description = """
            Gateways usually purge within a second. Stale responses for `staleIfError` are removed too.""")
    @ApiResponse(responseCode = "204", description = "Purge requested", content = @Content)
    ResponseEntity<?> purgeCache(@PathVariable ClusterId id, WriteRequest request) {
        return writes.execute(request, Optional.empty(), change -> {
            Cluster cluster = ClusterService.require(change, id);
            if (!(cluster.spec() instanceof RoutedClusterSpec)) {
                throw new ProblemException(
                        ProblemCode.WRONG_KIND_OF_CLUSTER,
                        "Cluster " + id + " is a PostgreSQL cluster; only HTTP clusters have a response cache.");
            }
            request.preconditions().require("cluster " + id, Optional.of(cluster.version()));
            String caller = Caller.current().name();
            change.record(JournalEntry.of(
                            EventType.CACHE_PURGED, caller, caller + " purged the response cache of cluster " + id)
                    .about(id));
            change.purgeCache(id);
            return ResourceResponses.noContent();
        });
    }
}
