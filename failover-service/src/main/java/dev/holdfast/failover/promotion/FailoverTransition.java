package dev.holdfast.failover.promotion;

import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.FailoverPhase;

/** A row of the transition table. One that stays in its phase has an action that makes its guard false. */
public record FailoverTransition(
        FailoverPhase from, FailoverGuard guard, FailoverPhase to, TransitionAction action, String reason) {

    /** Returns the event type under which this transition is journaled. */
    EventType eventType() {
        return switch (guard) {
            case ADOPTION_REQUESTED, WEBHOOK_ADOPTION_REQUESTED -> EventType.CLUSTER_BOOTSTRAPPED;
            case RESTORE_STAGED -> EventType.RESTORE_CUTOVER_STARTED;
            case RESTORE_INSTALLED -> EventType.CLUSTER_RESTORED;
            case RESTORE_CANCELED -> EventType.RESTORE_CUTOVER_CANCELED;
            case POOLERS_PAUSED -> EventType.POOLERS_PAUSED;
            case POOLER_PAUSE_FAILED -> EventType.POOLER_PAUSE_FAILED;
            default -> failoverEventType();
        };
    }

    private EventType failoverEventType() {
        return switch (to) {
            case SUSPECTED -> EventType.PRIMARY_SUSPECTED;
            case FENCING -> EventType.FAILOVER_STARTED;
            case PROMOTING -> EventType.FAILOVER_PROMOTING;
            case VERIFYING -> EventType.FAILOVER_VERIFYING;
            case RECOVERING -> EventType.FAILOVER_RECOVERING;
            case BLOCKED -> EventType.FAILOVER_BLOCKED;
            case STEADY ->
                switch (guard) {
                    case HEALTHY_AND_NO_ACTIVE_FAILOVER, PRIMARY_KEPT_SERVING -> EventType.PRIMARY_SUSPICION_CLEARED;
                    default -> EventType.FAILOVER_COMPLETED;
                };
            case REPOINTING ->
                switch (guard) {
                    case CANCEL_REQUESTED -> EventType.FAILOVER_CANCELLED;
                    case FENCING_TIMED_OUT_CONFIRMED, LEASED_PRIMARY_HEALTHY, SWITCHOVER_FAILED ->
                        EventType.FAILOVER_ABORTED;
                    case PRIMARY_HEALTHY -> EventType.PRIMARY_SUSPICION_CLEARED;
                    default -> EventType.PRIMARY_CHANGED;
                };
        };
    }
}
