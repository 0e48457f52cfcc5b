package dev.holdfast.failover.promotion.safety;

import dev.holdfast.failover.promotion.model.FailoverSnapshot;
import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.FailoverPolicy.Durability;
import dev.holdfast.model.policy.FailoverPolicy.OnCrash;
import dev.holdfast.model.policy.Site;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.DriftStatus;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Predicates and queries on a snapshot, shared by transition guards, transition actions and command planning. */
public record FailoverConditions(FailoverSnapshot snapshot, FailoverSafetyRules rules) {

    /** An agent that was lost earlier says nothing about its server now. Exceeds the 5 s poll of an idle cluster. */
    private static final Duration RECENT_AGENT_LOSS = Duration.ofSeconds(10);

    public FailoverRejections rejections() {
        return new FailoverRejections(this);
    }

    public PrimaryRecord record() {
        return snapshot.record();
    }

    public PrimaryState primaryState() {
        return record().primaryState();
    }

    public NodeId primary() {
        return primaryState().primary();
    }

    public FailoverPolicy policy() {
        return snapshot.policy();
    }

    /** Returns whether async durability is declared. It is in effect once {@link #reliesOnLease} holds. */
    public boolean isDeclaredAsync() {
        return policy().durability() == Durability.ASYNC;
    }

    /**
     * Returns whether async durability is in effect: commits need no standby, and only the lease limits how long the
     * primary acknowledges them.
     */
    public boolean reliesOnLease() {
        return primaryState().reliesOnLease();
    }

    /** Returns whether only a successful fence hook proves that the old primary has stopped. */
    public boolean usesFenceHook() {
        return policy().durability() == Durability.FENCE;
    }

    /** Returns whether nothing is guaranteed about the WAL that standbys have. */
    public boolean lacksQuorumGuarantee() {
        return reliesOnLease() || usesFenceHook();
    }

    public FailoverConditions with(PrimaryRecord next) {
        return new FailoverConditions(snapshot.with(next), rules);
    }

    public FailoverConditions withoutRequest() {
        return new FailoverConditions(snapshot.withoutRequest(), rules);
    }

    public Optional<Member> member(NodeId node) {
        return snapshot.members().stream()
                .filter(member -> member.id().equals(node))
                .findFirst();
    }

    public List<NodeId> otherNodes() {
        return snapshot.members().stream()
                .map(Member::id)
                .filter(node -> !node.equals(primary()))
                .toList();
    }

    /** Returns the primary's zone or region, if the cluster must survive its loss. */
    public Optional<Site> primaryDomain() {
        return member(primary()).flatMap(member -> policy().failureDomain().siteOf(member.region(), member.zone()));
    }

    /** Returns the nodes in the primary's failure domain; none if the domain is {@code NODE}. */
    public List<NodeId> nodesInPrimaryDomain() {
        return primaryDomain().map(this::nodesIn).orElse(List.of());
    }

    public List<NodeId> nodesIn(Site site) {
        return snapshot.members().stream()
                .filter(member -> member.isIn(site))
                .map(Member::id)
                .toList();
    }

    /** Returns whether every acknowledged write is guaranteed to be on a standby outside the site. */
    public boolean isGuaranteedOutside(Site site) {
        SyncQuorum guaranteed = primaryState().guaranteed();
        long outside = snapshot.members().stream()
                .filter(member -> !member.isIn(site) && guaranteed.standbys().contains(member.id()))
                .count();
        return outside >= guaranteed.standbysToDetach();
    }

    /** Returns the primary's failure domain if acknowledged writes may exist only there. */
    public Optional<Site> degradedDomain() {
        return primaryDomain().filter(site -> !isGuaranteedOutside(site));
    }

    public Optional<NodeObservation> latestReport(NodeId node) {
        return Optional.ofNullable(snapshot.reports().get(node));
    }

    /** Returns the node's report if it is within the freshness period. */
    public Optional<NodeObservation> freshReport(NodeId node) {
        return latestReport(node)
                .filter(report -> report.age().compareTo(policy().timing().freshness()) <= 0);
    }

    /** Returns the node's fresh report if the node has accepted the current epoch. */
    public Optional<NodeObservation> freshReportInEpoch(NodeId node) {
        return freshReport(node).filter(this::isInCurrentEpoch);
    }

    public boolean isInCurrentEpoch(NodeObservation report) {
        return report.acceptedToken().epoch() == record().fencingToken().epoch();
    }

    public boolean hasPhaseLasted(Duration limit) {
        return !snapshot.now().isBefore(record().since().plus(limit));
    }

    /** Returns whether the agent reports the primary as down, unless it was fenced and is resumed instead. */
    public boolean isPrimaryCrashed() {
        return freshReport(primary())
                .filter(report -> report.isDown() && report.postgres() != ServerState.FENCED)
                .isPresent();
    }

    public boolean isPrimarySuspect() {
        return !isPrimaryBeingRestarted()
                && (snapshot.verdict() == HealthStatus.UNHEALTHY
                        || (policy().onCrash() == OnCrash.FAIL_OVER && isPrimaryCrashed())
                        || isPrimaryStuck()
                        || isPrimaryDisconnected());
    }

    /**
     * Returns whether the primary's agent was just lost, and a majority of the nodes are synchronous standbys that have
     * lost their WAL stream. The primary cannot commit then, so there is nothing to gain by waiting for the observers.
     * Does not apply during a failover or a restart, which interrupt streaming on purpose (ADR 55).
     */
    public boolean isPrimaryDisconnected() {
        boolean agentLost = latestReport(primary())
                .map(report -> report.freshness().overdue()
                        && report.isPrimary()
                        && report.age().compareTo(RECENT_AGENT_LOSS) <= 0)
                // This controller has taken over since the loss, so only the standbys know that it is recent.
                .orElseGet(() -> otherNodes().stream()
                        .flatMap(node -> freshReport(node).stream())
                        .anyMatch(report -> report.hasReceivedWalWithin(RECENT_AGENT_LOSS)));
        if (!agentLost
                || lacksQuorumGuarantee()
                || record().activeFailover().isPresent()
                || record().maintenanceTasks().pendingRestart(primary()).isPresent()
                || otherNodes().stream().anyMatch(this::isFollowingPrimary)) {
            return false;
        }
        SyncQuorum guaranteed = primaryState().guaranteed();
        long disconnected = guaranteed.standbys().stream()
                .flatMap(node -> freshReportInEpoch(node).stream())
                .filter(report -> !report.freshness().overdue() && report.isConsistentStandby())
                .count();
        // A suspicion ends only with a report from the primary, so none is raised unless a failover can follow.
        return disconnected * 2 > snapshot.members().size()
                && disconnected >= guaranteed.standbysToDetach()
                && !snapshot.paused()
                && rejections().attemptRejection().isEmpty();
    }

    /** Returns the evidence that the primary started with data that was rolled back; empty if there is none. */
    public Optional<DriftStatus.Rollback> rollback() {
        return new RollbackCheck(this).detectedRollback();
    }

    /** Returns whether agents report that the primary starts too slowly, has stalled storage or was rolled back. */
    public boolean isPrimaryStuck() {
        return new PrimaryDowntime(this).exceedsStartTimeout()
                || writesStalledFor(primary()).isPresent()
                || rollback().isPresent();
    }

    /** Returns how long the node's storage has completed no write; empty if it works or the node is unreachable. */
    public Optional<Duration> writesStalledFor(NodeId node) {
        return freshReport(node).flatMap(report -> report.conditions().writesStalledFor());
    }

    /** A delayed standby starts no WAL receiver while it delays a commit, so it cannot follow a new primary in time. */
    public boolean isDelayed(NodeId node) {
        return latestReport(node)
                .filter(report -> report.conditions().applyDelay().isPositive())
                .isPresent();
    }

    /**
     * Returns whether the primary's agent reports it as serving: PostgreSQL runs as the primary of this epoch, accepts
     * new sessions, and has enough standbys to acknowledge commits. This outweighs observers that cannot reach it.
     * Always false for a webhook cluster, which has no agents.
     */
    boolean isPrimaryServing() {
        return !usesFenceHook()
                && writesStalledFor(primary()).isEmpty()
                && rollback().isEmpty()
                && latestReport(primary())
                        .filter(report -> isResponsive(report) && report.isPrimary() && isInCurrentEpoch(report))
                        .filter(report ->
                                lacksQuorumGuarantee() || isInRepointingGracePeriod() || hasConnectedQuorum(report))
                        .isPresent();
    }

    /**
     * An agent that has proved the observers wrong gets a longer timeout. Whatever slows their checks also slows its
     * responses, and while the verdict stays UNHEALTHY, each late response would otherwise cause a failover.
     */
    private boolean isResponsive(NodeObservation report) {
        Duration maxAge = policy().timing().freshness().multipliedBy(2);
        return !report.freshness().overdue()
                || (isBlockedByServingPrimary() && report.age().compareTo(maxAge) <= 0);
    }

    /** Returns whether the standbys were repointed so recently that they may not have connected yet. */
    private boolean isInRepointingGracePeriod() {
        return record().phase() == FailoverPhase.REPOINTING
                && !hasPhaseLasted(policy().timing().promote());
    }

    /** Uses the primary's report, or the standbys' reports while the primary is changing its settings. */
    public boolean hasConnectedQuorum(NodeObservation report) {
        SyncQuorum guaranteed = primaryState().guaranteed();
        return report.sender()
                .map(sender -> guaranteed.standbys().stream()
                                .filter(sender.flushed()::containsKey)
                                .count()
                        >= guaranteed.required())
                .orElseGet(this::hasEnoughFollowers);
    }

    public boolean isPrimaryLost() {
        return isPrimarySuspect() && !isPrimaryServing();
    }

    /** Returns whether failover is blocked only because the agent reports the primary as serving. */
    public boolean isBlockedByServingPrimary() {
        return isBlockedBy(Rejection.Code.PRIMARY_STILL_SERVING);
    }

    /** Returns whether a failed test write is the only evidence against the primary. */
    public boolean isBlockedByFailedVerification() {
        return isBlockedBy(Rejection.Code.VERIFICATION_FAILED)
                && !isPrimarySuspect()
                && rejections().staleRecordRejection().isEmpty();
    }

    private boolean isBlockedBy(Rejection.Code code) {
        return record().blocked().map(Rejection::code).filter(code::equals).isPresent();
    }

    /**
     * Returns whether a requested restart is in progress. This needs a fresh report, because an unreachable primary may
     * have failed.
     */
    public boolean isPrimaryBeingRestarted() {
        return record().maintenanceTasks()
                        .pendingRestart(primary())
                        .filter(restart -> snapshot.now().isBefore(restart.until()))
                        .isPresent()
                && freshReport(primary()).isPresent();
    }

    public boolean isPrimaryHealthy() {
        return rejections().staleRecordRejection().isEmpty()
                && snapshot.verdict() == HealthStatus.HEALTHY
                && !isPrimaryDisconnected()
                && writesStalledFor(primary()).isEmpty()
                && rollback().isEmpty()
                && freshReport(primary()).filter(NodeObservation::isPrimary).isPresent();
    }

    public boolean isPrimaryRunningInEpoch() {
        return freshReportInEpoch(primary()).filter(NodeObservation::isPrimary).isPresent();
    }

    public boolean isFollowingPrimary(NodeId node) {
        return freshReportInEpoch(node)
                .filter(report -> report.isConsistentStandby()
                        && report.upstream().filter(primary()::equals).isPresent())
                .isPresent();
    }

    public boolean hasEnoughFollowers() {
        return primaryState().desired().standbys().stream()
                        .filter(this::isFollowingPrimary)
                        .count()
                >= primaryState().desired().required();
    }

    public boolean isFullyRecovered() {
        return isPrimaryRunningInEpoch()
                && primaryState().guaranteed().equals(primaryState().desired())
                && otherNodes().stream()
                        .allMatch(node -> freshReport(node).isEmpty()
                                || (isFollowingPrimary(node)
                                        && !record().pendingReinit().contains(node)));
    }

    public boolean isOperationRunning() {
        return switch (record().phase()) {
            case STEADY, SUSPECTED, BLOCKED -> false;
            case FENCING, PROMOTING, REPOINTING, VERIFYING, RECOVERING -> true;
        };
    }

    public boolean isSwitchover() {
        return record().activeFailover()
                .filter(failover -> failover.kind() == ActiveFailover.Kind.SWITCHOVER)
                .isPresent();
    }

    /**
     * Returns the failover that is selecting a candidate. The options of an earlier failover do not apply when its
     * candidate fails.
     */
    private Optional<ActiveFailover> failoverInFencing() {
        return record().activeFailover().filter(running -> record().phase() == FailoverPhase.FENCING);
    }

    /** Returns whether an operator allowed data loss for the current failover. */
    public boolean isDataLossAllowed() {
        return failoverInFencing().flatMap(ActiveFailover::allowDataLoss).isPresent();
    }

    /**
     * Returns the standby that is catching up before promotion. While it is set, the old primary cannot acknowledge
     * writes.
     */
    Optional<ActiveFailover.CatchingUp> currentCatchUp() {
        return failoverInFencing().flatMap(ActiveFailover::catchingUp);
    }

    public boolean hasVerificationResult(boolean passed) {
        return snapshot.verification()
                .filter(found -> found.epoch() == record().fencingToken().epoch() && found.passed() == passed)
                .isPresent();
    }

    public boolean hasPoolerPauseResult(boolean confirmed) {
        return record().awaitsPoolers()
                && snapshot.poolerPause()
                        .filter(found ->
                                found.epoch() == record().fencingToken().epoch() && found.confirmed() == confirmed)
                        .isPresent();
    }

    /** Returns the reachable standbys that a failover would detach. */
    public List<NodeId> readyStandbys() {
        Set<NodeId> counted = standbysToDetach();
        return otherNodes().stream()
                .filter(counted::contains)
                .filter(node -> !record().pendingReinit().contains(node))
                .filter(node -> freshReport(node)
                        .filter(NodeObservation::isConsistentStandby)
                        .isPresent())
                .filter(node -> writesStalledFor(node).isEmpty())
                .toList();
    }

    /**
     * Returns the standbys that count in a failover, normally the guaranteed quorum and the potential standbys. All
     * standbys count if there is no guarantee or data loss is allowed. They also do in a failover if no quorum standby
     * is eligible, because another standby can catch up from the quorum. A standby that {@linkplain #hasOtherHistory has
     * another history} does not count.
     */
    public Set<NodeId> standbysToDetach() {
        Set<NodeId> guaranteed = primaryState().guaranteed().standbys();
        boolean switchingOver = failoverInFencing().isPresent() && isSwitchover();
        boolean needsAnother =
                !guaranteed.isEmpty() && !switchingOver && guaranteed.stream().noneMatch(this::isEligible);
        Set<NodeId> counted = new HashSet<>(
                lacksQuorumGuarantee() || isDataLossAllowed() || needsAnother
                        ? otherNodes()
                        : primaryState().guaranteedAndPotentialStandbys());
        counted.removeIf(node -> !guaranteed.contains(node) && hasOtherHistory(node));
        return counted;
    }

    /**
     * Returns whether the node is ahead of a primary that was kept running. Its position does not show that it has that
     * primary's writes, so only an operator may choose it.
     */
    private boolean hasOtherHistory(NodeId node) {
        return isAheadOfPrimary(node) && !isDataLossAllowed() && rollback().isEmpty();
    }

    /** Returns whether the node last reported WAL that the primary has lost. */
    public boolean isAheadOfPrimary(NodeId node) {
        return latestReport(node)
                .filter(report -> report.conditions().has(NodeProblem.Type.AHEAD_OF_PRIMARY))
                .isPresent();
    }

    /** Returns the facts that an event records about the decision. */
    public Map<String, String> evidence() {
        PrimaryRecord record = snapshot.record();
        Map<String, String> evidence = new TreeMap<>();
        evidence.put("epoch", Long.toString(record.fencingToken().epoch()));
        evidence.put("primary", record.primaryState().primary().value());
        evidence.put("verdict", snapshot.verdict().name());
        evidence.put("guaranteed", record.primaryState().guaranteed().toString());
        record.activeFailover().ifPresent(failover -> {
            evidence.put("kind", failover.kind().name());
            evidence.put("operation", failover.kind() + ", " + failover.cause());
            failover.allowDataLoss().ifPresent(reason -> evidence.put("allowDataLoss", reason));
        });
        snapshot.reports()
                .forEach((node, report) -> evidence.put(
                        "node." + node,
                        report.postgres() + " " + report.role() + " at " + report.position()
                                + (report.role() == ServerRole.STANDBY && report.isDetached() ? ", detached" : "")
                                + ", epoch "
                                + report.acceptedToken().epoch() + ", "
                                + report.age().toMillis() + " ms ago"));
        return evidence;
    }

    public boolean isEligible(NodeId node) {
        Optional<NodeId> target = failoverInFencing().flatMap(ActiveFailover::target);
        return member(node).filter(member -> !member.nofailover()).isPresent()
                && target.map(node::equals).orElse(true);
    }

    /** Returns the positions of the counted standbys that have provably stopped receiving WAL. */
    Map<NodeId, WalPosition> detachedPositions() {
        Map<NodeId, WalPosition> proven = new HashMap<>();
        for (NodeId node : standbysToDetach()) {
            if (!node.equals(primary()) && !record().pendingReinit().contains(node)) {
                latestReport(node).filter(this::isDetached).ifPresent(report -> proven.put(node, report.position()));
            }
        }
        return proven;
    }

    /** Returns whether the node is prepared for promotion once the primary has stopped. */
    public boolean isPrepared(NodeObservation report) {
        return isInCurrentEpoch(report) && report.isConsistentStandby() && report.promotable() == Promotable.PREPARED;
    }

    /** Returns whether the node was fenced in this epoch. It stays stopped until another command arrives. */
    public boolean isFenced(NodeId node) {
        return latestReport(node)
                .filter(report -> isInCurrentEpoch(report) && report.postgres() == ServerState.FENCED)
                .isPresent();
    }

    public boolean isDetached(NodeObservation report) {
        return isInCurrentEpoch(report)
                && report.isConsistentStandby()
                && report.isDetached()
                && !mayFollowAgain(report);
    }

    /**
     * Returns whether the node is catching up from another standby, or was at the time of the report, and must detach
     * again.
     */
    private boolean mayFollowAgain(NodeObservation report) {
        return currentCatchUp()
                .filter(catchUp -> catchUp.node().equals(report.node()))
                .filter(catchUp ->
                        catchUp.source().isPresent() || report.acceptedToken().compareTo(record().fencingToken()) < 0)
                .isPresent();
    }

    /**
     * Returns the proven final position of the designated primary, which covers every acknowledged write. The node was
     * either stopped cleanly or never promoted, so it cannot acknowledge more.
     */
    public Optional<WalPosition> primaryFinalPosition() {
        if (rollback().isPresent()) {
            return Optional.empty();
        }
        return latestReport(primary())
                .filter(this::isInCurrentEpoch)
                .filter(report -> (!primaryState().confirmed() && isDetached(report))
                        || (report.postgres() == ServerState.FENCED
                                && report.wal().stoppedCleanly()))
                .map(NodeObservation::position);
    }

    /**
     * In async durability, returns whether the old primary can no longer acknowledge writes. Either its last lease has
     * expired, or its agent reports it as stopped or never promoted and rejects older commands to start it.
     */
    public boolean isOldPrimaryUnableToCommit() {
        boolean reportedStopped = latestReport(primary())
                .filter(this::isInCurrentEpoch)
                .filter(report -> report.postgres() == ServerState.FENCED
                        || (!primaryState().confirmed() && isDetached(report)))
                .isPresent();
        return reportedStopped || isLeaseExpired();
    }

    private boolean isLeaseExpired() {
        return leaseExpiry()
                .filter(end -> rules.isLeaseExpired(end, snapshot.now()))
                .isPresent();
    }

    /** In async durability, returns when the old primary's last lease has expired on any clock, if known. */
    private Optional<Instant> leaseExpiry() {
        return primaryState()
                .lease()
                .flatMap(PrimaryState.Lease::until)
                .map(until -> until.plus(policy().timing().leaseMargin()));
    }

    /** Returns whether the fence timeout has elapsed. It starts when the primary's lease expires, if it has one. */
    public boolean isFencingTimedOut() {
        Duration fence = policy().timing().fence();
        return reliesOnLease()
                ? leaseExpiry()
                        .filter(end -> !snapshot.now().isBefore(end.plus(fence)))
                        .isPresent()
                : hasPhaseLasted(fence);
    }

    /**
     * In async durability, returns whether to stop waiting for reachable standbys to detach. Until then, they may have
     * more WAL than the others.
     */
    boolean isDetachWaitOver() {
        Duration half = policy().timing().fence().dividedBy(2);
        return leaseExpiry()
                .filter(end -> !snapshot.now().isBefore(end.plus(half)))
                .isPresent();
    }

    /** In async durability, returns whether the primary has recovered before an automatic failover changed anything. */
    public boolean isFailoverUnnecessary() {
        return reliesOnLease()
                && primaryState().confirmed()
                && !isOldPrimaryUnableToCommit()
                && isPrimaryHealthy()
                && record().activeFailover()
                        .filter(failover -> failover.kind() == ActiveFailover.Kind.AUTOMATIC_FAILOVER)
                        .isPresent();
    }
}
