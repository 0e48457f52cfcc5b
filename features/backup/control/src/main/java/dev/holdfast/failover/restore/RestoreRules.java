package dev.holdfast.failover.restore;

import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.api.backup.JobStatus;
import dev.holdfast.failover.agent.NodeAddresses;
import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.failover.clock.ClockHistory;
import dev.holdfast.failover.job.JobClient;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.ClockSkewPeriod;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.operation.OperationRules;
import dev.holdfast.platform.operation.StepGraph;
import dev.holdfast.platform.operation.StepHandler;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.operation.polling.PolledStep;
import dev.holdfast.platform.operation.polling.StepCall;
import dev.holdfast.platform.operation.polling.StepCalls;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps of a restore. Until {@code install} starts, a failure or cancellation leaves the old data in service. */
final class RestoreRules implements OperationRules<StepCall> {

    static final String DISCARD = "discard";
    private static final String RESUME = "resume-failover";

    private static final Duration LONG_TIMEOUT = Duration.ofDays(2);
    private static final Duration CUTOVER_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration SHORT_TIMEOUT = Duration.ofMinutes(2);

    /** The source is often down when it is restored. */
    private static final Duration SOURCE_UNREACHABLE_LIMIT = Duration.ofSeconds(2);

    /** Clients have no primary while the servers are being fenced. */
    private static final Duration FENCE_UNREACHABLE_LIMIT = Duration.ofSeconds(30);

    private static final int INSTALL_ATTEMPTS = 3;

    private final RestoreClients clients;
    private final StepGraph graph;
    private final StepCalls calls;
    private final RestoreParameters parameters;
    private final Optional<ClusterSnapshot> cluster;
    private final Optional<ClusterSnapshot> source;
    private final Optional<BackupLocation> sourceLocation;
    private final List<ClockSkewPeriod> clockSkews;

    RestoreRules(RestoreClients clients, StateView view, StepGraph graph, StepCalls calls) {
        this.clients = clients;
        this.graph = graph;
        this.calls = calls;
        this.parameters = BackupOperations.parameters(graph, RestoreParameters.class);
        ClusterId id = graph.operation().subject().cluster().orElseThrow();
        this.cluster =
                view.clusterSnapshot(id).filter(found -> found.cluster().spec().hasAgents());
        this.source = id.equals(parameters.source()) ? cluster : view.clusterSnapshot(parameters.source());
        this.sourceLocation = BackupOperations.sourceLocation(view, id, parameters.source());
        this.clockSkews = parameters
                .target()
                .time()
                .map(ClockHistory.of(view, parameters.source())::affecting)
                .orElse(List.of());
    }

    @Override
    public StepHandler<StepCall> handler(OperationStep step) {
        return switch (step.kind()) {
            case RestoreOperations.ARCHIVE_WAL -> archiveWal(step, source);
            case RestoreOperations.ARCHIVE_LAST_WAL -> archiveWal(step, cluster);
            case RestoreOperations.RECOVER ->
                onNode(
                                step,
                                "Restoring next to the data directory of " + parameters.node() + ".",
                                LONG_TIMEOUT,
                                this::recover)
                        .withCompensation(undo(DISCARD));
            case PreviewSteps.OPEN ->
                onNode(
                        step,
                        "Starting a read-only server on the copy.",
                        CUTOVER_TIMEOUT,
                        node -> preview(node).open());
            case PreviewSteps.AWAIT_APPROVAL ->
                PreviewSteps.approval(onNode(
                        step,
                        "Inspect the read-only copy on " + parameters.node() + ", and approve or discard the restore.",
                        RestoreApproval.TIMEOUT,
                        node -> preview(node).keepOpen()));
            case PreviewSteps.CLOSE ->
                onNode(
                        step,
                        "Stopping the read-only server.",
                        CUTOVER_TIMEOUT,
                        node -> preview(node).close(step, source));
            case RestoreOperations.CHECK_NODES ->
                onNode(
                        step,
                        "Checking that the nodes are empty.",
                        SHORT_TIMEOUT,
                        _ -> cutover().checkNodes());
            case RestoreOperations.SUSPEND ->
                onNode(
                                step,
                                "Suspending automatic failover.",
                                CUTOVER_TIMEOUT,
                                _ -> cutover().suspend())
                        .withCompensation(
                                parameters.resumable() && !hasInstallStarted() ? undo(RESUME) : Optional.empty());
            case RestoreOperations.FENCE ->
                onNode(
                                step,
                                "Stopping all servers.",
                                SHORT_TIMEOUT,
                                _ -> cutover().fence())
                        .withUnreachableLimit(FENCE_UNREACHABLE_LIMIT);
            case RestoreOperations.INSTALL ->
                onNode(
                                step,
                                "Replacing the data directory.",
                                CUTOVER_TIMEOUT,
                                node -> cutover().install(node, recoveryJob()))
                        .withMaxAttempts(INSTALL_ATTEMPTS)
                        .withNeeded(hasInstallStarted());
            case RestoreOperations.ADOPT ->
                onNode(
                                step,
                                "Waiting for the restored primary to be healthy.",
                                CUTOVER_TIMEOUT,
                                node -> cutover()
                                        .adopt(
                                                node,
                                                recoveryJob(),
                                                step.startedAt().orElseThrow()))
                        .withMaxAttempts(INSTALL_ATTEMPTS)
                        .withNeeded(hasSucceeded(RestoreOperations.INSTALL));
            case RestoreOperations.AWAIT_STANDBYS ->
                onNode(
                        step,
                        "Cloning the standbys. Commits wait for the synchronous ones.",
                        LONG_TIMEOUT,
                        _ -> cutover().awaitStandbys());
            case DISCARD ->
                onNode(step, "Deleting the restored data.", CUTOVER_TIMEOUT, this::discard)
                        .withOptional(true);
            case RESUME ->
                PolledStep.of(
                        graph,
                        step,
                        calls,
                        "Resuming automatic failover.",
                        LONG_TIMEOUT,
                        () -> cluster.isPresent()
                                ? cutover().resume(RESUME)
                                : PolledStep.succeeded("The cluster was deleted."));
            default -> throw new IllegalArgumentException("Unknown step " + step.kind());
        };
    }

    @Override
    public String describeSuccess() {
        String summary = Stream.of(
                        RestoreOperations.RECOVER, RestoreOperations.INSTALL, RestoreOperations.AWAIT_STANDBYS)
                .map(id -> graph.step(id).orElseThrow().detail())
                .collect(Collectors.joining(" "));
        OperationStep archiving = graph.step(RestoreOperations.ARCHIVE_WAL).orElseThrow();
        return lacksLastWal()
                ? summary + " Commits that the source had not archived are missing. " + archiving.detail()
                : summary;
    }

    @Override
    public String describeSubject() {
        if (hasSucceeded(parameters.inPlace() ? RestoreOperations.ADOPT : RestoreOperations.INSTALL)) {
            return "The restored data is in service, because it had already replaced the old data.";
        }
        String leftover = graph.step(DISCARD)
                .filter(step -> step.state() != StepState.SUCCEEDED)
                .map(step -> " The recovered copy may remain in DATA.restore on " + parameters.node()
                        + " until its agent is able to delete it. " + step.detail())
                .orElse("");
        return describeOldData() + leftover;
    }

    private String describeOldData() {
        return hasInstallStarted() || !parameters.resumable()
                ? "The cluster stays down until a restore succeeds. Each node still has its old data, in its data"
                        + " directory or next to it."
                : "The cluster's data is unchanged.";
    }

    /** Makes everything up to now recoverable. A restore must also work without this, when the primary is lost. */
    private PolledStep archiveWal(OperationStep step, Optional<ClusterSnapshot> owner) {
        Optional<RepositoryName> repository = step.kind().equals(RestoreOperations.ARCHIVE_WAL)
                ? parameters.target().repository()
                : Optional.empty();
        Optional<BackupLocation> location = owner.map(ClusterSnapshot::cluster)
                .flatMap(BackupOperations::location)
                .flatMap(declared -> declared.select(repository));
        Optional<Node> primary = location.isPresent() ? owner.flatMap(BackupOperations::primaryNode) : Optional.empty();
        String skipReason = "No primary is archiving WAL.";
        return PolledStep.of(
                        graph,
                        step,
                        calls,
                        "Archiving the current WAL segment.",
                        SHORT_TIMEOUT,
                        () -> primary.isEmpty()
                                ? PolledStep.failed(skipReason)
                                : JobClient.toResult(
                                        primary.get(),
                                        clients.jobs()
                                                .run(
                                                        primary.get(),
                                                        jobId(step),
                                                        location.orElseThrow(),
                                                        new JobAction.ArchiveWal(),
                                                        SHORT_TIMEOUT)))
                .withOptional(true)
                .withUnreachableLimit(SOURCE_UNREACHABLE_LIMIT)
                .withSkipReason(primary.isEmpty() ? Optional.of(skipReason) : Optional.empty());
    }

    private Optional<StepResult> recover(Node node) {
        Cluster declared = cluster.orElseThrow().cluster();
        Optional<BackupLocation> own = BackupOperations.location(declared);
        if (sourceLocation.isEmpty()) {
            return PolledStep.failed("backup was removed during the restore.");
        }
        if (wouldLoseUnarchivedCommits()) {
            return PolledStep.failed(
                    "The primary is running, but its last WAL was not archived, so the restore would lose"
                            + " commits. Repair archiving, or accept the loss with an explicit target, such as target.time set to"
                            + " the end of the recovery window. "
                            + graph.step(RestoreOperations.ARCHIVE_WAL)
                                    .orElseThrow()
                                    .detail());
        }
        JobAction action = new JobAction.StageRestore(
                parameters.target(),
                parameters.reservedTimeline(),
                own,
                declared.spec().as(PostgresClusterSpec.class).orElseThrow().parameters(),
                source.flatMap(BackupOperations::history).map(known -> known.identifiedBy(otherSourceIdentifier())),
                clockSkews.isEmpty() ? Optional.empty() : Optional.of(clockSkews));
        return JobClient.toResult(
                node, clients.jobs().run(node, recoveryJob(), sourceLocation.get(), action, LONG_TIMEOUT));
    }

    /** A request without a target asks for all data, so it must not replace a running primary that has more. */
    private boolean wouldLoseUnarchivedCommits() {
        return parameters.inPlace()
                && source.equals(cluster)
                && lacksLastWal()
                && cluster.flatMap(BackupOperations::primaryNode)
                        .flatMap(this::reportOf)
                        .filter(report -> report.state() == PostgresState.RUNNING)
                        .isPresent();
    }

    private boolean lacksLastWal() {
        OperationStep archiving = graph.step(RestoreOperations.ARCHIVE_WAL).orElseThrow();
        return parameters.target().replaysAllWal()
                && archiving.attempts() > 0
                && archiving.state() != StepState.SUCCEEDED;
    }

    private Optional<AgentReport> reportOf(Node node) {
        return Optional.ofNullable(clients.survey()
                .queryStatus(NodeAddresses.of(List.of(node)), SOURCE_UNREACHABLE_LIMIT)
                .reports()
                .get(node.id()));
    }

    /** The restoring agent reads the system identifier of its own cluster itself. */
    private Optional<String> otherSourceIdentifier() {
        if (source.equals(cluster)) {
            return Optional.empty();
        }
        return source.flatMap(other -> BackupOperations.primaryNode(other)
                        .filter(primary -> BackupOperations.isHealthy(other, primary)))
                .flatMap(this::reportOf)
                .flatMap(AgentReport::systemIdentifier);
    }

    private PreviewSteps preview(Node node) {
        return new PreviewSteps(
                clients.jobs(), graph.operation(), cluster.orElseThrow().cluster(), node, sourceLocation);
    }

    /** Succeeds only when the agent has confirmed the deletion, and waits for an agent that is restarting. */
    private Optional<StepResult> discard(Node node) {
        JobStatus status = clients.jobs().agentOf(node).cancelJob(recoveryJob());
        return status.state() == JobStatus.State.CANCELED
                ? PolledStep.succeeded("Deleted the recovered copy.")
                : JobClient.toResult(node, status);
    }

    private PolledStep onNode(
            OperationStep step, String detail, Duration timeout, Function<Node, Optional<StepResult>> call) {
        Optional<Node> node = cluster.stream()
                .flatMap(snapshot -> snapshot.nodes().stream())
                .filter(member -> member.id().equals(parameters.node()))
                .findFirst();
        return PolledStep.of(
                graph,
                step,
                calls,
                detail,
                timeout,
                () -> node.isPresent()
                        ? call.apply(node.get())
                        : PolledStep.failed("Node " + parameters.node() + " was removed during the restore."));
    }

    private RestoreCutover cutover() {
        return new RestoreCutover(clients, graph.operation().id(), cluster.orElseThrow(), parameters);
    }

    private static Optional<OperationStep> undo(String kind) {
        return Optional.of(BackupOperations.step(kind, Optional.empty()));
    }

    private boolean hasInstallStarted() {
        return graph.step(RestoreOperations.INSTALL).orElseThrow().attempts() > 0;
    }

    private boolean hasSucceeded(String step) {
        return graph.step(step).orElseThrow().state() == StepState.SUCCEEDED;
    }

    private UUID recoveryJob() {
        return jobId(graph.step(RestoreOperations.RECOVER).orElseThrow());
    }

    private UUID jobId(OperationStep step) {
        return JobClient.jobId(graph.operation().id(), step);
    }
}
