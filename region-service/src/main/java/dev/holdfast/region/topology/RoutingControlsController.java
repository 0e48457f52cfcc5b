package dev.holdfast.region.topology;

import static dev.holdfast.region.request.DocumentMediaTypes.JSON;
import static dev.holdfast.region.request.DocumentMediaTypes.TEXT_YAML;
import static dev.holdfast.region.request.DocumentMediaTypes.X_YAML;
import static dev.holdfast.region.request.DocumentMediaTypes.YAML;

import dev.holdfast.api.Page;
import dev.holdfast.api.RoutingControlRequest;
import dev.holdfast.api.RoutingControlView;
import dev.holdfast.api.RoutingControlsRequest;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.web.PutDocument;
import dev.holdfast.platform.web.SafetyOverride;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import dev.holdfast.region.request.Pagination;
import dev.holdfast.region.request.ResourceResponses;
import dev.holdfast.region.safety.SafetyRuleId;
import dev.holdfast.region.topology.RoutingControlService.Overrides;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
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
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves {@code /api/v1/routing-controls}. */
@RestController
@RequestMapping("/api/v1/routing-controls")
@Tag(name = "Routing controls")
record RoutingControlsController(ClusterStateStore store, WriteExecutor writes, RoutingControlService service) {

    private static final String FORCE_DESCRIPTION =
            "Proceeds even if a cluster loses all serving nodes. Requires the `admin` scope and a reason.";

    private static final String OVERRIDE_DESCRIPTION =
            "IDs of safety rules to bypass. Requires the `admin` scope and a reason.";

    private static final String EFFECT_DESCRIPTION = """
            Gateways send no new requests to nodes whose control is off. In-flight requests and PostgreSQL writes \
            continue. Rejected if it violates a safety rule or leaves a cluster without a serving node.""";

    @GetMapping
    @Operation(operationId = "listRoutingControls", summary = "List routing controls", description = """
            Each region has a control, as does each cluster in each region where it has nodes. The ETag covers all \
            controls.""")
    Page<RoutingControlView> list(
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @RequestParam Optional<RoutingControlId> after,
            HttpServletResponse response) {
        return store.read(view -> ResourceResponses.withEtag(
                response,
                RoutingControlService.latestVersion(view),
                Pagination.page(
                        RoutingControlService.list(view),
                        control -> control.id().value(),
                        after.map(RoutingControlId::value),
                        limit)));
    }

    @GetMapping("/{region}")
    @Operation(operationId = "getRegionRoutingControl", summary = "Get a region routing control")
    RoutingControlView getRegionControl(@PathVariable RegionId region, HttpServletResponse response) {
        return getControl(RoutingControlId.of(region), response);
    }

    @GetMapping("/{region}/{cluster}")
    @Operation(operationId = "getClusterRoutingControl", summary = "Get a cluster routing control")
    RoutingControlView getClusterControl(
            @PathVariable RegionId region, @PathVariable ClusterId cluster, HttpServletResponse response) {
        return getControl(RoutingControlId.of(region, cluster), response);
    }

    private RoutingControlView getControl(RoutingControlId id, HttpServletResponse response) {
        RoutingControlView control = store.read(view -> RoutingControlService.readView(view, id));
        return ResourceResponses.withEtag(response, control.version(), control);
    }

    @PutDocument("/{region}")
    @Operation(
            operationId = "setRegionRoutingControl",
            summary = "Set a region routing control",
            description = EFFECT_DESCRIPTION)
    @ApiResponse(responseCode = "200", description = "The updated control")
    ResponseEntity<RoutingControlView> setRegionControl(
            @PathVariable RegionId region,
            @Parameter(description = FORCE_DESCRIPTION) @RequestParam(defaultValue = "false") boolean force,
            @Parameter(description = OVERRIDE_DESCRIPTION) @RequestParam(defaultValue = "") Set<SafetyRuleId> override,
            @RequestBody RoutingControlRequest body,
            WriteRequest request) {
        return setControl(
                RoutingControlId.of(region), body, authorizeOverrides(force, override, body.reason()), request);
    }

    @PutDocument("/{region}/{cluster}")
    @Operation(
            operationId = "setClusterRoutingControl",
            summary = "Set a cluster routing control",
            description = EFFECT_DESCRIPTION)
    @ApiResponse(responseCode = "200", description = "The updated control")
    ResponseEntity<RoutingControlView> setClusterControl(
            @PathVariable RegionId region,
            @PathVariable ClusterId cluster,
            @Parameter(description = FORCE_DESCRIPTION) @RequestParam(defaultValue = "false") boolean force,
            @Parameter(description = OVERRIDE_DESCRIPTION) @RequestParam(defaultValue = "") Set<SafetyRuleId> override,
            @RequestBody RoutingControlRequest body,
            WriteRequest request) {
        return setControl(
                RoutingControlId.of(region, cluster),
                body,
                authorizeOverrides(force, override, body.reason()),
                request);
    }

    private ResponseEntity<RoutingControlView> setControl(
            RoutingControlId id, RoutingControlRequest body, Overrides overrides, WriteRequest request) {
        return writes.execute(
                request,
                Optional.of(body),
                change -> service.set(change, request.preconditions(), id, body, overrides));
    }

    @PatchMapping(
            consumes = {JSON, YAML, X_YAML, TEXT_YAML},
            produces = JSON)
    @Operation(
            operationId = "setSeveralRoutingControls",
            summary = "Set several routing controls",
            description = "Applies all changes atomically. " + EFFECT_DESCRIPTION)
    @ApiResponse(responseCode = "200", description = "The updated controls")
    ResponseEntity<?> setControls(
            @Parameter(description = FORCE_DESCRIPTION) @RequestParam(defaultValue = "false") boolean force,
            @Parameter(description = OVERRIDE_DESCRIPTION) @RequestParam(defaultValue = "") Set<SafetyRuleId> override,
            @RequestBody RoutingControlsRequest body,
            WriteRequest request) {
        Overrides overrides = authorizeOverrides(force, override, body.reason());
        return writes.execute(
                request, Optional.of(body), change -> service.setAll(change, request.preconditions(), body, overrides));
    }

    private static Overrides authorizeOverrides(boolean force, Set<SafetyRuleId> rules, Optional<String> reason) {
        if (force) {
            SafetyOverride.requireAllowed(reason);
        }
        if (!rules.isEmpty()) {
            SafetyOverride.requireAllowed("override", reason);
        }
        return new Overrides(force, Set.copyOf(rules));
    }
}
