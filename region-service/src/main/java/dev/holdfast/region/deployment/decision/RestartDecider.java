package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.region.deployment.decision.ObservedProcesses.RunningProcess;
import dev.holdfast.region.deployment.decision.WorkloadSnapshot.DeployedApplication;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.ForcedRestart;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides which unhealthy instance or pod to restart. Health checks cannot tell a hung process from one whose dependency
 * has failed, so each region restarts one at a time, and backs off while restarts do not help.
 */
final class RestartDecider {

    /** The backoff doubles this often, to 8 times the application's {@code unhealthyTimeout}. */
    private static final int MAX_DOUBLINGS = 3;

    private final WorkloadSnapshot snapshot;
    private final DeployedApplication deployed;
    private final ClusterSnapshot cluster;
    private final Duration timeout;

    /** A node whose process has been running and unhealthy for too long. */
    private record Candidate(Node node, RunningProcess process, Instant unhealthySince) {}

    private RestartDecider(WorkloadSnapshot snapshot, DeployedApplication deployed, ClusterSnapshot cluster) {
        this.snapshot = snapshot;
        this.deployed = deployed;
        this.cluster = cluster;
        this.timeout = deployed.application().settings().unhealthyTimeout();
    }

    /** Returns at most one restart per region. Nodes in {@code leaving} are about to be drained instead. */
    static List<ForcedRestart> decide(WorkloadSnapshot snapshot, Collection<NodeId> leaving) {
        return snapshot.deployedApplication()
                .filter(deployed ->
                        deployed.application().settings().unhealthyTimeout().isPositive())
                .flatMap(deployed -> snapshot.clusterSnapshot()
                        .map(cluster -> new RestartDecider(snapshot, deployed, cluster).decide(leaving)))
                .orElse(List.of());
    }

    private List<ForcedRestart> decide(Collection<NodeId> leaving) {
        Map<RegionId, ForcedRestart> restarts = new TreeMap<>();
        cluster.nodes().stream()
                .filter(node -> node.adminState() == AdminState.ENABLED && !leaving.contains(node.id()))
                .flatMap(node -> toCandidate(node).stream())
                // The oldest process is first, so that every instance has its turn.
                .sorted(Comparator.comparing(candidate -> candidate.process().since()))
                .flatMap(candidate -> restartIfDue(candidate).stream())
                .forEach(restart -> restarts.putIfAbsent(restart.region(), restart));
        return List.copyOf(restarts.values());
    }

    private Optional<Candidate> toCandidate(Node node) {
        RunningProcess process = snapshot.observed().processes().running().get(node.id());
        if (process == null) {
            return Optional.empty();
        }
        return allowedTime(node)
                .filter(allowed -> hasElapsed(process.since(), allowed))
                .flatMap(allowed -> cluster.healthOf(node.id())
                        .filter(health ->
                                health.status() == HealthStatus.UNHEALTHY && hasElapsed(health.since(), allowed)))
                .map(health -> new Candidate(node, process, health.since()));
    }

    /**
     * Returns how long the node may be unhealthy. One that has never joined can be starting slowly, and is left to the
     * deployment of its release while that is in progress.
     */
    private Optional<Duration> allowedTime(Node node) {
        if (node.synchronizedIn().isPresent()) {
            return Optional.of(timeout);
        }
        Deployment newest = deployed.newest();
        if (!newest.state().isFinal() && node.releaseNumber().equals(Optional.of(newest.number()))) {
            return Optional.empty();
        }
        return Optional.of(Collections.max(List.of(timeout, newest.plan().progressDeadline())));
    }

    private Optional<ForcedRestart> restartIfDue(Candidate candidate) {
        Node node = candidate.node();
        Optional<ForcedRestart> previous = snapshot.forcedRestarts().stream()
                .filter(restart -> restart.region().equals(node.region()))
                .findAny();
        int attempt = previous.filter(last -> continues(last, candidate))
                .map(last -> last.attempt() + 1)
                .orElse(1);
        if (attempt > 1 && !hasElapsed(previous.orElseThrow().at(), backoffAfter(attempt - 1))) {
            return Optional.empty();
        }
        return Optional.of(new ForcedRestart(
                snapshot.cluster(),
                node.region(),
                node.id(),
                candidate.process().restarts(),
                attempt,
                snapshot.now(),
                previous.map(ForcedRestart::version).orElse(Revision.NONE)));
    }

    /** Returns whether the candidate has the problem that the last restart failed to solve. */
    private boolean continues(ForcedRestart last, Candidate candidate) {
        if (candidate.node().id().equals(last.node())
                || candidate.process().since().isAfter(last.at())) {
            // This is the restarted instance, or the pod that replaced it.
            return candidate.unhealthySince().isBefore(last.at().plus(backoffAfter(MAX_DOUBLINGS)));
        }
        return !candidate.unhealthySince().isAfter(last.at()) && !hasRecoveryAfter(last);
    }

    private boolean hasRecoveryAfter(ForcedRestart last) {
        return cluster.nodes().stream()
                .filter(node -> node.region().equals(last.region()))
                .flatMap(node -> cluster.healthOf(node.id()).stream())
                .anyMatch(health -> health.status() == HealthStatus.HEALTHY
                        && health.since().isAfter(last.at()));
    }

    private Duration backoffAfter(int attempts) {
        return timeout.multipliedBy(1L << Math.min(attempts, MAX_DOUBLINGS));
    }

    private boolean hasElapsed(Instant start, Duration duration) {
        return !snapshot.now().isBefore(start.plus(duration));
    }
}
