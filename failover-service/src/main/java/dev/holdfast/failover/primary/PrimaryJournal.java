package dev.holdfast.failover.primary;

import dev.holdfast.api.report.ConsistencyFindings;
import dev.holdfast.failover.hook.HookResult;
import dev.holdfast.failover.promotion.FailoverDecision;
import dev.holdfast.failover.promotion.HookPlanner;
import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.ScheduledSwitchover;
import dev.holdfast.platform.store.StateChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores decisions about primaries together with the events that explain them. No other class stores a record. */
public final class PrimaryJournal {

    public static final String SERVICE_ACTOR = "failover-service";

    private static final Logger log = LoggerFactory.getLogger(PrimaryJournal.class);

    private PrimaryJournal() {}

    /** Stores the decision's changes. The decision must have been made on {@code stored}. */
    public static ClusterPrimary store(
            StateChange change, ClusterPrimary stored, FailoverDecision decision, String actor) {
        ClusterPrimary next = stored.with(decision.record());
        for (FailoverEvent event : decision.events()) {
            record(change, next, event.type(), actor, event.message(), event.evidence());
        }
        if (decision.events().isEmpty()) {
            record(change, next, EventType.REPLICATION_CHANGED, actor, "Updated the primary state", Map.of());
        }
        List<FailoverHook> hooks = change.cluster(stored.cluster())
                .flatMap(cluster -> cluster.spec().failoverPolicy())
                .map(FailoverPolicy::hooks)
                .orElse(List.of());
        return change.put(next.withHooks(HookPlanner.planRunsAfter(stored, hooks, decision)));
    }

    static ClusterPrimary recordHookResult(
            StateChange change, ClusterPrimary stored, HookResult result, boolean abortsSwitchover) {
        HookRun run = result.run();
        record(
                change,
                stored,
                result.eventType(),
                SERVICE_ACTOR,
                result.message() + (abortsSwitchover ? "; aborting the switchover" : ""),
                result.evidence());
        HookRuns hooks = stored.hooks();
        return change.put(
                stored.withHooks(abortsSwitchover ? hooks.rejected(run, result.detail()) : hooks.without(run)));
    }

    static void recordConsistencyFindings(StateChange change, ClusterPrimary stored, ConsistencyFindings findings) {
        record(
                change,
                stored,
                findings.needsAttention() ? EventType.CONSISTENCY_CHECK_FAILED : EventType.CONSISTENCY_CHECKED,
                SERVICE_ACTOR,
                findings.describe(),
                findings.evidence());
    }

    /** Stores a decision, which must have changes. */
    static ClusterPrimary store(StateChange change, PrimaryDecision decided) {
        ClusterPrimary stored = decided.stored();
        Optional<ScheduledSwitchover> scheduled = stored.scheduled();
        if (decided.startedSwitchover().isPresent()) {
            return store(
                    change,
                    stored.withScheduled(Optional.empty()),
                    decided.decision(),
                    decided.startedSwitchover().get().by());
        }
        if (decided.scheduleRejection().isPresent() && scheduled.isPresent()) {
            recordEvent(
                    change,
                    stored,
                    EventType.FAILOVER_REJECTED,
                    SERVICE_ACTOR,
                    "Skipped the switchover that " + scheduled.get().by() + " scheduled for "
                            + scheduled.get().at() + ": "
                            + decided.scheduleRejection().get());
            stored = stored.withScheduled(Optional.empty());
        }
        return decided.decision().hasChanges()
                ? store(change, stored, decided.decision(), SERVICE_ACTOR)
                : change.put(stored);
    }

    /** Journals that the request of {@code operator} was rejected, and why. */
    public static void recordRejection(
            StateChange change, ClusterPrimary stored, FailoverDecision decision, String operator) {
        for (FailoverEvent event : decision.events()) {
            if (event.type() == EventType.FAILOVER_REJECTED) {
                record(change, stored, event.type(), operator, event.message(), event.evidence());
            }
        }
    }

    /** Journals an event on behalf of {@code operator}. */
    public static void recordEvent(
            StateChange change, ClusterPrimary stored, EventType type, String operator, String text) {
        record(change, stored, type, operator, text, Map.of());
    }

    /** Stores the first record of a cluster, which was bootstrapped or, if the record is blocked, imported. */
    public static void storeFirst(
            StateChange change,
            ClusterId cluster,
            PrimaryRecord first,
            Optional<ClusterPrimary.Pause> pause,
            String actor) {
        ClusterPrimary stored = new ClusterPrimary(cluster, first, pause, Revision.NONE);
        if (first.blocked().isPresent()) {
            recordEvent(
                    change,
                    stored,
                    EventType.FAILOVER_BLOCKED,
                    actor,
                    first.blocked().get().toString());
        } else {
            PrimaryState state = first.primaryState();
            String standbys = state.desired().guaranteesNothing() ? "" : " and synchronous standbys " + state.desired();
            String text = "Bootstrapped the cluster with primary " + state.primary() + standbys;
            recordEvent(change, stored, EventType.CLUSTER_BOOTSTRAPPED, actor, text);
        }
        change.put(stored);
    }

    private static void record(
            StateChange change,
            ClusterPrimary stored,
            EventType type,
            String actor,
            String text,
            Map<String, ?> evidence) {
        ClusterId cluster = stored.cluster();
        PrimaryRecord record = stored.record();
        Map<String, Object> details = new HashMap<>(evidence);
        details.put("epoch", record.fencingToken().epoch());
        details.put("phase", record.phase().name());
        details.put("primary", record.primaryState().primary().value());
        change.record(JournalEntry.of(type, actor, text)
                .about(cluster, record.primaryState().primary())
                .with(details));
        change.afterCommit(() -> log.info("{}: {} ({})", cluster, text, type));
    }
}
