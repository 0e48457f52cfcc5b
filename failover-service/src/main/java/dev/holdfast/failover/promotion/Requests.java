package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.OperatorRequest.AcknowledgeFlapping;
import dev.holdfast.failover.promotion.OperatorRequest.Cancel;
import dev.holdfast.failover.promotion.OperatorRequest.Failover;
import dev.holdfast.failover.promotion.OperatorRequest.Switchover;
import dev.holdfast.model.operation.OperationState;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.Refusal;
import dev.holdfast.model.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Whether an operator's request can be followed. */
final class Requests {

    private Requests() {}

    static Optional<Refusal> refusal(Situation situation, OperatorRequest request) {
        Optional<Refusal> unreliable = situation.refusalToRely();
        if (unreliable.isPresent()) {
            return unreliable;
        }
        long epoch = situation.record().number().epoch();
        if (request.epoch() != epoch) {
            return refusal(
                    Refusal.Code.STALE_EPOCH,
                    "the request was made for epoch " + request.epoch() + ", and it is epoch " + epoch + " now");
        }
        return switch (request) {
            case AcknowledgeFlapping ignored -> Optional.empty();
            case OperatorRequest.Reinitialise clone -> NodeServicing.refusal(situation, clone);
            case OperatorRequest.Restart restart -> NodeServicing.refusal(situation, restart);
            case OperatorRequest.Degrade ignored -> new ReplicationSettings(situation).refusalToDegrade();
            case Cancel ignored -> refusalOfCancel(situation);
            case Failover failover -> refusalOfFailover(situation, failover);
            case Switchover switchover -> refusalOfSwitchover(situation, switchover);
        };
    }

    private static Optional<Refusal> refusalOfCancel(Situation situation) {
        return switch (situation.record().phase()) {
            case FENCING ->
                situation.reign().confirmed()
                        ? Optional.empty()
                        : refusal(Refusal.Code.POINT_OF_NO_RETURN, "a promotion has been tried already");
            case PROMOTING, REPOINTING, VERIFYING, RECOVERING ->
                refusal(Refusal.Code.POINT_OF_NO_RETURN, "the promotion has been ordered");
            case STEADY, SUSPECTED, BLOCKED -> refusal(Refusal.Code.NOTHING_RUNS, "no operation runs");
        };
    }

    private static Optional<Refusal> refusalOfFailover(Situation situation, Failover request) {
        if (situation.isOperationRunning()) {
            return running(situation);
        }
        if (request.allowDataLoss()) {
            return request.reason().isBlank()
                    ? refusal(Refusal.Code.REASON_MISSING, "allowDataLoss needs a reason, which is kept for good")
                    : request.target().flatMap(node -> refusalOfNode(situation, node));
        }
        Optional<Refusal> refused = situation.refusalOfStandbys();
        return refused.isPresent() ? refused : refusalOfTarget(situation, request.target());
    }

    private static Optional<Refusal> refusalOfSwitchover(Situation situation, Switchover request) {
        if (situation.isOperationRunning()) {
            return running(situation);
        }
        Optional<Refusal> disturbing =
                refusalToDisturb(situation, request).or(() -> refusalOfEnded(situation, request));
        if (disturbing.isPresent()) {
            return disturbing;
        }
        if (situation.record().phase() != FailoverPhase.STEADY || !situation.isPrimaryOfEpoch()) {
            return refusal(
                    Refusal.Code.PRIMARY_NOT_WELL,
                    "a switchover needs the primary's help, and " + situation.primary()
                            + " may be lost; a failover may be possible");
        }
        Set<NodeId> claimed = situation.reign().claimed().standbys();
        List<NodeId> following = situation.ready().stream()
                .filter(node -> situation.isWithoutClaims() || claimed.contains(node))
                .filter(node -> situation.isEligible(node) && situation.follows(node))
                .toList();
        if (following.isEmpty()) {
            return refusal(Refusal.Code.NO_CANDIDATE, "no synchronous standby that may be promoted follows");
        }
        return refusalOfTarget(situation, request.target())
                .or(() -> refusalOfBacklog(
                        situation, request.target().map(List::of).orElse(following)));
    }

    /** What is being done to the nodes would fail when their roles change. */
    private static Optional<Refusal> refusalToDisturb(Situation situation, Switchover request) {
        return situation
                .snapshot()
                .operation()
                .filter(running -> !request.operation().equals(Optional.of(running.id())))
                .flatMap(running -> refusal(
                        Refusal.Code.OPERATION_RUNS,
                        "one operation at a time, and the " + running.type() + " that " + running.startedBy()
                                + " has begun would fail: wait for it at /api/v1/operations/" + running.id()
                                + ", or cancel it. A failover is possible all the same"));
    }

    /** What an operation asked for may come only after it was cancelled. */
    private static Optional<Refusal> refusalOfEnded(Situation situation, Switchover request) {
        boolean goesOn = situation
                .snapshot()
                .operation()
                .filter(running -> running.state() == OperationState.RUNNING)
                .isPresent();
        return request.operation()
                .filter(asking -> !goesOn)
                .flatMap(asking ->
                        refusal(Refusal.Code.NOTHING_RUNS, "the operation " + asking + " has ended, or is about to"));
    }

    /** Writes would wait while the successor catches up: better before the primary stops than after. */
    private static Optional<Refusal> refusalOfBacklog(Situation situation, List<NodeId> successors) {
        Candidates candidates = new Candidates(situation);
        return successors.stream().allMatch(candidates::isFarBehind)
                ? refusal(
                        Refusal.Code.NO_CANDIDATE,
                        successors.stream()
                                        .map(node -> node + " has yet to receive or apply " + candidates.backlog(node)
                                                + " bytes of the primary's log")
                                        .collect(Collectors.joining(", "))
                                + "; at most " + Candidates.MOST_BACKLOG
                                + " are caught up with while writes wait. Ask again when it has caught up")
                : Optional.empty();
    }

    private static Optional<Refusal> refusalOfTarget(Situation situation, Optional<NodeId> target) {
        return target.flatMap(node -> refusalOfNode(situation, node)
                .or(() -> situation.ready().contains(node)
                        ? Optional.empty()
                        : refusal(
                                Refusal.Code.NO_CANDIDATE,
                                node
                                        + " is no candidate: it doesn't answer, or it isn't among the standbys that are known"
                                        + " to hold every acknowledged write")));
    }

    /** What would speak against the node even if loss is allowed. */
    private static Optional<Refusal> refusalOfNode(Situation situation, NodeId node) {
        if (node.equals(situation.primary())) {
            return refusal(Refusal.Code.NO_CANDIDATE, node + " is the primary already");
        }
        return situation.isEligible(node)
                ? Optional.empty()
                : refusal(
                        Refusal.Code.NO_CANDIDATE,
                        node + " may not be promoted: it is tagged nofailover, or not in service");
    }

    static Optional<Refusal> running(Situation situation) {
        return refusal(
                Refusal.Code.OPERATION_RUNS,
                "one operation at a time; the cluster is " + situation.record().phase()
                        + situation
                                .record()
                                .handover()
                                .map(handover -> " in a " + handover.kind() + " because " + handover.cause())
                                .orElse(""));
    }

    private static Optional<Refusal> refusal(Refusal.Code code, String reason) {
        return Optional.of(new Refusal(code, reason));
    }
}
