package dev.holdfast.region.evacuation;

import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.RenewingLease;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.region.evacuation.plan.EvacuationDecider;
import dev.holdfast.region.evacuation.plan.EvacuationSnapshot;
import dev.holdfast.region.evacuation.plan.ImpactEstimator;
import dev.holdfast.region.evacuation.plan.RegionHealth;
import dev.holdfast.region.lease.LeasedReconciler;
import dev.holdfast.region.load.RegionLoads;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.model.evacuation.EvacuationImpact;
import dev.holdfast.region.safety.ControlSetting;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.topology.RoutingControlService;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes failed regions out of service and drives evacuations, on one replica at a time. All durable state is in the
 * store, and each step is one transaction.
 */
final class EvacuationReconciler extends LeasedReconciler {

    private static final Logger log = LoggerFactory.getLogger(EvacuationReconciler.class);

    static final String ACTOR = "region-service";

    /** Matches the window over which rates are measured; most failures are detected sooner. */
    private static final Duration LOAD_SAMPLE_INTERVAL = Duration.ofSeconds(10);

    private final ClusterStateStore store;
    private final RegionMonitor monitor;
    private final SwitchoverRequester switchovers;
    private final EvacuationSettings settings;
    private final Map<RegionId, Instant> failingSince = new HashMap<>();
    private final Map<RegionId, String> skipReasons = new HashMap<>();
    private final Map<RegionId, LoadHistory> loadHistory = new HashMap<>();

    /**
     * The last two load samples taken while a region was healthy. After a failure, the earlier one describes what the
     * region served, because the later one can overlap the failure.
     */
    private record LoadHistory(Instant at, RegionLoads latest, RegionLoads previous) {

        static final LoadHistory EMPTY = new LoadHistory(Instant.EPOCH, RegionLoads.UNKNOWN, RegionLoads.UNKNOWN);

        LoadHistory with(RegionLoads loads, Instant now) {
            return now.isBefore(at.plus(LOAD_SAMPLE_INTERVAL)) ? this : new LoadHistory(now, loads, latest);
        }
    }

    EvacuationReconciler(
            ClusterStateStore store,
            RenewingLease lease,
            RegionMonitor monitor,
            SwitchoverRequester switchovers,
            EvacuationSettings settings,
            ThreadFactory threads) {
        super(lease, threads);
        this.store = store;
        this.monitor = monitor;
        this.switchovers = switchovers;
        this.settings = settings;
    }

    /** Triggers reconciliation on every cluster state change. */
    EvacuationReconciler subscribeTo(ClusterStateReplica replica) {
        replica.onChange(state -> wakeUp());
        return this;
    }

    @Override
    protected Duration reconcile() {
        runAndLogErrors("region reconciliation", this::reconcileAll);
        return settings.interval();
    }

    /** Reconciles all regions once. Propagates store exceptions. */
    void reconcileAll() {
        // Every replica samples the load, because the lease holder can be lost together with the failed region.
        monitor.pollTraffic();
        Optional<Lease> held = lease().current();
        RegionMonitor.Observation observed = monitor.observe();
        failingSince.keySet().retainAll(observed.health().keySet());
        loadHistory.keySet().retainAll(observed.health().keySet());
        observed.health().forEach((region, health) -> {
            if (health.isHealthy()) {
                failingSince.remove(region);
                skipReasons.remove(region);
                if (observed.loads().known()) {
                    LoadHistory earlier = loadHistory.getOrDefault(region, LoadHistory.EMPTY);
                    loadHistory.put(region, earlier.with(observed.loads(), observed.now()));
                }
            }
            held.ifPresent(lease -> reconcileRegion(region, health, observed, lease));
        });
    }

    private void reconcileRegion(RegionId region, RegionHealth health, RegionMonitor.Observation observed, Lease held) {
        Evacuation running = observed.evacuations().get(region);
        if (running != null) {
            advanceEvacuation(running, observed, held);
        } else {
            health.failure().ifPresent(failure -> handleFailure(region, failure, observed, held));
        }
    }

    private void handleFailure(
            RegionId region, RegionHealth.Failure failure, RegionMonitor.Observation observed, Lease held) {
        Instant since = failure.since().orElseGet(() -> failingSince.computeIfAbsent(region, _ -> observed.now()));
        boolean isOff = observed.control(region).state() == ControlState.OFF;
        if (isOff || observed.now().isBefore(since.plus(settings.failedAfter()))) {
            return;
        }
        Optional<String> blocker = reasonToSkipFailover(region, since, observed);
        if (blocker.isPresent()) {
            recordSkippedFailover(region, failure, blocker.get(), held);
            return;
        }
        RegionLoads previous =
                loadHistory.getOrDefault(region, LoadHistory.EMPTY).previous();
        EvacuationImpact impact = ImpactEstimator.estimate(region, observed.state(), previous);
        Optional<String> rejection = store.change(change -> {
            change.requireLease(held);
            return hasActiveEvacuation(change, region)
                    ? Optional.<String>empty()
                    : RoutingControlService.set(change, region, ControlSetting.OFF, ACTOR, failure.reason())
                            .or(() -> {
                                startFailureEvacuation(change, region, failure, impact);
                                return Optional.empty();
                            });
        });
        rejection.ifPresentOrElse(
                reason -> recordSkippedFailover(region, failure, reason, held),
                () -> log.warn("took region {} out of service: {}", region, failure.reason()));
    }

    /** Returns why a failed region must stay in service, or empty if it can be taken out. */
    private Optional<String> reasonToSkipFailover(RegionId region, Instant since, RegionMonitor.Observation observed) {
        if (!settings.automatic()) {
            return Optional.of("holdfast.region.evacuations.automatic is false");
        }
        if (!observed.hasOtherHealthyRegion(region)) {
            return Optional.of("no other region is on and healthy");
        }
        return Optional.ofNullable(observed.controls().get(region))
                .filter(control -> control.toggledAt().isAfter(since))
                .map(control -> control.changedBy() + " turned its routing control on after the failure");
    }

    private static boolean hasActiveEvacuation(StateView view, RegionId region) {
        return RegionResources.evacuations(view).stream()
                .anyMatch(evacuation -> evacuation.region().equals(region) && !evacuation.hasEnded());
    }

    private void startFailureEvacuation(
            StateChange change, RegionId region, RegionHealth.Failure failure, EvacuationImpact impact) {
        Evacuation started = EvacuationService.newEvacuation(
                change,
                region,
                Evacuation.Cause.FAILURE,
                settings.automaticEvacuationPlan(),
                impact,
                ACTOR,
                failure.reason());
        change.record(JournalEntry.of(
                        EventType.REGION_FAILED,
                        ACTOR,
                        "Region " + region + " failed: " + failure.reason() + ". " + impact.describe())
                .about(region)
                .with(EvacuationService.eventDetails(started)));
        change.put(
                RegionResources.EVACUATION,
                started.transitionTo(Evacuation.Phase.EVACUATED, failure.reason(), change.now()));
    }

    /** Records an event only when the reason changes. */
    private void recordSkippedFailover(RegionId region, RegionHealth.Failure failure, String reason, Lease held) {
        if (reason.equals(skipReasons.put(region, reason))) {
            return;
        }
        log.warn("region {} failed but remains in service: {}", region, reason);
        store.change(change -> {
            change.requireLease(held);
            return change.record(JournalEntry.of(
                            EventType.REGION_FAILOVER_SKIPPED,
                            ACTOR,
                            "Region " + region + " failed but remains in service: " + reason)
                    .about(region)
                    .with(Map.of("failure", failure.reason(), "reason", reason)));
        });
    }

    private void advanceEvacuation(Evacuation running, RegionMonitor.Observation observed, Lease held) {
        EvacuationSnapshot snapshot = snapshot(running, observed);
        EvacuationDecider.Decision decision = EvacuationDecider.decide(snapshot);
        if (!decision.next().equals(running)) {
            store.change(change -> {
                change.requireLease(held);
                return isStored(change, running) ? persistDecision(change, running, decision) : running;
            });
        }
        decision.switchovers().stream()
                .filter(cluster -> isSteady(cluster, observed.state()))
                .forEach(cluster -> switchovers.requestSwitchover(
                        cluster,
                        candidates(cluster, running.region(), observed.state()),
                        "evacuation of region " + running.region()));
    }

    /** Returns whether the cluster has a primary with no failover or switchover in progress. */
    private static boolean isSteady(ClusterId cluster, ClusterState state) {
        return Optional.ofNullable(state.clusters().get(cluster))
                .flatMap(ClusterState.ClusterSnapshot::primary)
                .filter(requirePrimary -> requirePrimary.record().phase() == FailoverPhase.STEADY)
                .isPresent();
    }

    private static EvacuationSnapshot snapshot(Evacuation running, RegionMonitor.Observation observed) {
        RegionId region = running.region();
        return new EvacuationSnapshot(
                observed.now(),
                running,
                observed.control(region),
                observed.health(region),
                observed.hasOtherHealthyRegion(region),
                observed.loads(),
                observed.unreadyApplications().getOrDefault(region, List.of()),
                ImpactEstimator.primariesIn(region, observed.state()).stream()
                        .filter(cluster ->
                                !candidates(cluster, region, observed.state()).isEmpty())
                        .toList());
    }

    private static List<NodeId> candidates(ClusterId cluster, RegionId region, ClusterState state) {
        return Optional.ofNullable(state.clusters().get(cluster))
                .map(clusterSnapshot -> SwitchoverRequester.candidates(clusterSnapshot, region))
                .orElse(List.of());
    }

    private static boolean isStored(StateView view, Evacuation running) {
        return RegionResources.evacuations(view).stream().anyMatch(running::equals);
    }

    private static Evacuation persistDecision(
            StateChange change, Evacuation running, EvacuationDecider.Decision decision) {
        Evacuation next = decision.next();
        Optional<String> blocker = decision.control()
                .flatMap(control -> RoutingControlService.set(change, running.region(), control, ACTOR, next.status()));
        Evacuation result =
                blocker.map(reason -> running.withStatus("blocked: " + reason)).orElse(next);
        return result.equals(running) ? running : EvacuationService.put(change, result, ACTOR, result.status());
    }
}
