package dev.holdfast.failover.promotion.reconfiguration;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.promotion.model.OperatorRequest.Reinitialize;
import dev.holdfast.failover.promotion.model.OperatorRequest.Restart;
import dev.holdfast.failover.promotion.safety.FailoverConditions;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.MaintenanceTasks.Restart.State;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.SyncQuorum;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Validates, records and completes operator requests to reinitialize or restart individual nodes. The commands are
 * derived from the record, so they carry its fencing token and never conflict with those of a failover.
 */
public final class NodeMaintenancePlanner {

    private NodeMaintenancePlanner() {}

    public static Optional<Rejection> rejection(FailoverConditions conditions, Reinitialize request) {
        NodeId node = request.node();
        if (node.equals(conditions.primary())) {
            return rejection(
                    Rejection.Code.NODE_IS_PRIMARY,
                    node + " is the primary and cannot be reinitialized; switch over to another node first");
        }
        boolean recovering = conditions.record().phase() == FailoverPhase.RECOVERING;
        Optional<Rejection> notSteady =
                recovering ? unhealthyPrimaryRejection(conditions) : notSteadyRejection(conditions);
        if (notSteady.isPresent()) {
            return notSteady;
        }
        if (conditions.record().maintenanceTasks().clones().containsKey(node)) {
            return rejection(Rejection.Code.OPERATION_IN_PROGRESS, node + " is already being reinitialized");
        }
        return pendingRestartRejection(conditions)
                .or(() -> quorumLossRejection(
                        conditions,
                        node,
                        "it is reinitialized; add a standby first, or lower failover.synchronousStandbys"));
    }

    public static Optional<Rejection> rejection(FailoverConditions conditions, Restart request) {
        NodeId node = request.node();
        Optional<Rejection> rejected = notSteadyRejection(conditions).or(() -> pendingRestartRejection(conditions));
        if (rejected.isPresent()) {
            return rejected;
        }
        if (conditions.record().pendingReinit().contains(node)) {
            return rejection(Rejection.Code.OPERATION_IN_PROGRESS, node + " is being reinitialized");
        }
        if (conditions.freshReport(node).isEmpty()) {
            return rejection(Rejection.Code.AGENT_UNREACHABLE, "the agent of " + node + " is unreachable");
        }
        if (request.force()) {
            return Optional.empty();
        }
        Optional<Hold> hold = Hold.againstRestart(conditions.snapshot().holds());
        return hold.isPresent() && node.equals(conditions.primary())
                ? hold.map(Hold::toRejection)
                : quorumLossRejection(
                        conditions, node, "it follows the primary again; add a standby first, or force the restart");
    }

    /** Requires a healthy primary and no running failover or switchover. */
    private static Optional<Rejection> notSteadyRejection(FailoverConditions conditions) {
        return conditions.isOperationRunning()
                ? conditions.rejections().inProgressRejection()
                : unhealthyPrimaryRejection(conditions);
    }

    private static Optional<Rejection> unhealthyPrimaryRejection(FailoverConditions conditions) {
        FailoverPhase phase = conditions.record().phase();
        boolean suspected = phase == FailoverPhase.SUSPECTED || phase == FailoverPhase.BLOCKED;
        return !suspected && conditions.isPrimaryRunningInEpoch()
                ? Optional.empty()
                : rejection(
                        Rejection.Code.PRIMARY_UNHEALTHY,
                        "a writable primary is required, but " + conditions.primary() + " may have failed");
    }

    private static Optional<Rejection> pendingRestartRejection(FailoverConditions conditions) {
        return conditions.record().maintenanceTasks().restarts().entrySet().stream()
                .filter(entry -> entry.getValue().pending())
                .findFirst()
                .flatMap(entry -> rejection(
                        Rejection.Code.OPERATION_IN_PROGRESS,
                        entry.getKey() + " is being restarted for "
                                + entry.getValue().by()));
    }

    /** Rejects taking a synchronous standby out of service if too few would remain to acknowledge commits. */
    static Optional<Rejection> quorumLossRejection(FailoverConditions conditions, NodeId node, String until) {
        SyncQuorum desired = conditions.primaryState().desired();
        if (!desired.standbys().contains(node) || !conditions.isFollowingPrimary(node)) {
            return Optional.empty();
        }
        List<NodeId> remaining = Stream.concat(
                        desired.standbys().stream(), conditions.primaryState().potentialStandbys().stream())
                .filter(other -> !other.equals(node) && conditions.isFollowingPrimary(other))
                .sorted()
                .toList();
        return remaining.size() >= desired.required()
                ? Optional.empty()
                : rejection(
                        Rejection.Code.TOO_FEW_STANDBYS,
                        "commits require " + desired.required() + " of " + desired.standbys() + ", but without " + node
                                + " only " + remaining + " would follow the primary; commits would block until "
                                + until);
    }

    /** Records a reinitialization or restart request and consumes it. */
    public static FailoverConditions applyRequest(FailoverConditions conditions, List<FailoverEvent> events) {
        OperatorRequest request = conditions.snapshot().request().orElse(null);
        PrimaryRecord record = conditions.record();
        MaintenanceTasks tasks = record.maintenanceTasks();
        if (request instanceof Reinitialize clone) {
            Set<NodeId> pendingReinit = new HashSet<>(record.pendingReinit());
            pendingReinit.add(clone.node());
            FencingToken since = new FencingToken(
                    record.fencingToken().epoch(), record.fencingToken().step() + 1);
            events.add(event(
                    conditions,
                    EventType.NODE_CLONE_REQUESTED,
                    clone.operator() + " requested reinitialization of " + clone.node()
                            + reasonSuffix(clone.reason())));
            return conditions
                    .with(record.withPendingReinit(pendingReinit)
                            .with(tasks.withClone(
                                    clone.node(), new MaintenanceTasks.Clone(since, clone.operator(), clone.reason()))))
                    .withoutRequest();
        }
        if (request instanceof Restart restart) {
            events.add(event(
                    conditions,
                    EventType.NODE_RESTART_REQUESTED,
                    restart.operator() + " requested a restart of " + restart.node() + reasonSuffix(restart.reason())));
            return conditions
                    .with(record.with(tasks.withRestart(
                            restart.node(),
                            MaintenanceTasks.Restart.requested(
                                    restart.id(),
                                    restart.operator(),
                                    conditions.snapshot().now().plus(restart.timeout())))))
                    .withoutRequest();
        }
        return conditions;
    }

    static boolean isRestarting(PrimaryRecord record) {
        return record.maintenanceTasks().restarts().values().stream().anyMatch(MaintenanceTasks.Restart::pending);
    }

    /** Ends the restarts that have finished or timed out, or whose node was removed. */
    public static PrimaryRecord completeRestarts(
            FailoverConditions conditions, PrimaryRecord record, List<FailoverEvent> events) {
        MaintenanceTasks tasks = record.maintenanceTasks();
        for (Map.Entry<NodeId, MaintenanceTasks.Restart> entry :
                record.maintenanceTasks().restarts().entrySet()) {
            NodeId node = entry.getKey();
            MaintenanceTasks.Restart restart = entry.getValue();
            if (!restart.pending()) {
                continue;
            }
            if (isRestarted(conditions, node, restart)) {
                tasks = tasks.withRestart(node, restart.withFinalState(State.DONE, ""));
                events.add(event(conditions, EventType.NODE_RESTARTED, "Restarted " + node));
            } else if (!conditions.snapshot().now().isBefore(restart.until())) {
                tasks = tasks.withRestart(node, restart.withFinalState(State.ABORTED, "the timeout expired"));
                events.add(restartAbortedEvent(conditions, node, "the timeout expired"));
            } else if (conditions.member(node).isEmpty()) {
                tasks = tasks.withRestart(node, restart.withFinalState(State.ABORTED, "the node was removed"));
                events.add(restartAbortedEvent(conditions, node, "the node was removed"));
            }
        }
        return record.with(tasks);
    }

    /** Aborts pending restarts, because no server is restarted while roles change. */
    public static PrimaryRecord abortRestarts(
            FailoverConditions conditions, PrimaryRecord record, List<FailoverEvent> events) {
        MaintenanceTasks tasks = record.maintenanceTasks();
        for (Map.Entry<NodeId, MaintenanceTasks.Restart> entry :
                record.maintenanceTasks().restarts().entrySet()) {
            if (entry.getValue().pending()) {
                String reason = "a failover or switchover started in epoch "
                        + record.fencingToken().epoch();
                tasks = tasks.withRestart(entry.getKey(), entry.getValue().withFinalState(State.ABORTED, reason));
                events.add(restartAbortedEvent(conditions, entry.getKey(), reason));
            }
        }
        return record.with(tasks);
    }

    /** Returns whether the server has restarted and resumed its role as primary or standby. */
    private static boolean isRestarted(FailoverConditions conditions, NodeId node, MaintenanceTasks.Restart restart) {
        boolean serving = node.equals(conditions.primary())
                ? conditions.isPrimaryRunningInEpoch()
                : conditions.isFollowingPrimary(node);
        return serving
                && conditions
                        .freshReport(node)
                        .flatMap(report -> report.maintenance().lastRestartId())
                        .filter(restart.id()::equals)
                        .isPresent();
    }

    public static Optional<FencingToken> minimumCloneToken(PrimaryRecord record, NodeId node) {
        return Optional.ofNullable(record.maintenanceTasks().clones().get(node)).map(MaintenanceTasks.Clone::since);
    }

    /** Returns whether a clone made by the command with this token satisfies the pending request. */
    public static boolean isCloneRecentEnough(PrimaryRecord record, NodeId node, FencingToken by) {
        return by.epoch() == record.fencingToken().epoch()
                && minimumCloneToken(record, node)
                        .filter(since -> by.compareTo(since) < 0)
                        .isEmpty();
    }

    /**
     * A standby that an operator asked to reinitialize must leave the quorum first. Its reports do not count while it
     * is pending, so no failover could start with it in the guaranteed quorum. A standby that is not following is
     * reinitialized immediately.
     */
    public static boolean canReinitializeNow(FailoverConditions conditions, NodeId node) {
        boolean inQuorum = conditions.primaryState().guaranteed().standbys().contains(node)
                || conditions.primaryState().desired().standbys().contains(node);
        return !conditions.record().maintenanceTasks().clones().containsKey(node)
                || !inQuorum
                || !conditions.isFollowingPrimary(node);
    }

    /** Removes finished clones, and those of removed nodes, which will never report completion. */
    public static PrimaryRecord withoutFinishedClones(FailoverConditions conditions, PrimaryRecord record) {
        MaintenanceTasks tasks = record.maintenanceTasks();
        for (NodeId node : record.maintenanceTasks().clones().keySet()) {
            if (!record.pendingReinit().contains(node)
                    || conditions.member(node).isEmpty()) {
                tasks = tasks.withoutClone(node);
            }
        }
        return record.with(tasks);
    }

    private static FailoverEvent restartAbortedEvent(FailoverConditions conditions, NodeId node, String reason) {
        return event(conditions, EventType.NODE_RESTART_ABORTED, "Aborted the restart of " + node + ": " + reason);
    }

    private static FailoverEvent event(FailoverConditions conditions, EventType type, String text) {
        return new FailoverEvent(type, text, conditions.evidence());
    }

    private static String reasonSuffix(String reason) {
        return reason.isBlank() ? "" : ": " + reason;
    }

    private static Optional<Rejection> rejection(Rejection.Code code, String reason) {
        return Optional.of(new Rejection(code, reason));
    }
}
