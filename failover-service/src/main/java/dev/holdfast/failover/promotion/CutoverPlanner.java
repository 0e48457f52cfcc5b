package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.model.FailoverSnapshot;
import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.promotion.model.OperatorRequest.BeginCutover;
import dev.holdfast.failover.promotion.model.OperatorRequest.CompleteCutover;
import dev.holdfast.failover.promotion.model.OperatorRequest.Cutover;
import dev.holdfast.failover.promotion.safety.FailoverConditions;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Validates and applies the steps of a restore's cutover. In between, the record is blocked in an epoch of its own, so
 * the decider plans no commands, and agents reject those that it planned earlier. See ADR 45.
 */
public final class CutoverPlanner {

    private CutoverPlanner() {}

    /** Returns the token of the command that installs the data; empty unless this restore has blocked the record. */
    public static Optional<FencingToken> installToken(PrimaryRecord record, String restore) {
        return record.blocked().filter(blockedBy(restore)::equals).map(_ -> record.fencingToken());
    }

    /** Like {@link #installToken}, but one step earlier, so that a delayed fence cannot stop the restored server. */
    public static Optional<FencingToken> fenceToken(PrimaryRecord record, String restore) {
        return installToken(record, restore).map(token -> new FencingToken(token.epoch(), token.step() - 1));
    }

    static Rejection blockedBy(String restore) {
        return new Rejection(
                Rejection.Code.RESTORE_IN_PROGRESS, "restore " + restore + " is replacing the cluster's data");
    }

    static Optional<Rejection> rejection(FailoverConditions conditions, Cutover request) {
        if (request instanceof BeginCutover begin) {
            return beginRejection(conditions, begin);
        }
        if (installToken(conditions.record(), request.restore()).isEmpty()) {
            return rejection(
                    Rejection.Code.NO_FAILOVER_IN_PROGRESS, "restore " + request.restore() + " is not in its cutover");
        }
        return request instanceof CompleteCutover complete && !runsRestoredData(conditions, complete.node())
                ? rejection(
                        Rejection.Code.PRIMARY_UNHEALTHY,
                        complete.node() + " is not running as the primary on a new timeline")
                : Optional.empty();
    }

    private static Optional<Rejection> beginRejection(FailoverConditions conditions, BeginCutover request) {
        PrimaryRecord record = conditions.record();
        if (record.phase() == FailoverPhase.FENCING || record.phase() == FailoverPhase.PROMOTING) {
            return conditions.rejections().inProgressRejection();
        }
        for (Member member : conditions.snapshot().members()) {
            Optional<NodeObservation> report = conditions.latestReport(member.id());
            if (report.isEmpty()) {
                return rejection(Rejection.Code.AGENT_UNREACHABLE, "the agent of " + member.id() + " is unreachable");
            }
            // Unlike a failover, the cutover needs every node to accept its commands.
            if (report.get().acceptedToken().compareTo(record.fencingToken()) > 0) {
                return rejection(
                        Rejection.Code.STALE_RECORD,
                        member.id() + " has accepted a newer fencing token than the store has");
            }
        }
        return record.primaryState().highestTimeline() > request.reservedTimeline()
                ? rejection(
                        Rejection.Code.FORKED_TIMELINE,
                        "a failover happened during the restore and may have used the timeline ID of the restored data")
                : Optional.empty();
    }

    private static boolean runsRestoredData(FailoverConditions conditions, NodeId node) {
        return conditions
                .latestReport(node)
                .filter(report -> conditions.isInCurrentEpoch(report) && report.isPrimary())
                .filter(report ->
                        report.position().timeline() > conditions.primaryState().highestTimeline())
                .isPresent();
    }

    /** Returns a new record for the restored node, because nothing that is known about the old data applies to it. */
    static PrimaryRecord restoredRecord(FailoverConditions conditions, CompleteCutover request) {
        FailoverSnapshot snapshot = conditions.snapshot();
        FencingToken token = conditions.record().fencingToken();
        Set<NodeId> others =
                new HashSet<>(snapshot.members().stream().map(Member::id).toList());
        others.remove(request.node());
        return BootstrapDecision.initialRecord(
                        snapshot.now(),
                        snapshot.policy(),
                        snapshot.members(),
                        conditions.latestReport(request.node()).orElseThrow(),
                        new FencingToken(token.epoch() + 1, token.step() + 1))
                .withPendingReinit(others);
    }

    /** Returns the message of the step's event, given the record after the step. */
    static String describe(Cutover request, PrimaryRecord after) {
        String message = switch (request) {
            case BeginCutover begin -> "Stopping all servers to restore the cluster to " + begin.target();
            case CompleteCutover complete ->
                "Restored the cluster to " + complete.target() + " with primary " + complete.node() + " on timeline "
                        + after.primaryState().timeline();
            case OperatorRequest.CancelCutover _ -> "Starting the servers again with their old data";
        };
        return message + " (epoch " + after.fencingToken().epoch() + ").";
    }

    private static Optional<Rejection> rejection(Rejection.Code code, String reason) {
        return Optional.of(new Rejection(code, reason));
    }
}
