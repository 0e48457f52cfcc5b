package dev.holdfast.region.evacuation;

import static dev.holdfast.region.request.DocumentMediaTypes.JSON;
import static dev.holdfast.region.request.DocumentMediaTypes.TEXT_YAML;
import static dev.holdfast.region.request.DocumentMediaTypes.X_YAML;
import static dev.holdfast.region.request.DocumentMediaTypes.YAML;

import dev.holdfast.api.Page;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import dev.holdfast.region.evacuation.RegionMonitor.Observation;
import dev.holdfast.region.evacuation.decision.EvacuationCommand;
import dev.holdfast.region.evacuation.decision.ImpactEstimator;
import dev.holdfast.region.evacuation.decision.RegionHealth;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.model.evacuation.EvacuationId;
import dev.holdfast.region.request.DeploymentActionRequest;
import dev.holdfast.region.request.Pagination;
import dev.holdfast.region.request.ResourceResponses;
import dev.holdfast.region.safety.ControlSetting;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.topology.RegionService;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves {@code /api/v1/evacuations} and region health. */
@RestController
@RequestMapping("/api/v1")
@Tag(name = "Evacuations")
record EvacuationsController(
        ClusterStateStore store, WriteExecutor writes, EvacuationService service, RegionMonitor monitor) {

    @GetMapping("/regions/{region}/health")
    @Operation(
            operationId = "getRegionHealth",
            summary = "Get region health",
            description = "Includes the estimated impact of losing the region.")
    RegionHealthView health(@PathVariable RegionId region) {
        Observation observed = monitor.observe();
        RegionHealth health = Optional.ofNullable(observed.health().get(region))
                .orElseThrow(() -> RegionService.notFoundProblem(region));
        ControlSetting control = observed.controlSetting(region);
        return new RegionHealthView(
                region,
                control.state(),
                control.share(),
                health.nodes(),
                health.down(),
                health.failure().map(RegionHealth.Failure::reason),
                ImpactEstimator.estimate(region, observed.state(), observed.loads()),
                Optional.ofNullable(observed.evacuations().get(region)).map(Evacuation::id));
    }

    @GetMapping("/evacuations")
    @Operation(operationId = "listEvacuations", summary = "List evacuations", description = "Sorted by ID.")
    Page<EvacuationView> list(
            @RequestParam Optional<RegionId> region,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @RequestParam Optional<EvacuationId> after) {
        List<EvacuationView> found = store.read(view -> RegionResources.evacuations(view).stream()
                .filter(evacuation -> region.isEmpty() || region.get().equals(evacuation.region()))
                .sorted(Comparator.comparing(Evacuation::id))
                .map(evacuation -> EvacuationView.of(view, evacuation))
                .toList());
        return Pagination.page(found, evacuation -> evacuation.id().value(), after.map(EvacuationId::value), limit);
    }

    @GetMapping("/evacuations/{id}")
    @Operation(operationId = "getEvacuation", summary = "Get an evacuation")
    EvacuationView get(@PathVariable EvacuationId id, HttpServletResponse response) {
        EvacuationView evacuation = store.read(view -> EvacuationView.of(view, EvacuationService.require(view, id)));
        return ResourceResponses.withEtag(response, evacuation.version(), evacuation);
    }

    @PostMapping(
            path = "/regions/{region}/evacuations",
            consumes = {JSON, YAML, X_YAML, TEXT_YAML},
            produces = JSON)
    @Operation(operationId = "evacuateRegion", summary = "Evacuate a region", description = """
            Moves traffic to the other regions in stages, while they are healthy and have capacity, and switches \
            database primaries over. A dry run shows the impact.""")
    @ApiResponse(responseCode = "202", description = "Started")
    ResponseEntity<EvacuationView> start(
            @PathVariable RegionId region, @RequestBody EvacuationRequest body, WriteRequest request) {
        Observation observed = monitor.observe();
        return writes.execute(
                request,
                Optional.of(body),
                change -> service.start(
                        change, region, body, ImpactEstimator.estimate(region, observed.state(), observed.loads())));
    }

    @PostMapping(path = "/evacuations/{id}/pause", consumes = JSON, produces = JSON)
    @Operation(
            operationId = "pauseEvacuation",
            summary = "Pause an evacuation",
            description = "Also suspends the automatic failback of a failed region.")
    @ApiResponse(responseCode = "202", description = "Paused")
    ResponseEntity<EvacuationView> pause(
            @PathVariable EvacuationId id, @RequestBody DeploymentActionRequest body, WriteRequest request) {
        return applyAction(id, EvacuationCommand.PAUSE, body, request);
    }

    @PostMapping(path = "/evacuations/{id}/resume", consumes = JSON, produces = JSON)
    @Operation(operationId = "resumeEvacuation", summary = "Resume an evacuation")
    @ApiResponse(responseCode = "202", description = "Resumed")
    ResponseEntity<EvacuationView> resume(
            @PathVariable EvacuationId id, @RequestBody DeploymentActionRequest body, WriteRequest request) {
        return applyAction(id, EvacuationCommand.RESUME, body, request);
    }

    @PostMapping(path = "/evacuations/{id}/failback", consumes = JSON, produces = JSON)
    @Operation(
            operationId = "failBackToRegion",
            summary = "Fail back to a region",
            description = "Restores traffic in stages while the region is healthy. Primaries do not move back.")
    @ApiResponse(responseCode = "202", description = "Accepted")
    ResponseEntity<EvacuationView> failBack(
            @PathVariable EvacuationId id, @RequestBody DeploymentActionRequest body, WriteRequest request) {
        return applyAction(id, EvacuationCommand.FAILBACK, body, request);
    }

    @PostMapping(path = "/evacuations/{id}/abort", consumes = JSON, produces = JSON)
    @Operation(
            operationId = "abortEvacuation",
            summary = "Abort an evacuation",
            description = "Restores all traffic at once. For a fully evacuated region, fail back instead.")
    @ApiResponse(responseCode = "202", description = "Aborted")
    ResponseEntity<EvacuationView> abort(
            @PathVariable EvacuationId id, @RequestBody DeploymentActionRequest body, WriteRequest request) {
        return applyAction(id, EvacuationCommand.ABORT, body, request);
    }

    private ResponseEntity<EvacuationView> applyAction(
            EvacuationId id, EvacuationCommand action, DeploymentActionRequest body, WriteRequest request) {
        return writes.execute(
                request,
                Optional.of(body),
                change -> service.applyAction(change, request.preconditions(), id, action, body));
    }
}
