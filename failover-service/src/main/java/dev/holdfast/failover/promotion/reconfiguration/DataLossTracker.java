package dev.holdfast.failover.promotion.reconfiguration;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.safety.FailoverConditions;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.postgres.DivergedWal;
import dev.holdfast.model.postgres.DivergedWal.Extent;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.replication.PendingDataLossCheck;
import dev.holdfast.model.replication.PrimaryRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Tracks how former primaries rejoin, and how much of their WAL the new primary lacks. */
public final class DataLossTracker {

    private DataLossTracker() {}

    /**
     * Adds a pending check for a former primary, which replaces its earlier check. A lossless failover does not replace
     * a check for possible data loss.
     *
     * @param provenLossless whether the new primary has every acknowledged write
     */
    public static PrimaryRecord withPendingCheck(PrimaryRecord record, NodeId formerPrimary, boolean provenLossless) {
        List<PendingDataLossCheck> pending = new ArrayList<>(record.pendingDataLossChecks());
        pending.removeIf(
                check -> check.formerPrimary().equals(formerPrimary) && (check.provenLossless() || !provenLossless));
        pending.add(
                new PendingDataLossCheck(formerPrimary, record.fencingToken().epoch(), provenLossless));
        return record.withPendingDataLossChecks(pending);
    }

    /** Removes completed checks, adding an event for each, and those whose node has left the cluster. */
    public static PrimaryRecord withoutCompletedChecks(
            FailoverConditions conditions, PrimaryRecord record, List<FailoverEvent> events) {
        List<PendingDataLossCheck> pending = new ArrayList<>(record.pendingDataLossChecks());
        pending.removeIf(check -> {
            Optional<FailoverEvent> measured = measure(conditions, check);
            measured.ifPresent(events::add);
            return measured.isPresent()
                    || conditions.member(check.formerPrimary()).isEmpty();
        });
        return pending.size() == record.pendingDataLossChecks().size()
                ? record
                : record.withPendingDataLossChecks(pending);
    }

    private static Optional<FailoverEvent> measure(FailoverConditions conditions, PendingDataLossCheck check) {
        Optional<NodeObservation> report = conditions.freshReport(check.formerPrimary());
        // Use the first tail, because WAL that was replaced later belongs to another primary's history.
        Optional<DivergedWal> wal = report.flatMap(status -> status.exposure().divergedWal().stream()
                .filter(found -> found.epoch() >= check.epoch())
                .findFirst());
        // The node may already be the primary again, which is possible only after it has rejoined.
        boolean isPrimaryAgain = check.formerPrimary().equals(conditions.primary())
                && conditions.primaryState().confirmed()
                && conditions.isPrimaryRunningInEpoch();
        if (!conditions.isFollowingPrimary(check.formerPrimary()) && !isPrimaryAgain) {
            return Optional.empty();
        }
        // A record of diverged WAL that cannot be read does not mean that there was none.
        if (wal.isEmpty()
                && report.filter(status -> status.conditions().has(NodeProblem.Type.AUDIT_FAILED))
                        .isPresent()) {
            return Optional.empty();
        }
        boolean replaced = wal.isPresent()
                || report.flatMap(status -> status.maintenance().clonedBy())
                        .filter(token -> token.epoch() >= check.epoch())
                        .isPresent();
        return Optional.of(dataLossEvent(check, replaced, wal, new DriftTracker(conditions).subscriptionRisk()));
    }

    private static FailoverEvent dataLossEvent(
            PendingDataLossCheck check,
            boolean replaced,
            Optional<DivergedWal> wal,
            Optional<String> subscriptionRisk) {
        String rejoinMethod = wal.flatMap(DivergedWal::rejoinMethod).orElse(replaced ? "cloned" : "resumed streaming");
        Optional<Extent> diverged = wal.flatMap(DivergedWal::extent);
        Map<String, String> evidence = new TreeMap<>();
        evidence.put("formerPrimary", check.formerPrimary().value());
        evidence.put(check.provenLossless() ? "replacedInEpoch" : "lostInEpoch", Long.toString(check.epoch()));
        evidence.put("rejoinMethod", rejoinMethod);
        if (diverged.isPresent() || !replaced) {
            evidence.put("bytes", Long.toString(diverged.map(Extent::bytes).orElse(0L)));
            evidence.put(
                    "transactions",
                    Long.toString(diverged.map(Extent::transactions).orElse(0L)));
        }
        diverged.ifPresent(extent -> {
            evidence.put("from", extent.from().toString());
            evidence.put("end", extent.end().toString());
        });
        Optional<String> retainedDirectory = wal.flatMap(DivergedWal::retainedDirectory);
        retainedDirectory.ifPresent(directory -> evidence.put("retainedDirectory", directory));
        String retentionNote = retainedDirectory
                .map(directory -> "; its old data is retained in " + directory)
                .orElse("");
        return check.provenLossless()
                ? new FailoverEvent(
                        EventType.FORMER_PRIMARY_REJOINED,
                        "Former primary " + check.formerPrimary() + " rejoined: " + rejoinMethod
                                + "; no acknowledged write was lost"
                                + diverged.map(extent ->
                                                ", only " + describe(extent) + " that no standby had acknowledged")
                                        .orElse("")
                                + retentionNote,
                        evidence)
                : new FailoverEvent(
                        EventType.DATA_LOSS_MEASURED,
                        describeLoss(check.formerPrimary(), replaced, diverged)
                                + retentionNote
                                + (replaced && subscriptionRisk.isPresent()
                                        ? "; compare the subscribed tables, because " + subscriptionRisk.get()
                                        : ""),
                        evidence);
    }

    private static String describeLoss(NodeId formerPrimary, boolean replaced, Optional<Extent> diverged) {
        if (!replaced) {
            return "No writes were lost on former primary " + formerPrimary;
        }
        return diverged.map(extent -> "Lost " + describe(extent) + " on former primary " + formerPrimary)
                .orElseGet(() -> "Data loss on former primary " + formerPrimary
                        + " cannot be measured because its WAL could not be read before it was replaced");
    }

    private static String describe(Extent extent) {
        return extent.bytes() + " bytes of WAL (" + extent.transactions() + " committed transactions)";
    }
}
