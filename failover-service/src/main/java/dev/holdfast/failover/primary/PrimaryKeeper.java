package dev.holdfast.failover.primary;

import dev.holdfast.failover.consistency.ConsistencyChecks;
import dev.holdfast.failover.driver.Driver;
import dev.holdfast.failover.hook.DueHooks;
import dev.holdfast.failover.promotion.Appointment;
import dev.holdfast.failover.promotion.FailoverDecider;
import dev.holdfast.failover.promotion.FailoverReadiness;
import dev.holdfast.failover.promotion.FailoverSnapshot.Verification;
import dev.holdfast.failover.promotion.Order;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.ClusterSettings;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the primary of one cluster, as long as this replica holds the lease on it. Used by one thread. */
final class PrimaryKeeper implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(PrimaryKeeper.class);

    private final ClusterId cluster;
    private final ClusterStateStore store;
    private final Driver driver;
    private final FailoverMetrics metrics;
    private final HookKeeping hooks;
    private final ConsistencyKeeping consistency;
    private final ReadinessJournal readinessJournal;
    private final FailoverDecider decider = new FailoverDecider();
    private volatile Optional<Verification> verification = Optional.empty();
    private String waitsFor = "";

    /** What is done beside the keeping, and holds it up only where hooks are declared to. */
    record Beside(DueHooks hooks, ConsistencyChecks checks) {}

    PrimaryKeeper(ClusterId cluster, ClusterStateStore store, Driver driver, Beside beside, FailoverMetrics metrics) {
        this.cluster = cluster;
        this.store = store;
        this.driver = driver;
        this.metrics = metrics;
        this.readinessJournal = new ReadinessJournal(cluster, store);
        this.hooks = new HookKeeping(store, beside.hooks(), metrics);
        this.consistency = new ConsistencyKeeping(store, beside.checks(), metrics);
    }

    /**
     * What is known when a look at the cluster begins.
     *
     * @param members the cluster as the replica knows it
     * @param stored the primary
     */
    record Known(
            Instant now,
            Optional<ClusterPrimary.Pause> pausedEverywhere,
            ClusterState.Members members,
            Optional<ClusterPrimary> stored) {}

    /** Whether it can keep a cluster of these settings. */
    boolean fits(ClusterSettings settings) {
        return driver.fits(settings);
    }

    /** Does what is to be done now. Throws as the store does. */
    void tick(Known known, Lease lease) {
        Optional<ClusterPrimary> stored = known.stored();
        stored.ifPresent(metrics::keeps);
        driver.follow(known.members(), stored.map(ClusterPrimary::record));
        if (!driver.hasAskedAll()) {
            // Whoever hasn't had time to answer yet may know better than the others.
            return;
        }
        PrimaryFacts facts = new PrimaryFacts(
                known.now(),
                known.members(),
                driver.reports(known.members(), stored.map(ClusterPrimary::record)),
                verification,
                known.pausedEverywhere(),
                Optional.empty(),
                Optional.empty(),
                true,
                Optional.empty());
        if (stored.isEmpty()) {
            appoint(facts, lease);
            return;
        }
        if (known.members().cluster().settings().postgresql().isPresent()) {
            metrics.lag(
                    known.members(),
                    ReplicationLag.of(
                            facts.reports().entrySet().stream()
                                    .collect(Collectors.toMap(
                                            Map.Entry::getKey,
                                            report ->
                                                    report.getValue().position().flushed())),
                            stored.get().record().reign().primary()));
        }
        hooks.tick(stored.get(), facts.policy(), lease);
        consistency.tick(stored.get(), facts, lease);
        Keeping keeping = decide(stored.get(), facts.knowing(verification, hasLooked(known.members(), stored.get())));
        if (keeping.changes()) {
            Optional<Keeping> persisted = store.change(change -> change.primary(cluster)
                    .flatMap(current -> change.clusterSnapshot(cluster).map(newest -> {
                        Keeping again = decide(
                                current, facts(change, newest).knowing(verification, hasLooked(newest, current)));
                        if (again.changes()) {
                            change.requireLease(lease);
                            PrimaryJournal.store(change, again);
                        }
                        return again;
                    })));
            if (persisted.isEmpty()) {
                return;
            }
            keeping = persisted.get();
        }
        List<Order> orders = keeping.orders(facts.policy());
        if (orders.stream().noneMatch(Order.Lease.class::isInstance)
                || isStillIn(keeping.decision().record().number().epoch())) {
            give(orders);
        }
        FailoverReadiness readiness = decider.readiness(facts.snapshot(stored.get()));
        metrics.readiness(cluster, readiness);
        readinessJournal.update(readiness, known.now(), lease);
    }

    /**
     * Whether the store has no newer epoch yet. A lease is reckoned from what the agent's clock read before this is asked. So it
     * ends in time for whoever finds a newer epoch later, however long this replica has been held up.
     */
    private boolean isStillIn(long epoch) {
        return store.<Boolean>read(view -> view.primary(cluster)
                .filter(current -> current.record().number().epoch() == epoch)
                .isPresent());
    }

    private Keeping decide(ClusterPrimary stored, PrimaryFacts facts) {
        return Keeping.decide(decider, stored, facts);
    }

    private PrimaryFacts facts(StateView view, ClusterState.Members members) {
        return PrimaryFacts.of(
                view, members, driver.reports(members, members.primary().map(ClusterPrimary::record)));
    }

    private boolean hasLooked(ClusterState.Members members, ClusterPrimary current) {
        return members.cluster().settings().postgresql().isEmpty()
                || consistency.hasLookedIn(current.record().number().epoch());
    }

    private void appoint(PrimaryFacts facts, Lease lease) {
        Appointment appointment = facts.appointment();
        switch (appointment) {
            case Appointment.Wait waits -> {
                if (!waits.reason().equals(waitsFor)) {
                    log.info("{} has no primary yet: {}", cluster, waits.reason());
                    waitsFor = waits.reason();
                }
            }
            case Appointment.Create ignored -> give(appointment.order().stream().toList());
            case Appointment.Start ignored -> give(appointment.order().stream().toList());
            case Appointment.Appoint ignored ->
                store.change(change -> {
                    Optional<ClusterState.Members> newest = change.clusterSnapshot(cluster);
                    if (newest.isPresent()
                            && change.primary(cluster).isEmpty()
                            && facts(change, newest.get()).appointment() instanceof Appointment.Appoint appoint) {
                        change.requireLease(lease);
                        PrimaryJournal.appointed(
                                change,
                                new ClusterPrimary(cluster, appoint.record(), Optional.empty(), Revision.NONE),
                                PrimaryJournal.SERVICE);
                    }
                    return change.revision();
                });
        }
    }

    private void give(List<Order> orders) {
        for (Order order : orders) {
            driver.give(order, (done, detail) -> {
                if (order instanceof Order.Verify) {
                    verification = Optional.of(new Verification(order.number().epoch(), done, detail));
                }
            });
        }
    }

    @Override
    public void close() {
        driver.close();
        hooks.close();
        consistency.close();
        metrics.leaves(cluster);
    }
}
