package dev.holdfast.health.alert.decision;

import dev.holdfast.health.alert.decision.Conditions.MissingSignal;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.replication.BlockedFailoverRemedies;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeRole;
import dev.holdfast.model.topology.Redundancy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives signals from the cluster state, combines them with the reported ones, and relates effects to their causes. */
public final class ConditionAssessor {

    public static final String FAILOVER_SERVICE = "failover-service";

    private static final int MAX_NODES_DESCRIBED = 3;
    private static final String HEALTH_SERVICE = "health-service";
    private static final String REGION_SERVICE = "region-service";
    private static final List<String> SERVICES = List.of(FAILOVER_SERVICE, REGION_SERVICE);

    /** A region with a larger share of down nodes is partly down: it may still be failing, or not have recovered yet. */
    private static final int PARTIAL_PERCENT = 10;

    /** A node that fails a check while it recovers must pass for twice as long, so the last ones return far apart. */
    private static final Duration RECOVERY_GAP = Duration.ofMinutes(1);

    private static final AlertKey NO_QUORUM = new AlertKey(AlertType.NO_OBSERVER_QUORUM, Map.of());

    private final ClusterState cluster;
    private final AlertState alerts;
    private final Map<String, Node> nodes = new HashMap<>();
    /** What failover-service has found wrong with PostgreSQL nodes, by node ID. */
    private final Map<String, String> diagnoses = new HashMap<>();

    private final List<Signal> signals = new ArrayList<>();
    private final Map<AlertKey, Set<AlertKey>> causes = new HashMap<>();
    private final Set<AlertKey> partial = new HashSet<>();

    private ConditionAssessor(ClusterState cluster, AlertState alerts) {
        this.cluster = cluster;
        this.alerts = alerts;
        cluster.clusters()
                .values()
                .forEach(snapshot ->
                        snapshot.nodes().forEach(node -> nodes.put(node.id().value(), node)));
    }

    /**
     * Assesses all rules except {@code STORE_UNAVAILABLE}.
     *
     * @param liveServices the control services that have a current report
     * @param reported the signals in those reports
     */
    public static Conditions assess(
            ClusterState cluster,
            AlertState alerts,
            List<Observer> observers,
            Set<String> liveServices,
            List<Signal> reported) {
        ConditionAssessor assessor = new ConditionAssessor(cluster, alerts);
        reported.stream()
                .filter(signal -> signal.rule() == AlertType.AGENT_UNREACHABLE
                        && !signal.summary().isEmpty())
                .forEach(signal ->
                        assessor.diagnoses.put(signal.labels().getOrDefault(Signal.NODE, ""), signal.summary()));
        assessor.assessRegions();
        cluster.clusters().values().stream()
                .filter(snapshot -> !snapshot.hibernates())
                .forEach(assessor::assessCluster);
        assessor.assessControlPlane(observers, liveServices);
        reported.forEach(assessor::addReported);
        Set<AlertKey> known = assessor.signals.stream().map(AlertKey::of).collect(Collectors.toSet());
        Map<AlertKey, MissingSignal> missing = alerts.firing().stream()
                .map(Alert::key)
                .filter(key -> !known.contains(key) && assessor.exists(key.labels()))
                .collect(Collectors.toMap(key -> key, key -> assessor.interpretMissingSignal(key, liveServices)));
        Map<AlertKey, String> endReasons = new HashMap<>();
        alerts.firing()
                .forEach(alert ->
                        assessor.findEndReason(alert.key()).ifPresent(reason -> endReasons.put(alert.key(), reason)));
        return new Conditions(
                assessor.signals,
                assessor.causes,
                missing,
                endReasons,
                assessor.partial,
                cluster.clusters().values().stream()
                        .map(ClusterSnapshot::cluster)
                        .collect(Collectors.toMap(
                                each -> each.id().value(), each -> each.spec().labels())));
    }

    /** Returns why the alert no longer applies although nothing has recovered. */
    private Optional<String> findEndReason(AlertKey key) {
        if (!exists(key.labels())) {
            return Optional.of("its cluster or node was deleted or hibernated");
        }
        if (key.rule() != AlertType.NODE_DOWN && key.rule() != AlertType.REDUNDANCY_LOST) {
            return Optional.empty();
        }
        String node = key.labels().get(Signal.NODE);
        return Signal.clusterOf(key.labels())
                .map(cluster.clusters()::get)
                .flatMap(snapshot -> snapshot.nodes().stream()
                        .filter(each -> node == null || node.equals(each.id().value()))
                        .filter(each -> each.adminState() != AdminState.ENABLED && isDown(snapshot, each))
                        .findFirst())
                .map(each -> "node %s was taken out of service (%s); it is still unhealthy"
                        .formatted(each.id(), each.adminState()));
    }

    /** Decides what it means that a firing alert has no signal, although its cluster and node exist. */
    private MissingSignal interpretMissingSignal(AlertKey key, Set<String> liveServices) {
        Optional<ClusterSnapshot> snapshot = Optional.ofNullable(key.labels().get(Signal.CLUSTER))
                .map(id -> cluster.clusters().get(new ClusterId(id)));
        Optional<ClusterSpec> settings = snapshot.map(found -> found.cluster().spec());
        Optional<NodeId> node =
                Optional.ofNullable(key.labels().get(Signal.NODE)).map(NodeId::new);
        String component = key.labels().getOrDefault(Signal.COMPONENT, "");
        boolean reporterIsLive = liveServices.contains(FAILOVER_SERVICE);
        return switch (key.rule()) {
            // These are derived from the cluster state, unless failover-service reports on a pooler or the store.
            case NODE_DOWN, REGION_DOWN, REDUNDANCY_LOST, FAILOVER_BLOCKED, NO_OBSERVER_QUORUM, STORE_UNAVAILABLE ->
                MissingSignal.ENDED;
            case CLUSTER_DOWN ->
                Signal.clusterOf(key.labels()).map(Signal::labelsOfRequests).equals(Optional.of(key.labels()))
                        ? MissingSignal.withdrawnIf(reporterIsLive)
                        : MissingSignal.endedIf(component.isEmpty() || reporterIsLive);
            // failover-service reports on the store, on each gateway and on each replica.
            case CONTROL_PLANE_DEGRADED ->
                SERVICES.contains(component) || component.equals(HEALTH_SERVICE)
                        ? MissingSignal.ENDED
                        : MissingSignal.withdrawnIf(reporterIsLive);
            // A node without an agent has a signal only while gateways avoid it, and shortly after.
            case NODE_PROBLEM ->
                MissingSignal.withdrawnIf(reporterIsLive
                        && settings.filter(ClusterSpec::hasAgents).isEmpty());
            case FAILOVER_NOT_READY, DURABILITY_WEAKENED ->
                MissingSignal.endedIf(
                        settings.flatMap(ClusterSpec::failoverPolicy).isEmpty());
            case BACKUP_STALE, BACKUP_FAILING, VERIFICATION_FAILED ->
                MissingSignal.endedIf(settings.flatMap(ClusterSpec::backup).isEmpty());
            case REPLICATION_LAG ->
                MissingSignal.endedIf(
                        snapshot.flatMap(found -> node.map(found::roleOf)).equals(Optional.of(NodeRole.PRIMARY)));
            // A check that passes without seeing a certificate no longer uses TLS.
            case CERTIFICATE_EXPIRING ->
                MissingSignal.withdrawnIf(liveServices.contains(component)
                        || snapshot.flatMap(found -> node.flatMap(found::healthOf))
                                .filter(health -> health.status() == HealthStatus.HEALTHY)
                                .isPresent());
            // The signal of a plan comes from the store, and ends only with the plan.
            case DRILL_OBJECTIVE_MISSED -> MissingSignal.withdrawnIf(reporterIsLive);
            case DEPLOYMENT_FAILED, DEPLOYMENT_STALLED ->
                MissingSignal.withdrawnIf(liveServices.contains(REGION_SERVICE));
            case ERROR_BUDGET_FAST_BURN, ERROR_BUDGET_SLOW_BURN ->
                MissingSignal.endedIf(
                        settings.flatMap(ClusterSpec::availability).isEmpty());
            case RECEIVER_FAILING -> MissingSignal.WITHDRAWN;
            default -> MissingSignal.UNKNOWN;
        };
    }

    private void assessRegions() {
        Map<RegionId, Integer> total = new HashMap<>();
        Map<RegionId, Integer> down = new HashMap<>();
        Set<RegionId> recovering = new HashSet<>();
        for (ClusterSnapshot snapshot : cluster.clusters().values()) {
            for (Node node : monitoredNodes(snapshot)) {
                total.merge(node.region(), 1, Integer::sum);
                down.merge(node.region(), isDown(snapshot, node) ? 1 : 0, Integer::sum);
                if (hasJustRecovered(snapshot, node)) {
                    recovering.add(node.region());
                }
            }
        }
        total.forEach((region, count) -> {
            AlertKey key = regionDown(region);
            int failed = down.getOrDefault(region, 0);
            long percent = 100L * failed / count;
            if (percent > PARTIAL_PERCENT || (failed > 0 && recovering.contains(region) && isFiring(key))) {
                partial.add(key);
            }
            signals.add(new Signal(
                    key.rule(),
                    key.labels(),
                    percent,
                    "%d of %d nodes in region %s are down.".formatted(failed, count, region)));
        });
    }

    private void assessCluster(ClusterSnapshot snapshot) {
        ClusterId id = snapshot.cluster().id();
        Map<String, String> labels = Signal.labelsOf(id);
        List<Node> monitored = monitoredNodes(snapshot);
        List<Node> down =
                monitored.stream().filter(node -> isDown(snapshot, node)).toList();
        AlertKey clusterDown = new AlertKey(AlertType.CLUSTER_DOWN, labels);
        AlertKey blocked = new AlertKey(AlertType.FAILOVER_BLOCKED, labels);
        Set<AlertKey> regions =
                down.stream().map(node -> regionDown(node.region())).collect(Collectors.toSet());

        snapshot.primary()
                .flatMap(primary -> primary.record().blocked())
                .ifPresent(rejection -> add(
                        blocked,
                        "Failover of cluster %s is blocked: %s. %s"
                                .formatted(id, rejection.reason(), BlockedFailoverRemedies.forCode(rejection.code())),
                        Set.of()));
        causes.put(
                new AlertKey(AlertType.FAILOVER_NOT_READY, labels),
                union(regions, Set.of(blocked, clusterDown, NO_QUORUM)));
        // A cluster that spans regions is meant to survive the loss of one, so its outage is a separate incident.
        boolean singleRegion = monitored.stream().map(Node::region).distinct().count() == 1;
        findOutage(snapshot, down)
                .ifPresent(summary -> add(
                        clusterDown,
                        summary + describeNodes(snapshot, snapshot.nodes()),
                        singleRegion ? regions : Set.of()));
        causes.put(
                new AlertKey(AlertType.CLUSTER_DOWN, Signal.labelsOfRequests(id)),
                union(singleRegion ? regions : Set.of(), Set.of(clusterDown)));
        causes.put(new AlertKey(AlertType.ERROR_BUDGET_FAST_BURN, labels), Set.of(clusterDown));
        causes.put(
                new AlertKey(AlertType.ERROR_BUDGET_SLOW_BURN, labels),
                Set.of(clusterDown, new AlertKey(AlertType.ERROR_BUDGET_FAST_BURN, labels)));
        if (down.isEmpty()) {
            return;
        }
        findLostRedundancy(snapshot, monitored)
                .ifPresent(summary -> add(
                        new AlertKey(AlertType.REDUNDANCY_LOST, labels),
                        summary + describeNodes(snapshot, down),
                        union(regions, Set.of(clusterDown))));
        for (Node node : down) {
            add(
                    new AlertKey(AlertType.NODE_DOWN, Signal.labelsOf(node)),
                    "Node %s of cluster %s is down.%s".formatted(node.id(), id, describeNodes(snapshot, List.of(node))),
                    Set.of(regionDown(node.region()), clusterDown));
            causes.put(
                    new AlertKey(AlertType.AGENT_UNREACHABLE, Signal.labelsOf(node)),
                    Set.of(new AlertKey(AlertType.NODE_DOWN, Signal.labelsOf(node)), regionDown(node.region())));
        }
    }

    /** Returns what was last seen of the first nodes that have a fault, each after a space. */
    private String describeNodes(ClusterSnapshot snapshot, List<Node> candidates) {
        return candidates.stream()
                .flatMap(node -> Optional.ofNullable(diagnoses.get(node.id().value()))
                        .or(() -> snapshot.healthOf(node.id())
                                .filter(health -> health.status() == HealthStatus.UNHEALTHY)
                                .map(health -> "%s at %s: %s.".formatted(node.id(), node.address(), health.reason())))
                        .stream())
                .limit(MAX_NODES_DESCRIBED)
                .map(text -> " " + text)
                .collect(Collectors.joining());
    }

    private Optional<String> findOutage(ClusterSnapshot snapshot, List<Node> down) {
        ClusterId id = snapshot.cluster().id();
        AlertKey key = new AlertKey(AlertType.CLUSTER_DOWN, Signal.labelsOf(id));
        if (down.isEmpty() && snapshot.lacksServingNode()) {
            return Optional.of("Cluster %s cannot serve requests; %s.".formatted(id, describeIdleNodes(snapshot)));
        }
        // Without routes, disabling every node starts no alert, but disabling the failed ones does not end the outage.
        if ((snapshot.unavailable() || snapshot.lacksServingNode()) && (!down.isEmpty() || isFiring(key))) {
            return Optional.of("Cluster %s has no healthy node that can serve; %d of its %d nodes are down."
                    .formatted(id, down.size(), snapshot.nodes().size()));
        }
        SyncQuorum quorum = snapshot.primary()
                .map(primary -> primary.record().primaryState().desired())
                .orElse(SyncQuorum.NONE);
        long available = quorum.standbys().stream()
                .filter(standby ->
                        snapshot.healthOf(standby).map(NodeHealth::routable).orElse(true))
                .count();
        return available < quorum.required()
                ? Optional.of("Commits in cluster %s need %d synchronous standbys, and %d are healthy."
                        .formatted(id, quorum.required(), available))
                : Optional.empty();
    }

    private static String describeIdleNodes(ClusterSnapshot snapshot) {
        if (snapshot.nodes().stream().anyMatch(snapshot::takesTraffic)) {
            return "no serving node has the labels of a route";
        }
        return snapshot.nodes().isEmpty()
                ? "it has no nodes"
                : "its %d nodes are all joining, out of service, without weight or in a region that is off"
                        .formatted(snapshot.nodes().size());
    }

    private static Optional<String> findLostRedundancy(ClusterSnapshot snapshot, List<Node> monitored) {
        ClusterId id = snapshot.cluster().id();
        List<Node> healthy =
                monitored.stream().filter(node -> !isDown(snapshot, node)).toList();
        if (healthy.size() == 1) {
            return Optional.of("Node %s is the last healthy node of cluster %s."
                    .formatted(healthy.getFirst().id(), id));
        }
        boolean lacksSpare = snapshot.cluster().spec().redundancy() == Redundancy.N_PLUS_ONE
                && healthy.stream().noneMatch(snapshot::isInactiveSpare);
        return lacksSpare ? Optional.of("Cluster " + id + " has no healthy spare left.") : Optional.empty();
    }

    private void assessControlPlane(List<Observer> observers, Set<String> liveServices) {
        for (String service : SERVICES) {
            if (!liveServices.contains(service)) {
                add(degraded(service), "No replica of " + service + " reports to the store.", Set.of());
            }
        }
        List<Observer> live = observers.stream().filter(Observer::live).toList();
        int expected = Math.max(
                live.size(),
                live.stream().mapToInt(Observer::declaredObservers).max().orElse(1));
        long voters = live.stream().filter(Observer::canVote).count();
        String count = "%d of %d observers can vote".formatted(voters, expected);
        // Observers that were replaced long ago are still listed.
        String absent = observers.stream()
                .filter(observer -> !observer.canVote())
                .sorted(Comparator.comparing(Observer::heartbeatAt).reversed())
                .limit(Math.min(MAX_NODES_DESCRIBED, expected - voters))
                .map(observer -> " Observer %s %s."
                        .formatted(observer.id(), observer.live() ? "is isolated" : "sends no heartbeat"))
                .collect(Collectors.joining());
        if (voters <= expected / 2) {
            add(NO_QUORUM, count + ", so node failures are not detected." + absent, Set.of());
        }
        if (voters < expected) {
            add(degraded(HEALTH_SERVICE), count + "." + absent, Set.of(NO_QUORUM));
        }
    }

    /** A report may be older than the deletion of its resource, and an observer does not know a node's other labels. */
    private void addReported(Signal signal) {
        if (exists(signal.labels())) {
            Node node = nodes.get(signal.labels().get(Signal.NODE));
            signals.add(
                    node == null
                            ? signal
                            : new Signal(signal.rule(), Signal.labelsOf(node), signal.value(), signal.summary()));
        }
    }

    /** A hibernated cluster is treated like a deleted one, so that its alerts end. */
    private boolean exists(Map<String, String> labels) {
        String node = labels.get(Signal.NODE);
        String id = labels.get(Signal.CLUSTER);
        return (node == null || nodes.containsKey(node))
                && (id == null
                        || Optional.ofNullable(cluster.clusters().get(new ClusterId(id)))
                                .filter(snapshot -> !snapshot.hibernates())
                                .isPresent());
    }

    private void add(AlertKey key, String summary, Set<AlertKey> possibleCauses) {
        signals.add(Signal.of(key.rule(), key.labels(), Optional.of(summary)));
        causes.put(key, possibleCauses);
    }

    /** Omits nodes that an operator has disabled, nodes without a verdict, and instances that are still starting. */
    private static List<Node> monitoredNodes(ClusterSnapshot snapshot) {
        return snapshot.nodes().stream()
                .filter(node -> node.adminState() == AdminState.ENABLED && !snapshot.hibernates())
                .filter(node ->
                        node.releaseNumber().isEmpty() || node.synchronizedIn().isPresent())
                .filter(node -> snapshot.healthOf(node.id())
                        .flatMap(NodeHealth::decided)
                        .isPresent())
                .toList();
    }

    /** Uses the last decision, so that losing the observers' quorum resolves nothing. */
    private static boolean isDown(ClusterSnapshot snapshot, Node node) {
        return snapshot.healthOf(node.id()).filter(NodeHealth::routable).isEmpty();
    }

    private boolean hasJustRecovered(ClusterSnapshot snapshot, Node node) {
        return snapshot.healthOf(node.id())
                .filter(health -> health.status() == HealthStatus.HEALTHY)
                .filter(health -> health.since().plus(RECOVERY_GAP).isAfter(alerts.now()))
                .isPresent();
    }

    private boolean isFiring(AlertKey key) {
        return alerts.firing().stream().map(Alert::key).anyMatch(key::equals);
    }

    private static AlertKey regionDown(RegionId region) {
        return new AlertKey(AlertType.REGION_DOWN, Map.of(Signal.REGION, region.value()));
    }

    private static AlertKey degraded(String component) {
        return new AlertKey(AlertType.CONTROL_PLANE_DEGRADED, Map.of(Signal.COMPONENT, component));
    }

    private static Set<AlertKey> union(Set<AlertKey> first, Set<AlertKey> second) {
        return Stream.concat(first.stream(), second.stream()).collect(Collectors.toSet());
    }
}
