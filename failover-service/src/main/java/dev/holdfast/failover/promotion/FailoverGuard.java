package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.promotion.safety.CandidateSelector;
import dev.holdfast.failover.promotion.safety.FailoverConditions;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The conditions under which a failover transition is applied. */
enum FailoverGuard {
    STALE_RECORD(
            "an agent has accepted a fencing token that is newer than the stored record",
            conditions -> conditions.rejections().staleRecordRejection().isPresent()),
    SWITCHOVER_REQUESTED(
            "a switchover was requested, and its preconditions are met",
            conditions -> acceptedRequest(conditions) instanceof OperatorRequest.Switchover),
    FAILOVER_REQUESTED(
            "an operator requested a failover, and its preconditions are met",
            conditions -> acceptedRequest(conditions) instanceof OperatorRequest.Failover),
    CANCEL_REQUESTED(
            "an operator canceled it, or a BEFORE hook rejected the switchover",
            conditions -> acceptedRequest(conditions) instanceof OperatorRequest.Cancel),
    ADOPTION_REQUESTED(
            "an operator acknowledged a stale record, every agent responds, and exactly one node is a primary",
            conditions -> acceptedRequest(conditions) instanceof OperatorRequest.Adopt && !conditions.usesFenceHook()),
    WEBHOOK_ADOPTION_REQUESTED(
            "an operator acknowledged the stale record of a webhook cluster, and named a HEALTHY node",
            conditions -> acceptedRequest(conditions) instanceof OperatorRequest.Adopt && conditions.usesFenceHook()),
    RESTORE_STAGED(
            "a restore has recovered its data on a timeline that no primary has used, and every agent responds",
            conditions -> acceptedRequest(conditions) instanceof OperatorRequest.BeginCutover),
    RESTORE_INSTALLED(
            "the restore has stopped all servers, and its node runs as the primary on a new timeline",
            conditions -> acceptedRequest(conditions) instanceof OperatorRequest.CompleteCutover),
    RESTORE_CANCELED(
            "the restore failed or was canceled before it installed its data",
            conditions -> acceptedRequest(conditions) instanceof OperatorRequest.CancelCutover),
    POOLERS_PAUSED(
            "the switchover awaits the poolers, and all have confirmed their pause",
            conditions -> conditions.hasPoolerPauseResult(true)),
    POOLER_PAUSE_FAILED(
            "the switchover awaits the poolers, and one did not confirm its pause in time",
            conditions -> conditions.hasPoolerPauseResult(false)),
    PRIMARY_SUSPECT(
            "the primary is UNHEALTHY or disconnected, has crashed with onCrash FAIL_OVER, has exceeded its start "
                    + "timeout, has stalled storage or was rolled back, and no requested restart is in progress",
            FailoverConditions::isPrimarySuspect),
    PRIMARY_LOST(
            "the primary is UNHEALTHY, has crashed with onCrash FAIL_OVER, has exceeded its start "
                    + "timeout, has stalled storage or was rolled back, and its agent does not report it as serving",
            FailoverConditions::isPrimaryLost),
    HEALTHY_AND_NO_ACTIVE_FAILOVER(
            "the primary is HEALTHY and accepts writes, and no failover is unfinished",
            FailoverGuard::isHealthyWithoutActiveFailover),
    PRIMARY_KEPT_SERVING(
            "the primary is HEALTHY again, and failover was blocked only because its agent reported it as serving",
            conditions -> conditions.isBlockedByServingPrimary() && isHealthyWithoutActiveFailover(conditions)),
    PRIMARY_STOPPED_SERVING(
            "the agent no longer reports the primary as serving, which was all that blocked failover",
            conditions -> conditions.isBlockedByServingPrimary() && conditions.isPrimaryLost()),
    PRIMARY_HEALTHY(
            "the primary is HEALTHY and accepts writes in this epoch, and no test write has failed recently",
            conditions -> conditions.isPrimaryHealthy()
                    && (conditions.primaryState().confirmed() || conditions.isPrimaryRunningInEpoch())
                    && (!conditions.isBlockedByFailedVerification()
                            // In that case the standbys caused the failure, and the quorum can be changed.
                            || !conditions.hasEnoughFollowers()
                            || conditions.hasPhaseLasted(
                                    conditions.policy().timing().verify()))),
    FAILOVER_ALLOWED(
            "the primary has failed and is not serving, automatic failover is not "
                    + "paused or flapping, and enough standbys are ready",
            conditions -> conditions.rejections().automaticFailoverRejection().isEmpty()
                    && (conditions.isPrimarySuspect()
                            || !conditions.primaryState().confirmed())),
    FAILOVER_REJECTED(
            "a failover precondition is still not met after the report freshness period",
            conditions -> conditions.rejections().automaticFailoverRejection().isPresent()
                    && conditions.hasPhaseLasted(conditions.policy().timing().freshness())),
    CANDIDATE_PROVEN(
            "no earlier primary can acknowledge writes, and a candidate provably has every acknowledged write",
            conditions -> new CandidateSelector(conditions).provenCandidate().isPresent()),
    CANDIDATE_FORCED(
            "fencing timed out, and an operator allowed data loss",
            conditions -> conditions.isDataLossAllowed()
                    && conditions.isFencingTimedOut()
                    && new CandidateSelector(conditions).forcedCandidate().isPresent()),
    SWITCHOVER_FAILED(
            "the async primary stopped for a switchover, and no candidate has or can get all of its WAL",
            conditions -> new SwitchoverPreparation(conditions).hasFailed()),
    PROMOTED_LATE(
            "the designated primary turned out to have been promoted",
            conditions -> !conditions.primaryState().confirmed() && conditions.isPrimaryRunningInEpoch()),
    FENCING_TIMED_OUT_CONFIRMED(
            "fencing timed out, and no other node has been promoted",
            conditions -> conditions.primaryState().confirmed() && conditions.isFencingTimedOut()),
    FENCING_TIMED_OUT_UNCONFIRMED(
            "fencing timed out, and the designated primary was never observed as primary",
            conditions -> !conditions.primaryState().confirmed() && conditions.isFencingTimedOut()),
    LEASED_PRIMARY_HEALTHY(
            "the primary became HEALTHY before its lease expired, and the failover was automatic",
            FailoverConditions::isFailoverUnnecessary),
    PROMOTED("the candidate was promoted", FailoverConditions::isPrimaryRunningInEpoch),
    PROMOTION_TIMED_OUT(
            "the promotion timed out",
            conditions -> conditions.hasPhaseLasted(conditions.policy().timing().promote())),
    QUORUM_FOLLOWING(
            "the primary is running in this epoch, and the required number of synchronous standbys follow it",
            conditions -> conditions.isPrimaryRunningInEpoch() && conditions.hasEnoughFollowers()),
    VERIFIED(
            "a test row was written on the primary and read back",
            conditions -> conditions.hasVerificationResult(true)),
    VERIFICATION_TIMED_OUT(
            "the test write timed out",
            conditions -> conditions.hasPhaseLasted(conditions.policy().timing().verify())),
    FULLY_RECOVERED(
            "every reachable node follows the primary, the desired quorum is "
                    + "guaranteed, and the consistency check has finished or timed out",
            conditions -> conditions.isFullyRecovered()
                    && (conditions.snapshot().consistencyChecked()
                            || conditions.hasPhaseLasted(
                                    conditions.policy().timing().verify()))),
    RECOVERY_TIMED_OUT(
            "recovery timed out and continues in the steady state",
            conditions -> conditions.hasPhaseLasted(conditions.policy().timing().recover()));

    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // The predicates are pure functions.
    private final Predicate<FailoverConditions> condition;

    FailoverGuard(String description, Predicate<FailoverConditions> condition) {
        this.description = description;
        this.condition = condition;
    }

    String description() {
        return description;
    }

    boolean isSatisfied(FailoverConditions conditions) {
        return condition.test(conditions);
    }

    private static boolean isHealthyWithoutActiveFailover(FailoverConditions conditions) {
        return conditions.isPrimaryHealthy()
                && conditions.primaryState().confirmed()
                && conditions.record().activeFailover().isEmpty();
    }

    private static @Nullable OperatorRequest acceptedRequest(FailoverConditions conditions) {
        Optional<OperatorRequest> requested = conditions.snapshot().request();
        return requested
                .filter(request ->
                        OperatorRequestValidator.rejection(conditions, request).isEmpty())
                .orElse(null);
    }
}
