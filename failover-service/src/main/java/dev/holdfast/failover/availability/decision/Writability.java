package dev.holdfast.failover.availability.decision;

import dev.holdfast.failover.promotion.model.FailoverSnapshot;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.safety.FailoverConditions;
import dev.holdfast.failover.promotion.safety.FailoverSafetyRules;
import dev.holdfast.failover.promotion.safety.NodeDiagnosis;
import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Whether a PostgreSQL cluster acknowledges commits, according to one set of reports.
 *
 * @param at when the evidence was produced, on the store's clock
 * @param cause why the cluster is not writable; otherwise the recent request of an operator, or empty
 * @param unconfirmed the LSN that the synchronous standbys have confirmed, if the primary has flushed more
 * @param past what the agents remember
 */
public record Writability(State state, Instant at, String cause, Optional<Lsn> unconfirmed, Past past) {

    /** Standbys keep a broken connection for several seconds, so they vouch for a primary only after this time. */
    static final Duration DETECTION_TIME = Duration.ofSeconds(10);

    /** A standby that is still missing so long after a requested change of the primary has a fault of its own. */
    private static final Duration REQUEST_AFTERMATH = Duration.ofMinutes(2);

    public enum State {
        WRITABLE,
        UNWRITABLE,
        UNKNOWN
    }

    /**
     * Evidence of outages that the control plane may have missed. It is at most {@link Incident#MAX_GAP} old.
     *
     * @param lastReplicatedAt when a standby last received WAL; empty unless the cluster is unwritable
     * @param stall when the primary last could not commit, for lack of storage writes or of replies from its standbys
     */
    record Past(Optional<Instant> lastReplicatedAt, Optional<Period> stall) {
        static final Past NONE = new Past(Optional.empty(), Optional.empty());
    }

    record Period(Instant from, Instant until) {}

    /** Assesses the cluster. The result is {@code WRITABLE} only on evidence. */
    public static Writability of(FailoverSnapshot snapshot, ClusterSnapshot cluster) {
        FailoverConditions conditions = new FailoverConditions(snapshot, FailoverSafetyRules.DEFAULT);
        Optional<NodeObservation> latest = conditions.latestReport(conditions.primary());
        Writability sample = latest.filter(report -> !report.freshness().overdue())
                .map(report -> ofReport(conditions, cluster, report))
                .orElseGet(() -> withoutReport(conditions, cluster, latest));
        Instant oldest = snapshot.now().minus(Incident.MAX_GAP);
        Optional<Instant> lastReplicatedAt = sample.state != State.UNWRITABLE
                ? Optional.empty()
                : snapshot.reports().values().stream()
                        .flatMap(report -> report.conditions().writeEvidence().lastWalReceivedAt().stream()
                                .map(uptime -> toInstant(uptime, report, snapshot)))
                        .max(Comparator.naturalOrder());
        Optional<Period> stall = latest.flatMap(report -> lastStall(report, snapshot));
        return sample.with(new Past(
                lastReplicatedAt.filter(oldest::isBefore),
                stall.filter(period -> period.until().isAfter(oldest))));
    }

    /**
     * Assesses a cluster whose holds or listeners make its own servers irrelevant.
     *
     * @param clusters finds the cluster to which an upgrade has moved the listeners
     * @return empty if the cluster's own servers decide
     */
    public static Optional<Writability> ofListeners(
            Instant now, ClusterPrimary stored, Function<ClusterId, Optional<ClusterSnapshot>> clusters) {
        return Hold.find(stored.holds(), Hold.Type.WRITES_PAUSED)
                .map(hold -> unwritable(now, "Writes were paused, because " + hold.reason() + "."))
                .or(() -> stored.servedBy()
                        .map(other -> clusters.apply(other)
                                .map(serving -> ofVerdicts(now, serving))
                                .orElse(unknown(now))));
    }

    /** Another replica may own the serving cluster and have its reports, so only the store's evidence is used. */
    private static Writability ofVerdicts(Instant now, ClusterSnapshot serving) {
        if (serving.primary().isEmpty()) {
            return unknown(now);
        }
        PrimaryRecord record = serving.primary().get().record();
        NodeId primary = record.primaryState().primary();
        String subject = "The listeners lead to cluster " + serving.cluster().id() + ", whose ";
        if (isUnhealthy(serving, primary)) {
            return unwritable(now, subject + "primary " + primary + " failed its health checks.");
        }
        if (record.phase() == FailoverPhase.FENCING || !record.primaryState().confirmed()) {
            return unwritable(now, subject + "primary was being replaced.");
        }
        SyncQuorum quorum = record.primaryState().desired();
        if (quorum.standbys().stream()
                        .filter(node -> !isUnhealthy(serving, node))
                        .count()
                < quorum.required()) {
            return unwritable(now, subject + "commits waited for a synchronous standby.");
        }
        boolean isHealthy = serving.healthOf(primary).map(NodeHealth::status).equals(Optional.of(HealthStatus.HEALTHY));
        return isHealthy ? writable(now, Optional.empty()) : unknown(now);
    }

    private static Optional<Period> lastStall(NodeObservation report, FailoverSnapshot snapshot) {
        Instant reportedAt = toInstant(report.clock().reading(), report, snapshot);
        return report.conditions()
                .writesStalledFor()
                .map(time -> new Period(reportedAt.minusMillis(time.toMillis()), reportedAt))
                .or(() -> report.conditions()
                        .writeEvidence()
                        .lastQuorumLoss()
                        .map(loss -> new Period(
                                toInstant(loss.from(), report, snapshot), toInstant(loss.until(), report, snapshot))));
    }

    private static Instant toInstant(Duration uptime, NodeObservation report, FailoverSnapshot snapshot) {
        return snapshot.now()
                .minus(report.age())
                .minus(report.clock().reading())
                .plus(uptime)
                .truncatedTo(ChronoUnit.MILLIS);
    }

    Writability with(Past other) {
        return new Writability(state, at, cause, unconfirmed, other);
    }

    private static Writability ofReport(
            FailoverConditions conditions, ClusterSnapshot cluster, NodeObservation report) {
        Instant at = conditions.snapshot().now().minus(report.age());
        Optional<Duration> stalled = report.conditions().writesStalledFor();
        boolean unresponsive = report.postgres() == ServerState.UP;
        if (unresponsive && !isReplaced(conditions)) {
            return unknown(at);
        }
        if (!report.isPrimary() || stalled.isPresent()) {
            return unwritable(at, describePrimary(conditions, cluster, Optional.of(report), true));
        }
        if (report.conditions().writeEvidence().diskFull()) {
            return unwritable(at, "The disk of the primary " + report.node() + " was full.");
        }
        if (report.conditions().writeEvidence().storageSlow()) {
            return unknown(at);
        }
        if (report.sender().isEmpty()) {
            // The primary is changing its settings.
            return conditions.hasEnoughFollowers() ? writable(at, Optional.empty()) : unknown(at);
        }
        NodeObservation.Sender sender = report.sender().get();
        SyncQuorum quorum = sender.effective();
        List<NodeId> missing = quorum.standbys().stream()
                .filter(node -> !sender.flushed().containsKey(node))
                .toList();
        if (quorum.standbys().size() - missing.size() < quorum.required()) {
            return unwritable(at, describeStandbys(conditions, missing));
        }
        return new Writability(
                State.WRITABLE,
                at,
                describeRecentRequest(conditions),
                quorum.confirmedLsn(sender.flushed())
                        .filter(lsn -> quorum.required() > 0
                                && lsn.isBefore(report.position().flushed())),
                Past.NONE);
    }

    private static Writability withoutReport(
            FailoverConditions conditions, ClusterSnapshot cluster, Optional<NodeObservation> latest) {
        Instant now = conditions.snapshot().now();
        if (isReplaced(conditions) || conditions.isPrimaryDisconnected()) {
            return unwritable(now, describePrimary(conditions, cluster, latest, false));
        }
        SyncQuorum quorum = conditions.primaryState().desired();
        List<NodeId> down = quorum.standbys().stream()
                .filter(node -> isUnhealthy(cluster, node))
                .toList();
        if (quorum.standbys().size() - down.size() < quorum.required()) {
            return unwritable(now, describeStandbys(conditions, down));
        }
        boolean isVouchedFor = conditions.snapshot().verdict() == HealthStatus.HEALTHY
                && latest.filter(report -> report.age().compareTo(DETECTION_TIME) > 0)
                        .isPresent()
                && quorum.required() > 0
                && conditions.hasEnoughFollowers();
        return isVouchedFor ? writable(now, Optional.empty()) : unknown(now);
    }

    /** Returns whether the observers or a failover have given up on the primary. */
    private static boolean isReplaced(FailoverConditions conditions) {
        FailoverPhase phase = conditions.record().phase();
        return conditions.snapshot().verdict() == HealthStatus.UNHEALTHY
                || phase == FailoverPhase.PROMOTING
                || (phase == FailoverPhase.FENCING && !conditions.isSwitchover());
    }

    private static boolean isUnhealthy(ClusterSnapshot cluster, NodeId node) {
        return cluster.healthOf(node)
                .filter(health -> health.status() == HealthStatus.UNHEALTHY)
                .isPresent();
    }

    private static String describePrimary(
            FailoverConditions conditions,
            ClusterSnapshot cluster,
            Optional<NodeObservation> report,
            boolean reachable) {
        NodeId primary = conditions.primary();
        return describeRequest(conditions.record())
                .orElseGet(() -> "The primary "
                        + NodeDiagnosis.of(primary, report, reachable)
                                .map(NodeDiagnosis::toString)
                                .orElse(primary + " runs as a standby")
                        + (!reachable && isUnhealthy(cluster, primary) ? ", and fails its health checks." : "."));
    }

    /** Describes the operator's request that interrupts the primary; empty if there is none. */
    private static Optional<String> describeRequest(PrimaryRecord record) {
        NodeId primary = record.primaryState().primary();
        Optional<ActiveFailover> interrupting =
                record.phase() == FailoverPhase.RECOVERING ? Optional.empty() : record.activeFailover();
        return interrupting
                .flatMap(Writability::describeRequest)
                .or(() -> record.maintenanceTasks()
                        .pendingRestart(primary)
                        .map(_ -> "Requested restart of the primary " + primary + "."))
                .or(() -> record.blocked()
                        .filter(rejection -> rejection.code() == Rejection.Code.RESTORE_IN_PROGRESS)
                        .map(_ -> "A restore replaced the data of the cluster."));
    }

    private static Optional<String> describeRequest(ActiveFailover failover) {
        return failover.kind() == ActiveFailover.Kind.AUTOMATIC_FAILOVER
                ? Optional.empty()
                : Optional.of("%s from %s: %s."
                        .formatted(
                                failover.kind() == ActiveFailover.Kind.SWITCHOVER ? "Switchover" : "Manual failover",
                                failover.formerPrimary(),
                                failover.cause()));
    }

    /** Describes the request after which the standbys must find a new primary, followed by a space; or else nothing. */
    private static String describeRecentRequest(FailoverConditions conditions) {
        return conditions
                .record()
                .activeFailover()
                .filter(failover -> failover.startedAt()
                        .plus(REQUEST_AFTERMATH)
                        .isAfter(conditions.snapshot().now()))
                .flatMap(Writability::describeRequest)
                .map(request -> request + " ")
                .orElse("");
    }

    private static String describeStandbys(FailoverConditions conditions, List<NodeId> missing) {
        return missing.stream()
                .sorted()
                .map(node -> NodeDiagnosis.of(conditions, node)
                        .map(NodeDiagnosis::toString)
                        .orElse(node + " is not connected"))
                .collect(Collectors.joining(
                        "; ", describeRecentRequest(conditions) + "Commits waited for a synchronous standby: ", "."));
    }

    static Writability writable(Instant at, Optional<Lsn> unconfirmed) {
        return new Writability(State.WRITABLE, at, "", unconfirmed, Past.NONE);
    }

    static Writability unwritable(Instant at, String cause) {
        return new Writability(State.UNWRITABLE, at, cause, Optional.empty(), Past.NONE);
    }

    static Writability unknown(Instant at) {
        return new Writability(State.UNKNOWN, at, "", Optional.empty(), Past.NONE);
    }
}
