package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.model.OperatorRequest;
import java.util.Optional;
import java.util.function.Predicate;

/** The conditions under which a failover transition is applied. */
enum FailoverGuard {
    STALE_RECORD(
            "an agent has accepted a fencing token that is newer than the stored record",
            failoverConditions -> failoverConditions.staleRecordRejection().isPresent()),
    SWITCHOVER_REQUESTED(
            "an operator requested a switchover, and its preconditions are met",
            failoverConditions -> acceptedRequest(failoverConditions) instanceof OperatorRequest.Switchover),
    FAILOVER_REQUESTED(
            "an operator requested a failover, and its preconditions are met",
            failoverConditions -> acceptedRequest(failoverConditions) instanceof OperatorRequest.Failover),
    CANCEL_REQUESTED(
            "an operator canceled it, or a BEFORE hook rejected the switchover",
            failoverConditions -> acceptedRequest(failoverConditions) instanceof OperatorRequest.Cancel),
    PRIMARY_SUSPECT(
            "the primary is UNHEALTHY, has crashed with onCrash FAIL_OVER, has exceeded its start "
                    + "timeout or has stalled storage, and no requested restart is in progress",
            FailoverConditions::isPrimarySuspect),
    PRIMARY_LOST(
            "the primary is UNHEALTHY, has crashed with onCrash FAIL_OVER, has exceeded its start "
                    + "timeout or has stalled storage, and its agent does not report it as serving",
            FailoverConditions::isPrimaryLost),
    HEALTHY_AND_NO_ACTIVE_FAILOVER(
            "the primary is HEALTHY and accepts writes, and no failover is unfinished",
            FailoverGuard::isHealthyWithoutActiveFailover),
    PRIMARY_KEPT_SERVING(
            "the primary is HEALTHY again, and failover was blocked only " + "because its agent reported it as serving",
            failoverConditions -> failoverConditions.isBlockedByServingPrimary()
                    && isHealthyWithoutActiveFailover(failoverConditions)),
    PRIMARY_STOPPED_SERVING(
            "the agent no longer reports the primary as serving, " + "which was all that blocked failover",
            failoverConditions -> failoverConditions.isBlockedByServingPrimary() && failoverConditions.isPrimaryLost()),
    PRIMARY_HEALTHY(
            "the primary is HEALTHY and accepts writes in this epoch, " + "and no test write has failed recently",
            failoverConditions -> failoverConditions.isPrimaryHealthy()
                    && (failoverConditions.primaryState().confirmed() || failoverConditions.isPrimaryRunningInEpoch())
                    && (!failoverConditions.isBlockedByFailedVerification()
                            // In that case the standbys caused the failure, and the quorum can be changed.
                            || !failoverConditions.hasEnoughFollowers()
                            || failoverConditions.hasPhaseLasted(
                                    failoverConditions.policy().timing().verify()))),
    FAILOVER_ALLOWED(
            "the primary has failed and is not serving, automatic failover is not "
                    + "paused or flapping, and enough standbys are ready",
            failoverConditions ->
                    failoverConditions.automaticFailoverRejection().isEmpty()
                            && (failoverConditions.isPrimarySuspect()
                                    || !failoverConditions.primaryState().confirmed())),
    FAILOVER_REJECTED(
            "a failover precondition is still not met after the report freshness period",
            failoverConditions ->
                    failoverConditions.automaticFailoverRejection().isPresent()
                            && failoverConditions.hasPhaseLasted(
                                    failoverConditions.policy().timing().freshness())),
    CANDIDATE_PROVEN(
            "no earlier primary can acknowledge writes, and a candidate" + " provably has every acknowledged write",
            failoverConditions ->
                    new CandidateSelector(failoverConditions).provenCandidate().isPresent()),
    CANDIDATE_FORCED(
            "fencing timed out, and an operator allowed data loss",
            failoverConditions -> failoverConditions.isDataLossAllowed()
                    && failoverConditions.isFencingTimedOut()
                    && new CandidateSelector(failoverConditions)
                            .forcedCandidate()
                            .isPresent()),
    SWITCHOVER_FAILED(
            "the async primary stopped for a switchover, and no " + "candidate has or can get all of its WAL",
            failoverConditions -> new SwitchoverPreparation(failoverConditions).hasFailed()),
    PROMOTED_LATE(
            "the designated primary turned out to have been promoted",
            failoverConditions ->
                    !failoverConditions.primaryState().confirmed() && failoverConditions.isPrimaryRunningInEpoch()),
    FENCING_TIMED_OUT_CONFIRMED(
            "fencing timed out, and no other node has been promoted",
            failoverConditions ->
                    failoverConditions.primaryState().confirmed() && failoverConditions.isFencingTimedOut()),
    FENCING_TIMED_OUT_UNCONFIRMED(
            "fencing timed out, and the designated primary was never observed as primary",
            failoverConditions ->
                    !failoverConditions.primaryState().confirmed() && failoverConditions.isFencingTimedOut()),
    LEASED_PRIMARY_HEALTHY(
            "the primary became HEALTHY before its lease expired, and the failover was automatic",
            FailoverConditions::isFailoverUnnecessary),
    PROMOTED("the candidate was promoted", FailoverConditions::isPrimaryRunningInEpoch),
    PROMOTION_TIMED_OUT(
            "the promotion timed out",
            failoverConditions -> failoverConditions.hasPhaseLasted(
                    failoverConditions.policy().timing().promote())),
    QUORUM_FOLLOWING(
            "the primary is running in this epoch, and the required " + "number of synchronous standbys follow it",
            failoverConditions ->
                    failoverConditions.isPrimaryRunningInEpoch() && failoverConditions.hasEnoughFollowers()),
    VERIFIED(
            "a test row was written on the primary and read back",
            failoverConditions -> failoverConditions.hasVerificationResult(true)),
    VERIFICATION_TIMED_OUT(
            "the test write timed out",
            failoverConditions -> failoverConditions.hasPhaseLasted(
                    failoverConditions.policy().timing().verify())),
    FULLY_RECOVERED(
            "every reachable node follows the primary, the desired quorum is "
                    + "guaranteed, and the consistency check has finished or timed out",
            failoverConditions -> failoverConditions.isFullyRecovered()
                    && (failoverConditions.snapshot().consistencyChecked()
                            || failoverConditions.hasPhaseLasted(
                                    failoverConditions.policy().timing().verify()))),
    RECOVERY_TIMED_OUT(
            "recovery timed out and continues in the steady state",
            failoverConditions -> failoverConditions.hasPhaseLasted(
                    failoverConditions.policy().timing().recover()));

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

    boolean isSatisfied(FailoverConditions failoverConditions) {
        return condition.test(failoverConditions);
    }

    private static boolean isHealthyWithoutActiveFailover(FailoverConditions failoverConditions) {
        return failoverConditions.isPrimaryHealthy()
                && failoverConditions.primaryState().confirmed()
                && failoverConditions.record().activeFailover().isEmpty();
    }

    private static @org.jspecify.annotations.Nullable OperatorRequest acceptedRequest(
            FailoverConditions failoverConditions) {
        Optional<OperatorRequest> requested = failoverConditions.snapshot().request();
        return requested
                .filter(request -> OperatorRequestValidator.rejection(failoverConditions, request)
                        .isEmpty())
                .orElse(null);
    }
}
