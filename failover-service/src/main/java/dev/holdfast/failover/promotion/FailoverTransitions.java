package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverGuard.ADOPTION_REQUESTED;
import static dev.holdfast.failover.promotion.FailoverGuard.CANCEL_REQUESTED;
import static dev.holdfast.failover.promotion.FailoverGuard.CANDIDATE_FORCED;
import static dev.holdfast.failover.promotion.FailoverGuard.CANDIDATE_PROVEN;
import static dev.holdfast.failover.promotion.FailoverGuard.FAILOVER_ALLOWED;
import static dev.holdfast.failover.promotion.FailoverGuard.FAILOVER_REJECTED;
import static dev.holdfast.failover.promotion.FailoverGuard.FAILOVER_REQUESTED;
import static dev.holdfast.failover.promotion.FailoverGuard.FENCING_TIMED_OUT_CONFIRMED;
import static dev.holdfast.failover.promotion.FailoverGuard.FENCING_TIMED_OUT_UNCONFIRMED;
import static dev.holdfast.failover.promotion.FailoverGuard.FULLY_RECOVERED;
import static dev.holdfast.failover.promotion.FailoverGuard.HEALTHY_AND_NO_ACTIVE_FAILOVER;
import static dev.holdfast.failover.promotion.FailoverGuard.LEASED_PRIMARY_HEALTHY;
import static dev.holdfast.failover.promotion.FailoverGuard.POOLERS_PAUSED;
import static dev.holdfast.failover.promotion.FailoverGuard.POOLER_PAUSE_FAILED;
import static dev.holdfast.failover.promotion.FailoverGuard.PRIMARY_HEALTHY;
import static dev.holdfast.failover.promotion.FailoverGuard.PRIMARY_KEPT_SERVING;
import static dev.holdfast.failover.promotion.FailoverGuard.PRIMARY_LOST;
import static dev.holdfast.failover.promotion.FailoverGuard.PRIMARY_STOPPED_SERVING;
import static dev.holdfast.failover.promotion.FailoverGuard.PRIMARY_SUSPECT;
import static dev.holdfast.failover.promotion.FailoverGuard.PROMOTED;
import static dev.holdfast.failover.promotion.FailoverGuard.PROMOTED_LATE;
import static dev.holdfast.failover.promotion.FailoverGuard.PROMOTION_TIMED_OUT;
import static dev.holdfast.failover.promotion.FailoverGuard.QUORUM_FOLLOWING;
import static dev.holdfast.failover.promotion.FailoverGuard.RECOVERY_TIMED_OUT;
import static dev.holdfast.failover.promotion.FailoverGuard.RESTORE_CANCELED;
import static dev.holdfast.failover.promotion.FailoverGuard.RESTORE_INSTALLED;
import static dev.holdfast.failover.promotion.FailoverGuard.RESTORE_STAGED;
import static dev.holdfast.failover.promotion.FailoverGuard.STALE_RECORD;
import static dev.holdfast.failover.promotion.FailoverGuard.SWITCHOVER_FAILED;
import static dev.holdfast.failover.promotion.FailoverGuard.SWITCHOVER_REQUESTED;
import static dev.holdfast.failover.promotion.FailoverGuard.VERIFICATION_TIMED_OUT;
import static dev.holdfast.failover.promotion.FailoverGuard.VERIFIED;
import static dev.holdfast.failover.promotion.FailoverGuard.WEBHOOK_ADOPTION_REQUESTED;
import static dev.holdfast.failover.promotion.TransitionAction.ABORT;
import static dev.holdfast.failover.promotion.TransitionAction.ADOPT;
import static dev.holdfast.failover.promotion.TransitionAction.CANCEL;
import static dev.holdfast.failover.promotion.TransitionAction.CONFIRM;
import static dev.holdfast.failover.promotion.TransitionAction.DESIGNATE;
import static dev.holdfast.failover.promotion.TransitionAction.FINISH;
import static dev.holdfast.failover.promotion.TransitionAction.NEW_EPOCH;
import static dev.holdfast.failover.promotion.TransitionAction.NONE;
import static dev.holdfast.failover.promotion.TransitionAction.RESTORE;
import static dev.holdfast.failover.promotion.TransitionAction.RETRY;
import static dev.holdfast.failover.promotion.TransitionAction.START;
import static dev.holdfast.failover.promotion.TransitionAction.STOP_AWAITING_POOLERS;
import static dev.holdfast.model.replication.FailoverPhase.BLOCKED;
import static dev.holdfast.model.replication.FailoverPhase.FENCING;
import static dev.holdfast.model.replication.FailoverPhase.PROMOTING;
import static dev.holdfast.model.replication.FailoverPhase.RECOVERING;
import static dev.holdfast.model.replication.FailoverPhase.REPOINTING;
import static dev.holdfast.model.replication.FailoverPhase.STEADY;
import static dev.holdfast.model.replication.FailoverPhase.SUSPECTED;
import static dev.holdfast.model.replication.FailoverPhase.VERIFYING;

import dev.holdfast.model.replication.FailoverPhase;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The transition table of the failover state machine. In each phase, the first transition whose guard holds is applied.
 */
final class FailoverTransitions {

    static final FailoverTransitions TABLE = new FailoverTransitions(List.of(
            staleRecordTransition(STEADY),
            staleRecordTransition(SUSPECTED),
            staleRecordTransition(FENCING),
            staleRecordTransition(PROMOTING),
            staleRecordTransition(REPOINTING),
            staleRecordTransition(VERIFYING),
            staleRecordTransition(RECOVERING),
            cutoverTransition(STEADY),
            cutoverTransition(SUSPECTED),
            cutoverTransition(REPOINTING),
            cutoverTransition(VERIFYING),
            cutoverTransition(RECOVERING),
            cutoverTransition(BLOCKED),
            transition(BLOCKED, RESTORE_INSTALLED, STEADY, RESTORE, "the old data and its guarantees are discarded"),
            transition(BLOCKED, RESTORE_CANCELED, SUSPECTED, NEW_EPOCH, "the old primary is started again or replaced"),
            transition(BLOCKED, ADOPTION_REQUESTED, STEADY, ADOPT, "no other control plane manages the cluster"),
            transition(BLOCKED, WEBHOOK_ADOPTION_REQUESTED, REPOINTING, ADOPT, "each node is told its role again"),
            transition(
                    STEADY,
                    SWITCHOVER_REQUESTED,
                    FENCING,
                    START,
                    "the primary is shut down; the switchover can be canceled until a node is promoted"),
            transition(STEADY, FAILOVER_REQUESTED, FENCING, START, "an operator request overrides the observers"),
            transition(STEADY, PRIMARY_SUSPECT, SUSPECTED, NONE, "the primary may have to be replaced"),
            transition(SUSPECTED, FAILOVER_REQUESTED, FENCING, START, "an operator request overrides the observers"),
            transition(SUSPECTED, HEALTHY_AND_NO_ACTIVE_FAILOVER, STEADY, NONE, "the suspicion was a false alarm"),
            transition(SUSPECTED, PRIMARY_HEALTHY, REPOINTING, CONFIRM, "the unfinished failover continues"),
            transition(SUSPECTED, FAILOVER_ALLOWED, FENCING, START, "commands of the new epoch supersede older ones"),
            transition(SUSPECTED, FAILOVER_REJECTED, BLOCKED, NONE, "no failover starts without proof that it is safe"),
            transition(BLOCKED, FAILOVER_REQUESTED, FENCING, START, "an operator request overrides the block"),
            transition(BLOCKED, PRIMARY_KEPT_SERVING, STEADY, NONE, "the suspicion was a false alarm"),
            transition(BLOCKED, PRIMARY_HEALTHY, REPOINTING, CONFIRM, "the primary has recovered"),
            transition(BLOCKED, PRIMARY_STOPPED_SERVING, SUSPECTED, NONE, "the primary may have just failed"),
            transition(BLOCKED, FAILOVER_ALLOWED, FENCING, START, "the blocking condition has cleared"),
            transition(
                    FENCING,
                    CANCEL_REQUESTED,
                    REPOINTING,
                    CANCEL,
                    "no node has been promoted, so only the fence has to be undone"),
            transition(FENCING, PROMOTED_LATE, REPOINTING, CONFIRM, "the promotion succeeded after its timeout"),
            transition(
                    FENCING,
                    LEASED_PRIMARY_HEALTHY,
                    REPOINTING,
                    ABORT,
                    "nothing changes until the lease expires, and keeping the primary loses no data"),
            transition(
                    FENCING,
                    CANDIDATE_PROVEN,
                    PROMOTING,
                    DESIGNATE,
                    "promotion loses no data or, in async durability, no more than the allowed lag"),
            transition(
                    FENCING,
                    CANDIDATE_FORCED,
                    PROMOTING,
                    DESIGNATE,
                    "the operator accepted data loss, and the reason is recorded"),
            transition(
                    FENCING,
                    SWITCHOVER_FAILED,
                    REPOINTING,
                    CANCEL,
                    "a switchover must be lossless, and writes are blocked"),
            transition(
                    FENCING,
                    FENCING_TIMED_OUT_CONFIRMED,
                    REPOINTING,
                    CANCEL,
                    "no node is promoted without proof, and the old primary can continue"),
            transition(
                    FENCING,
                    FENCING_TIMED_OUT_UNCONFIRMED,
                    BLOCKED,
                    ABORT,
                    "only unreachable nodes know which writes were acknowledged"),
            transition(FENCING, POOLERS_PAUSED, FENCING, STOP_AWAITING_POOLERS, "clients wait while the primary stops"),
            transition(
                    FENCING,
                    POOLER_PAUSE_FAILED,
                    FENCING,
                    STOP_AWAITING_POOLERS,
                    "clients may get errors, but aborting could turn the switchover into a failover"),
            transition(PROMOTING, PROMOTED, REPOINTING, CONFIRM, "the epoch has a primary"),
            transition(
                    PROMOTING,
                    PROMOTION_TIMED_OUT,
                    FENCING,
                    RETRY,
                    "the candidate hangs or has failed, so it is fenced like any other primary"),
            transition(REPOINTING, PRIMARY_LOST, SUSPECTED, NONE, "the primary may have failed again"),
            transition(REPOINTING, QUORUM_FOLLOWING, VERIFYING, NONE, "commits can be acknowledged"),
            transition(VERIFYING, PRIMARY_LOST, SUSPECTED, NONE, "the primary may have failed again"),
            transition(VERIFYING, VERIFIED, RECOVERING, NONE, "the primary accepts writes"),
            transition(
                    VERIFYING,
                    VERIFICATION_TIMED_OUT,
                    BLOCKED,
                    NONE,
                    "an operator should investigate; verification is retried"),
            transition(
                    RECOVERING,
                    PRIMARY_LOST,
                    SUSPECTED,
                    FINISH,
                    "writes had resumed, so this failure starts a separate failover"),
            transition(RECOVERING, FULLY_RECOVERED, STEADY, FINISH, "the cluster can survive another failure"),
            transition(
                    RECOVERING,
                    RECOVERY_TIMED_OUT,
                    STEADY,
                    FINISH,
                    "service is restored, and recovery continues in the background")));

    private final List<FailoverTransition> transitions;

    FailoverTransitions(List<FailoverTransition> transitions) {
        this.transitions = List.copyOf(transitions);
        Set<List<Object>> seen = new HashSet<>();
        for (FailoverTransition transition : transitions) {
            if (transition.from() == transition.to() && transition.action() == NONE) {
                throw new IllegalArgumentException("A transition must change the record: " + transition);
            }
            if (!seen.add(List.of(transition.from(), transition.guard()))) {
                throw new IllegalArgumentException("Duplicate transition for the same phase and guard: " + transition);
            }
        }
    }

    List<FailoverTransition> transitions() {
        return transitions;
    }

    private static FailoverTransition staleRecordTransition(FailoverPhase from) {
        return transition(
                from,
                STALE_RECORD,
                BLOCKED,
                NONE,
                "the stored guarantees may no longer hold, so no action is based on them");
    }

    private static FailoverTransition cutoverTransition(FailoverPhase from) {
        return transition(from, RESTORE_STAGED, BLOCKED, NEW_EPOCH, "only the restore sends commands in the new epoch");
    }

    private static FailoverTransition transition(
            FailoverPhase from, FailoverGuard guard, FailoverPhase to, TransitionAction action, String reason) {
        return new FailoverTransition(from, guard, to, action, reason);
    }
}
