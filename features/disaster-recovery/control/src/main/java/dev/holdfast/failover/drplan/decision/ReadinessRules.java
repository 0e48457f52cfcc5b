package dev.holdfast.failover.drplan.decision;

import dev.holdfast.api.replication.ReplicationView;
import dev.holdfast.failover.drplan.model.DrPlanReadiness.Check;
import dev.holdfast.failover.drplan.model.DrPlanReadiness.CheckType;
import dev.holdfast.failover.drplan.model.DrPlanReadiness.Status;
import dev.holdfast.failover.drplan.model.DrPlanSpec;
import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.failover.promotion.model.FailoverReadiness;
import dev.holdfast.failover.promotion.model.FailoverReadiness.ConditionType;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.platform.store.StateView;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Judges the evidence on whether one step of a plan would succeed. */
public record ReadinessRules(DrPlanSpec plan, DrStep step) {

    /** The backlog above which a switchover is rejected. */
    private static final long MAX_LAG_BYTES = 64L << 20;

    /** These conditions stop only automatic failovers. */
    private static final Set<ConditionType> AUTOMATIC_ONLY = Set.of(
            ConditionType.PAUSED, ConditionType.NO_OBSERVER_QUORUM, ConditionType.BACKOFF, ConditionType.FLAPPING);

    public Check check(CheckType type, Status status, String detail) {
        return new Check(step.id(), type, status, detail);
    }

    /** Returns a failed check if the step names a resource that no longer exists. */
    public Optional<Check> references(StateView view) {
        List<String> broken = DrPlanValidator.brokenReferences(view, step);
        return broken.isEmpty()
                ? Optional.empty()
                : Optional.of(check(CheckType.REFERENCES, Status.NOT_READY, String.join(" ", broken)));
    }

    public Check failover(StateView view, FailoverReadiness readiness) {
        DrStep.Promotion promotion = step.promotion().orElseThrow();
        if (destinations(view).isEmpty()) {
            return check(
                    CheckType.FAILOVER,
                    Status.NOT_READY,
                    "Cannot promote %s of %s: it must be healthy, enabled and not tagged nofailover."
                            .formatted(promotion.describeDestination(), promotion.cluster()));
        }
        if (step.kind() == DrStep.Kind.FAILOVER
                && plan.objectives().rpo().isZero()
                && readiness.dataLoss() == FailoverReadiness.DataLoss.POSSIBLE) {
            return check(
                    CheckType.FAILOVER,
                    Status.NOT_READY,
                    "The RPO is 0s, but a failover of %s could lose writes; use quorum durability."
                            .formatted(promotion.cluster()));
        }
        Optional<ClusterPrimary> stored = view.primary(promotion.cluster());
        Optional<Hold> hold = stored.flatMap(primary -> Hold.againstSwitchover(primary.holds()));
        if (step.kind() == DrStep.Kind.SWITCHOVER
                && hold.isPresent()
                && !destinations(view)
                        .contains(stored.orElseThrow().record().primaryState().primary())) {
            return check(
                    CheckType.FAILOVER,
                    Status.NOT_READY,
                    "Operation %s holds the primary of %s: %s."
                            .formatted(
                                    hold.get().operation(),
                                    promotion.cluster(),
                                    hold.get().reason()));
        }
        boolean blocked = readiness.conditions().stream()
                .anyMatch(condition -> condition.blocking() && !AUTOMATIC_ONLY.contains(condition.type()));
        Status status = blocked
                ? Status.NOT_READY
                : readiness.status() == FailoverReadiness.Status.READY ? Status.READY : Status.AT_RISK;
        return check(CheckType.FAILOVER, status, readiness.summary());
    }

    /** Returns the healthy nodes that the step accepts as its result. */
    private List<NodeId> destinations(StateView view) {
        DrStep.Promotion promotion = step.promotion().orElseThrow();
        Optional<NodeId> primary = view.primary(promotion.cluster())
                .map(stored -> stored.record().primaryState().primary());
        return view.nodesOf(promotion.cluster()).stream()
                .filter(node -> promotion.accepts(node.id(), node.region()) && PromotionStep.isCandidate(view, node))
                .map(Node::id)
                .filter(node -> promotion.hasDestination() || !primary.equals(Optional.of(node)))
                .toList();
    }

    public Check lag(StateView view, ReplicationView replication) {
        List<NodeId> destinations = destinations(view);
        if (destinations.contains(replication.primary())) {
            return check(CheckType.LAG, Status.READY, replication.primary() + " is already the primary.");
        }
        List<ReplicationView.Standby> streaming = replication.standbys().stream()
                .filter(standby -> destinations.contains(standby.node()) && standby.streaming())
                .toList();
        if (streaming.isEmpty()) {
            // A failover is meant to work when the primary is gone.
            Status status = step.kind() == DrStep.Kind.SWITCHOVER ? Status.NOT_READY : Status.AT_RISK;
            return check(CheckType.LAG, status, "No standby that the step could promote is streaming WAL.");
        }
        return streaming.stream()
                .flatMap(standby -> standby.lagBytes().stream())
                .min(Comparator.naturalOrder())
                .map(bytes -> check(
                        CheckType.LAG,
                        bytes > MAX_LAG_BYTES ? Status.AT_RISK : Status.READY,
                        "The best standby lags by %d bytes of WAL (limit %d).".formatted(bytes, MAX_LAG_BYTES)))
                .orElseGet(() -> check(CheckType.LAG, Status.UNKNOWN, "The agents do not report the lag."));
    }

    /** Judges the backups of a restore step. {@code until} is the time up to which every commit is archived. */
    public Check backups(Instant now, List<Backup> backups, Optional<Instant> until, List<String> problems) {
        Optional<Instant> newest = Backup.lastCompletion(backups, now);
        String reported = problems.isEmpty() ? "" : " Problems: " + String.join("; ", problems);
        if (newest.isEmpty() || until.isEmpty()) {
            return check(CheckType.BACKUP_AGE, Status.NOT_READY, "No restorable backup was found." + reported);
        }
        Duration age = Duration.between(newest.get(), now);
        Duration archiveAge = Duration.between(until.get().isBefore(now) ? until.get() : now, now);
        DrPlanSpec.Objectives objectives = plan.objectives();
        boolean backupIsOld = age.compareTo(objectives.backupAge()) > 0;
        boolean archiveIsOld = archiveAge.compareTo(objectives.rpo()) > 0;
        return check(
                CheckType.BACKUP_AGE,
                backupIsOld || archiveIsOld || !problems.isEmpty() ? Status.AT_RISK : Status.READY,
                "The newest backup is %s old, %s the limit of %s. A restore would lose up to %s of commits, %s the RPO of %s.%s"
                        .formatted(
                                Durations.format(age),
                                backupIsOld ? "which exceeds" : "within",
                                Durations.format(objectives.backupAge()),
                                Durations.format(archiveAge),
                                archiveIsOld ? "which exceeds" : "within",
                                Durations.format(objectives.rpo()),
                                reported));
    }

    /** Returns the control whose nodes lose traffic through the step, if any. */
    public Optional<RoutingControlId> drainedControl() {
        boolean turnsOn = step.routingControl()
                .filter(routing -> RoutingControlState.of(routing).equals(RoutingControlState.ON))
                .isPresent();
        return turnsOn ? Optional.empty() : step.control();
    }

    /** Judges whether the other regions can take the traffic of {@link #drainedControl}, all of it. */
    public Check capacity(StateView view, RegionReport region) {
        RoutingControlId control = drainedControl().orElseThrow();
        List<ClusterId> stranded = view.clusters().stream()
                .filter(cluster -> covers(control, cluster.id()) && !isScaledUpOutside(cluster.id(), control.region()))
                .map(view::clusterSnapshot)
                .filter(cluster -> isStranded(cluster, control.region()))
                .map(cluster -> cluster.cluster().id())
                .toList();
        if (!stranded.isEmpty()) {
            return check(
                    CheckType.CAPACITY,
                    turnsOff(step) ? Status.NOT_READY : Status.AT_RISK,
                    "No healthy node outside region %s would serve %s.".formatted(control.region(), stranded));
        }
        List<ClusterId> overloaded = region.impact().overloaded().stream()
                .filter(cluster -> covers(control, cluster))
                .toList();
        if (!overloaded.isEmpty()) {
            return check(
                    CheckType.CAPACITY,
                    Status.AT_RISK,
                    "At their current size, the other regions cannot take all traffic of %s.".formatted(overloaded));
        }
        boolean hasCapacityLimit = view.clusters().stream()
                .filter(cluster -> covers(control, cluster.id()))
                .anyMatch(cluster -> cluster.spec() instanceof RoutedClusterSpec routed
                        && routed.limits().nodeRate().isPresent());
        if (hasCapacityLimit && region.impact().share().isEmpty()) {
            return check(CheckType.CAPACITY, Status.UNKNOWN, "The gateways do not report their traffic.");
        }
        return check(
                CheckType.CAPACITY,
                Status.READY,
                "Every cluster has or gets nodes outside region %s. %s"
                        .formatted(
                                control.region(),
                                region.impact()
                                        .utilization()
                                        .map(percent -> "Utilization would reach " + percent + "%.")
                                        .orElse("Utilization is not measured; see limits.nodeRate.")));
    }

    private static boolean covers(RoutingControlId control, ClusterId cluster) {
        return control.cluster().map(cluster::equals).orElse(true);
    }

    private static boolean turnsOff(DrStep declared) {
        return declared.evacuation().isPresent()
                || declared.routingControl()
                        .filter(routing -> routing.state() == ControlState.OFF)
                        .isPresent();
    }

    private boolean isScaledUpOutside(ClusterId cluster, RegionId region) {
        return plan.steps().stream()
                .flatMap(other -> other.scale().stream())
                .anyMatch(scale ->
                        scale.application().equals(cluster) && !scale.region().equals(region) && scale.nodes() > 0);
    }

    /** A PostgreSQL primary receives writes whatever the routing controls say. */
    private boolean isStranded(ClusterSnapshot cluster, RegionId region) {
        return cluster.cluster().spec() instanceof RoutedClusterSpec
                && cluster.nodes().stream().anyMatch(node -> node.region().equals(region))
                && cluster.nodes().stream()
                        .filter(node -> !node.region().equals(region) && isOnAfterPlan(cluster, node))
                        .noneMatch(node -> node.takesTraffic(cluster.cluster().spec(), cluster.healthOf(node.id())));
    }

    private boolean isOnAfterPlan(ClusterSnapshot cluster, Node node) {
        return plan.steps().reversed().stream()
                .filter(other -> other.control()
                        .filter(control -> control.region().equals(node.region()) && covers(control, node.cluster()))
                        .isPresent())
                .findFirst()
                .map(last -> !turnsOff(last))
                .orElseGet(() -> !cluster.isInDisabledRegion(node));
    }
}
