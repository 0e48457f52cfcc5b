package dev.holdfast.simulation;

import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/** Deliberate defects in the record that a transition stores, which the simulation must detect. */
enum BrokenTransition {
    CUTOVER_KEEPS_EPOCH(
            EventType.RESTORE_CUTOVER_STARTED,
            (before, after) -> after.withFencingToken(new FencingToken(
                    before.fencingToken().epoch(), after.fencingToken().step()))),
    RESTORE_KEEPS_GUARANTEE(
            EventType.CLUSTER_RESTORED,
            (_, after) -> after.with(
                    after.primaryState().withGuaranteed(after.primaryState().desired()))),
    RESTORE_CLONES_NO_NODE(EventType.CLUSTER_RESTORED, (_, after) -> after.withPendingReinit(Set.of())),
    CANCELLATION_STAYS_BLOCKED(
            EventType.RESTORE_CUTOVER_CANCELED, (before, after) -> before.withFencingToken(after.fencingToken())),
    IMPORT_TRUSTS_SNAPSHOT(
            SimulatedStore.IMPORT,
            (before, after) -> after.with(after.primaryState().withConfirmed(true))
                    .withFencingToken(before.fencingToken())
                    .transitionTo(FailoverPhase.STEADY, after.since(), Optional.empty())),
    ADOPTION_KEEPS_RECORDED_PRIMARY(
            EventType.CLUSTER_BOOTSTRAPPED,
            (before, after) -> after.with(
                    after.primaryState().withPrimary(before.primaryState().primary()))),
    SWITCHOVER_IGNORES_POOLERS(EventType.FAILOVER_STARTED, (_, after) -> awaitingPoolers(after, false)),
    KEEPS_WAITING_AFTER_PAUSE(EventType.POOLERS_PAUSED, (_, after) -> awaitingPoolers(after, true)),
    KEEPS_WAITING_AFTER_FAILED_PAUSE(EventType.POOLER_PAUSE_FAILED, (_, after) -> awaitingPoolers(after, true));

    private final EventType event;

    @SuppressWarnings("ImmutableEnumChecker") // The mutations are pure functions.
    private final BinaryOperator<PrimaryRecord> mutation;

    BrokenTransition(EventType event, BinaryOperator<PrimaryRecord> mutation) {
        this.event = event;
        this.mutation = mutation;
    }

    /** Returns the record to store instead of {@code after}, for a decision with these events. */
    PrimaryRecord apply(List<EventType> events, PrimaryRecord before, PrimaryRecord after) {
        return events.contains(event) ? mutation.apply(before, after) : after;
    }

    private static PrimaryRecord awaitingPoolers(PrimaryRecord record, boolean awaiting) {
        return record.with(record.activeFailover().map(failover -> failover.withAwaitingPoolers(awaiting)));
    }
}
