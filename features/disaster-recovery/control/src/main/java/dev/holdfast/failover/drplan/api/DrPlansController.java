package dev.holdfast.failover.drplan.api;

import dev.holdfast.api.Page;
import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.drplan.ReadinessAssessor;
import dev.holdfast.failover.drplan.decision.DrPlanValidator;
import dev.holdfast.failover.drplan.decision.PlanRun;
import dev.holdfast.failover.drplan.decision.Runbook;
import dev.holdfast.failover.drplan.model.DrEvent;
import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.failover.drplan.model.DrPlanId;
import dev.holdfast.failover.drplan.model.DrPlanReadiness;
import dev.holdfast.failover.drplan.model.DrPlanSpec;
import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.failover.drplan.model.RecordedReadiness;
import dev.holdfast.failover.maintenance.api.OperationCommands;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.declaration.OwnerClaim;
import dev.holdfast.platform.operation.Operations;
import dev.holdfast.platform.operation.api.OperationView;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.PutDocument;
import dev.holdfast.platform.web.SafetyOverride;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Declares, assesses and executes DR plans. */
@RestController
@RequestMapping("/api/v1/dr-plans")
@Tag(name = "DR plans")
record DrPlansController(
        ClusterStateStore store,
        WriteExecutor writes,
        ReadinessAssessor assessor,
        OperationCommands operations,
        SecretFiles secrets) {

    private static final String JSON = MediaType.APPLICATION_JSON_VALUE;

    @GetMapping(produces = JSON)
    @Operation(operationId = "listDrPlans", summary = "List DR plans", description = "Sorted by ID.")
    Page<DrPlanView> list(
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @RequestParam Optional<DrPlanId> after) {
        List<DrPlanView> found = store.read(view -> view.resources(DrPlan.TYPE).stream()
                .filter(plan -> after.isEmpty()
                        || plan.id().value().compareTo(after.get().value()) > 0)
                .limit(limit + 1L)
                .map(plan -> DrPlanView.of(view, plan))
                .toList());
        return found.size() <= limit
                ? new Page<>(found, Optional.empty())
                : new Page<>(
                        found.subList(0, limit),
                        Optional.of(found.get(limit - 1).id().value()));
    }

    @GetMapping(path = "/{id}", produces = JSON)
    @Operation(operationId = "getDrPlan", summary = "Get a DR plan")
    DrPlanView get(@PathVariable DrPlanId id, HttpServletResponse response) {
        DrPlanView plan = store.read(view -> DrPlanView.of(view, DrPlan.require(view, id)));
        // Never 304 Not Modified, because the readiness changes independently of the version.
        response.setHeader(HttpHeaders.ETAG, VersionTag.of(plan.version()));
        return plan;
    }

    @PutDocument("/{id}")
    @Operation(operationId = "putDrPlan", summary = "Create or replace a DR plan", description = """
            A secret that is sent as `***` is retained. Rejected while the plan is executed or drilled live.""")
    @ApiResponse(responseCode = "200", description = "The updated plan")
    @ApiResponse(responseCode = "201", description = "The new plan")
    ResponseEntity<DrPlanView> declare(
            @PathVariable DrPlanId id,
            @Parameter(description = "The plan ID. Required to remove or rename a step.") @RequestParam
                    Optional<DrPlanId> confirm,
            @Parameter(description = OwnerClaim.OWNER_DESCRIPTION) @RequestParam Optional<String> owner,
            @Parameter(description = OwnerClaim.TAKE_DESCRIPTION) @RequestParam(defaultValue = "false")
                    boolean takeOwnership,
            @Valid @RequestBody DrPlanSpec body,
            WriteRequest request) {
        return writes.execute(request, Optional.of(body), change -> {
            Optional<DrPlan> existing = change.resource(DrPlan.TYPE, id);
            request.preconditions().require("DR plan " + id, existing.map(DrPlan::version));
            secrets.checkReferences(body, existing.map(DrPlan::declaration), (field, message) -> {
                throw ProblemException.ofField(ProblemCode.VALIDATION_FAILED, field, message);
            });
            DrPlan desired = new DrPlan(
                    id,
                    DrPlanValidator.validate(change, body, existing.map(DrPlan::declaration)),
                    existing.map(DrPlan::version).orElse(Revision.NONE));
            DrPlan stored = existing.filter(desired::equals).orElseGet(() -> save(change, desired, existing.isEmpty()));
            // Only a change that is otherwise possible asks for confirmation. A rejection rolls the transaction back.
            existing.ifPresent(before -> requireConfirmation(before, body.steps(), confirm));
            new OwnerClaim(owner, takeOwnership).record(change, DrPlan.TYPE.kind(), id.value());
            return ResponseEntity.status(existing.isEmpty() ? HttpStatus.CREATED : HttpStatus.OK)
                    .eTag(VersionTag.of(stored.version()))
                    .body(DrPlanView.of(change, stored));
        });
    }

    /** A truncated plan is still valid, and the steps that it lacks would be missed only in a disaster. */
    private static void requireConfirmation(DrPlan plan, List<DrStep> remaining, Optional<DrPlanId> confirm) {
        List<String> kept = remaining.stream().map(DrStep::id).toList();
        List<String> removed = plan.declaration().steps().stream()
                .map(DrStep::id)
                .filter(step -> !kept.contains(step))
                .toList();
        if (!removed.isEmpty() && !confirm.equals(Optional.of(plan.id()))) {
            throw ProblemException.ofField(
                    ProblemCode.CONFIRMATION_REQUIRED,
                    "confirm",
                    "must be \"%s\"%s, because the request removes steps (%s)"
                            .formatted(
                                    plan.id(),
                                    confirm.map(other -> " (got \"" + other + "\")")
                                            .orElse(""),
                                    String.join(", ", removed)));
        }
    }

    private static DrPlan save(StateChange change, DrPlan plan, boolean created) {
        Operations.requireUnlocked(change, List.of(PlanRun.lock(plan.id())));
        List<String> steps = plan.declaration().steps().stream().map(DrStep::id).toList();
        String message = "DR plan " + plan.id() + (created ? " was created" : " was updated");
        change.record(JournalEntry.of(DrEvent.DR_PLAN_DECLARED, Caller.current().name(), message)
                .with(Map.of("plan", plan.id().value(), "steps", steps)));
        change.delete(RecordedReadiness.TYPE, plan.id());
        return change.put(DrPlan.TYPE, plan);
    }

    @DeleteMapping("/{id}")
    @Operation(operationId = "deleteDrPlan", summary = "Delete a DR plan", description = "Its drill reports are kept.")
    @ApiResponse(responseCode = "204", description = "Deleted", content = @Content)
    ResponseEntity<?> delete(
            @PathVariable DrPlanId id,
            @Parameter(description = "The plan ID. Required.") @RequestParam Optional<DrPlanId> confirm,
            WriteRequest request) {
        return writes.execute(request, Optional.empty(), change -> {
            DrPlan plan = requirePlan(change, id, request);
            Operations.requireUnlocked(change, List.of(PlanRun.lock(id)));
            requireConfirmation(plan, List.of(), confirm);
            change.record(
                    JournalEntry.of(DrEvent.DR_PLAN_DELETED, Caller.current().name(), "DR plan " + id + " was deleted")
                            .with(Map.of("plan", id.value())));
            change.delete(DrPlan.TYPE, id);
            return ResponseEntity.noContent().build();
        });
    }

    @GetMapping(path = "/{id}/readiness", produces = JSON)
    @Operation(
            operationId = "getDrPlanReadiness",
            summary = "Assess the readiness of a DR plan",
            description = "Checks capacity, replication lag, backup age and failover readiness now.")
    DrPlanReadiness readiness(@PathVariable DrPlanId id) {
        return assessor.assess(store.read(view -> DrPlan.require(view, id)).declaration());
    }

    @GetMapping(path = "/{id}/runbook", produces = "text/markdown;charset=UTF-8")
    @Operation(operationId = "getDrPlanRunbook", summary = "Get a DR plan as a Markdown runbook")
    String runbook(@PathVariable DrPlanId id) {
        return Runbook.render(store.read(view -> DrPlan.require(view, id)));
    }

    @PostMapping(path = "/{id}/executions", produces = JSON)
    @Operation(operationId = "executeDrPlan", summary = "Execute a DR plan", description = """
            Runs the plan on the real system, whatever its readiness, and undoes nothing. A plan that allows data \
            loss or has a restore step requires the scope `admin` and a reason.""")
    @ApiResponse(responseCode = "202", description = "Started; poll the URL in Location for progress")
    @ApiResponse(responseCode = "200", description = "Dry run: the operation that would start")
    ResponseEntity<OperationView> execute(
            @PathVariable DrPlanId id,
            @Valid @RequestBody(required = false) @Nullable ExecutionRequest body,
            WriteRequest request) {
        Optional<String> reason = Optional.ofNullable(body).flatMap(ExecutionRequest::reason);
        return writes.execute(request, Optional.ofNullable(body), change -> {
            DrPlan plan = requirePlan(change, id, request);
            if (plan.declaration().steps().stream()
                    .anyMatch(step -> step.acceptsDataLoss() || step.restore().isPresent())) {
                SafetyOverride.requireAllowed("a plan with a restore or allowDataLoss", reason);
            }
            OperationView started = OperationView.of(operations.start(
                    change,
                    PlanRun.defineExecution(change, plan, reason),
                    Caller.current().name()));
            return request.dryRun()
                    ? ResponseEntity.ok(started)
                    : ResponseEntity.accepted()
                            .location(URI.create("/api/v1/operations/" + started.id()))
                            .eTag(VersionTag.of(started.version()))
                            .body(started);
        });
    }

    private static DrPlan requirePlan(StateView view, DrPlanId id, WriteRequest request) {
        DrPlan plan = DrPlan.require(view, id);
        request.preconditions().require("DR plan " + id, Optional.of(plan.version()));
        return plan;
    }
}
