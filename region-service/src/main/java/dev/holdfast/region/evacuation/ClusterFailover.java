package dev.holdfast.region.evacuation;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.region.evacuation.RegionMonitor.Observation;
import dev.holdfast.region.evacuation.decision.ClusterFailoverDecider;
import dev.holdfast.region.evacuation.decision.ClusterFailoverDecider.Decision;
import dev.holdfast.region.safety.ControlSetting;
import dev.holdfast.region.topology.RoutingControlService;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the decisions of {@link ClusterFailoverDecider} to the routing controls of clusters. Thread-safe. */
final class ClusterFailover {

    private static final Logger log = LoggerFactory.getLogger(ClusterFailover.class);

    private static final String ACTOR = ControlSetting.AUTOMATIC_ACTOR;

    private final RegionMonitor monitor;
    private final EvacuationSettings settings;
    private final Map<RoutingControlId, Instant> failingSince = new ConcurrentHashMap<>();
    private final Map<RoutingControlId, String> skipReasons = new ConcurrentHashMap<>();

    ClusterFailover(RegionMonitor monitor, EvacuationSettings settings) {
        this.monitor = monitor;
        this.settings = settings;
    }

    void reconcile(RegionId region, Observation observed, ReconcileContext context) {
        Set<RoutingControlId> pending = observed.pendingClusterControls();
        failingSince.keySet().retainAll(observed.failingClusters());
        skipReasons.keySet().retainAll(pending);
        pending.stream()
                .filter(id -> id.region().equals(region))
                .flatMap(id -> id.cluster().map(observed.state().clusters()::get).stream())
                .forEach(cluster -> reconcile(region, cluster, observed, context));
    }

    void release(RegionId region) {
        failingSince.keySet().removeIf(id -> id.region().equals(region));
        skipReasons.keySet().removeIf(id -> id.region().equals(region));
    }

    private void reconcile(RegionId region, ClusterSnapshot cluster, Observation observed, ReconcileContext context) {
        ClusterId clusterId = cluster.cluster().id();
        RoutingControlId id = RoutingControlId.of(region, clusterId);
        boolean isFailing = observed.failingClusters().contains(id);
        Instant since = isFailing ? failingSince.computeIfAbsent(id, _ -> observed.now()) : observed.now();
        boolean deploying = isFailing && monitor.isDeploying(clusterId);
        Function<List<RoutingControl>, Optional<Decision>> decide = controls -> ClusterFailoverDecider.decide(
                new ClusterFailoverDecider.Snapshot(
                        observed.now(), region, cluster, controls, observed.traffic(), deploying, since),
                settings.toClusterFailoverSettings());
        if (decide.apply(observed.controls()).isEmpty()) {
            return;
        }
        // An operator can have changed a control since the observation.
        Optional<String> skipped = context.changeStore(change ->
                decide.apply(change.routingControls()).flatMap(decision -> apply(change, region, clusterId, decision)));
        skipped.ifPresentOrElse(reason -> skipReasons.put(id, reason), () -> skipReasons.remove(id));
    }

    /** Returns why the control cannot change, if it cannot. That is recorded only when the reason changes. */
    private Optional<String> apply(StateChange change, RegionId region, ClusterId cluster, Decision decision) {
        RoutingControlId id = RoutingControlId.of(region, cluster);
        boolean turnsOff = decision.control().equals(ControlSetting.OFF);
        Optional<String> blocker = turnsOff && !settings.automatic()
                ? Optional.of("holdfast.region.evacuations.automatic is false")
                : RoutingControlService.set(change, id, decision.control(), ACTOR, decision.reason());
        if (blocker.isEmpty() && turnsOff) {
            String message = "Cluster %s failed in region %s: %s. Its traffic goes to the other regions"
                    .formatted(cluster, region, decision.reason());
            change.record(JournalEntry.of(EventType.CLUSTER_FAILED_IN_REGION, ACTOR, message)
                    .about(region)
                    .about(cluster)
                    .with(Map.of("failure", decision.reason())));
            log.warn("turning off routing control {}: {}", id, decision.reason());
        }
        blocker.filter(reason -> !reason.equals(skipReasons.get(id))).ifPresent(reason -> {
            String message = "Routing control %s remains %s although %s: %s"
                    .formatted(id, turnsOff ? "on" : "off", decision.reason(), reason);
            change.record(JournalEntry.of(EventType.REGION_FAILOVER_SKIPPED, ACTOR, message)
                    .about(region)
                    .about(cluster)
                    .with(Map.of("failure", decision.reason(), "reason", reason)));
        });
        return blocker;
    }
}
