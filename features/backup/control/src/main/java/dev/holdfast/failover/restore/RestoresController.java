package dev.holdfast.failover.restore;

import dev.holdfast.api.Page;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.backup.ArchiveStatus;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.failover.agent.ClusterAgentClient;
import dev.holdfast.failover.agent.NodeAddresses;
import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.failover.backup.BackupQueries;
import dev.holdfast.failover.clock.ClockHistory;
import dev.holdfast.failover.job.JobClient;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.ClockSkewPeriod;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.recovery.ClusterHistory;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.access.ChecksClusterAccess;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.operation.api.OperationStarter;
import dev.holdfast.platform.operation.api.OperationView;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.OperationId;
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
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClientException;

/** Starts, approves and lists restores. */
@RestController
@RequestMapping(path = RestoresController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Restores")
class RestoresController {

    static final String PATH = "/api/v1/restores";

    private static final Logger log = LoggerFactory.getLogger(RestoresController.class);

    static final ProblemType NOT_RECOVERABLE =
            ProblemType.of(409, "target-not-recoverable", "The repository lacks what the target needs");

    private static final Duration SURVEY_TIMEOUT = Duration.ofSeconds(3);

    private static final long UNREPORTED_WAL_BYTES = 256L << 20;

    /**
     * The approval of a paused restore. {@code confirm} must name the cluster if existing data is replaced.
     *
     * @param confirm must name the restore's cluster if existing data is replaced. Not required in a dry run.
     */
    record RestoreApprovalRequest(Optional<ClusterId> confirm) {}

    private final ClusterStateStore store;
    private final ClusterAgentClient survey;
    private final JobClient jobs;
    private final OperationStarter operations;
    private final WriteExecutor writes;

    RestoresController(
            ClusterStateStore store,
            ClusterAgentClient survey,
            JobClient jobs,
            OperationStarter operations,
            WriteExecutor writes) {
        this.store = store;
        this.survey = survey;
        this.jobs = jobs;
        this.operations = operations;
        this.writes = writes;
    }

    @PostMapping
    @ChecksClusterAccess
    @Operation(operationId = "startRestore", summary = "Restore a cluster", description = """
            Restores to the end of the archive, a time, an LSN, a restore point or a snapshot. A cluster that has data \
            keeps serving until recovery has reached the target, and requires `confirm` except in a dry run or with \
            `pauseBeforeCutover`. Requires the `admin` scope.""")
    @ApiResponse(responseCode = "202", content = @Content(schema = @Schema(implementation = RestoreView.class)))
    @ApiResponse(
            responseCode = "409",
            description =
                    "confirmation-required, target-not-recoverable, repository-unavailable, backups-not-configured,"
                            + " listing-in-progress (only in a dry run),"
                            + " cluster-not-ready, no-primary or operation-in-progress",
            content = @Content(mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE))
    ResponseEntity<?> restore(@Valid @RequestBody RestoreRequest body, WriteRequest write) {
        requireAccess(body);
        RestoreRequest request = write.dryRun()
                ? new RestoreRequest(
                        body.cluster(),
                        body.source(),
                        body.target(),
                        body.node(),
                        Optional.of(body.cluster()),
                        body.pauseBeforeCutover())
                : body;
        Supplier<Optional<RestoreView.RestorePlan>> plan =
                OperationStarter.checkInAdvance(() -> plan(request, write.dryRun()));
        return operations.start(
                write,
                body,
                view -> RestoreOperations.define(view, request),
                PATH + "/",
                operation -> new RestoreView(operation, plan.get(), Optional.empty()));
    }

    private Optional<RestoreView.RestorePlan> plan(RestoreRequest request, boolean dryRun) {
        record Input(
                List<Node> nodes,
                Node node,
                BackupLocation location,
                Optional<Node> sourcePrimary,
                Optional<ClusterHistory> history,
                Instant now) {}
        Input input = store.read(view -> {
            RestoreOperations.define(view, request);
            ClusterSnapshot cluster = FailoverCommands.requirePostgresCluster(view, request.cluster());
            return new Input(
                    cluster.nodes(),
                    RestoreOperations.selectNode(cluster, request.node()),
                    RestoreOperations.sourceLocation(view, cluster, request),
                    view.clusterSnapshot(request.sourceCluster())
                            .flatMap(source -> BackupOperations.primaryNode(source)
                                    .filter(primary -> BackupOperations.isHealthy(source, primary))),
                    view.clusterSnapshot(request.sourceCluster()).flatMap(BackupOperations::history),
                    view.now());
        });
        request.target().time().filter(input.now()::isBefore).ifPresent(time -> {
            throw ProblemException.ofField(
                    NOT_RECOVERABLE, "target.time", "must be in the past (got " + time + ", now " + input.now() + ")");
        });
        // A copy can be inspected while other nodes are down. The approval checks them.
        requireAgents(request.pauses() ? List.of(input.node()) : input.nodes());
        Optional<AgentReport> source = input.sourcePrimary().flatMap(this::reportOf);
        Map<RepositoryName, ArchiveStatus> archives = new EnumMap<>(RepositoryName.class);
        if (source.isPresent()) {
            Node primary = input.sourcePrimary().orElseThrow();
            input.location()
                    .candidates()
                    .forEach(location -> archiveStatus(primary, request.sourceCluster(), location.name())
                            .ifPresent(status -> archives.put(location.name(), status)));
        }
        if (archives.values().stream()
                .anyMatch(status -> status.hasTablespaces().orElse(false))) {
            rejectTablespaces(request, dryRun);
        }
        if (dryRun) {
            requireCorrectClock(request);
        }
        // Listed last, because the primary records a change of its tablespaces when it reports its archive status.
        return RestoreListings.of(jobs, input.node(), input.location())
                .plan(
                        input.history().map(known -> known.identifiedBy(source.flatMap(AgentReport::systemIdentifier))),
                        request.target(),
                        name -> source.filter(report -> mayHaveWritten(report, request.target()))
                                        .isPresent()
                                && Optional.ofNullable(archives.get(name))
                                        .filter(ArchiveStatus::works)
                                        .isPresent(),
                        dryRun);
    }

    /** Only the WAL shows whether the skew changes the result, so the restore itself is attempted. */
    private void requireCorrectClock(RestoreRequest request) {
        for (ClockSkewPeriod period : store.read(view -> ClockHistory.of(view, request.sourceCluster()))
                .periods()) {
            if (request.target().time().filter(period::contains).isPresent()) {
                throw ProblemException.ofField(
                        NOT_RECOVERABLE,
                        "target.time",
                        "may be ambiguous. " + period.describe() + " If it is, the restore fails before it changes"
                                + " anything, and names the LSNs to choose from.");
            }
        }
    }

    /** Another cluster can be restored to a point before the first tablespace, but only replay shows where that is. */
    private static void rejectTablespaces(RestoreRequest request, boolean dryRun) {
        if (dryRun
                || request.sourceCluster().equals(request.cluster())
                || request.target().replaysAllWal()) {
            throw ProblemException.ofField(
                    NOT_RECOVERABLE,
                    "target",
                    BackupQueries.TABLESPACES
                            + " A restore into a new cluster can be started with a target before the first tablespace was created.");
        }
    }

    /** Returns false for an LSN that is well beyond the primary's last reported position. */
    private static boolean mayHaveWritten(AgentReport primary, RecoveryTarget target) {
        return target.lsn()
                .flatMap(lsn -> primary.position()
                        .map(position -> lsn.isBefore(new Lsn(position.flushed().value() + UNREPORTED_WAL_BYTES))))
                .orElse(true);
    }

    private Optional<AgentReport> reportOf(Node node) {
        return Optional.ofNullable(survey.queryStatus(NodeAddresses.of(List.of(node)), SURVEY_TIMEOUT)
                .reports()
                .get(node.id()));
    }

    /** WAL that is not archived yet counts only if the primary confirms that its archiving works. */
    private Optional<ArchiveStatus> archiveStatus(Node primary, ClusterId source, RepositoryName name) {
        try {
            return store.read(view -> view.cluster(source))
                    .flatMap(BackupOperations::location)
                    .flatMap(location -> location.select(Optional.of(name)))
                    .map(location -> jobs.agentOf(primary).configureArchive(location));
        } catch (RestClientException e) {
            log.debug("Cannot get the archive status of {}", primary.id(), e);
            return Optional.empty();
        }
    }

    /** The cutover needs every agent, and would find that out only after a recovery that may take hours. */
    private void requireAgents(List<Node> nodes) {
        Map<NodeId, String> errors =
                survey.queryStatus(NodeAddresses.of(nodes), SURVEY_TIMEOUT).errors();
        if (!errors.isEmpty()) {
            throw new ProblemException(
                    ProblemCode.CLUSTER_NOT_READY,
                    "A restore requires every node's agent, but these do not respond: " + new TreeMap<>(errors)
                            + ". Start them or remove the nodes. If the primary is lost for good, restore into a new cluster.");
        }
    }

    @GetMapping
    @ChecksClusterAccess
    @Operation(
            operationId = "listRestores",
            summary = "List restores",
            description = "Returns the most recently changed first.")
    Page<OperationView> restores(
            @RequestParam Optional<ClusterId> cluster,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @Parameter(description = "Cursor from `next` of the previous page.") @RequestParam Optional<String> after) {
        return OperationView.page(
                after,
                limit,
                before -> store.read(view -> ClusterAccess.current()
                        .merge(
                                view,
                                cluster,
                                each -> view.operationsOfType(BackupOperations.RESTORE, each, before, limit + 1),
                                found -> found.version())));
    }

    @GetMapping("/{id}")
    @Operation(operationId = "getRestore", summary = "Get a restore", description = """
            Includes the progress of recovery, and the address of the read-only copy while it awaits approval. Cancel \
            a restore like any other operation, which also discards the copy.""")
    RestoreView restore(@PathVariable OperationId id) {
        var operation = store.read(view -> requireRestore(view, id));
        List<Node> nodes = store
                .read(view -> view.nodesOf(operation.subject().cluster().orElseThrow()))
                .stream()
                .filter(node -> node.id().value().equals(operation.parameters().get("node")))
                .toList();
        Optional<Instant> deadline = RestoreApproval.deadline(operation);
        if (deadline.isEmpty()) {
            return new RestoreView(OperationView.of(operation), Optional.empty(), jobs.progress(operation, nodes));
        }
        Optional<RestoreView.Preview> preview = nodes.stream()
                .findFirst()
                .flatMap(node -> jobs.previewPort(node, PreviewSteps.recoveryJob(operation))
                        .map(port -> RestoreView.Preview.of(node, port)));
        return new RestoreView(
                OperationView.of(operation), Optional.empty(), Optional.empty(), true, deadline, preview);
    }

    @PostMapping("/{id}/approve")
    @Operation(operationId = "approveRestore", summary = "Approve a paused restore", description = """
            Stops the read-only server and installs its copy. A restore in place requires `confirm` except in a dry \
            run. A rejected request leaves the restore waiting. Requires the `admin` scope.""")
    @ApiResponse(responseCode = "202", content = @Content(schema = @Schema(implementation = RestoreView.class)))
    @ApiResponse(
            responseCode = "409",
            description = "operation-not-waiting, confirmation-required, operation-in-progress or cluster-not-ready",
            content = @Content(mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE))
    ResponseEntity<?> approve(
            @PathVariable OperationId id,
            @Valid @RequestBody(required = false) @Nullable RestoreApprovalRequest body,
            WriteRequest write) {
        RestoreApprovalRequest request = body == null ? new RestoreApprovalRequest(Optional.empty()) : body;
        Optional<ClusterId> confirm = write.dryRun()
                ? store.read(view -> requireRestore(view, id)).subject().cluster()
                : request.confirm();
        Supplier<List<Node>> responding = OperationStarter.checkInAdvance(() -> {
            List<Node> nodes = store.read(view -> RestoreApproval.check(view, requireRestore(view, id), confirm))
                    .nodes();
            requireAgents(nodes);
            return nodes;
        });
        String caller = Caller.current().name();
        return writes.execute(write, Optional.of(request), change -> {
            var restore = requireRestore(change, id);
            write.preconditions().require("restore " + id, Optional.of(restore.version()));
            var _ = responding.get();
            RestoreView view = new RestoreView(
                    OperationView.of(RestoreApproval.approve(change, restore, confirm, caller)),
                    Optional.empty(),
                    Optional.empty());
            return write.dryRun()
                    ? ResponseEntity.ok(view)
                    : ResponseEntity.accepted()
                            .location(URI.create(PATH + "/" + id))
                            .body(view);
        });
    }

    private static dev.holdfast.platform.store.operation.Operation requireRestore(StateView view, OperationId id) {
        return view.operation(id)
                .filter(found -> found.type().equals(BackupOperations.RESTORE))
                .orElseThrow(() ->
                        new ProblemException(ProblemCode.OPERATION_NOT_FOUND, "Restore " + id + " does not exist."));
    }

    /** A source without backups names a stanza in the target's repository, which may be that of any cluster. */
    private void requireAccess(RestoreRequest request) {
        ClusterAccess access = ClusterAccess.current();
        access.require(store, request.cluster());
        access.require(store, request.sourceCluster());
        if (access.isLimited()
                && !request.sourceCluster().equals(request.cluster())
                && store.read(view -> view.cluster(request.sourceCluster()))
                        .flatMap(BackupOperations::location)
                        .isEmpty()) {
            throw access.selection().denial("a source that declares no backups");
        }
    }
}
