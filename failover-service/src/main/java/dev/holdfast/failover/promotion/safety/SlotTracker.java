package dev.holdfast.failover.promotion.safety;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.FailoverReadiness.Condition;
import dev.holdfast.failover.promotion.model.FailoverReadiness.ConditionType;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.postgres.ReplicationSlot;
import dev.holdfast.model.replication.FailoverSlots;
import dev.holdfast.model.replication.Rejection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Tracks the primary's failover slots, and determines which replication slots the promotion of a node would lose
 * (PostgreSQL manual, "Logical Replication Failover").
 *
 * @param countsUpgrades whether the slots of a major upgrade must be kept too
 */
public record SlotTracker(FailoverConditions conditions, boolean countsUpgrades) {

    /** Creates a tracker of all failover slots. */
    public SlotTracker(FailoverConditions conditions) {
        this(conditions, true);
    }

    /** Returns a tracker for a promotion that must not wait for an upgrade. */
    public static SlotTracker ofConsumers(FailoverConditions conditions) {
        return new SlotTracker(conditions, false);
    }

    /** The slots for the initial copy of a subscription's tables. The subscriber drops and recreates them as needed. */
    private static final Pattern TABLE_SYNC_SLOT = Pattern.compile("pg_\\d+_sync_\\d+_\\d+");

    /** Whether a node would keep the failover slots, best first. */
    private enum Coverage {
        COMPLETE,
        UNKNOWN,
        INCOMPLETE
    }

    /** Returns the next stored state, and adds an event if it changes. Without a report of the slots, it does not. */
    public FailoverSlots nextState(List<FailoverEvent> events) {
        FailoverSlots stored = conditions.record().failoverSlots();
        Optional<NodeObservation> primary = runningPrimary();
        Optional<Set<String>> reported = primary.flatMap(SlotTracker::failoverSlots);
        if (reported.isEmpty()) {
            return stored;
        }
        int timeline = primary.orElseThrow().position().timeline();
        Set<String> names = reported.get();
        // An upgrade reports the loss of its slots itself, and never creates them again.
        Set<String> newlyLost =
                timeline == stored.timeline() ? Set.of() : withoutUpgrades(without(stored.names(), names));
        Set<String> lost = without(stored.lost(), names);
        lost.addAll(newlyLost);
        FailoverSlots next =
                names.isEmpty() && lost.isEmpty() ? FailoverSlots.NONE : new FailoverSlots(timeline, names, lost);
        if (!newlyLost.isEmpty()) {
            events.add(new FailoverEvent(
                    EventType.REPLICATION_SLOT_LOST,
                    conditions.primary() + " was promoted without these failover slots: " + join(newlyLost),
                    Map.of("slots", join(newlyLost))));
        } else if (!next.equals(stored)) {
            events.add(new FailoverEvent(
                    EventType.REPLICATION_CHANGED,
                    "Failover slots on " + conditions.primary() + ": " + (names.isEmpty() ? "none" : join(names)),
                    Map.of()));
        }
        return next;
    }

    private Optional<NodeObservation> runningPrimary() {
        return conditions
                .freshReportInEpoch(conditions.primary())
                .filter(report ->
                        report.isPrimary() && conditions.primaryState().confirmed());
    }

    private static Optional<Set<String>> failoverSlots(NodeObservation report) {
        return report.conditions()
                .replicationSlots()
                .map(slots -> slots.stream()
                        .filter(slot -> slot.failover() && !slot.invalidated())
                        .map(ReplicationSlot::name)
                        .filter(TABLE_SYNC_SLOT.asMatchPredicate().negate())
                        .collect(Collectors.toSet()));
    }

    private Set<String> requiredSlots() {
        Set<String> names = runningPrimary()
                .flatMap(SlotTracker::failoverSlots)
                .orElse(conditions.record().failoverSlots().names());
        return countsUpgrades ? names : withoutUpgrades(names);
    }

    private static Set<String> withoutUpgrades(Set<String> names) {
        return names.stream()
                .filter(name -> !name.startsWith(ReplicationSlot.UPGRADE_PREFIX))
                .collect(Collectors.toSet());
    }

    /** Returns the logical slots that the node has as the primary or would keep, as far as it has reported them. */
    private List<String> logicalSlots(NodeId node) {
        return conditions
                .latestReport(node)
                .map(report -> report.conditions().logicalSlots())
                .orElse(List.of());
    }

    private Optional<List<ReplicationSlot>> reportedSlots(NodeId node) {
        return conditions
                .latestReport(node)
                .flatMap(report -> report.conditions().replicationSlots());
    }

    private Set<String> missingSlots(NodeId node) {
        return without(requiredSlots(), logicalSlots(node));
    }

    private Coverage coverage(NodeId node) {
        if (missingSlots(node).isEmpty()) {
            return Coverage.COMPLETE;
        }
        return reportedSlots(node).isEmpty() ? Coverage.UNKNOWN : Coverage.INCOMPLETE;
    }

    /** Orders nodes by the failover slots that their promotion would keep, best first. */
    Comparator<NodeId> byKeptSlots() {
        return Comparator.comparing(this::coverage)
                .thenComparingInt(node -> missingSlots(node).size());
    }

    /** Returns those of the nodes that no other one precedes in {@link #byKeptSlots}. */
    public List<NodeId> keepingMostSlots(List<NodeId> nodes) {
        return nodes.stream()
                .filter(node -> nodes.stream().allMatch(other -> byKeptSlots().compare(node, other) <= 0))
                .toList();
    }

    /** Returns a rejection unless one of these candidates of a switchover is known to have every failover slot. */
    public Optional<Rejection> switchoverRejection(List<NodeId> candidates) {
        return candidates.stream().anyMatch(node -> coverage(node) == Coverage.COMPLETE)
                ? Optional.empty()
                : Optional.of(
                        new Rejection(
                                Rejection.Code.SLOTS_NOT_SYNCHRONIZED,
                                candidates.stream()
                                                .map(node -> describeLack(node, "failover slots", missingSlots(node)))
                                                .collect(Collectors.joining("; "))
                                        + ". A standby synchronizes a slot only if sync_replication_slots is on and the slot's"
                                        + " consumer has caught up. Wait for that, or give up the slots with a forced switchover (force=true and a reason)"));
    }

    /** Returns a condition for each kind of slot that the promotion of one of these candidates would lose. */
    public List<Condition> promotionConditions(List<NodeId> candidates) {
        List<Condition> found = new ArrayList<>();
        Set<String> logical = new TreeSet<>(logicalSlots(conditions.primary()));
        logical.addAll(requiredSlots());
        for (NodeId node : candidates) {
            Set<String> lost = without(logical, logicalSlots(node));
            if (!lost.isEmpty()) {
                String reason = describeLack(node, "logical replication slots", lost);
                found.add(Condition.of(ConditionType.LOGICAL_SLOTS_LOST, Optional.of(node), reason));
            }
        }
        List<String> physical = reportedSlots(conditions.primary()).stream()
                .flatMap(List::stream)
                .filter(slot -> slot.kind() == ReplicationSlot.Kind.PHYSICAL)
                .map(ReplicationSlot::name)
                .toList();
        if (!physical.isEmpty() && !candidates.isEmpty()) {
            found.add(Condition.of(
                    ConditionType.PHYSICAL_SLOTS_LOST,
                    Optional.of(conditions.primary()),
                    conditions.primary() + " has physical replication slots that do not move to a new primary: "
                            + join(physical)));
        }
        return found;
    }

    /** Returns a condition for as long as a past promotion has lost failover slots. */
    public Optional<Condition> lossCondition() {
        return Optional.of(conditions.record().failoverSlots().lost())
                .filter(lost -> !lost.isEmpty())
                .map(lost -> Condition.of(
                        ConditionType.FAILOVER_SLOTS_MISSING,
                        Optional.empty(),
                        "These failover slots were lost in a promotion, and their consumers miss changes: "
                                + join(lost)));
    }

    private String describeLack(NodeId node, String kind, Set<String> names) {
        return reportedSlots(node).isEmpty()
                ? node + " has not reported its slots, so it may lack these " + kind + ": " + join(names)
                : node + " lacks these " + kind + ", which are lost if it is promoted: " + join(names);
    }

    private static Set<String> without(Collection<String> names, Collection<String> excluded) {
        Set<String> remaining = new TreeSet<>(names);
        excluded.forEach(remaining::remove);
        return remaining;
    }

    private static String join(Collection<String> names) {
        return String.join(", ", new TreeSet<>(names));
    }
}
