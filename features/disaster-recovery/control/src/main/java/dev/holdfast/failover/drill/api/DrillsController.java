package dev.holdfast.failover.drill.api;

import dev.holdfast.api.Page;
import dev.holdfast.failover.drill.DrillActions;
import dev.holdfast.failover.drill.DrillReports;
import dev.holdfast.failover.drill.decision.DrillPlanner;
import dev.holdfast.failover.drill.decision.DrillReport;
import dev.holdfast.failover.drill.decision.DrillReporter;
import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.failover.drplan.model.DrPlanId;
import dev.holdfast.failover.drplan.model.DrillMode;
import dev.holdfast.failover.maintenance.api.OperationCommands;
import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Starts drills and serves their reports. */
@RestController
@RequestMapping(path = "/api/v1/drills", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Drills")
record DrillsController(
        ClusterStateStore store, WriteExecutor writes, DrillActions actions, OperationCommands operations) {

    @GetMapping
    @Operation(
            operationId = "listDrills",
            summary = "List drills",
            description = "Returns the newest first. The last 50 reports of each plan and mode are kept.")
    Page<DrillReport> list(
            @Parameter(description = "Filters by DR plan ID.") @RequestParam Optional<DrPlanId> plan,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @RequestParam Optional<OperationId> after) {
        List<DrillReport> found = store.read(view -> DrillReports.list(view, plan)).stream()
                .dropWhile(report -> after.isPresent() && !after.get().equals(report.id()))
                .skip(after.isPresent() ? 1 : 0)
                .toList();
        return found.size() <= limit
                ? new Page<>(found, Optional.empty())
                : new Page<>(
                        found.subList(0, limit),
                        Optional.of(found.get(limit - 1).id().toString()));
    }

    @GetMapping("/{id}")
    @Operation(operationId = "getDrill", summary = "Get a drill report", description = """
            Compares the measured RTO and RPO with the objectives. To cancel a drill or approve a step, use \
            `/api/v1/operations` with the same ID.""")
    DrillReport get(@PathVariable OperationId id) {
        return store.read(view -> DrillReports.require(view, id));
    }

    @PostMapping
    @Operation(operationId = "startDrill", summary = "Start a drill", description = """
            A live drill changes the real system, and is rejected with `incident-in-progress` during an incident. \
            `If-Match` applies to the plan.""")
    @ApiResponse(responseCode = "202", description = "Started; poll the URL in Location for the report")
    @ApiResponse(responseCode = "200", description = "Dry run: the drill that would start")
    ResponseEntity<DrillReport> start(@Valid @RequestBody DrillRequest body, WriteRequest request) {
        List<String> incidents = body.mode() == DrillMode.LIVE ? actions.regionIncidents() : List.of();
        return writes.execute(request, Optional.of(body), change -> {
            DrPlan plan = DrPlan.require(change, body.plan());
            request.preconditions().require("DR plan " + plan.id(), Optional.of(plan.version()));
            OperationDefinition definition = DrillPlanner.define(change, plan, body.mode(), body.reason());
            DrillPlanner.requireNoIncident(incidents);
            DrillReport started = DrillReporter.report(
                    operations.start(change, definition, Caller.current().name()));
            return request.dryRun()
                    ? ResponseEntity.ok(started)
                    : ResponseEntity.accepted()
                            .location(URI.create("/api/v1/drills/" + started.id()))
                            .body(started);
        });
    }
}
