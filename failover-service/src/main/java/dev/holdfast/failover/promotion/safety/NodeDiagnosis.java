package dev.holdfast.failover.promotion.safety;

import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.ServerState;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What is wrong with a PostgreSQL node, according to its agent.
 *
 * @param finding a phrase that follows the node ID. It contains no time, so it is the same while the state is
 * @param remedy the safest next step, as a sentence
 */
public record NodeDiagnosis(NodeId node, String finding, String remedy) {

    /** An agent whose server does not respond reports late, because each of its connection attempts must time out. */
    private static final Duration MAX_WAIT_FOR_SERVER = Duration.ofSeconds(10);

    /**
     * Diagnoses a node. Returns empty if its server runs, and as a standby also streams.
     *
     * @param latest the agent's last report, however old
     * @param reachable whether that report is current
     */
    public static Optional<NodeDiagnosis> of(NodeId node, Optional<NodeObservation> latest, boolean reachable) {
        if (latest.isEmpty() || !reachable) {
            return found(
                    node,
                    "has an unreachable agent"
                            + latest.map(report -> ", which last reported " + describe(report))
                                    .orElse(""),
                    "Start or resume the node-agent of %s, or repair the network path to it.".formatted(node));
        }
        NodeObservation report = latest.get();
        String problems = report.conditions().problems().stream()
                .map(problem -> ", and " + problem.description())
                .collect(Collectors.joining());
        if (report.conditions().writesStalledFor().isPresent()) {
            return found(node, "has storage that completes no writes", "Check the disks of " + node + ".");
        }
        String log = "Check the PostgreSQL log of " + node;
        return switch (report.postgres()) {
            case RUNNING ->
                report.isPrimary() || report.upstream().isPresent()
                        ? Optional.empty()
                        : found(
                                node,
                                "does not stream from the primary" + problems,
                                log + ", and its network path to the primary.");
            case UP ->
                found(
                        node,
                        "has a PostgreSQL server that runs but does not respond to its agent" + problems,
                        "Check whether the PostgreSQL processes of %s are stopped, overloaded or replaying WAL."
                                .formatted(node));
            case ABSENT ->
                found(
                        node,
                        "has no data directory" + problems,
                        "Mount the volume of %s, or wait until it is cloned.".formatted(node));
            case FENCED ->
                found(node, "was stopped by Holdfast" + problems, "Wait; it is started again automatically.");
            case STARTING, STOPPED, CRASHED ->
                found(node, "has " + describe(report) + problems, log + " if its agent does not bring it back.");
        };
    }

    /** Diagnoses a member of the cluster. */
    public static Optional<NodeDiagnosis> of(FailoverConditions conditions, NodeId node) {
        Optional<NodeObservation> latest = conditions.latestReport(node);
        boolean awaitsServer = latest.filter(report ->
                        report.postgres() == ServerState.UP && report.age().compareTo(MAX_WAIT_FOR_SERVER) <= 0)
                .isPresent();
        return of(node, latest, awaitsServer || conditions.freshReport(node).isPresent());
    }

    private static Optional<NodeDiagnosis> found(NodeId node, String finding, String remedy) {
        return Optional.of(new NodeDiagnosis(node, finding, remedy));
    }

    private static String describe(NodeObservation report) {
        return switch (report.postgres()) {
            case RUNNING -> report.isPrimary() ? "a running primary" : "a running standby";
            case UP -> "a PostgreSQL server that did not respond";
            case ABSENT -> "no data directory";
            case STARTING -> "a PostgreSQL server that is starting or stopping";
            case STOPPED, FENCED -> "a stopped PostgreSQL server";
            case CRASHED -> "a crashed PostgreSQL server";
        };
    }

    /** Returns a clause such as "db-1 has an unreachable agent". */
    @Override
    public String toString() {
        return node + " " + finding;
    }
}
