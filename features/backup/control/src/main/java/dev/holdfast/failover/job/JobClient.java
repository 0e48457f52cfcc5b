package dev.holdfast.failover.job;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.backup.BackupAgentApi;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.api.backup.JobRequest;
import dev.holdfast.api.backup.JobStatus;
import dev.holdfast.api.backup.RepositoryListing;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.operation.polling.PolledStep;
import dev.holdfast.platform.secret.SecretFileException;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestClientResponseException;

/** Calls the backup API of agents. Every method blocks, and throws {@code RestClientException} on failure. */
public final class JobClient {

    private static final Logger log = LoggerFactory.getLogger(JobClient.class);

    /**
     * A job that is running.
     *
     * @param node node that runs the job
     * @param phase human-readable phase
     * @param percent progress of the phase, from 0 to 100, if known
     */
    public record JobProgress(NodeId node, String phase, Optional<Integer> percent) {}

    private final Function<AgentAddress, BackupAgentApi> agents;

    public JobClient(Function<AgentAddress, BackupAgentApi> agents) {
        this.agents = agents;
    }

    /** Returns the ID of the job for the current attempt of a step. Every replica derives the same one. */
    public static UUID jobId(OperationId operation, OperationStep step) {
        return OperationId.derivedFrom(operation + "/" + step.id() + "/" + step.attempts())
                .value();
    }

    public BackupAgentApi agentOf(Node node) {
        return agents.apply(new AgentAddress.OfNode(node));
    }

    /** Describes a call that got no response. */
    public static String describeFailure(Node node, RestClientException failure) {
        return failure.getCause() instanceof SecretFileException
                ? "Cannot send the repository's settings to " + node.id() + ": " + failure.getMessage()
                : "The agent of " + node.id() + " is unreachable: " + CallFailures.describe(failure);
    }

    /** Starts or polls the job. */
    public JobStatus run(Node node, UUID job, BackupLocation location, JobAction action, Duration timeout) {
        return agentOf(node).runJob(job, new JobRequest(node.id(), location, action, timeout));
    }

    /** Returns the result of the step that runs the job, or empty while the job is running. */
    public static Optional<StepResult> toResult(Node node, JobStatus status) {
        return switch (status.state()) {
            case RUNNING -> Optional.empty();
            case SUCCEEDED -> PolledStep.succeeded(status.detail());
            case FAILED, CANCELED ->
                Optional.of(new StepResult(
                        StepState.FAILED,
                        "On " + node.id() + ": " + status.detail(),
                        Map.of(),
                        status.corruptBackup().isEmpty()));
        };
    }

    /** Cancels the job on every node, because a failover may have moved it. Returns empty while it is stopping. */
    public Optional<StepResult> cancel(List<Node> nodes, UUID job) {
        List<NodeId> unreachable = new ArrayList<>();
        boolean stopping = false;
        for (Node node : nodes) {
            try {
                stopping |= agentOf(node).cancelJob(job).state() == JobStatus.State.RUNNING;
            } catch (RestClientException e) {
                log.debug("Cannot cancel job {} on {}", job, node.id(), e);
                unreachable.add(node.id());
            }
        }
        return stopping
                ? Optional.empty()
                : PolledStep.succeeded("The job has stopped and its temporary files are deleted"
                        + (unreachable.isEmpty() ? "." : ", except perhaps on the unreachable " + unreachable + "."));
    }

    /** Returns the port on which the job's staged data is served; empty if it is not or the agent is unreachable. */
    public Optional<Integer> previewPort(Node node, UUID job) {
        try {
            return agentOf(node).preview(job).port();
        } catch (RestClientException e) {
            log.debug("Cannot get the preview of job {} from {}", job, node.id(), e);
            return Optional.empty();
        }
    }

    /** Returns the progress of the operation's running job; empty if there is none or its agent is unreachable. */
    public Optional<JobProgress> progress(Operation operation, List<Node> nodes) {
        Set<UUID> jobs = operation.steps().stream()
                .filter(step -> step.state() == StepState.RUNNING)
                .map(step -> jobId(operation.id(), step))
                .collect(Collectors.toSet());
        for (Node node : jobs.isEmpty() ? List.<Node>of() : nodes) {
            try {
                for (JobStatus status : agentOf(node).runningJobs()) {
                    if (jobs.contains(status.id())) {
                        return Optional.of(new JobProgress(node.id(), status.detail(), status.percent()));
                    }
                }
            } catch (RestClientException e) {
                log.debug("Cannot list the jobs of {}", node.id(), e);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns up to which time the WAL before the LSN has every commit of the primary. The last archived commit alone
     * cannot tell an idle database from an archive that lags. Empty if the primary cannot tell or is unreachable.
     */
    public Optional<Instant> completeUntil(Node primary, Lsn end) {
        try {
            return agentOf(primary).commitHorizon(end.toString()).completeUntil();
        } catch (RestClientException e) {
            log.debug("Cannot ask {} for its commits after {}", primary.id(), end, e);
            return Optional.empty();
        }
    }

    /**
     * Returns what the first of the nodes that responds knows about the repository. It counts as uninitialized only if
     * no other node knows better, because a new node cannot tell that from an empty mount point.
     *
     * @throws ProblemException with {@code repository-unavailable}
     *     if there is no such node, or it cannot read the repository
     */
    public RepositoryListing listing(List<Node> nodes, BackupLocation location) {
        List<String> errors = new ArrayList<>();
        Optional<RepositoryListing> uninitialized = Optional.empty();
        for (Node node : nodes) {
            try {
                RepositoryListing listing = agentOf(node).listing(location);
                if (listing.catalog()
                        .filter(catalog -> catalog.systemIdentifier().isEmpty())
                        .isEmpty()) {
                    return listing;
                }
                uninitialized = Optional.of(listing);
            } catch (RestClientResponseException e) {
                uninitialized = Optional.empty();
                // The other nodes would most likely get the same error, each after the same timeout.
                errors.addFirst("On " + node.id() + ": " + CallFailures.detailOrBody(e.getResponseBodyAsString()));
                break;
            } catch (RestClientException e) {
                errors.add(describeFailure(node, e));
            }
        }
        return uninitialized.orElseThrow(() -> new ProblemException(
                ProblemCode.REPOSITORY_UNAVAILABLE, errors.isEmpty() ? "The cluster has no node." : errors.getFirst()));
    }
}
