package dev.holdfast.region.evacuation;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.region.evacuation.RegionMonitor.Observation;
import dev.holdfast.region.evacuation.decision.ClusterFailoverDecider;
import dev.holdfast.region.evacuation.decision.EvacuationDecider;
import dev.holdfast.region.evacuation.decision.EvacuationSnapshot;
import dev.holdfast.region.evacuation.decision.ImpactEstimator;
import dev.holdfast.region.evacuation.decision.RegionHealth;
import dev.holdfast.region.evacuation.decision.RegionHealth.Failure;
import dev.holdfast.region.load.RegionLoads;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.model.evacuation.EvacuationImpact;
import dev.holdfast.region.safety.ControlSetting;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.topology.RoutingControlService;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Takes failed regions out of service and drives evacuations, on one replica at a time. All durable state is in the
 * store, and each step is one transaction. Only regions that have failed, entirely or for one cluster, or are being
 * evacuated are keys, so no lease is held while all regions are healthy.
 */
@Component
final class EvacuationReconciler implements Reconciler<RegionId> {

    private static final Logger log = LoggerFactory.getLogger(EvacuationReconciler.class);

    static final String ACTOR = ControlSetting.AUTOMATIC_ACTOR;

    /** Matches the window over which rates are measured; most failures are detected sooner. */
    private static final Duration LOAD_SAMPLE_INTERVAL = Duration.ofSeconds(10);

    private static final String NAME = "evacuations";

    /** How long an evacuation stalls after the replica that holds the lease crashes. */
    private static final Duration LEASE_DURATION = Duration.ofSeconds(3);

    private final LongSupplier nanoClock;

    private final RegionMonitor monitor;
    private final SwitchoverRequester switchovers;
    private final EvacuationSettings settings;
    private final ClusterFailover clusterFailover;
    private final Map<RegionId, Instant> failingSince = new ConcurrentHashMap<>();
    private final Map<RegionId, String> skipReasons = new ConcurrentHashMap<>();
    private final Map<RegionId, LoadHistory> loadHistory = new ConcurrentHashMap<>();

    /** The revision of the last observation, if that found nothing wrong. Accessed only by {@link #keys}. */
    private Optional<Revision> stableRevision = Optional.empty();

    private long observedAtNanos;

    /**
     * The last two load samples taken while a region was healthy. After a failure, the earlier one describes what the
     * region served, because the later one can overlap the failure.
     */
    private record LoadHistory(long atNanos, RegionLoads latest, RegionLoads previous) {

        LoadHistory with(LoadHistory next) {
            return next.atNanos - atNanos < LOAD_SAMPLE_INTERVAL.toNanos()
                    ? this
                    : new LoadHistory(next.atNanos, next.latest, latest);
        }
    }

    EvacuationReconciler(
            LongSupplier nanoClock,
            RegionMonitor monitor,
            SwitchoverRequester switchovers,
            EvacuationSettings settings) {
        this.nanoClock = nanoClock;
        this.monitor = monitor;
        this.switchovers = switchovers;
        this.settings = settings;
        this.clusterFailover = new ClusterFailover(monitor, settings);
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions(NAME, 1, LEASE_DURATION, settings.interval());
    }

    @Override
    public void watch(Controller<RegionId> controller, ClusterStateReplica replica) {
        replica.onChange(_ -> controller.wakeAll());
    }

    /** Also samples the load on every replica, because the lease holder can be lost together with the failed region. */
    @Override
    public Set<RegionId> keys() {
        RegionMonitor.Sample sample = monitor.sample();
        if (isStable(sample.health())
                && sample.failingClusters().isEmpty()
                && stableRevision.equals(Optional.of(sample.revision()))
                && !isObservationDue()) {
            recordLoads(sample.health(), sample.loads());
            return Set.of();
        }
        stableRevision = Optional.empty();
        observedAtNanos = nanoClock.getAsLong();
        Observation observed = monitor.observe();
        recordLoads(observed.health(), observed.loads());
        Set<RegionId> withClusterFailure = observed.pendingClusterControls().stream()
                .map(RoutingControlId::region)
                .collect(Collectors.toSet());
        if (isStable(observed.health()) && observed.evacuations().isEmpty() && withClusterFailure.isEmpty()) {
            stableRevision = Optional.of(sample.revision());
        }
        return observed.health().keySet().stream()
                .filter(region -> !observed.health(region).isHealthy()
                        || observed.evacuations().containsKey(region)
                        || withClusterFailure.contains(region))
                .collect(Collectors.toSet());
    }

    private static boolean isStable(Map<RegionId, RegionHealth> health) {
        return health.values().stream().allMatch(region -> region.isHealthy() && region.down() == 0);
    }

    /**
     * Opinions change without a new revision. A failure is dated from its opinions and must persist for
     * {@code failedAfter}, so reading them once within that time does not delay the exclusion.
     */
    private boolean isObservationDue() {
        return nanoClock.getAsLong() - observedAtNanos
                >= settings.failedAfter().minus(settings.interval()).toNanos();
    }

    private void recordLoads(Map<RegionId, RegionHealth> health, RegionLoads loads) {
        loadHistory.keySet().retainAll(health.keySet());
        LoadHistory sample = new LoadHistory(nanoClock.getAsLong(), loads, RegionLoads.UNKNOWN);
        health.values().stream()
                .filter(region -> region.isHealthy() && loads.known())
                .forEach(region -> loadHistory.merge(region.region(), sample, LoadHistory::with));
    }

    @Override
    public Duration reconcile(RegionId region, ReconcileContext context) {
        Observation observed = monitor.observe();
        RegionHealth health = observed.health(region);
        if (health.isHealthy()) {
            failingSince.remove(region);
            skipReasons.remove(region);
        }
        Evacuation running = observed.evacuations().get(region);
        if (running != null) {
            advanceEvacuation(running, observed, context);
        } else {
            health.failure().ifPresent(failure -> handleFailure(region, failure, observed, context));
        }
        clusterFailover.reconcile(region, observed, context);
        return settings.interval();
    }

    @Override
    public void release(RegionId region) {
        failingSince.remove(region);
        skipReasons.remove(region);
        switchovers.clearAttempts(region);
        clusterFailover.release(region);
    }

    private void handleFailure(RegionId region, Failure failure, Observation observed, ReconcileContext context) {
        Instant since = failure.since().orElseGet(() -> failingSince.computeIfAbsent(region, _ -> observed.now()));
        boolean isOff = observed.controlSetting(region).state() == ControlState.OFF;
        if (isOff || observed.now().isBefore(since.plus(settings.failedAfter()))) {
            return;
        }
        if (failure.since().isEmpty() && awaitsReleaseAnalysis(region, since, observed)) {
            return;
        }
        Optional<String> blocker = reasonToSkipFailover(region, since, observed);
        if (blocker.isPresent()) {
            recordSkippedFailover(region, failure, blocker.get(), context);
            return;
        }
        RegionLoads previous = Optional.ofNullable(loadHistory.get(region))
                .map(LoadHistory::previous)
                .orElse(RegionLoads.UNKNOWN);
        EvacuationImpact impact = ImpactEstimator.estimate(region, observed.state(), previous);
        Optional<String> rejection = context.changeStore(change -> {
            if (hasActiveEvacuation(change, region)) {
                return Optional.empty();
            }
            Optional<String> violation =
                    RoutingControlService.set(change, region, ControlSetting.OFF, ACTOR, failure.reason());
            if (violation.isEmpty()) {
                startFailureEvacuation(change, region, failure, impact);
            }
            return violation;
        });
        rejection.ifPresentOrElse(
                reason -> recordSkippedFailover(region, failure, reason, context),
                () -> log.warn("took region {} out of service: {}", region, failure.reason()));
    }

    /** Returns whether the errors in the region can be those of new releases that are about to be rolled back. */
    private boolean awaitsReleaseAnalysis(RegionId region, Instant since, Observation observed) {
        List<ClusterId> failing = observed.failingClusters().stream()
                .filter(id -> id.region().equals(region))
                .flatMap(id -> id.cluster().stream())
                .toList();
        return observed.now().isBefore(since.plus(ClusterFailoverDecider.DEPLOYMENT_GRACE_PERIOD))
                && !failing.isEmpty()
                && failing.stream().allMatch(monitor::isDeploying);
    }

    /** Returns why a failed region must stay in service, or empty if it can be taken out. */
    private Optional<String> reasonToSkipFailover(RegionId region, Instant since, Observation observed) {
        if (!settings.automatic()) {
            return Optional.of("holdfast.region.evacuations.automatic is false");
        }
        if (!observed.hasOtherHealthyRegion(region)) {
            return Optional.of("no other region is on and healthy");
        }
        return observed.control(region)
                .filter(control -> control.toggledAt().isAfter(since))
                .map(control -> control.changedBy() + " turned its routing control on after the failure");
    }

    private static boolean hasActiveEvacuation(StateView view, RegionId region) {
        return RegionResources.evacuations(view).stream()
                .anyMatch(evacuation -> evacuation.region().equals(region) && !evacuation.hasEnded());
    }

    private void startFailureEvacuation(StateChange change, RegionId region, Failure failure, EvacuationImpact impact) {
        Evacuation started = EvacuationService.newEvacuation(
                change,
                region,
                Evacuation.Cause.FAILURE,
                settings.automaticEvacuationPlan(),
                impact,
                ACTOR,
                failure.reason());
        String message = "Region " + region + " failed: " + failure.reason() + ". " + impact.describe();
        change.record(JournalEntry.of(EventType.REGION_FAILED, ACTOR, message)
                .about(region)
                .with(EvacuationService.eventDetails(started)));
        RegionResources.addEvacuation(
                change, started.transitionTo(Evacuation.Phase.EVACUATED, failure.reason(), change.now()));
    }

    /** Records an event only when the reason changes. */
    private void recordSkippedFailover(RegionId region, Failure failure, String reason, ReconcileContext context) {
        if (reason.equals(skipReasons.get(region))) {
            return;
        }

        context.changeStore(change -> change.record(JournalEntry.of(
                        EventType.REGION_FAILOVER_SKIPPED,
                        ACTOR,
                        "Region " + region + " failed but remains in service: " + reason)
                .about(region)
                .with(Map.of("failure", failure.reason(), "reason", reason))));
        skipReasons.put(region, reason);
        log.warn("region {} failed but remains in service: {}", region, reason);
    }

    private void advanceEvacuation(Evacuation running, Observation observed, ReconcileContext context) {
        EvacuationSnapshot snapshot = snapshot(running, observed);
        EvacuationDecider.Decision decision = EvacuationDecider.decide(snapshot);
        if (!decision.next().equals(running)) {
            context.changeStore(
                    change -> isStored(change, running) ? persistDecision(change, running, decision) : running);
        }
        decision.switchovers().stream()
                .filter(cluster -> isSteady(cluster, observed.state()))
                .forEach(cluster -> switchovers.requestSwitchover(
                        running.region(), cluster, switchoverCandidates(cluster, running.region(), observed.state())));
    }

    /** Returns whether the cluster has a primary with no failover or switchover in progress. */
    private static boolean isSteady(ClusterId cluster, ClusterState state) {
        return Optional.ofNullable(state.clusters().get(cluster))
                .flatMap(ClusterSnapshot::primary)
                .filter(primary -> primary.record().phase() == FailoverPhase.STEADY)
                .isPresent();
    }

    private EvacuationSnapshot snapshot(Evacuation running, Observation observed) {
        RegionId region = running.region();
        Map<Boolean, List<ClusterId>> canMove = ImpactEstimator.primariesIn(region, observed.state()).stream()
                .filter(cluster -> hasStandbyOutside(region, cluster, observed.state()))
                .collect(Collectors.partitioningBy(cluster ->
                        !switchoverCandidates(cluster, region, observed.state()).isEmpty()));
        return new EvacuationSnapshot(
                observed.now(),
                running,
                observed.controlSetting(region),
                observed.health(region),
                observed.hasOtherHealthyRegion(region),
                observed.loads(),
                monitor.unreadyApplications(running, observed.state()),
                canMove.getOrDefault(true, List.of()),
                canMove.getOrDefault(false, List.of()),
                ImpactEstimator.dependentClusters(region, observed.state()));
    }

    private static boolean hasStandbyOutside(RegionId region, ClusterId cluster, ClusterState state) {
        return Stream.ofNullable(state.clusters().get(cluster))
                .flatMap(snapshot -> snapshot.nodes().stream())
                .anyMatch(node ->
                        !node.region().equals(region) && !node.failover().nofailover());
    }

    private static List<NodeId> switchoverCandidates(ClusterId cluster, RegionId region, ClusterState state) {
        return Optional.ofNullable(state.clusters().get(cluster))
                .map(snapshot -> SwitchoverRequester.candidates(snapshot, region))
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
        return result.equals(running)
                ? running
                : EvacuationService.saveAndJournal(change, result, ACTOR, result.status());
    }
}
