package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.model.FailoverSnapshot;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.promotion.model.OperatorRequest.AcknowledgeFlapping;
import dev.holdfast.failover.promotion.model.OperatorRequest.Cancel;
import dev.holdfast.failover.promotion.model.OperatorRequest.Failover;
import dev.holdfast.failover.promotion.model.OperatorRequest.Switchover;
import dev.holdfast.failover.promotion.reconfiguration.NodeMaintenancePlanner;
import dev.holdfast.failover.promotion.reconfiguration.SyncQuorumPlanner;
import dev.holdfast.failover.promotion.safety.CandidateSelector;
import dev.holdfast.failover.promotion.safety.FailoverConditions;
import dev.holdfast.failover.promotion.safety.NodeDiagnosis;
import dev.holdfast.failover.promotion.safety.SlotTracker;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.Rejection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks whether an operator's request can be accepted. */
final class OperatorRequestValidator {

    private OperatorRequestValidator() {}

    static Optional<Rejection> rejection(FailoverConditions conditions, OperatorRequest request) {
        Optional<Rejection> stale =
                conditions.rejections().staleRecordRejection().filter(block -> !appliesTo(block, request));
        if (stale.isPresent()) {
            return stale;
        }
        long epoch = conditions.record().fencingToken().epoch();
        if (request.epoch() != epoch) {
            return rejection(
                    Rejection.Code.STALE_EPOCH,
                    "the request is for epoch " + request.epoch() + ", but the current epoch is " + epoch);
        }
        return switch (request) {
            case AcknowledgeFlapping _ -> Optional.empty();
            case OperatorRequest.Reinitialize clone -> NodeMaintenancePlanner.rejection(conditions, clone);
            case OperatorRequest.Restart restart -> NodeMaintenancePlanner.rejection(conditions, restart);
            case OperatorRequest.Degrade _ -> new SyncQuorumPlanner(conditions).degradeRejection();
            case OperatorRequest.Adopt _ ->
                conditions.rejections().staleRecordRejection().isPresent()
                        ? Optional.empty()
                        : rejection(Rejection.Code.NO_FAILOVER_IN_PROGRESS, "the record is not stale");
            case OperatorRequest.Cutover cutover -> CutoverPlanner.rejection(conditions, cutover);
            case Cancel _ -> cancelRejection(conditions);
            case Failover failover -> failoverRejection(conditions, failover);
            case Switchover switchover -> switchoverRejection(conditions, switchover);
        };
    }

    /** Returns whether the request is meant for a record with this block, which rejects all others. */
    private static boolean appliesTo(Rejection block, OperatorRequest request) {
        return block.code() == Rejection.Code.STALE_RECORD
                ? request instanceof OperatorRequest.Adopt
                : block.code() == Rejection.Code.RESTORE_IN_PROGRESS && request instanceof OperatorRequest.Cutover;
    }

    private static Optional<Rejection> cancelRejection(FailoverConditions conditions) {
        return switch (conditions.record().phase()) {
            case FENCING ->
                conditions.primaryState().confirmed()
                        ? Optional.empty()
                        : rejection(Rejection.Code.POINT_OF_NO_RETURN, "a promotion has already been attempted");
            case PROMOTING, REPOINTING, VERIFYING, RECOVERING ->
                rejection(Rejection.Code.POINT_OF_NO_RETURN, "the promotion has already started");
            case STEADY, SUSPECTED, BLOCKED ->
                rejection(Rejection.Code.NO_FAILOVER_IN_PROGRESS, "no failover or switchover is in progress");
        };
    }

    private static Optional<Rejection> failoverRejection(FailoverConditions conditions, Failover request) {
        if (conditions.isOperationRunning()) {
            return conditions.rejections().inProgressRejection();
        }
        if (request.allowDataLoss()) {
            return request.reason().isBlank()
                    ? rejection(
                            Rejection.Code.REASON_MISSING,
                            "allowDataLoss requires a reason, which is recorded permanently")
                    : request.target().flatMap(node -> ineligibleNodeRejection(conditions, node));
        }
        Optional<Rejection> rejected = conditions.rejections().standbysRejection();
        return rejected.isPresent() ? rejected : targetRejection(conditions, request.target());
    }

    private static Optional<Rejection> switchoverRejection(FailoverConditions conditions, Switchover request) {
        if (conditions.isOperationRunning()) {
            return conditions.rejections().inProgressRejection();
        }
        Optional<Rejection> conflict = conflictingOperationRejection(conditions, request)
                .or(() -> endedOperationRejection(conditions, request))
                .or(() -> request.force() || request.primaryStopping()
                        ? Optional.empty()
                        : Hold.againstSwitchover(conditions.snapshot().holds()).map(Hold::toRejection));
        if (conflict.isPresent()) {
            return conflict;
        }
        if (conditions.record().phase() != FailoverPhase.STEADY || !conditions.isPrimaryRunningInEpoch()) {
            return rejection(
                    Rejection.Code.PRIMARY_UNHEALTHY,
                    "a switchover requires a healthy primary, but "
                            + NodeDiagnosis.of(conditions, conditions.primary())
                                    .map(diagnosis -> diagnosis + ". " + diagnosis.remedy())
                                    .orElse(conditions.primary() + " may have failed"));
        }
        Set<NodeId> replicating = conditions.primaryState().guaranteedAndPotentialStandbys();
        List<NodeId> following = conditions.readyStandbys().stream()
                .filter(node -> conditions.lacksQuorumGuarantee() || replicating.contains(node))
                .filter(node -> conditions.isEligible(node) && conditions.isFollowingPrimary(node))
                .toList();
        if (following.isEmpty()) {
            return rejection(Rejection.Code.NO_CANDIDATE, "no eligible synchronous standby is following the primary");
        }
        List<NodeId> candidates = request.target().map(List::of).orElse(following);
        SlotTracker slots =
                request.primaryStopping() ? SlotTracker.ofConsumers(conditions) : new SlotTracker(conditions);
        return targetRejection(conditions, request.target())
                .or(() -> request.force() ? Optional.empty() : slots.switchoverRejection(candidates))
                .or(() -> backlogRejection(conditions, slots.keepingMostSlots(candidates)));
    }

    /** A running operation would fail if the roles of its nodes changed. */
    private static Optional<Rejection> conflictingOperationRejection(
            FailoverConditions conditions, Switchover request) {
        return conditions
                .snapshot()
                .operation()
                .filter(running -> !request.operation().equals(Optional.of(running.id())))
                .flatMap(running -> rejection(
                        Rejection.Code.OPERATION_IN_PROGRESS,
                        "only one operation can run at a time, and a switchover would fail the " + running.type()
                                + " started by " + running.startedBy() + "; run `holdfast wait operation "
                                + running.id()
                                + "`, or cancel it. A failover is still possible"));
    }

    /** The request of an operation can arrive after the operation was canceled. */
    private static Optional<Rejection> endedOperationRejection(FailoverConditions conditions, Switchover request) {
        boolean stillRunning = conditions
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
    private static Optional<Rejection> backlogRejection(FailoverConditions conditions, List<NodeId> targets) {
        CandidateSelector selector = new CandidateSelector(conditions);
        return targets.stream().allMatch(selector::isFarBehind)
                ? rejection(
                        Rejection.Code.NO_CANDIDATE,
                        targets.stream()
                                        .map(node -> node + " has " + selector.backlogBytes(node)
                                                + " bytes of WAL to receive or replay")
                                        .collect(Collectors.joining(", "))
                                + "; the limit for a switchover is " + CandidateSelector.MAX_BACKLOG_BYTES
                                + " bytes. Retry when the standby has caught up")
                : Optional.empty();
    }

    private static Optional<Rejection> targetRejection(FailoverConditions conditions, Optional<NodeId> target) {
        return target.flatMap(node -> ineligibleNodeRejection(conditions, node)
                .or(() -> conditions.readyStandbys().contains(node)
                        ? Optional.empty()
                        : rejection(
                                Rejection.Code.NO_CANDIDATE,
                                node + " is not a candidate: it is unreachable, or not among the "
                                        + "standbys known to have every acknowledged write")));
    }

    /** Returns a rejection that applies even if data loss is allowed. */
    private static Optional<Rejection> ineligibleNodeRejection(FailoverConditions conditions, NodeId node) {
        if (node.equals(conditions.primary())) {
            return rejection(Rejection.Code.NO_CANDIDATE, node + " is already the primary");
        }
        return conditions.isEligible(node)
                ? Optional.empty()
                : rejection(
                        Rejection.Code.NO_CANDIDATE,
                        node + " is not eligible for promotion: it is tagged nofailover or out of service");
    }

    private static Optional<Rejection> rejection(Rejection.Code code, String reason) {
        return Optional.of(new Rejection(code, reason));
    }
}
