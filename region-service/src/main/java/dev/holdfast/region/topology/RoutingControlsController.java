package dev.holdfast.region.topology;

import static dev.holdfast.region.request.DocumentMedia.JSON;
import static dev.holdfast.region.request.DocumentMedia.TEXT_YAML;
import static dev.holdfast.region.request.DocumentMedia.X_YAML;
import static dev.holdfast.region.request.DocumentMedia.YAML;

import dev.holdfast.api.Page;
import dev.holdfast.api.RoutingControlRequest;
import dev.holdfast.api.RoutingControlView;
import dev.holdfast.api.RoutingControlsRequest;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.routing.SafetyRuleId;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.request.Answers;
import dev.holdfast.region.request.Pages;
import dev.holdfast.region.request.Writes;
import dev.holdfast.region.topology.RoutingControls.Overrides;
import dev.holdfast.platform.web.Force;
import dev.holdfast.platform.web.WriteRequest;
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
import java.util.Set;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** {@code /api/v1/routing-controls}. */
@RestController
@RequestMapping("/api/v1/routing-controls")
@Tag(name = "Routing controls")
class RoutingControlsController {

    private static final String FORCE =
            "Proceeds even if a cluster loses all serving nodes. Requires the `admin` scope and a reason.";

    private static final String OVERRIDE = "IDs of safety rules to bypass. Requires the `admin` scope and a reason.";

    private static final String EFFECT = """
            Gateways send no new requests to nodes whose control is off. In-flight requests and PostgreSQL writes \
            continue. Rejected if it violates a safety rule or leaves a cluster without a serving node.""";

    private final ClusterStateStore store;
    private final Writes writes;
    private final RoutingControls controls;

    RoutingControlsController(ClusterStateStore store, Writes writes, RoutingControls controls) {
        this.store = store;
        this.writes = writes;
        this.controls = controls;
    }

    @GetMapping
    @Operation(operationId = "listRoutingControls", summary = "List routing controls", description = """
            Each region has a control, as does each cluster in each region where it has nodes. The ETag covers all \
            controls.""")
    Page<RoutingControlView> all(
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @RequestParam Optional<RoutingControlId> after,
            HttpServletResponse response) {
        return store.read(view -> Answers.tagged(
                response,
                RoutingControls.version(view),
                Pages.of(
                        RoutingControls.all(view),
                        control -> control.id().value(),
                        after.map(RoutingControlId::value),
                        limit)));
    }

    @GetMapping("/{region}")
    @Operation(operationId = "getRegionRoutingControl", summary = "Get a region routing control")
    RoutingControlView ofRegion(@PathVariable RegionId region, HttpServletResponse response) {
        return show(RoutingControlId.of(region), response);
    }

    @GetMapping("/{region}/{cluster}")
    @Operation(operationId = "getClusterRoutingControl", summary = "Get a cluster routing control")
    RoutingControlView ofCluster(
            @PathVariable RegionId region, @PathVariable ClusterId cluster, HttpServletResponse response) {
        return show(RoutingControlId.of(region, cluster), response);
    }

    private RoutingControlView show(RoutingControlId id, HttpServletResponse response) {
        RoutingControlView control = store.read(view -> RoutingControls.view(view, id));
        return Answers.tagged(response, control.version(), control);
    }

    @PutMapping(
            path = "/{region}",
            consumes = {JSON, YAML, X_YAML, TEXT_YAML},
            produces = JSON)
    @Operation(operationId = "setRegionRoutingControl", summary = "Set a region routing control", description = EFFECT)
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = @Content(mediaType = JSON, schema = @Schema(implementation = RoutingControlRequest.class)))
    @ApiResponse(
            responseCode = "200",
            description = "The updated control",
            content = @Content(mediaType = JSON, schema = @Schema(implementation = RoutingControlView.class)))
    ResponseEntity<?> turnRegion(
            @PathVariable RegionId region,
            @Parameter(description = FORCE) @RequestParam(defaultValue = "false") boolean force,
            @Parameter(description = OVERRIDE) @RequestParam(defaultValue = "") Set<SafetyRuleId> override,
            @RequestBody RoutingControlRequest wanted,
            WriteRequest request) {
        return turn(RoutingControlId.of(region), wanted, overrides(force, override, wanted.reason()), request);
    }

    @PutMapping(
            path = "/{region}/{cluster}",
            consumes = {JSON, YAML, X_YAML, TEXT_YAML},
            produces = JSON)
    @Operation(
            operationId = "setClusterRoutingControl",
            summary = "Set a cluster routing control",
            description = EFFECT)
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = @Content(mediaType = JSON, schema = @Schema(implementation = RoutingControlRequest.class)))
    @ApiResponse(
            responseCode = "200",
            description = "The updated control",
            content = @Content(mediaType = JSON, schema = @Schema(implementation = RoutingControlView.class)))
    ResponseEntity<?> turnCluster(
            @PathVariable RegionId region,
            @PathVariable ClusterId cluster,
            @Parameter(description = FORCE) @RequestParam(defaultValue = "false") boolean force,
            @Parameter(description = OVERRIDE) @RequestParam(defaultValue = "") Set<SafetyRuleId> override,
            @RequestBody RoutingControlRequest wanted,
            WriteRequest request) {
        return turn(RoutingControlId.of(region, cluster), wanted, overrides(force, override, wanted.reason()), request);
    }

    private ResponseEntity<?> turn(
            RoutingControlId id, RoutingControlRequest wanted, Overrides overrides, WriteRequest request) {
        return writes.perform(
                request,
                Optional.of(wanted),
                change -> controls.turn(change, request.preconditions(), id, wanted, overrides));
    }

    @PatchMapping(
            consumes = {JSON, YAML, X_YAML, TEXT_YAML},
            produces = JSON)
    @Operation(
            operationId = "setSeveralRoutingControls",
            summary = "Set several routing controls",
            description = "Applies all changes atomically. " + EFFECT)
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = @Content(mediaType = JSON, schema = @Schema(implementation = RoutingControlsRequest.class)))
    @ApiResponse(responseCode = "200", description = "The updated controls")
    ResponseEntity<?> turnAll(
            @Parameter(description = FORCE) @RequestParam(defaultValue = "false") boolean force,
            @Parameter(description = OVERRIDE) @RequestParam(defaultValue = "") Set<SafetyRuleId> override,
            @RequestBody RoutingControlsRequest wanted,
            WriteRequest request) {
        Overrides overrides = overrides(force, override, wanted.reason());
        return writes.perform(
                request,
                Optional.of(wanted),
                change -> controls.turnAll(change, request.preconditions(), wanted, overrides));
    }

    private static Overrides overrides(boolean force, Set<SafetyRuleId> rules, Optional<String> reason) {
        if (force) {
            Force.requireAllowed(reason);
        }
        if (!rules.isEmpty()) {
            Force.requireAllowed("override", reason);
        }
        return new Overrides(force, Set.copyOf(rules));
    }
}
