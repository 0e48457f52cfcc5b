package dev.holdfast.failover.upgrade;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.api.Page;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.api.upgrade.UpgradeObstacle;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.failover.upgrade.decision.Upgrade;
import dev.holdfast.failover.upgrade.decision.UpgradeSteps;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.postgres.ReplicationSlot;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.operation.api.OperationStarter;
import dev.holdfast.platform.operation.api.OperationView;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Starts, steers and lists major upgrades. */
@RestController
@RequestMapping(path = "/api/v1/clusters/{id}/upgrades", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Upgrades")
class UpgradesController {

    static final ProblemType PREFLIGHT_FAILED =
            ProblemType.of(409, "preflight-failed", "The cluster cannot be upgraded as it is");

    /**
     * A request to upgrade a cluster.
     *
     * @param toCluster empty PostgreSQL cluster that runs the new major version
     */
    record UpgradeRequest(@NotNull ClusterId toCluster) {}

    /**
     * An upgrade that has passed the preflight check.
     *
     * @param operation operation that carries out the upgrade. Its parameter {@code serving} names the cluster that accepts writes.
     * @param warnings what the preflight check found that does not prevent the upgrade
     */
    record UpgradeView(OperationView operation, List<String> warnings) {}

    private final ClusterStateStore store;
    private final UpgradeAgents agents;
    private final OperationStarter operations;
    private final WriteExecutor writes;

    UpgradesController(
            ClusterStateStore store, UpgradeAgents agents, OperationStarter operations, WriteExecutor writes) {
        this.store = store;
        this.agents = agents;
        this.operations = operations;
        this.writes = writes;
    }

    @PostMapping
    @Operation(operationId = "startUpgrade", summary = "Start a major upgrade", description = """
            Copies the cluster to another one by logical replication, and then awaits the cutover. DDL is rejected until \
            the upgrade ends. A dry run is the preflight check: it changes nothing, and lists each obstacle with its remedy \
            in `errors`. Cancel an upgrade like any other operation. Requires the `admin` scope for both clusters.""")
    @ApiResponse(responseCode = "202", content = @Content(schema = @Schema(implementation = UpgradeView.class)))
    @ApiResponse(
            responseCode = "409",
            description = "preflight-failed, cluster-not-ready, wrong-kind-of-cluster or operation-in-progress",
            content = @Content(mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE))
    ResponseEntity<?> start(@PathVariable ClusterId id, @Valid @RequestBody UpgradeRequest body, WriteRequest write) {
        ClusterId target = body.toCluster();
        ClusterAccess.current().require(store, target);
        Supplier<Checked> checked = OperationStarter.checkInAdvance(() -> preflight(id, target));
        return operations.start(
                write,
                body,
                view -> UpgradeOperations.define(view, id, target, checked.get().failoverSlotClusters()),
                "/api/v1/operations/",
                operation -> new UpgradeView(operation, checked.get().warnings()));
    }

    private record Checked(List<String> warnings, List<ClusterId> failoverSlotClusters) {}

    private Checked preflight(ClusterId source, ClusterId target) {
        store.read(view -> UpgradeOperations.define(view, source, target, List.of()));
        List<Preflight.Side> sides = agents.inspectForPreflight(source, target);
        Preflight.Result result = Preflight.check(sides.getFirst(), sides.getLast());
        requireNone(result.obstacles(), "Cluster " + source + " cannot be upgraded to cluster " + target);
        return new Checked(
                result.warnings(),
                sides.stream()
                        .filter(side -> side.server().majorVersion() >= ReplicationSlot.FIRST_VERSION_WITH_FAILOVER)
                        .map(Preflight.Side::id)
                        .toList());
    }

    private static void requireNone(List<UpgradeObstacle> obstacles, String refusal) {
        if (!obstacles.isEmpty()) {
            throw new ProblemException(
                    PREFLIGHT_FAILED,
                    refusal + " until these obstacles are removed. Nothing was changed.",
                    obstacles.stream()
                            .map(obstacle -> new FieldError(obstacle.type(), obstacle.message()))
                            .toList());
        }
    }

    @GetMapping
    @Operation(
            operationId = "listUpgrades",
            summary = "List the major upgrades of a cluster",
            description = "Returns the most recently changed first.")
    Page<OperationView> upgrades(
            @PathVariable ClusterId id,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @Parameter(description = "Cursor from `next` of the previous page.") @RequestParam Optional<String> after) {
        return OperationView.page(
                after,
                limit,
                before -> store.read(view -> {
                    FailoverCommands.requirePostgresCluster(view, id);
                    return view.operationsOfType(Upgrade.TYPE, Optional.of(id), before, limit + 1);
                }));
    }

    @PostMapping("/cutover")
    @Operation(operationId = "cutOverUpgrade", summary = "Move the listeners to the new cluster", description = """
            Compares the declarations and the data, pauses poolers, fences this cluster, catches up and moves its listeners. The upgrade then \
            waits again. If the step `cutover-N` is `SKIPPED`, this cluster is still serving. Requires the `admin` scope.""")
    @ApiResponse(responseCode = "202", content = @Content(schema = @Schema(implementation = OperationView.class)))
    @ApiResponse(
            responseCode = "409",
            description = "operation-not-waiting, cluster-not-ready or preflight-failed",
            content = @Content(mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE))
    ResponseEntity<?> cutOver(
            @PathVariable ClusterId id,
            @Valid @RequestBody(required = false) @Nullable CutoverRequest body,
            WriteRequest write) {
        return moveListeners(id, UpgradeSteps.CUTOVER, requireNonNullElse(body, CutoverRequest.DEFAULT), write);
    }

    @PostMapping("/rollback")
    @Operation(operationId = "rollBackUpgrade", summary = "Move the listeners back to this cluster", description = """
            A cutover in the other direction, which keeps the writes that were made on the new cluster. The upgrade then \
            waits for another cutover, or its cancellation. Requires the `admin` scope.""")
    @ApiResponse(responseCode = "202", content = @Content(schema = @Schema(implementation = OperationView.class)))
    @ApiResponse(
            responseCode = "409",
            description = "operation-not-waiting, cluster-not-ready or preflight-failed",
            content = @Content(mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE))
    ResponseEntity<?> rollBack(
            @PathVariable ClusterId id,
            @Valid @RequestBody(required = false) @Nullable CutoverRequest body,
            WriteRequest write) {
        return moveListeners(id, UpgradeSteps.ROLLBACK, requireNonNullElse(body, CutoverRequest.DEFAULT), write);
    }

    @PostMapping("/finish")
    @Operation(operationId = "finishUpgrade", summary = "Finish a major upgrade", description = """
            Ends the reverse replication, after which no rollback is possible, and allows DDL on the new cluster. This \
            cluster keeps its data and its backups, and rejects writes. Requires the `admin` scope.""")
    @ApiResponse(responseCode = "202", content = @Content(schema = @Schema(implementation = OperationView.class)))
    @ApiResponse(
            responseCode = "409",
            description = "operation-not-waiting",
            content = @Content(mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE))
    ResponseEntity<?> finish(@PathVariable ClusterId id, WriteRequest write) {
        String caller = Caller.current().name();
        return steer(id, "", write, (change, upgrade) -> UpgradeOperations.finish(change, upgrade, caller));
    }

    private ResponseEntity<?> moveListeners(ClusterId id, String kind, CutoverRequest body, WriteRequest write) {
        String caller = Caller.current().name();
        // The step compares them again, but only after the data, which can take hours.
        Supplier<List<UpgradeObstacle>> differences = OperationStarter.checkInAdvance(() -> agents.findDifferences(
                UpgradeStore.upgradeOf(store.read(view -> UpgradeOperations.requireActive(view, id)))));
        return steer(id, body, write, (change, upgrade) -> {
            var moving = UpgradeOperations.moveListeners(change, upgrade, kind, body, caller);
            String refusal = "The listeners of cluster " + id + " cannot be moved";
            requireNone(differences.get(), refusal);
            // The last check may precede a repair, and a real request checks again.
            if (write.dryRun()) {
                requireNone(UpgradeCalls.findStall(upgrade), refusal);
            }
            return moving;
        });
    }

    private ResponseEntity<?> steer(
            ClusterId id,
            Object body,
            WriteRequest write,
            BiFunction<
                            StateChange,
                            dev.holdfast.platform.store.operation.Operation,
                            dev.holdfast.platform.store.operation.Operation>
                    command) {
        ClusterAccess access = ClusterAccess.current();
        return writes.execute(write, Optional.of(body), change -> {
            var upgrade = UpgradeOperations.requireActive(change, id);
            access.require(change, UpgradeStore.upgradeOf(upgrade).target());
            write.preconditions().require("operation " + upgrade.id(), Optional.of(upgrade.version()));
            OperationView view = OperationView.of(command.apply(change, upgrade));
            return write.dryRun() ? ResponseEntity.ok(view) : OperationStarter.accepted(view);
        });
    }
}
