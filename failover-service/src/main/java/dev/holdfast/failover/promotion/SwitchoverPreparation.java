package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeCommand.ShutdownMode;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.safety.CandidateSelector;
import dev.holdfast.failover.promotion.safety.FailoverConditions;
import dev.holdfast.failover.promotion.safety.StandbyCatchUp;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Plans the commands of a switchover until its candidate is designated. Writes are blocked from the moment the primary
 * stops, so in quorum durability as much as possible is done beforehand. The candidate gets the settings of a primary,
 * and standbys that the primary does not need are repointed to the candidate so that they switch timelines with it.
 */
record SwitchoverPreparation(FailoverConditions conditions) {

    /** Limits a slow preparation, in fence timeouts, because gateways hold new connections meanwhile. */
    private static final int MAX_FENCE_TIMEOUTS = 3;

    List<NodeCommand> commands() {
        List<NodeId> targets = new CandidateSelector(conditions).switchoverCandidates();
        if (conditions.primaryFinalPosition().isPresent()) {
            return commandsAfterCleanShutdown(targets);
        }
        return canPrepareCandidate() && conditions.isFenced(conditions.primary())
                ? commandsAfterUncleanShutdown()
                : commandsBeforeShutdown(targets);
    }

    /**
     * In async durability, returns whether the primary has stopped and no standby has or will get all of its WAL. Only
     * resuming the primary avoids data loss, and writes are blocked until then. A replica that has just taken over
     * first waits for a report from every standby.
     */
    boolean hasFailed() {
        boolean primaryStopped = conditions.isSwitchover()
                && conditions.reliesOnLease()
                && conditions.primaryState().confirmed()
                && conditions.isFenced(conditions.primary());
        if (!primaryStopped || conditions.primaryFinalPosition().isEmpty()) {
            return primaryStopped;
        }
        CandidateSelector selector = new CandidateSelector(conditions);
        return selector.provenCandidate().isEmpty()
                && selector.switchoverCandidates().isEmpty()
                && conditions.otherNodes().stream()
                        .allMatch(node -> conditions.latestReport(node).isPresent());
    }

    /**
     * Restarts the fence timeout if half of it has elapsed, the candidate is prepared and the primary still serves.
     * Otherwise, a long checkpoint would have the switchover canceled just as the primary stops. A lease and the pause
     * of a pooler end at fixed times, so they allow no extension.
     */
    FailoverConditions withTimeoutRestarted() {
        return needsMoreTime()
                ? conditions.with(
                        conditions.record().withSince(conditions.snapshot().now()))
                : conditions;
    }

    private boolean needsMoreTime() {
        Duration fence = conditions.policy().timing().fence();
        return conditions.record().phase() == FailoverPhase.FENCING
                && conditions.isSwitchover()
                && canPrepareCandidate()
                && !conditions.snapshot().hasPoolers()
                && conditions.hasPhaseLasted(fence.dividedBy(2))
                && !hasLasted(fence.multipliedBy(MAX_FENCE_TIMEOUTS))
                && conditions
                        .freshReportInEpoch(conditions.primary())
                        .filter(report -> report.isPrimary()
                                && conditions.hasConnectedQuorum(report)
                                && report.conditions().commandFailure().isEmpty())
                        .isPresent()
                && conditions.otherNodes().stream()
                        .flatMap(node -> conditions.latestReport(node).stream())
                        .anyMatch(conditions::isPrepared);
    }

    private boolean hasLasted(Duration time) {
        Instant startedAt = conditions.record().activeFailover().orElseThrow().startedAt();
        return !conditions.snapshot().now().isBefore(startedAt.plus(time));
    }

    private FencingToken fencingToken() {
        return conditions.record().fencingToken();
    }

    /** A candidate cannot be prepared in advance if a lease or a hook determines which node may be the primary. */
    private boolean canPrepareCandidate() {
        return !conditions.lacksQuorumGuarantee() && !conditions.isDeclaredAsync();
    }

    /**
     * The primary has sent all WAL to its standbys, so the preferred candidate should have it regardless of its last
     * report. If it does not, or half of the timeout has elapsed, all candidates are detached, and the most advanced
     * one has every acknowledged write.
     */
    private List<NodeCommand> commandsAfterCleanShutdown(List<NodeId> targets) {
        boolean isLate =
                conditions.hasPhaseLasted(conditions.policy().timing().fence().dividedBy(2));
        if (isLate || targets.stream().limit(1).anyMatch(this::lacksFinalWal)) {
            return targets.stream().map(this::detachCommand).toList();
        }
        return targets.stream()
                .limit(1)
                .map(node -> canPrepareCandidate() ? prepareCommand(node) : detachCommand(node))
                .toList();
    }

    /**
     * The primary was stopped before its shutdown checkpoint, so its final position is unknown. As in a failover, all
     * standbys are detached, including ineligible ones, because together they prove which writes were acknowledged.
     */
    private List<NodeCommand> commandsAfterUncleanShutdown() {
        StandbyCatchUp standbyCatchUp = new StandbyCatchUp(conditions);
        return conditions.readyStandbys().stream()
                .flatMap(node -> standbyCatchUp.detachOrFollowCommand(node).stream())
                .toList();
    }

    /** Considers only a report from after the primary stopped. */
    private boolean lacksFinalWal(NodeId candidate) {
        NodeObservation primaryReport =
                conditions.latestReport(conditions.primary()).orElseThrow();
        return conditions
                .latestReport(candidate)
                .filter(conditions::isPrepared)
                .filter(report -> report.age().compareTo(primaryReport.age()) < 0)
                .filter(report -> report.position()
                        .flushed()
                        .isBefore(primaryReport.position().flushed()))
                .isPresent();
    }

    private List<NodeCommand> commandsBeforeShutdown(List<NodeId> targets) {
        List<NodeCommand> commands = new ArrayList<>();
        boolean mayStop = !canPrepareCandidate();
        if (canPrepareCandidate() && !targets.isEmpty()) {
            NodeId candidate = targets.getFirst();
            boolean isPrepared = conditions
                    .latestReport(candidate)
                    .filter(conditions::isPrepared)
                    .isPresent();
            if (!isPrepared) {
                commands.add(prepareCommand(candidate));
            }
            List<NodeId> toRepoint = surplusStandbys(candidate).stream()
                    .filter(node -> !isFollowing(node, candidate))
                    .toList();
            toRepoint.forEach(node -> commands.add(new NodeCommand.Follow(node, fencingToken(), candidate)));
            mayStop = isPrepared && (toRepoint.isEmpty() || isTimeToStop());
        }
        if (mayStop && !conditions.isFenced(conditions.primary())) {
            commands.add(
                    conditions.record().awaitsPoolers()
                            ? new NodeCommand.PausePoolers(conditions.primary(), fencingToken())
                            : new NodeCommand.Fence(conditions.primary(), fencingToken(), ShutdownMode.FAST));
        }
        return commands;
    }

    private NodeCommand prepareCommand(NodeId node) {
        return new NodeCommand.Prepare(
                node, fencingToken(), conditions.primaryState().guaranteedAfterPromoting(node));
    }

    private NodeCommand detachCommand(NodeId node) {
        return new NodeCommand.Detach(
                node, fencingToken(), conditions.primaryState().guaranteedAfterPromoting(node));
    }

    /** Standbys that have not been repointed by then are repointed after the promotion. */
    private boolean isTimeToStop() {
        return hasLasted(conditions.policy().timing().fence().dividedBy(4));
    }

    /**
     * Returns the standbys that the primary does not need for its quorum. Returns none if another node may have used
     * the candidate's next timeline ID, because then only standbys that were observed as detached may follow.
     */
    private List<NodeId> surplusStandbys(NodeId candidate) {
        PrimaryState primaryState = conditions.primaryState();
        if (primaryState.highestTimeline() > primaryState.timeline()) {
            return List.of();
        }
        Set<NodeId> potential = primaryState.potentialStandbys();
        int needed = primaryState.desired().required() - (potential.contains(candidate) ? 0 : 1);
        return conditions.readyStandbys().stream()
                .filter(node -> !node.equals(candidate))
                .sorted(Comparator.comparing(potential::contains))
                .skip(Math.max(0, needed))
                .toList();
    }

    private boolean isFollowing(NodeId node, NodeId upstream) {
        Optional<NodeId> from = conditions.freshReportInEpoch(node).flatMap(NodeObservation::upstream);
        return from.filter(upstream::equals).isPresent();
    }
}
