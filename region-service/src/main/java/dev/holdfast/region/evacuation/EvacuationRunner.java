package dev.holdfast.region.evacuation;

import dev.holdfast.model.evacuation.Evacuation;
import dev.holdfast.model.evacuation.Impact;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.HeldLease;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.evacuation.plan.EvacuationDecider;
import dev.holdfast.region.evacuation.plan.EvacuationSnapshot;
import dev.holdfast.region.evacuation.plan.Impacts;
import dev.holdfast.region.evacuation.plan.RegionHealth;
import dev.holdfast.region.lease.LeasedLoop;
import dev.holdfast.region.load.RegionLoads;
import dev.holdfast.region.safety.ControlSetting;
import dev.holdfast.region.topology.RoutingControls;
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
 * Takes failed regions out of service and carries out evacuations, on one replica at a time. All that has to outlive it is in the store,
 * each step in one change.
 */
final class EvacuationRunner extends LeasedLoop {

    private static final Logger log = LoggerFactory.getLogger(EvacuationRunner.class);

    static final String ACTOR = "region-service";

    /** Rates are counted over as long, and most failures are known sooner. */
    private static final Duration BETWEEN_LOADS = Duration.ofSeconds(10);

    private final ClusterStateStore store;
    private final RegionWatch watch;
    private final PrimaryMoves moves;
    private final EvacuationSettings settings;
    private final Map<RegionId, Instant> failing = new HashMap<>();
    private final Map<RegionId, String> kept = new HashMap<>();
    private final Map<RegionId, Served> served = new HashMap<>();

    /**
     * What gateways told at two looks while a region was fit. When it fails, the earlier one says what it served: what is counted until the
     * failure is known belongs in part to the time after it.
     */
    private record Served(Instant at, RegionLoads last, RegionLoads before) {

        static final Served NOTHING = new Served(Instant.EPOCH, RegionLoads.UNKNOWN, RegionLoads.UNKNOWN);

        Served with(RegionLoads loads, Instant now) {
            return now.isBefore(at.plus(BETWEEN_LOADS)) ? this : new Served(now, loads, last);
        }
    }

    EvacuationRunner(
            ClusterStateStore store,
            HeldLease lease,
            RegionWatch watch,
            PrimaryMoves moves,
            EvacuationSettings settings,
            ThreadFactory threads) {
        super(lease, threads);
        this.store = store;
        this.watch = watch;
        this.moves = moves;
        this.settings = settings;
    }

    /** Looks again whenever the state changes. */
    EvacuationRunner follow(ClusterStateReplica replica) {
        replica.onChange(state -> wake());
        return this;
    }

    @Override
    protected Duration look() {
        attempt("looking after the regions", this::step);
        return settings.interval();
    }

    /** One look at all regions. Throws as the store does. */
    void step() {
        // Every replica looks, so that each knows what a region has served: the one that acts may be lost with it.
        watch.ask();
        Optional<Lease> held = lease().current();
        RegionWatch.Seen seen = watch.look();
        failing.keySet().retainAll(seen.health().keySet());
        served.keySet().retainAll(seen.health().keySet());
        seen.health().forEach((region, health) -> {
            if (health.isFit()) {
                failing.remove(region);
                kept.remove(region);
                if (seen.loads().known()) {
                    Served earlier = served.getOrDefault(region, Served.NOTHING);
                    served.put(region, earlier.with(seen.loads(), seen.now()));
                }
            }
            held.ifPresent(lease -> lookAfter(region, health, seen, lease));
        });
    }

    private void lookAfter(RegionId region, RegionHealth health, RegionWatch.Seen seen, Lease held) {
        Evacuation running = seen.evacuations().get(region);
        if (running != null) {
            carryOn(running, seen, held);
        } else {
            health.failure().ifPresent(failure -> failed(region, failure, seen, held));
        }
    }

    private void failed(RegionId region, RegionHealth.Failure failure, RegionWatch.Seen seen, Lease held) {
        Instant since = failure.since().orElseGet(() -> failing.computeIfAbsent(region, _ -> seen.now()));
        boolean isOff = seen.control(region).state() == ControlState.OFF;
        if (isOff || seen.now().isBefore(since.plus(settings.failedAfter()))) {
            return;
        }
        Optional<String> objection = objection(region, since, seen);
        if (objection.isPresent()) {
            keep(region, failure, objection.get(), held);
            return;
        }
        RegionLoads before = served.getOrDefault(region, Served.NOTHING).before();
        Impact impact = Impacts.of(region, seen.state(), before);
        Optional<String> refused = store.change(change -> {
            change.requireLease(held);
            return isEvacuated(change, region)
                    ? Optional.<String>empty()
                    : RoutingControls.turn(change, region, ControlSetting.OFF, ACTOR, failure.reason())
                            .or(() -> {
                                begin(change, region, failure, impact);
                                return Optional.empty();
                            });
        });
        refused.ifPresentOrElse(
                why -> keep(region, failure, why, held),
                () -> log.warn("region {} is out of service: {}", region, failure.reason()));
    }

    /** Why a region that has failed is left alone. */
    private Optional<String> objection(RegionId region, Instant since, RegionWatch.Seen seen) {
        if (!settings.automatic()) {
            return Optional.of("holdfast.region.evacuations.automatic is false");
        }
        if (!seen.hasFitRegionBesides(region)) {
            return Optional.of("no other region is on, and fit");
        }
        return Optional.ofNullable(seen.controls().get(region))
                .filter(control -> control.turnedAt().isAfter(since))
                .map(control -> control.changedBy() + " has turned it on since");
    }

    private static boolean isEvacuated(StateView view, RegionId region) {
        return view.evacuations().stream()
                .anyMatch(evacuation -> evacuation.region().equals(region) && !evacuation.hasEnded());
    }

    private void begin(StateChange change, RegionId region, RegionHealth.Failure failure, Impact impact) {
        Evacuation begun = Evacuations.first(
                change, region, Evacuation.Cause.FAILURE, settings.planOfFailures(), impact, ACTOR, failure.reason());
        change.record(JournalEntry.of(
                        EventType.REGION_FAILED,
                        ACTOR,
                        "Region " + region + " has failed: " + failure.reason() + ". " + impact.inWords())
                .about(region)
                .with(Evacuations.facts(begun)));
        change.put(begun.enters(Evacuation.Phase.AWAY, failure.reason(), change.now()));
    }

    /** Journaled once for each reason in a row. */
    private void keep(RegionId region, RegionHealth.Failure failure, String why, Lease held) {
        if (why.equals(kept.put(region, why))) {
            return;
        }
        log.warn("region {} has failed and gets traffic all the same: {}", region, why);
        store.change(change -> {
            change.requireLease(held);
            return change.record(JournalEntry.of(
                            EventType.REGION_KEPT,
                            ACTOR,
                            "Region " + region + " has failed, and gets traffic all the same: " + why)
                    .about(region)
                    .with(Map.of("failure", failure.reason(), "reason", why)));
        });
    }

    private void carryOn(Evacuation running, RegionWatch.Seen seen, Lease held) {
        EvacuationSnapshot snapshot = snapshot(running, seen);
        EvacuationDecider.Decision decision = EvacuationDecider.decide(snapshot);
        if (!decision.next().equals(running)) {
            store.change(change -> {
                change.requireLease(held);
                return isStored(change, running) ? record(change, running, decision) : running;
            });
        }
        decision.move().stream()
                .filter(cluster -> isSteady(cluster, seen.state()))
                .forEach(cluster -> moves.ask(
                        cluster,
                        candidates(cluster, running.region(), seen.state()),
                        "region " + running.region() + " is evacuated"));
    }

    /** Whether nothing is done about its primary already. */
    private static boolean isSteady(ClusterId cluster, ClusterState state) {
        return Optional.ofNullable(state.clusters().get(cluster))
                .flatMap(ClusterState.Members::primary)
                .filter(primary -> primary.record().phase() == FailoverPhase.STEADY)
                .isPresent();
    }

    private static EvacuationSnapshot snapshot(Evacuation running, RegionWatch.Seen seen) {
        RegionId region = running.region();
        return new EvacuationSnapshot(
                seen.now(),
                running,
                seen.control(region),
                seen.health(region),
                seen.hasFitRegionBesides(region),
                seen.loads(),
                seen.lacking().getOrDefault(region, List.of()),
                Impacts.primariesIn(region, seen.state()).stream()
                        .filter(cluster ->
                                !candidates(cluster, region, seen.state()).isEmpty())
                        .toList());
    }

    private static List<NodeId> candidates(ClusterId cluster, RegionId region, ClusterState state) {
        return Optional.ofNullable(state.clusters().get(cluster))
                .map(members -> PrimaryMoves.candidates(members, region))
                .orElse(List.of());
    }

    private static boolean isStored(StateView view, Evacuation running) {
        return view.evacuations().stream().anyMatch(running::equals);
    }

    private static Evacuation record(StateChange change, Evacuation running, EvacuationDecider.Decision decision) {
        Evacuation next = decision.next();
        Optional<String> objection = decision.control()
                .flatMap(control -> RoutingControls.turn(change, running.region(), control, ACTOR, next.status()));
        Evacuation result = objection
                .map(why -> running.withStatus("it can't go on: " + why))
                .orElse(next);
        return result.equals(running) ? running : Evacuations.put(change, result, ACTOR, result.status());
    }
}
