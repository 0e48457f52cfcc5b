package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.model.FailoverSnapshot;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.promotion.model.OperatorRequest.AcknowledgeFlapping;
import dev.holdfast.failover.promotion.model.OperatorRequest.Cancel;
import dev.holdfast.failover.promotion.model.OperatorRequest.Failover;
import dev.holdfast.failover.promotion.model.OperatorRequest.Switchover;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.Rejection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks whether an operator's request can be accepted. */
final class OperatorRequestValidator {

    private OperatorRequestValidator() {}

    static Optional<Rejection> rejection(FailoverConditions failoverConditions, OperatorRequest request) {
        Optional<Rejection> stale = failoverConditions.staleRecordRejection();
        if (stale.isPresent()) {
            return stale;
        }
        long epoch = failoverConditions.record().fencingToken().epoch();
        if (request.epoch() != epoch) {
            return rejection(
                    Rejection.Code.STALE_EPOCH,
                    "the request is for epoch " + request.epoch() + ", but the current epoch is " + epoch);
        }
        return switch (request) {
            case AcknowledgeFlapping ignored -> Optional.empty();
            case OperatorRequest.Reinitialize clone -> NodeMaintenancePlanner.rejection(failoverConditions, clone);
            case OperatorRequest.Restart restart -> NodeMaintenancePlanner.rejection(failoverConditions, restart);
            case OperatorRequest.Degrade ignored -> new SyncQuorumPlanner(failoverConditions).degradeRejection();
            case Cancel ignored -> cancelRejection(failoverConditions);
            case Failover failover -> failoverRejection(failoverConditions, failover);
            case Switchover switchover -> switchoverRejection(failoverConditions, switchover);
        };
    }

    private static Optional<Rejection> cancelRejection(FailoverConditions failoverConditions) {
        return switch (failoverConditions.record().phase()) {
            case FENCING ->
                failoverConditions.primaryState().confirmed()
                        ? Optional.empty()
                        : rejection(Rejection.Code.POINT_OF_NO_RETURN, "a promotion has already been attempted");
            case PROMOTING, REPOINTING, VERIFYING, RECOVERING ->
                rejection(Rejection.Code.POINT_OF_NO_RETURN, "the promotion has already started");
            case STEADY, SUSPECTED, BLOCKED ->
                rejection(Rejection.Code.NO_FAILOVER_IN_PROGRESS, "no failover or switchover is in progress");
        };
    }

    private static Optional<Rejection> failoverRejection(FailoverConditions failoverConditions, Failover request) {
        if (failoverConditions.isOperationRunning()) {
            return inProgressRejection(failoverConditions);
        }
        if (request.allowDataLoss()) {
            return request.reason().isBlank()
                    ? rejection(
                            Rejection.Code.REASON_MISSING,
                            "allowDataLoss requires a reason, which is recorded permanently")
                    : request.target().flatMap(node -> ineligibleNodeRejection(failoverConditions, node));
        }
        Optional<Rejection> rejected = failoverConditions.standbysRejection();
        return rejected.isPresent() ? rejected : targetRejection(failoverConditions, request.target());
    }

    private static Optional<Rejection> switchoverRejection(FailoverConditions failoverConditions, Switchover request) {
        if (failoverConditions.isOperationRunning()) {
            return inProgressRejection(failoverConditions);
        }
        Optional<Rejection> conflict = conflictingOperationRejection(failoverConditions, request)
                .or(() -> endedOperationRejection(failoverConditions, request));
        if (conflict.isPresent()) {
            return conflict;
        }
        if (failoverConditions.record().phase() != FailoverPhase.STEADY
                || !failoverConditions.isPrimaryRunningInEpoch()) {
            return rejection(
                    Rejection.Code.PRIMARY_UNHEALTHY,
                    "a switchover requires a healthy primary, but " + failoverConditions.primary()
                            + " may have failed; consider a failover instead");
        }
        Set<NodeId> guaranteed = failoverConditions.primaryState().guaranteed().standbys();
        List<NodeId> following = failoverConditions.readyStandbys().stream()
                .filter(node -> failoverConditions.lacksQuorumGuarantee() || guaranteed.contains(node))
                .filter(node -> failoverConditions.isEligible(node) && failoverConditions.isFollowingPrimary(node))
                .toList();
        if (following.isEmpty()) {
            return rejection(Rejection.Code.NO_CANDIDATE, "no eligible synchronous standby is following the primary");
        }
        return targetRejection(failoverConditions, request.target())
                .or(() -> backlogRejection(
                        failoverConditions, request.target().map(List::of).orElse(following)));
    }

    /** A running operation would fail if the roles of its nodes changed. */
    private static Optional<Rejection> conflictingOperationRejection(
            FailoverConditions failoverConditions, Switchover request) {
        return failoverConditions
                .snapshot()
                .operation()
                .filter(running -> !request.operation().equals(Optional.of(running.id())))
                .flatMap(running -> rejection(
                        Rejection.Code.OPERATION_IN_PROGRESS,
                        "only one operation can run at a time, and a switchover would fail the " + running.type()
                                + " started by " + running.startedBy() + "; wait for /api/v1/operations/" + running.id()
                                + " or cancel it. A failover is still possible"));
    }

    /** The request of an operation can arrive after the operation was canceled. */
    private static Optional<Rejection> endedOperationRejection(
            FailoverConditions failoverConditions, Switchover request) {
        boolean stillRunning = failoverConditions
                .snapshot()
                .operation()
                .filter(FailoverSnapshot.ActiveOperation::running)
                .isPresent();
        return request.operation()
                .filter(operationId -> !stillRunning)
                .flatMap(operationId -> rejection(
                        Rejection.Code.NO_FAILOVER_IN_PROGRESS,
                        "operation " + operationId + " has ended or is ending"));
    }

    /** Writes would be blocked while the candidate catches up, so it should do that before the primary stops. */
    private static Optional<Rejection> backlogRejection(FailoverConditions failoverConditions, List<NodeId> targets) {
        CandidateSelector candidateSelector = new CandidateSelector(failoverConditions);
        return targets.stream().allMatch(candidateSelector::isFarBehind)
                ? rejection(
                        Rejection.Code.NO_CANDIDATE,
                        targets.stream()
                                        .map(node -> node + " has " + candidateSelector.backlogBytes(node)
                                                + " bytes of WAL to receive or replay")
                                        .collect(Collectors.joining(", "))
                                + "; the limit for a switchover is " + CandidateSelector.MAX_BACKLOG_BYTES
                                + " bytes. Retry when the standby has caught up")
                : Optional.empty();
    }

    private static Optional<Rejection> targetRejection(FailoverConditions failoverConditions, Optional<NodeId> target) {
        return target.flatMap(node -> ineligibleNodeRejection(failoverConditions, node)
                .or(() -> failoverConditions.readyStandbys().contains(node)
                        ? Optional.empty()
                        : rejection(
                                Rejection.Code.NO_CANDIDATE,
                                node + " is not a candidate: it is unreachable, or not among the "
                                        + "standbys known to have every acknowledged write")));
    }

    /** Returns a rejection that applies even if data loss is allowed. */
    private static Optional<Rejection> ineligibleNodeRejection(FailoverConditions failoverConditions, NodeId node) {
        if (node.equals(failoverConditions.primary())) {
            return rejection(Rejection.Code.NO_CANDIDATE, node + " is already the primary");
        }
        return failoverConditions.isEligible(node)
                ? Optional.empty()
                : rejection(
                        Rejection.Code.NO_CANDIDATE,
                        node + " is not eligible for promotion: it is tagged nofailover or out of service");
    }

    static Optional<Rejection> inProgressRejection(FailoverConditions failoverConditions) {
        return rejection(
                Rejection.Code.OPERATION_IN_PROGRESS,
                "only one operation can run at a time; the cluster is in phase "
                        + failoverConditions.record().phase()
                        + failoverConditions
                                .record()
                                .activeFailover()
                                .map(activeFailover ->
                                        " (" + activeFailover.kind() + ", " + activeFailover.cause() + ")")
                                .orElse(""));
    }

    private static Optional<Rejection> rejection(Rejection.Code code, String reason) {
        return Optional.of(new Rejection(code, reason));
    }
}
