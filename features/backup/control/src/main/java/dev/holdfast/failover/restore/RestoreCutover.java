package dev.holdfast.failover.restore;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.failover.agent.ClusterAgentClient;
import dev.holdfast.failover.agent.NodeAddresses;
import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.failover.primary.api.DataReplacement;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.operation.polling.PolledStep;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.web.client.RestClientException;

/**
 * Replaces a cluster's data with a recovered database. It sends the commands, and asks {@link DataReplacement} for
 * each change of the primary record. Each method blocks, is idempotent, and returns empty to be called again.
 */
final class RestoreCutover {

    private static final String ACTOR = DataReplacement.ACTOR;

    /** After this time, the restored primary is adopted without a verdict, because observers may be down. */
    private static final Duration VERDICT_TIMEOUT = Duration.ofSeconds(30);

    private final ClusterStateStore store;
    private final AgentClientFactory agents;
    private final ClusterAgentClient survey;
    private final OperationId operation;
    private final ClusterSnapshot cluster;
    private final RestoreParameters parameters;

    /** The snapshot is from a decision in which the calling step was running. */
    RestoreCutover(
            RestoreClients clients, OperationId operation, ClusterSnapshot cluster, RestoreParameters parameters) {
        this.store = clients.store();
        this.agents = clients.agents();
        this.survey = clients.survey();
        this.operation = operation;
        this.cluster = cluster;
        this.parameters = parameters;
    }

    static boolean isSuspended(PrimaryRecord record) {
        return record.blocked().map(Rejection::code).equals(Optional.of(Rejection.Code.RESTORE_IN_PROGRESS));
    }

    /** Checks that a cluster without a primary has no data that the restore would replace. */
    Optional<StepResult> checkNodes() {
        if (cluster.primary().isPresent()) {
            return PolledStep.failed("The cluster got a primary during the restore; repeat it with confirm.");
        }
        List<NodeId> withData = reports().values().stream()
                .filter(report -> report.state() != PostgresState.ABSENT)
                .map(AgentReport::node)
                .filter(node -> !(parameters.confirmed() && node.equals(parameters.node())))
                .toList();
        return withData.isEmpty()
                ? PolledStep.succeeded("No node has data that must be kept.")
                : PolledStep.failed(
                        "The nodes " + withData + " already have a database. Move their data directories away,"
                                + " or set node and confirm if it is only one.");
    }

    /** Blocks the primary record in a new epoch, once every agent responds and no failover is changing roles. */
    Optional<StepResult> suspend() {
        Map<NodeId, AgentReport> reports = reports();
        return changeRecord(RestoreOperations.SUSPEND, (change, stored) -> {
            if (DataReplacement.installToken(stored.record(), restoreId()).isPresent()) {
                return PolledStep.succeeded("Automatic failover is suspended.");
            }
            var begin = new OperatorRequest.BeginCutover(
                    epochOf(stored), ACTOR, restoreId(), parameters.target().describe(), parameters.reservedTimeline());
            Optional<Rejection> rejected = submit(change, stored, reports, begin);
            if (rejected.isEmpty()) {
                return PolledStep.succeeded("Suspended automatic failover.");
            }
            return switch (rejected.get().code()) {
                case OPERATION_IN_PROGRESS, AGENT_UNREACHABLE -> Optional.empty();
                case FORKED_TIMELINE ->
                    PolledStep.failed("A failover happened during the restore and may have used the timeline ID of the"
                            + " restored data; start the restore again.");
                default -> PolledStep.failed("Cannot start the cutover; first resolve " + rejected.get());
            };
        });
    }

    /** Stops every server. The primary comes first, so that it stops cleanly with its standbys. */
    Optional<StepResult> fence() {
        Optional<FencingToken> token =
                cluster.primary().flatMap(stored -> DataReplacement.fenceToken(stored.record(), restoreId()));
        if (token.isEmpty()) {
            return PolledStep.failed("The cluster was declared again during the restore.");
        }
        Optional<Node> primary = BackupOperations.primaryNode(cluster);
        for (Node node : cluster.nodes().stream()
                .sorted(Comparator.comparing(member -> !primary.equals(Optional.of(member))))
                .toList()) {
            CommandResponse response = send(node, token.get(), new CommandAction.Fence(CommandAction.FenceMode.FAST));
            if (response.outcome() == CommandOutcome.FAILED) {
                return PolledStep.failed("Cannot stop the server of " + node.id() + ": " + response.detail());
            }
            if (response.outcome() != CommandOutcome.DONE) {
                return Optional.empty();
            }
        }
        return PolledStep.succeeded("All servers are stopped.");
    }

    /** Swaps in the recovered data and starts it. This is the point of no return, because it then archives WAL. */
    Optional<StepResult> install(Node node, UUID job) {
        if (parameters.inPlace()) {
            return cutoverToken()
                    .map(token -> sendRestore(node, job, token))
                    .orElseGet(() -> PolledStep.failed("The cluster was declared again during the restore."));
        }
        FencingToken token = DataReplacement.bootstrapToken(survey.toDecisionReports(reports()));
        // Read after the reports: with the token of a bootstrapped cluster, the command would reset the node's role.
        Optional<ClusterPrimary> bootstrapped =
                store.read(view -> view.primary(cluster.cluster().id()));
        return bootstrapped.isPresent() ? requireRestored(bootstrapped) : sendRestore(node, job, token);
    }

    /** A restore always starts a timeline, which tells its record from that of a new or an older database. */
    private Optional<StepResult> requireRestored(Optional<ClusterPrimary> stored) {
        return stored.map(primary -> primary.record().primaryState())
                .filter(state -> state.timeline() > Math.max(1, parameters.reservedTimeline()))
                .map(state -> PolledStep.succeeded(state.primary() + " is the primary."))
                .orElseGet(() -> PolledStep.failed("The cluster was declared again during the restore."));
    }

    private Optional<StepResult> sendRestore(Node node, UUID job, FencingToken token) {
        Map<String, String> serverParameters = cluster.cluster().spec().effectiveParameters();
        // Clients of the old data reconnect at once. A new cluster gets its quorum from the bootstrap, which could not
        // restart a server that waits for standbys.
        SyncQuorum quorum = parameters.inPlace()
                ? store.read(view -> DataReplacement.initialQuorum(view, cluster, node.id()))
                : SyncQuorum.NONE;
        CommandResponse response = send(node, token, new CommandAction.Restore(job, serverParameters, quorum));
        return switch (response.outcome()) {
            case DONE ->
                PolledStep.succeeded("Started the restored database on " + node.id()
                        + response.retainedDirectory()
                                .map(path -> "; its old data is in " + path)
                                .orElse("") + ".");
            case FAILED -> PolledStep.failed("On " + node.id() + ": " + response.detail());
            case IN_PROGRESS, SUPERSEDED -> Optional.empty();
        };
    }

    /** Replaces the primary record. The failover controller then clones every other node from the restored one. */
    Optional<StepResult> adopt(Node node, UUID job, Instant startedAt) {
        if (cutoverToken().isEmpty()) {
            return requireRestored(cluster.primary());
        }
        // Repeating the command starts the server again if it has crashed since.
        Optional<StepResult> started = install(node, job);
        if (started.filter(result -> result.state() == StepState.SUCCEEDED).isEmpty()) {
            return started;
        }
        Map<NodeId, AgentReport> reports = Map.of(node.id(), reportOf(node));
        return changeRecord(RestoreOperations.ADOPT, (change, stored) -> {
            if (!BackupOperations.isHealthy(
                            change.clusterSnapshot(stored.cluster()).orElseThrow(), node)
                    && !change.now().isAfter(startedAt.plus(VERDICT_TIMEOUT))) {
                return Optional.empty();
            }
            var complete = new OperatorRequest.CompleteCutover(
                    epochOf(stored), ACTOR, restoreId(), parameters.target().describe(), node.id());
            return submit(change, stored.withScheduled(Optional.empty()), reports, complete)
                            .isEmpty()
                    ? PolledStep.succeeded(node.id() + " is the primary.")
                    : Optional.empty();
        });
    }

    /** Waits until the restored data is served, and every node that responds has a copy. The result names the others. */
    Optional<StepResult> awaitStandbys() {
        if (cluster.primary().isEmpty()) {
            return Optional.empty();
        }
        Optional<StepResult> restored = requireRestored(cluster.primary());
        if (restored.orElseThrow().state() != StepState.SUCCEEDED) {
            return restored;
        }
        // Leave half of the freshness period for the decision, as for an operator's request.
        Duration freshness =
                cluster.cluster().spec().failoverPolicy().orElseThrow().timing().freshness();
        var responses = survey.queryStatus(NodeAddresses.of(cluster.nodes()), freshness.dividedBy(2));
        if (!store.read(view -> DataReplacement.isFullyRecovered(view, cluster, survey.toDecisionReports(responses)))) {
            return Optional.empty();
        }
        return PolledStep.succeeded("The cluster accepts writes."
                + (responses.errors().isEmpty()
                        ? ""
                        : " The agents of " + new TreeSet<>(responses.errors().keySet())
                                + " did not respond; these nodes are cloned when they return."));
    }

    /** Hands the unchanged data back to the failover controller, which starts the old primary or replaces it. */
    Optional<StepResult> resume(String step) {
        return changeRecord(step, (change, stored) -> {
            // The request is rejected only if this restore has not blocked the record, so there is nothing to undo.
            submit(change, stored, Map.of(), new OperatorRequest.CancelCutover(epochOf(stored), ACTOR, restoreId()));
            return PolledStep.succeeded("Automatic failover is active.");
        });
    }

    /** A replica that was paused must not change the record after its step has ended. */
    private Optional<StepResult> changeRecord(
            String step, BiFunction<StateChange, ClusterPrimary, Optional<StepResult>> work) {
        return store.change(change -> {
            boolean isRunning = change
                    .operation(operation)
                    .filter(current -> !current.state().isFinal())
                    .stream()
                    .flatMap(current -> current.steps().stream())
                    .anyMatch(current -> current.id().equals(step) && current.state() == StepState.RUNNING);
            Optional<ClusterPrimary> stored = change.primary(cluster.cluster().id());
            if (stored.isEmpty()) {
                return PolledStep.failed("The cluster was deleted during the restore.");
            }
            return isRunning ? work.apply(change, stored.get()) : Optional.<StepResult>empty();
        });
    }

    /** Stores the decision on the request, or returns why the request is rejected. */
    private Optional<Rejection> submit(
            StateChange change, ClusterPrimary stored, Map<NodeId, AgentReport> reports, OperatorRequest request) {
        return DataReplacement.submit(change, stored, survey.toDecisionReports(reports), request);
    }

    private String restoreId() {
        return operation.toString();
    }

    private static long epochOf(ClusterPrimary stored) {
        return stored.record().fencingToken().epoch();
    }

    private Optional<FencingToken> cutoverToken() {
        return cluster.primary().flatMap(stored -> DataReplacement.installToken(stored.record(), restoreId()));
    }

    private CommandResponse send(Node node, FencingToken token, CommandAction action) {
        return call(
                node, agent -> agent.execute(new AgentCommand(cluster.cluster().id(), node.id(), token, action)));
    }

    /** Throws unless every agent responds, because a server that cannot be stopped could keep accepting writes. */
    private Map<NodeId, AgentReport> reports() {
        return cluster.nodes().stream().collect(Collectors.toMap(Node::id, this::reportOf));
    }

    private AgentReport reportOf(Node node) {
        AgentReport report = call(node, agent -> agent.state(Optional.empty(), Optional.empty(), Optional.empty()));
        if (!report.node().equals(node.id())) {
            throw new RestClientException("the address of " + node.id() + " belongs to the agent of " + report.node());
        }
        return report;
    }

    /** Names the node in the error. It has no cause, because a step shows only the root cause. */
    private <T> T call(Node node, Function<AgentApi, T> request) {
        try {
            return request.apply(agents.clientFor(new AgentAddress.OfNode(node)));
        } catch (RestClientException e) {
            throw new RestClientException(
                    node.id() + " must respond or be removed from the cluster (" + CallFailures.describe(e) + ")");
        }
    }
}
