package dev.holdfast.failover.promotion;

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
            transition(
                    STEADY,
                    FailoverGuard.SWITCHOVER_REQUESTED,
                    FENCING,
                    TransitionAction.START,
                    "the primary is shut down; the switchover can be canceled until a node is promoted"),
            transition(
                    STEADY,
                    FailoverGuard.FAILOVER_REQUESTED,
                    FENCING,
                    TransitionAction.START,
                    "an operator request overrides the observers"),
            transition(
                    STEADY,
                    FailoverGuard.PRIMARY_SUSPECT,
                    SUSPECTED,
                    TransitionAction.NONE,
                    "the primary may have to be replaced"),
            transition(
                    SUSPECTED,
                    FailoverGuard.FAILOVER_REQUESTED,
                    FENCING,
                    TransitionAction.START,
                    "an operator request overrides the observers"),
            transition(
                    SUSPECTED,
                    FailoverGuard.HEALTHY_AND_NO_ACTIVE_FAILOVER,
                    STEADY,
                    TransitionAction.NONE,
                    "the suspicion was a false alarm"),
            transition(
                    SUSPECTED,
                    FailoverGuard.PRIMARY_HEALTHY,
                    REPOINTING,
                    TransitionAction.CONFIRM,
                    "the unfinished failover continues"),
            transition(
                    SUSPECTED,
                    FailoverGuard.FAILOVER_ALLOWED,
                    FENCING,
                    TransitionAction.START,
                    "commands of the new epoch supersede older ones"),
            transition(
                    SUSPECTED,
                    FailoverGuard.FAILOVER_REJECTED,
                    BLOCKED,
                    TransitionAction.NONE,
                    "no failover starts without proof that it is safe"),
            transition(
                    BLOCKED,
                    FailoverGuard.FAILOVER_REQUESTED,
                    FENCING,
                    TransitionAction.START,
                    "an operator request overrides the block"),
            transition(
                    BLOCKED,
                    FailoverGuard.PRIMARY_KEPT_SERVING,
                    STEADY,
                    TransitionAction.NONE,
                    "the suspicion was a false alarm"),
            transition(
                    BLOCKED,
                    FailoverGuard.PRIMARY_HEALTHY,
                    REPOINTING,
                    TransitionAction.CONFIRM,
                    "the primary has recovered"),
            transition(
                    BLOCKED,
                    FailoverGuard.PRIMARY_STOPPED_SERVING,
                    SUSPECTED,
                    TransitionAction.NONE,
                    "the primary may have just failed"),
            transition(
                    BLOCKED,
                    FailoverGuard.FAILOVER_ALLOWED,
                    FENCING,
                    TransitionAction.START,
                    "the blocking condition has cleared"),
            transition(
                    FENCING,
                    FailoverGuard.CANCEL_REQUESTED,
                    REPOINTING,
                    TransitionAction.CANCEL,
                    "no node has been promoted, so only the fence has to be undone"),
            transition(
                    FENCING,
                    FailoverGuard.PROMOTED_LATE,
                    REPOINTING,
                    TransitionAction.CONFIRM,
                    "the promotion succeeded after its timeout"),
            transition(
                    FENCING,
                    FailoverGuard.LEASED_PRIMARY_HEALTHY,
                    REPOINTING,
                    TransitionAction.ABORT,
                    "nothing changes until the lease expires, and keeping the primary loses no data"),
            transition(
                    FENCING,
                    FailoverGuard.CANDIDATE_PROVEN,
                    PROMOTING,
                    TransitionAction.DESIGNATE,
                    "promotion loses no data or, in async durability, no more than the allowed lag"),
            transition(
                    FENCING,
                    FailoverGuard.CANDIDATE_FORCED,
                    PROMOTING,
                    TransitionAction.DESIGNATE,
                    "the operator accepted data loss, and the reason is recorded"),
            transition(
                    FENCING,
                    FailoverGuard.SWITCHOVER_FAILED,
                    REPOINTING,
                    TransitionAction.CANCEL,
                    "a switchover must be lossless, and writes are blocked"),
            transition(
                    FENCING,
                    FailoverGuard.FENCING_TIMED_OUT_CONFIRMED,
                    REPOINTING,
                    TransitionAction.CANCEL,
                    "no node is promoted without proof, and the old primary can continue"),
            transition(
                    FENCING,
                    FailoverGuard.FENCING_TIMED_OUT_UNCONFIRMED,
                    BLOCKED,
                    TransitionAction.ABORT,
                    "only unreachable nodes know which writes were acknowledged"),
            transition(
                    PROMOTING, FailoverGuard.PROMOTED, REPOINTING, TransitionAction.CONFIRM, "the epoch has a primary"),
            transition(
                    PROMOTING,
                    FailoverGuard.PROMOTION_TIMED_OUT,
                    FENCING,
                    TransitionAction.RETRY,
                    "the candidate hangs or has failed, so it is fenced like any other primary"),
            transition(
                    REPOINTING,
                    FailoverGuard.PRIMARY_LOST,
                    SUSPECTED,
                    TransitionAction.NONE,
                    "the primary may have failed again"),
            transition(
                    REPOINTING,
                    FailoverGuard.QUORUM_FOLLOWING,
                    VERIFYING,
                    TransitionAction.NONE,
                    "commits can be acknowledged"),
            transition(
                    VERIFYING,
                    FailoverGuard.PRIMARY_LOST,
                    SUSPECTED,
                    TransitionAction.NONE,
                    "the primary may have failed again"),
            transition(
                    VERIFYING, FailoverGuard.VERIFIED, RECOVERING, TransitionAction.NONE, "the primary accepts writes"),
            transition(
                    VERIFYING,
                    FailoverGuard.VERIFICATION_TIMED_OUT,
                    BLOCKED,
                    TransitionAction.NONE,
                    "an operator should investigate; verification is retried"),
            transition(
                    RECOVERING,
                    FailoverGuard.PRIMARY_LOST,
                    SUSPECTED,
                    TransitionAction.FINISH,
                    "writes had resumed, so this failure starts a separate failover"),
            transition(
                    RECOVERING,
                    FailoverGuard.FULLY_RECOVERED,
                    STEADY,
                    TransitionAction.FINISH,
                    "the cluster can survive another failure"),
            transition(
                    RECOVERING,
                    FailoverGuard.RECOVERY_TIMED_OUT,
                    STEADY,
                    TransitionAction.FINISH,
                    "service is restored, and recovery continues in the background")));

    private final List<FailoverTransition> transitions;

    FailoverTransitions(List<FailoverTransition> transitions) {
        this.transitions = List.copyOf(transitions);
        Set<List<Object>> seen = new HashSet<>();
        for (FailoverTransition transition : transitions) {
            if (transition.from() == transition.to()) {
                throw new IllegalArgumentException("A transition must change the phase: " + transition);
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
                FailoverGuard.STALE_RECORD,
                BLOCKED,
                TransitionAction.NONE,
                "the stored guarantees may no longer hold, so no action is based on them");
    }

    private static FailoverTransition transition(
            FailoverPhase from, FailoverGuard guard, FailoverPhase to, TransitionAction action, String reason) {
        return new FailoverTransition(from, guard, to, action, reason);
    }
}
