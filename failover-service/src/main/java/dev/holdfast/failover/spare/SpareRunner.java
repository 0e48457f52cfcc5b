package dev.holdfast.failover.spare;

import dev.holdfast.failover.hook.DueHooks;
import dev.holdfast.failover.primary.PrimaryLoop;
import dev.holdfast.failover.primary.PrimaryRunner;
import dev.holdfast.failover.primary.PrimaryTimings;
import dev.holdfast.failover.webhook.ServiceCalls;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.HeldLease;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Redundancy;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has spares take traffic and rest again. Every replica looks at every cluster, and needs no lease: what is decided rests on
 * the store alone and is decided again inside the change that stores it, so it happens once. Only where webhooks activate spares,
 * and only while there is something to ask for, one replica asks and tells what came of it. Used by one thread.
 */
public final class SpareRunner implements PrimaryLoop.Alongside {

    private static final Logger log = LoggerFactory.getLogger(SpareRunner.class);

    static final String SERVICE = "failover-service";

    private final ClusterStateStore store;
    private final PrimaryRunner.SharedState shared;
    private final PrimaryRunner.Reach reach;
    private final PrimaryTimings timings;
    private final PrimaryRunner.Self self;
    private final SpareMetrics metrics;
    private final Map<ClusterId, SpareService> services = new HashMap<>();

    public SpareRunner(
            PrimaryRunner.SharedState shared,
            PrimaryRunner.Reach reach,
            PrimaryTimings timings,
            PrimaryRunner.Self self,
            SpareMetrics metrics) {
        this.store = shared.store();
        this.shared = shared;
        this.reach = reach;
        this.timings = timings;
        this.self = self;
        this.metrics = metrics;
    }

    private record Seen(Instant now, boolean paused) {}

    /** Looks at every cluster once. Throws {@link StoreUnavailableException} when the store is away; nothing is done then. */
    @Override
    public void sweep(Runnable wake) {
        Map<ClusterId, ClusterState.Members> wanted =
                new HashMap<>(shared.replica().state().clusters());
        wanted.values().removeIf(members -> !hasSpares(members.cluster()));
        metrics.keepOnly(wanted.keySet());
        List.copyOf(services.keySet()).stream()
                .filter(cluster -> !wanted.containsKey(cluster))
                .forEach(this::leave);
        if (wanted.isEmpty()) {
            return;
        }
        Seen seen =
                store.read(view -> new Seen(view.now(), view.pauseEverywhere().isPresent()));
        wanted.forEach((cluster, members) -> {
            metrics.shows(cluster, members.spares());
            try {
                mind(members, seen, wake);
            } catch (StoreUnavailableException e) {
                throw e;
            } catch (RuntimeException e) {
                // A broken invariant stops this one cluster; the others go on.
                log.error("the spares of {} can't be minded for the moment", cluster, e);
            }
        });
    }

    static boolean hasSpares(Cluster cluster) {
        return cluster.settings().redundancy() == Redundancy.N_PLUS_ONE;
    }

    private void mind(ClusterState.Members members, Seen seen, Runnable wake) {
        ClusterId cluster = members.cluster().id();
        SpareSnapshot snapshot = SpareSnapshot.of(seen.now(), members, seen.paused());
        if (!snapshot.hasWork()) {
            leave(cluster);
        } else {
            services.computeIfAbsent(cluster, id -> service(id, wake)).tick(members, snapshot);
        }
        if (SpareDecider.decide(knowingAnswers(snapshot)).changes()) {
            store.<List<SpareDecision.Event>>change(change -> change.clusterSnapshot(cluster)
                            .filter(newest -> hasSpares(newest.cluster()))
                            .map(newest -> decided(change, newest))
                            .orElse(List.of()))
                    .forEach(event -> metrics.decided(cluster, event));
        }
    }

    private SpareSnapshot knowingAnswers(SpareSnapshot snapshot) {
        return Optional.ofNullable(services.get(snapshot.stored().cluster()))
                .map(service -> snapshot.knowing(service.answers(snapshot)))
                .orElse(snapshot);
    }

    private SpareService service(ClusterId cluster, Runnable wake) {
        ServiceCalls calls =
                new ServiceCalls(cluster, reach.web(), reach.executor(), self.nanoClock(), (action, done) -> {
                    self.metrics().webhookEnded(cluster, action.name(), done);
                    wake.run();
                });
        return new SpareService(
                cluster,
                store,
                new HeldLease(
                        shared.leases(),
                        "spares-" + cluster,
                        self.holder(),
                        timings.leaseTimeToLive(),
                        self.nanoClock()),
                new SpareService.Calls(
                        calls, new DueHooks(cluster, reach.web(), reach.executor(), self.nanoClock(), wake)),
                self.metrics());
    }

    private void leave(ClusterId cluster) {
        Optional.ofNullable(services.remove(cluster)).ifPresent(SpareService::close);
    }

    /** Leaves what is under way to the other replicas. */
    @Override
    public void close() {
        List.copyOf(services.keySet()).forEach(this::leave);
    }

    private List<SpareDecision.Event> decided(StateChange change, ClusterState.Members members) {
        ClusterId cluster = members.cluster().id();
        SpareSnapshot snapshot = knowingAnswers(
                SpareSnapshot.of(change.now(), members, change.pauseEverywhere().isPresent()));
        SpareDecision decision = SpareDecider.decide(snapshot);
        for (SpareDecision.Event event : decision.events()) {
            log.info("{}: {} ({})", cluster, event.text(), event.type());
            JournalEntry entry = JournalEntry.of(event.type(), SERVICE, event.text())
                    .about(cluster)
                    .with(evidence(event, snapshot, decision.next()));
            change.record(event.node().map(node -> entry.about(cluster, node)).orElse(entry));
        }
        if (decision.changes()) {
            change.put(decision.next());
        }
        return decision.events();
    }

    private static Map<String, Object> evidence(SpareDecision.Event event, SpareSnapshot snapshot, ClusterSpares next) {
        Map<String, Object> evidence = new HashMap<>();
        evidence.putAll(event.evidence());
        evidence.put("epoch", next.epoch());
        evidence.put("required", snapshot.required());
        evidence.put("lacking", next.lacking());
        evidence.put(
                "active",
                next.active().stream()
                        .map(activation -> activation.spare().value())
                        .toList());
        snapshot.members()
                .forEach(member -> evidence.put(
                        "node." + member.id(),
                        member.state()
                                + (member.spare() ? " SPARE" : "")
                                + member.healthySince()
                                        .map(since -> ", healthy since " + since)
                                        .orElse("")));
        return evidence;
    }

    /** What is to be shown of the cluster's spares; empty when it has none. */
    static Optional<SpareSnapshot> snapshot(ClusterState.Members members, Instant now, boolean pausedEverywhere) {
        return Optional.of(members)
                .filter(known -> hasSpares(known.cluster()))
                .map(known -> SpareSnapshot.of(now, known, pausedEverywhere));
    }
}
