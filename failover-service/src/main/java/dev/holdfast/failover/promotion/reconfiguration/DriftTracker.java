package dev.holdfast.failover.promotion.reconfiguration;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.safety.FailoverConditions;
import dev.holdfast.failover.promotion.safety.RollbackCheck;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.postgres.Drift;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.DriftStatus;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Journals the drift that agents report, and tracks whether it undermines the guarantee that the synchronous quorum
 * holds every acknowledged write. A risk outlasts its cause until the quorum has flushed the WAL written in the
 * meantime.
 */
public record DriftTracker(FailoverConditions conditions) {

    /** Bounds the stored record. The journal has all of them. */
    private static final int MAX_RISKS = 10;

    /** Returns the next status, and adds an event for each change that an operator should know about. */
    public DriftStatus nextDriftStatus(List<FailoverEvent> events) {
        DriftStatus stored = conditions.record().drift();
        Map<NodeId, Instant> journaled = new HashMap<>();
        List<String> causes = new ArrayList<>();
        for (Member member : conditions.snapshot().members()) {
            NodeId node = member.id();
            List<Drift> reported = conditions
                    .latestReport(node)
                    .map(report -> report.exposure().drift())
                    .orElse(List.of());
            Optional<Instant> last = Optional.ofNullable(stored.journaled().get(node));
            List<Drift> added = driftsAfter(last, reported);
            added.forEach(drift -> events.add(driftDetectedEvent(node, drift)));
            (added.isEmpty() ? last : Optional.of(added.getLast().detectedAt()))
                    .ifPresent(at -> journaled.put(node, at));
            if (node.equals(conditions.primary())) {
                reported.stream()
                        .filter(drift -> drift.weakensDurability() && (drift.ongoing() || added.contains(drift)))
                        .forEach(drift -> causes.add(describe(node, drift)));
            } else if (conditions.primaryState().guaranteed().standbys().contains(node)
                    && conditions.isFollowingPrimary(node)) {
                reported.stream()
                        .filter(drift -> drift.weakensDurability() && drift.ongoing())
                        .forEach(drift -> causes.add(describe(node, drift)));
            }
        }

        // Stored, because the report of a primary that has failed no longer shows it.
        conditions
                .freshReport(conditions.primary())
                .filter(report -> report.isPrimary()
                        && report.conditions().has(NodeProblem.Type.AUDIT_FAILED)
                        && report.conditions().writesStalledFor().isEmpty()
                        && !conditions.primaryState().guaranteed().guaranteesNothing())
                .ifPresent(report -> causes.add(report.node() + ": its commit settings could not be checked"));
        Optional<DriftStatus.Rollback> rollback = conditions.rollback();
        rollback.ifPresent(found -> causes.addFirst(found.describe()));
        DriftStatus next = stored.withJournaled(journaled).withRollback(rollback);
        return causes.isEmpty() ? afterCausesEnded(next, events) : withCauses(next, causes);
    }

    /** Compares for equality, because an agent's clock can be set back and a restarted agent reports a new list. */
    private static List<Drift> driftsAfter(Optional<Instant> last, List<Drift> reported) {
        List<Instant> times = reported.stream().map(Drift::detectedAt).toList();
        return reported.subList(last.map(times::indexOf).orElse(-1) + 1, reported.size());
    }

    /** Returns the stored status, with a further risk if the primary or the detached standbys were rolled back. */
    public DriftStatus statusAtPromotion() {
        DriftStatus stored = conditions.record().drift();
        List<String> causes = Stream.concat(
                        conditions.rollback().map(DriftStatus.Rollback::describe).stream(),
                        new RollbackCheck(conditions).missingOnStandbys().stream())
                .toList();
        return causes.isEmpty() ? stored : withCauses(stored, causes);
    }

    private static DriftStatus withCauses(DriftStatus status, List<String> causes) {
        List<String> risks = Stream.concat(status.durabilityRisks().stream(), causes.stream())
                .distinct()
                .limit(MAX_RISKS)
                .toList();
        return status.withDurabilityRisks(risks).withRisksEndAt(Optional.empty());
    }

    private DriftStatus afterCausesEnded(DriftStatus status, List<FailoverEvent> events) {
        // A primary reports its senders only while its synchronous settings are in effect.
        Optional<NodeObservation> primary = conditions
                .freshReportInEpoch(conditions.primary())
                .filter(report -> report.isPrimary() && report.sender().isPresent());
        if (status.durabilityRisks().isEmpty() || primary.isEmpty() || isAuditIncomplete()) {
            return status;
        }
        WalPosition current = primary.get().position();
        WalPosition end = status.risksEndAt()
                .filter(position -> position.timeline() == current.timeline())
                .orElse(current);
        if (!quorumHasFlushed(end)) {
            return status.withRisksEndAt(Optional.of(end));
        }
        events.add(new FailoverEvent(
                EventType.DURABILITY_RESTORED,
                "The synchronous quorum has flushed all WAL written while configuration drift put durability at risk,"
                        + " up to LSN " + end.flushed(),
                Map.of()));
        return status.withDurabilityRisks(List.of()).withRisksEndAt(Optional.empty());
    }

    /** Returns whether the primary or a synchronous standby could not be checked, so that it may have drifted. */
    public boolean isAuditIncomplete() {
        return Stream.concat(
                        Stream.of(conditions.primary()), conditions.primaryState().guaranteed().standbys().stream())
                .flatMap(node -> conditions.freshReport(node).stream())
                .anyMatch(report -> report.conditions().has(NodeProblem.Type.AUDIT_FAILED));
    }

    /**
     * Returns why the subscriptions of the cluster may lose changes in a failover; empty if it has none. Even with
     * {@code synchronous_commit = on}, an apply worker confirms a commit whose wait for the standbys was interrupted.
     */
    public Optional<String> subscriptionRisk() {
        Set<String> names = new TreeSet<>();
        Stream.concat(
                        conditions.latestReport(conditions.primary()).stream(),
                        conditions.otherNodes().stream().flatMap(node -> conditions.freshReport(node).stream()))
                .forEach(report -> names.addAll(report.conditions().subscriptions()));
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("subscriptions can confirm changes to their publishers that no standby has: "
                        + String.join(", ", names));
    }

    /** Uses the standbys' own reports, because the primary cannot tell a standby from another server with its name. */
    private boolean quorumHasFlushed(WalPosition end) {
        SyncQuorum guaranteed = conditions.primaryState().guaranteed();
        return guaranteed.standbys().stream()
                        .filter(conditions::isFollowingPrimary)
                        .flatMap(node -> conditions.freshReport(node).stream())
                        .map(NodeObservation::position)
                        .filter(position -> position.timeline() == end.timeline()
                                && !position.flushed().isBefore(end.flushed()))
                        .count()
                >= guaranteed.required();
    }

    private static FailoverEvent driftDetectedEvent(NodeId node, Drift drift) {
        return new FailoverEvent(
                EventType.DRIFT_DETECTED,
                describe(node, drift),
                Map.of(
                        "node", node.value(),
                        "detectedAt", drift.detectedAt().toString(),
                        "weakensDurability", Boolean.toString(drift.weakensDurability())));
    }

    private static String describe(NodeId node, Drift drift) {
        return node + ": " + drift.description();
    }
}
