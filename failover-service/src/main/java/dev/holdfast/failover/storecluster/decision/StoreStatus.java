package dev.holdfast.failover.storecluster.decision;

import dev.holdfast.failover.promotion.BootstrapDecision;
import dev.holdfast.failover.promotion.FailoverDecider;
import dev.holdfast.failover.promotion.model.FailoverReadiness;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of the store cluster as one replica knows it.
 *
 * @param location where the record is kept
 * @param consensusError why the last request to the consensus system failed; empty if it succeeded
 * @param record empty until the cluster is bootstrapped
 */
public record StoreStatus(
        String location, Optional<String> consensusError, Optional<StoreRecord> record, StoreObservation observation) {

    private static final String COMPONENT = "store";

    /** Returns whether the store could fail over now, which also requires the consensus system. */
    public Optional<FailoverReadiness> readiness() {
        return nodeReadiness()
                .map(nodes -> consensusError.isEmpty()
                        ? nodes
                        : new FailoverReadiness(
                                FailoverReadiness.Status.NOT_READY,
                                nodes.dataLoss(),
                                nodes.candidate(),
                                "No node can be promoted until the primary record is available: "
                                        + consensusError.get(),
                                nodes.conditions(),
                                nodes.failureDomains()));
    }

    private Optional<FailoverReadiness> nodeReadiness() {
        return record.map(known -> new FailoverDecider().readiness(observation.toSnapshot(known.primary())));
    }

    /** Returns why the store is not fully redundant; empty if it would survive the loss of any node. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>(consensusError.stream().toList());
        readiness().ifPresent(found -> found.conditions().forEach(condition -> problems.add(condition.reason())));
        if (record.isPresent()) {
            NodeId primary = record.get().primary().primaryState().primary();
            if (observation
                    .currentReport(primary)
                    .filter(report -> report.isPrimary())
                    .isEmpty()) {
                problems.add("the agent of " + primary + " does not report a running primary");
            }
        } else if (consensusError.isEmpty()) {
            problems.add(
                    observation.decideBootstrap() instanceof BootstrapDecision.Wait(String reason)
                            ? reason
                            : "the first primary is starting");
        }
        return problems;
    }

    /** Returns the measurements for alert rules. The store's nodes are not declared, so they count as components. */
    public List<Signal> signals() {
        List<Signal> signals = new ArrayList<>();
        signals.add(Signal.of(
                AlertType.CONTROL_PLANE_DEGRADED,
                Map.of(Signal.COMPONENT, COMPONENT),
                Optional.of(problems())
                        .filter(problems -> !problems.isEmpty())
                        .map(problems -> "The store is not redundant: " + String.join("; ", problems) + ".")));
        observation
                .reports()
                .forEach((node, report) -> report.conditions()
                        .diskUsedPercent()
                        .ifPresent(used -> signals.add(new Signal(
                                AlertType.DISK_SPACE_LOW,
                                Map.of(Signal.COMPONENT, COMPONENT),
                                used,
                                "The disk of the store's node %s is %d%% full.".formatted(node, used)))));
        return signals;
    }
}
