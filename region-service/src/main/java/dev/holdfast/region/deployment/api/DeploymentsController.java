package dev.holdfast.region.deployment.api;

import static dev.holdfast.region.request.DocumentMediaTypes.JSON;
import static dev.holdfast.region.request.DocumentMediaTypes.TEXT_YAML;
import static dev.holdfast.region.request.DocumentMediaTypes.X_YAML;
import static dev.holdfast.region.request.DocumentMediaTypes.YAML;

import dev.holdfast.api.Page;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.access.ChecksClusterAccess;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import dev.holdfast.region.deployment.decision.DeploymentAction;
import dev.holdfast.region.model.deployment.DeploymentId;
import dev.holdfast.region.request.DeploymentActionRequest;
import dev.holdfast.region.request.Pagination;
import dev.holdfast.region.request.ResourceResponses;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves {@code /api/v1/deployments}. */
@RestController
@RequestMapping("/api/v1/deployments")
@Tag(name = "Deployments")
record DeploymentsController(ClusterStateStore store, WriteExecutor writes, DeploymentService service) {

    @GetMapping
    @ChecksClusterAccess
    @Operation(operationId = "listDeployments", summary = "List deployments", description = """
            With `application`, returns its deployments, newest first. Otherwise returns the latest deployment of \
            each application.""")
    Page<DeploymentView> list(
            @RequestParam Optional<ClusterId> application,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @RequestParam Optional<DeploymentId> after) {
        if (application.isEmpty()) {
            return Pagination.page(
                    store.<List<DeploymentView>>read(view -> {
                        Predicate<Optional<ClusterId>> allowed =
                                ClusterAccess.current().filter(view);
                        return DeploymentService.latestPerApplication(view).stream()
                                .filter(latest -> allowed.test(Optional.of(latest.application())))
                                .toList();
                    }),
                    deployment -> deployment.id().value(),
                    after.map(DeploymentId::value),
                    limit);
        }
        List<DeploymentView> found = store.read(view -> {
            ClusterAccess.current().require(view, application.get());
            return DeploymentService.listFor(view, application.get(), after, limit + 1);
        });
        return Pagination.page(found, deployment -> deployment.id().value(), Optional.empty(), limit);
    }

    @GetMapping("/{id}")
    @Operation(operationId = "getDeployment", summary = "Get a deployment")
    DeploymentView get(@PathVariable DeploymentId id, HttpServletResponse response) {
        DeploymentView deployment = store.read(view -> DeploymentView.of(DeploymentService.require(view, id)));
        return ResourceResponses.withEtag(response, deployment.version(), deployment);
    }

    @PostMapping(
            consumes = {JSON, YAML, X_YAML, TEXT_YAML},
            produces = JSON)
    @ChecksClusterAccess
    @Operation(operationId = "startDeployment", summary = "Start a deployment", description = """
            Deploys a release to all regions of the application. Supersedes an unfinished deployment. A region that \
            is off is skipped, and catches up before it receives traffic again.""")
    @ApiResponse(responseCode = "202", description = "Started")
    ResponseEntity<DeploymentView> start(@RequestBody DeploymentRequest body, WriteRequest request) {
        return writes.execute(request, Optional.of(body), change -> {
            // A missing application is reported by the validation.
            Optional.ofNullable(body.application())
                    .ifPresent(id -> ClusterAccess.current().require(change, id));
            return service.start(change, body);
        });
    }

    @PostMapping(path = "/{id}/pause", consumes = JSON, produces = JSON)
    @Operation(operationId = "pauseDeployment", summary = "Pause a deployment")
    @ApiResponse(responseCode = "202", description = "Paused")
    ResponseEntity<DeploymentView> pause(
            @PathVariable DeploymentId id, @RequestBody DeploymentActionRequest body, WriteRequest request) {
        return applyAction(id, DeploymentAction.PAUSE, body, request);
    }

    @PostMapping(path = "/{id}/resume", consumes = JSON, produces = JSON)
    @Operation(
            operationId = "resumeDeployment",
            summary = "Resume a deployment",
            description = "Continues a paused or halted deployment. A failed region stays on its previous release.")
    @ApiResponse(responseCode = "202", description = "Resumed")
    ResponseEntity<DeploymentView> resume(
            @PathVariable DeploymentId id, @RequestBody DeploymentActionRequest body, WriteRequest request) {
        return applyAction(id, DeploymentAction.RESUME, body, request);
    }

    @PostMapping(path = "/{id}/promote", consumes = JSON, produces = JSON)
    @Operation(operationId = "promoteDeployment", summary = "Promote a deployment", description = """
            Ends the current hold, bake or scale-down delay, grants a pending approval, and overrides an inconclusive \
            analysis. The analysis can still fail the release.""")
    @ApiResponse(responseCode = "202", description = "Promoted; the next step starts when its instances are ready")
    ResponseEntity<DeploymentView> promote(
            @PathVariable DeploymentId id,
            @Parameter(description = "Also skips all later holds, approvals, bakes and delays.")
                    @RequestParam(defaultValue = "false")
                    boolean full,
            @RequestBody DeploymentActionRequest body,
            WriteRequest request) {
        return applyAction(id, full ? DeploymentAction.PROMOTE_FULLY : DeploymentAction.PROMOTE, body, request);
    }

    @PostMapping(path = "/{id}/abort", consumes = JSON, produces = JSON)
    @Operation(
            operationId = "abortDeployment",
            summary = "Abort a deployment",
            description = "Rolls back every region, immediately where the old instances are still running.")
    @ApiResponse(responseCode = "202", description = "Accepted")
    ResponseEntity<DeploymentView> abort(
            @PathVariable DeploymentId id, @RequestBody DeploymentActionRequest body, WriteRequest request) {
        return applyAction(id, DeploymentAction.ABORT, body, request);
    }

    private ResponseEntity<DeploymentView> applyAction(
            DeploymentId id, DeploymentAction action, DeploymentActionRequest body, WriteRequest request) {
        return writes.execute(
                request,
                Optional.of(body),
                change -> service.applyAction(change, request.preconditions(), id, action, body));
    }
}
