package dev.holdfast.model.alert;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The built-in alert rules with their defaults. The names are stored and appear in the API. */
public enum AlertType {
    NODE_DOWN(Severity.WARNING, 30, "node-unhealthy", "A quorum of observers considers an enabled node unhealthy."),
    REGION_DOWN(
            Severity.CRITICAL,
            15,
            75,
            Unit.PERCENT,
            "region-down",
            "At least this share of a region's enabled nodes is down."),
    CLUSTER_DOWN(
            Severity.CRITICAL,
            30,
            "cluster-down",
            "A cluster has no healthy primary, no serving node or too few standbys to commit, or most requests fail."),
    REDUNDANCY_LOST(
            Severity.WARNING,
            60,
            "redundancy-lost",
            "After a node failure, a cluster has one healthy node left, or an N+1 cluster has no spare left."),
    FAILOVER_BLOCKED(
            Severity.CRITICAL, 30, "failover-blocked", "Holdfast cannot replace a primary without an operator."),
    FAILOVER_NOT_READY(Severity.WARNING, 120, "failover-not-ready", "An automatic failover would not restore writes."),
    DURABILITY_WEAKENED(
            Severity.CRITICAL,
            120,
            "durability-weakened",
            "A cluster with quorum durability could lose acknowledged writes."),
    REPLICATION_LAG(
            Severity.WARNING,
            120,
            64 << 20,
            Unit.BYTES,
            "replication-lag",
            "A standby is at least this far behind its primary."),
    REPLICATION_SLOT_LAG(
            Severity.WARNING,
            600,
            512 << 20,
            Unit.BYTES,
            "replication-slots",
            "A replication slot that Holdfast did not create retains at least this much WAL."),
    REPLICATION_SLOT_LOST(
            Severity.CRITICAL, 0, "replication-slots", "A failover slot was lost in a failover or switchover."),
    DISK_SPACE_LOW(
            Severity.CRITICAL,
            60,
            90,
            Unit.PERCENT,
            "disk-space-low",
            "The file system of a PostgreSQL node's data or WAL is at least this full."),
    NODE_PROBLEM(
            Severity.WARNING,
            60,
            "node-problem",
            "The agent of a PostgreSQL node reports a problem, or a gateway has ejected a node that passes its check."),
    AGENT_UNREACHABLE(Severity.WARNING, 30, "agent-unreachable", "The agent of a PostgreSQL node does not respond."),
    NO_OBSERVER_QUORUM(
            Severity.CRITICAL, 30, "observers-without-quorum", "Too few observers can vote to reach verdicts."),
    CERTIFICATE_EXPIRING(
            Severity.WARNING,
            60,
            14,
            Unit.DAYS_LEFT,
            "certificate-expiring",
            "The certificate of a control service, or one that a health check has seen, expires within this time."),
    BACKUP_STALE(
            Severity.WARNING,
            0,
            6,
            Unit.HOURS,
            "backups-degraded",
            "A scheduled backup was due this long ago, and no backup has completed since."),
    BACKUP_FAILING(
            Severity.CRITICAL,
            600,
            "backups-degraded",
            "WAL archiving or the last backup failed, or the repository lacks a backup or WAL."),
    VERIFICATION_FAILED(Severity.CRITICAL, 0, "backups-degraded", "The last restore verification failed."),
    DRILL_OBJECTIVE_MISSED(
            Severity.WARNING,
            0,
            "drill-objective-missed",
            "The last drill of a DR plan in any mode failed, or missed its RTO or RPO."),
    DEPLOYMENT_FAILED(
            Severity.WARNING, 0, "deployment-failed", "The latest deployment of an application failed in a region."),
    DEPLOYMENT_STALLED(
            Severity.WARNING,
            0,
            "deployment-stalled",
            "A deployment has been halted, or has waited for analysis or instances, for its progress deadline."),
    ERROR_BUDGET_FAST_BURN(
            Severity.CRITICAL,
            0,
            "error-budget",
            "A cluster has spent 2% of its error budget in an hour or 5% in six hours, and still does."),
    ERROR_BUDGET_SLOW_BURN(
            Severity.WARNING,
            0,
            "error-budget",
            "A cluster has spent 10% of its error budget in three days, and still does."),
    RECEIVER_FAILING(Severity.WARNING, 60, "delivery-failing", "A receiver does not accept notifications."),
    CONTROL_PLANE_DEGRADED(
            Severity.CRITICAL,
            90,
            "control-plane-degraded",
            "A gateway, observer or replica of a control service is missing or isolated, or the store cannot fail over."),
    STORE_UNAVAILABLE(
            Severity.CRITICAL, 30, "store-unavailable", "A replica of health-service cannot write to the store.");

    /** The unit of a rule's measurement and threshold. */
    public enum Unit {
        /** The rule has no threshold. Its measurement is 1 while the condition holds, and otherwise 0. */
        NONE,
        PERCENT,
        BYTES,
        HOURS,
        /** The only unit for which a lower value is worse. */
        DAYS_LEFT;

        public boolean isBreached(long value, long threshold) {
            return this == DAYS_LEFT ? value < threshold : value >= threshold;
        }
    }

    private final Severity severity;
    private final Duration pendingPeriod;
    private final long threshold;
    private final Unit unit;
    private final String runbook;
    private final String description;

    AlertType(Severity severity, int pendingSeconds, String runbook, String description) {
        this(severity, pendingSeconds, 1, Unit.NONE, runbook, description);
    }

    AlertType(Severity severity, int pendingSeconds, long threshold, Unit unit, String runbook, String description) {
        this.severity = severity;
        this.pendingPeriod = Duration.ofSeconds(pendingSeconds);
        this.threshold = threshold;
        this.unit = unit;
        this.runbook = runbook;
        this.description = description;
    }

    public Severity defaultSeverity() {
        return severity;
    }

    public Duration defaultPendingPeriod() {
        return pendingPeriod;
    }

    public long defaultThreshold() {
        return threshold;
    }

    public Unit unit() {
        return unit;
    }

    /** Returns the label keys of this rule's alerts, with one list for each kind of resource that it watches. */
    public List<List<String>> labelKeys() {
        List<String> node = List.of(Signal.CLUSTER, Signal.NODE, Signal.REGION);
        return switch (this) {
            case NODE_DOWN, NODE_PROBLEM, AGENT_UNREACHABLE, REPLICATION_LAG, REPLICATION_SLOT_LAG -> List.of(node);
            case REGION_DOWN -> List.of(List.of(Signal.REGION));
            case CLUSTER_DOWN -> List.of(List.of(Signal.CLUSTER), List.of(Signal.CLUSTER, Signal.COMPONENT));
            case REDUNDANCY_LOST,
                    FAILOVER_BLOCKED,
                    FAILOVER_NOT_READY,
                    DURABILITY_WEAKENED,
                    REPLICATION_SLOT_LOST,
                    BACKUP_STALE,
                    BACKUP_FAILING,
                    VERIFICATION_FAILED,
                    DEPLOYMENT_FAILED,
                    ERROR_BUDGET_FAST_BURN,
                    ERROR_BUDGET_SLOW_BURN,
                    DEPLOYMENT_STALLED -> List.of(List.of(Signal.CLUSTER));
            case NO_OBSERVER_QUORUM -> List.of(List.of());
            case CERTIFICATE_EXPIRING, DISK_SPACE_LOW -> List.of(node, List.of(Signal.COMPONENT));
            case DRILL_OBJECTIVE_MISSED -> List.of(List.of(Signal.PLAN));
            case CONTROL_PLANE_DEGRADED, STORE_UNAVAILABLE, RECEIVER_FAILING -> List.of(List.of(Signal.COMPONENT));
        };
    }

    /** Returns the command to run first for an alert with these labels. It changes nothing. */
    public String nextCommand(Map<String, String> labels) {
        String cluster = labels.getOrDefault(Signal.CLUSTER, "");
        return ("holdfast "
                        + switch (this) {
                            case NODE_DOWN -> "describe node " + labels.get(Signal.NODE);
                            case BACKUP_STALE, BACKUP_FAILING, VERIFICATION_FAILED ->
                                "get backups --cluster " + cluster;
                            case DEPLOYMENT_FAILED, DEPLOYMENT_STALLED -> "rollout history " + cluster;
                            case ERROR_BUDGET_FAST_BURN, ERROR_BUDGET_SLOW_BURN -> "get incidents --cluster " + cluster;
                            case DRILL_OBJECTIVE_MISSED -> "get drills";
                            case NO_OBSERVER_QUORUM -> "get observers";
                            case RECEIVER_FAILING -> "get receivers";
                            case CONTROL_PLANE_DEGRADED -> "version";
                            default -> "doctor " + cluster;
                        })
                .strip();
    }

    /** Returns the runbook's path below {@code docs/} and on the gateway's control port. */
    public String runbookPath() {
        return "runbooks/" + runbook + ".md";
    }

    public String description() {
        return description;
    }
}
