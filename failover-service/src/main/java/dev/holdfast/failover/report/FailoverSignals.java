package dev.holdfast.failover.report;

import dev.holdfast.failover.promotion.model.FailoverReadiness;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.safety.NodeDiagnosis;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.ReplicationSlot;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the owner of a cluster last observed about it. Signals are derived only when they are published, because the
 * observation is replaced several times per second.
 *
 * @param lagBytes the WAL that each standby has not flushed, where known
 */
public record FailoverSignals(
        ClusterSnapshot snapshot,
        FailoverReadiness readiness,
        Map<NodeId, NodeObservation> reports,
        Map<NodeId, Long> lagBytes) {

    /** The last report of an unreachable agent says nothing about the present. */
    private static final Duration MAX_REPORT_AGE = Duration.ofSeconds(30);

    /** Exceeds the 5 s for which the agents of an idle cluster may hold a poll. */
    private static final Duration MAX_AGENT_SILENCE = Duration.ofSeconds(7);

    /** Returns the measurements for alert rules. A node without a recent report has no measurements of its own. */
    public List<Signal> toSignals() {
        Map<String, String> cluster = Signal.labelsOf(snapshot.cluster().id());
        List<Signal> signals = new ArrayList<>();
        // A cluster that is declared with a single node is not expected to have a standby.
        boolean isRedundant = snapshot.nodes().size() > 1;
        signals.add(Signal.of(AlertType.FAILOVER_NOT_READY, cluster, isRedundant ? notReady() : Optional.empty()));
        signals.add(Signal.of(
                AlertType.DURABILITY_WEAKENED, cluster, isRedundant ? weakenedDurability() : Optional.empty()));
        signals.add(Signal.of(AlertType.REPLICATION_SLOT_LOST, cluster, lostSlots()));
        for (Node node : snapshot.nodes()) {
            NodeObservation report = reports.get(node.id());
            if (snapshot.cluster().spec().hasAgents()) {
                signals.add(agentSignal(node, Optional.ofNullable(report)));
            }
            if (report == null || report.age().compareTo(MAX_REPORT_AGE) > 0) {
                continue;
            }
            signals.add(Signal.of(AlertType.NODE_PROBLEM, Signal.labelsOf(node), problems(report)));
            Long lag = lagBytes.get(node.id());
            if (lag != null && report.isConsistentStandby()) {
                String summary = "Standby %s has not flushed %d MiB of WAL.".formatted(node.id(), lag >> 20);
                signals.add(new Signal(AlertType.REPLICATION_LAG, Signal.labelsOf(node), lag, summary));
            }
            report.conditions().replicationSlots().ifPresent(slots -> signals.add(slotLag(node, slots)));
            report.conditions()
                    .diskUsedPercent()
                    .ifPresent(used -> signals.add(new Signal(
                            AlertType.DISK_SPACE_LOW,
                            Signal.labelsOf(node),
                            used,
                            "The disk of node %s is %d%% full.".formatted(node.id(), used))));
        }
        return signals;
    }

    private Optional<String> problems(NodeObservation report) {
        Stream<String> reported =
                report.conditions().problems().stream().map(problem -> report.node() + " " + problem.description());
        Stream<String> rejected = readiness.conditions().stream()
                .filter(condition -> condition.type() == FailoverReadiness.ConditionType.PARAMETERS_REJECTED
                        && condition.node().equals(Optional.of(report.node())))
                .map(FailoverReadiness.Condition::reason);
        Stream<String> pending = report.maintenance().parameters().stream()
                .map(NodeParameters::undeclaredPendingRestart)
                .filter(names -> !names.isEmpty())
                .map(names -> "%s has changes to %s that are not declared, and take effect at its next restart"
                        .formatted(report.node(), String.join(", ", names)));
        return Optional.of(Stream.concat(Stream.concat(reported, rejected), pending)
                        .map(problem -> "Node " + endSentence(problem))
                        .collect(Collectors.joining(" ")))
                .filter(summary -> !summary.isEmpty());
    }

    /** The summary is the agent's diagnosis even if the agent responds, so that the node's other alerts can quote it. */
    private static Signal agentSignal(Node node, Optional<NodeObservation> report) {
        Optional<Duration> silence =
                report.map(NodeObservation::age).filter(age -> age.compareTo(MAX_AGENT_SILENCE) > 0);
        boolean reachable = report.isPresent() && silence.isEmpty();
        String summary = NodeDiagnosis.of(node.id(), report, reachable)
                .map(diagnosis -> "Node " + diagnosis
                        + silence.map(age -> " " + age.toSeconds() + " s ago").orElse("") + ". " + diagnosis.remedy())
                .orElse("");
        return new Signal(AlertType.AGENT_UNREACHABLE, Signal.labelsOf(node), reachable ? 0 : 1, summary);
    }

    /** Returns the slots of each node that has reported them recently. */
    Map<Node, List<ReplicationSlot>> replicationSlots() {
        Map<Node, List<ReplicationSlot>> slots = new HashMap<>();
        for (Node node : snapshot.nodes()) {
            Optional.ofNullable(reports.get(node.id()))
                    .filter(report -> report.age().compareTo(MAX_REPORT_AGE) <= 0)
                    .flatMap(report -> report.conditions().replicationSlots())
                    .ifPresent(reported -> slots.put(node, reported));
        }
        return slots;
    }

    /** Ignores the slots of standbys, whose lag has an alert of its own. */
    private static Signal slotLag(Node node, List<ReplicationSlot> slots) {
        Optional<ReplicationSlot> largest = slots.stream()
                .filter(slot -> slot.kind() != ReplicationSlot.Kind.STANDBY)
                .max(Comparator.comparingLong(ReplicationSlot::retainedBytes));
        return new Signal(
                AlertType.REPLICATION_SLOT_LAG,
                Signal.labelsOf(node),
                largest.map(ReplicationSlot::retainedBytes).orElse(0L),
                largest.map(slot -> "The %s replication slot %s on node %s retains %d MiB of WAL."
                                .formatted(
                                        slot.active() ? "active" : "inactive",
                                        slot.name(),
                                        node.id(),
                                        slot.retainedBytes() >> 20))
                        .orElse(""));
    }

    private Optional<String> lostSlots() {
        return Optional.of(reasons(
                        condition -> condition.type() == FailoverReadiness.ConditionType.FAILOVER_SLOTS_MISSING))
                .filter(reason -> !reason.isEmpty())
                .map(String::strip);
    }

    private Optional<String> notReady() {
        return readiness.status() == FailoverReadiness.Status.NOT_READY
                ? Optional.of(readiness.summary() + reasons(FailoverReadiness.Condition::blocking))
                : Optional.empty();
    }

    private Optional<String> weakenedDurability() {
        String risks = reasons(condition -> condition.type() == FailoverReadiness.ConditionType.DURABILITY_WEAKENED);
        boolean quorumDeclared = snapshot.cluster()
                .spec()
                .as(PostgresClusterSpec.class)
                .filter(postgresql -> postgresql.failover().durability() != FailoverPolicy.Durability.ASYNC)
                .isPresent();
        boolean quorumMissing = snapshot.primary()
                .map(primary -> primary.record().primaryState())
                .filter(state -> state.confirmed() && state.guaranteed().guaranteesNothing())
                .isPresent();
        if (!quorumDeclared || (risks.isEmpty() && !quorumMissing)) {
            return Optional.of(reasons(
                            condition -> condition.type() == FailoverReadiness.ConditionType.FAILURE_DOMAIN_DEGRADED))
                    .filter(reason -> !reason.isEmpty())
                    .map(reason -> "Cluster " + snapshot.cluster().id()
                            + " would not survive the loss of its primary's failure domain." + reason);
        }
        return Optional.of("No standby of cluster " + snapshot.cluster().id()
                + " is known to have every acknowledged write." + risks);
    }

    private String reasons(Predicate<FailoverReadiness.Condition> filter) {
        return readiness.conditions().stream()
                .filter(filter)
                .map(condition -> " " + endSentence(condition.reason()))
                .collect(Collectors.joining());
    }

    private static String endSentence(String text) {
        return text.endsWith(".") ? text : text + ".";
    }
}
