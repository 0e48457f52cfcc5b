package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.model.FailoverReadiness;
import dev.holdfast.failover.promotion.model.FailoverSnapshot;
import dev.holdfast.failover.promotion.model.FailoverSnapshot.WriteVerification;
import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.NodeObservation.Sender;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.NodeConditions;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A healthy cluster with primary {@code a}, standbys {@code b} and {@code c}, and quorum {@code ANY 1 (b, c)}, which
 * tests modify as needed. Deciding also stores the resulting record, as the reconciler does.
 */
final class FailoverScenario {

    static final NodeId A = new NodeId("a");
    static final NodeId B = new NodeId("b");
    static final NodeId C = new NodeId("c");
    static final SyncQuorum ANY_1 = new SyncQuorum(1, java.util.Set.of(B, C));
    static final Duration FENCE = Duration.ofSeconds(3);

    Instant now = Instant.parse("2026-01-01T00:00:00Z");
    FailoverPolicy policy = policy(FailoverPolicy.Durability.QUORUM, FailoverPolicy.OnCrash.FAIL_OVER);
    final List<Member> members = new ArrayList<>(List.of(member(A), member(B), member(C)));
    final Map<NodeId, NodeObservation> reports = new HashMap<>();
    HealthStatus verdict = HealthStatus.HEALTHY;
    boolean paused;
    Optional<WriteVerification> verification = Optional.empty();
    Optional<OperatorRequest> request = Optional.empty();
    Map<String, String> parameters = Map.of();
    Optional<Instant> failingSince = Optional.empty();
    boolean consistencyChecked = true;
    List<Hold> holds = List.of();
    boolean hasPoolers;
    Optional<FailoverSnapshot.PoolerPauseResult> poolerPause = Optional.empty();
    PrimaryRecord record;

    /** The exposure in subsequent reports. */
    DataLossExposure exposure = DataLossExposure.NONE;

    /** The replay LSN in subsequent reports. */
    Optional<Lsn> replayed = Optional.empty();

    /** The agent uptime in subsequent reports. */
    Duration uptime = Duration.ofSeconds(5);

    FailoverScenario() {
        PrimaryRecord initial = PrimaryRecord.initial(A, 1, ANY_1, now);
        record = initial.with(initial.primaryState().withSettings(ANY_1, ANY_1, 1));
        reportPrimary(A, 1, 100, ANY_1);
        reportFollowing(B, A, 1, 100);
        reportFollowing(C, A, 1, 100);
    }

    static FailoverPolicy policy(FailoverPolicy.Durability durability, FailoverPolicy.OnCrash onCrash) {
        return new FailoverPolicy(
                durability,
                1,
                onCrash,
                50L,
                new FailoverPolicy.Timing(
                        Duration.ofSeconds(1),
                        FENCE,
                        Duration.ofSeconds(3),
                        Duration.ofSeconds(3),
                        Duration.ofSeconds(30),
                        Duration.ofSeconds(10),
                        Duration.ofSeconds(1),
                        FailoverPolicy.Timing.DEFAULT.start()),
                new FailoverPolicy.Flapping(2, Duration.ofMinutes(10)),
                List.of(),
                FailoverPolicy.Verification.NONE,
                FailoverPolicy.OnStandbyLoss.WAIT,
                FailoverPolicy.FailureDomain.NODE);
    }

    static Member member(NodeId id) {
        return new Member(id, new RegionId("eu"), new ZoneId("a"), 0, false);
    }

    void setTraits(NodeId id, int priority, boolean nofailover) {
        members.replaceAll(member ->
                member.id().equals(id) ? new Member(id, member.region(), member.zone(), priority, nofailover) : member);
    }

    void reportPrimary(NodeId node, int timeline, long flushLsn, SyncQuorum settings) {
        Map<NodeId, Lsn> flushed = new HashMap<>();
        settings.standbys().forEach(standby -> flushed.put(standby, new Lsn(flushLsn)));
        reportPrimary(node, timeline, flushLsn, new Sender(settings, Lsn.ZERO, flushed));
    }

    void reportPrimary(NodeId node, int timeline, long flushLsn, Sender sender) {
        report(
                node,
                ServerState.RUNNING,
                ServerRole.PRIMARY,
                Promotable.NO,
                false,
                timeline,
                flushLsn,
                Optional.empty(),
                Optional.of(sender));
    }

    /** A primary does not report its standbys while it applies new settings. */
    void reportChangingSettings(NodeId node) {
        NodeObservation report = java.util.Objects.requireNonNull(reports.get(node));
        report(
                node,
                ServerState.RUNNING,
                ServerRole.PRIMARY,
                Promotable.NO,
                false,
                report.position().timeline(),
                report.position().flushed().value(),
                Optional.empty(),
                Optional.empty());
    }

    void reportFollowing(NodeId node, NodeId upstream, int timeline, long flushLsn) {
        report(
                node,
                ServerState.RUNNING,
                ServerRole.STANDBY,
                Promotable.NO,
                false,
                timeline,
                flushLsn,
                Optional.of(upstream),
                Optional.empty());
    }

    /** Reports a standby that has no upstream but was not detached. */
    void reportDisconnected(NodeId node, int timeline, long flushLsn) {
        reportStandby(node, Promotable.NO, timeline, flushLsn);
    }

    void reportDetached(NodeId node, int timeline, long flushLsn) {
        reportStandby(node, Promotable.DETACHED, timeline, flushLsn);
    }

    void reportPrepared(NodeId node, int timeline, long flushLsn) {
        reportStandby(node, Promotable.PREPARED, timeline, flushLsn);
    }

    private void reportStandby(NodeId node, Promotable promotable, int timeline, long flushLsn) {
        report(
                node,
                ServerState.RUNNING,
                ServerRole.STANDBY,
                promotable,
                false,
                timeline,
                flushLsn,
                Optional.empty(),
                Optional.empty());
    }

    void reportStopped(NodeId node, ServerRole role, ServerState state, boolean cleanly, int timeline, long flushLsn) {
        report(node, state, role, Promotable.NO, cleanly, timeline, flushLsn, Optional.empty(), Optional.empty());
    }

    /** Creates a report with the stored record's fencing token. */
    private void report(
            NodeId node,
            ServerState state,
            ServerRole role,
            Promotable promotable,
            boolean cleanly,
            int timeline,
            long flushLsn,
            Optional<NodeId> upstream,
            Optional<Sender> sender) {
        reports.put(
                node,
                new NodeObservation(
                        node,
                        record.fencingToken(),
                        state,
                        role,
                        promotable,
                        new NodeObservation.WalEnd(
                                cleanly,
                                new WalPosition(timeline, new Lsn(flushLsn)),
                                timeline == 1 ? Lsn.ZERO : new Lsn(100),
                                replayed),
                        upstream,
                        sender,
                        new NodeObservation.Clock("1", uptime),
                        exposure,
                        NodeObservation.MaintenanceState.NONE,
                        new NodeObservation.Freshness(Duration.ofMillis(100), false)));
    }

    /** Makes the node's latest report stale and overdue. */
    void markUnreachable(NodeId node) {
        NodeObservation report = java.util.Objects.requireNonNull(reports.get(node));
        reports.put(node, report.with(new NodeObservation.Freshness(Duration.ofMinutes(1), true)));
    }

    /** Sets the maintenance state in the node's report, and updates its token to that of the stored record. */
    void reportMaintenance(NodeId node, NodeObservation.MaintenanceState maintenance) {
        NodeObservation report = java.util.Objects.requireNonNull(reports.get(node));
        reports.put(
                node,
                new NodeObservation(
                        node,
                        record.fencingToken(),
                        report.postgres(),
                        report.role(),
                        report.promotable(),
                        report.wal(),
                        report.upstream(),
                        report.sender(),
                        report.clock(),
                        report.exposure(),
                        maintenance,
                        report.freshness()));
    }

    /** Applies these conditions to the reports created in {@code reporting}. */
    void withNodeConditions(NodeConditions conditions, Runnable reporting) {
        exposure = new DataLossExposure(Optional.empty(), Optional.empty(), List.of(), List.of(), conditions);
        reporting.run();
        exposure = DataLossExposure.NONE;
    }

    FailoverReadiness readiness() {
        return new FailoverDecider().readiness(snapshot());
    }

    /** Makes the primary unreachable and UNHEALTHY. */
    FailoverScenario failPrimary() {
        markUnreachable(record.primaryState().primary());
        verdict = HealthStatus.UNHEALTHY;
        return this;
    }

    /** Returns the command that starts {@code a} if its WAL reaches this LSN on timeline 1. */
    NodeCommand.Resume resumeCommand(long minimumLsn) {
        return new NodeCommand.Resume(A, record.fencingToken(), Optional.of(new WalPosition(1, new Lsn(minimumLsn))));
    }

    void advanceClock(Duration time) {
        now = now.plus(time);
    }

    FailoverSnapshot snapshot() {
        return new FailoverSnapshot(
                now,
                policy,
                record,
                members,
                reports,
                verdict,
                paused,
                verification,
                request,
                parameters,
                failingSince,
                consistencyChecked,
                Optional.empty(),
                holds,
                hasPoolers,
                poolerPause);
    }

    FailoverDecision decide() {
        FailoverDecision decision = new FailoverDecider().decide(snapshot());
        record = decision.record();
        request = Optional.empty();
        return decision;
    }

    /** Returns a scenario in which {@code a} has failed and {@code b} has been sent the promote command. */
    static FailoverScenario promoting() {
        FailoverScenario failoverScenario = new FailoverScenario().failPrimary();
        failoverScenario.decide();
        failoverScenario.reportDetached(B, 1, 100);
        failoverScenario.reportDetached(C, 1, 90);
        failoverScenario.decide();
        return failoverScenario;
    }

    /** Returns a scenario in which {@code b} is the primary and no standby follows it yet. */
    static FailoverScenario repointing() {
        FailoverScenario failoverScenario = promoting();
        failoverScenario.reportPrimary(
                B, 2, 110, failoverScenario.record.primaryState().desired());
        failoverScenario.verdict = HealthStatus.HEALTHY;
        failoverScenario.decide();
        return failoverScenario;
    }

    static FailoverScenario verifying() {
        FailoverScenario failoverScenario = repointing();
        failoverScenario.reportFollowing(C, B, 2, 110);
        failoverScenario.decide();
        return failoverScenario;
    }

    static FailoverScenario recovering() {
        FailoverScenario failoverScenario = verifying();
        failoverScenario.verification = Optional.of(
                new WriteVerification(failoverScenario.record.fencingToken().epoch(), true, "read back"));
        // A synchronous standby that is reachable but not yet following.
        failoverScenario.reportStopped(A, ServerRole.STANDBY, ServerState.STARTING, false, 1, 100);
        failoverScenario.decide();
        return failoverScenario;
    }

    /**
     * Returns a scenario in which the designated {@code b} hangs and too few other nodes can prove what was
     * acknowledged.
     */
    static FailoverScenario blockedAfterPromotion() {
        FailoverScenario failoverScenario = promoting();
        failoverScenario.markUnreachable(B);
        failoverScenario.advanceClock(Duration.ofSeconds(4));
        failoverScenario.decide();
        failoverScenario.advanceClock(FENCE);
        failoverScenario.decide();
        return failoverScenario;
    }
}
