package dev.holdfast.failover.primary.api;

import dev.holdfast.api.VersionTag;
import dev.holdfast.api.replication.PrimaryView;
import dev.holdfast.api.replication.ReplicationView;
import dev.holdfast.failover.promotion.model.FailoverReadiness;
import dev.holdfast.failover.promotion.model.StorePlacement;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.store.ClusterStateStore;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.Optional;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows a cluster's primary state, replication lag, failover readiness and next decision. */
@RestController
@RequestMapping(path = "/api/v1/clusters/{id}", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Failover")
class PrimaryController {

    private final ClusterStateStore store;
    private final FailoverCommands commands;
    private final Optional<StorePlacement> storePlacement;

    PrimaryController(ClusterStateStore store, FailoverCommands commands, Optional<StorePlacement> storePlacement) {
        this.store = store;
        this.commands = commands;
        this.storePlacement = storePlacement;
    }

    @GetMapping("/primary")
    @Operation(operationId = "getPrimaryState", summary = "Get primary state")
    @ApiResponse(responseCode = "200", content = @Content(schema = @Schema(implementation = PrimaryView.class)))
    ResponseEntity<PrimaryView> primary(@PathVariable ClusterId id) {
        PrimaryView primary =
                store.read(view -> PrimaryView.of(view.globalPause(), FailoverCommands.requirePrimary(view, id)));
        return ResponseEntity.ok().eTag(VersionTag.of(primary.version())).body(primary);
    }

    @GetMapping("/replication")
    @Operation(
            operationId = "getReplicationLag",
            summary = "Get replication lag",
            description = "Queries every agent of a PostgreSQL cluster.")
    ReplicationView replication(@PathVariable ClusterId id) {
        return commands.queryReplication(id);
    }

    @GetMapping("/readiness")
    @Operation(
            operationId = "getFailoverReadiness",
            summary = "Get failover readiness",
            description = "Queries every agent and reports whether a failover would succeed now, what could be lost,"
                    + " and what the loss of each region and zone would do.")
    FailoverReadiness readiness(@PathVariable ClusterId id) {
        return commands.assessReadiness(id, storePlacement);
    }

    @GetMapping("/explain")
    @Operation(
            operationId = "explainFailoverDecision",
            summary = "Explain the failover decision",
            description = "Queries every agent and shows what Holdfast would do now and why.")
    ExplanationView explain(@PathVariable ClusterId id) {
        return commands.explain(id);
    }
}
