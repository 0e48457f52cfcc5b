package dev.holdfast.failover.primary;

import dev.holdfast.failover.agent.AgentCalls;
import dev.holdfast.failover.agent.AgentOrders;
import dev.holdfast.failover.agent.AgentWatch;
import dev.holdfast.failover.agent.PostgresDriver;
import dev.holdfast.failover.client.WebCalls;
import dev.holdfast.failover.consistency.ConsistencyChecks;
import dev.holdfast.failover.driver.Driver;
import dev.holdfast.failover.hook.DueHooks;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.failover.webhook.WebhookDriver;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PauseEverywhere;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.LeaseLostException;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.platform.store.StaleVersionException;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the primaries of all clusters whose lease this replica gets. Replicas share the clusters; one goes on with what
 * another has stored. Whatever is free is taken at once, for its replica may have died; whoever has come to keep more than its
 * share gives clusters away again. The methods are called by one thread, but for {@link #keeps}.
 */
public final class PrimaryRunner {

    private static final Logger log = LoggerFactory.getLogger(PrimaryRunner.class);

    /** A lease is renewed when a third of its time is over: two renewals may fail. */
    private static final int RENEWALS_PER_LEASE = 3;

    /** Each replica holds a lease whose name begins so, by which the others count it. */
    private static final String PRESENCE = "keeper-of-primaries ";

    private final ClusterStateStore store;
    private final Leases leases;
    private final ClusterStateReplica replica;
    private final Reach reach;
    private final PrimaryTimings timings;
    private final Self self;
    private final Runnable wake;
    private final Map<ClusterId, Held> held = new ConcurrentHashMap<>();
    private final Map<ClusterId, Long> askAgainAt = new HashMap<>();
    private Optional<Lease> presence = Optional.empty();
    private long shareAt;

    /** A cluster that is kept here. */
    private record Held(PrimaryKeeper keeper, Lease lease, long renewAt) {}

    /**
     * What the replicas share.
     *
     * @param replica follows the store
     */
    public record SharedState(ClusterStateStore store, Leases leases, ClusterStateReplica replica) {}

    /**
     * How others are called.
     *
     * @param web their hooks
     * @param executor runs each order to an agent, and each call of a hook
     */
    public record Reach(AgentCalls agents, WebCalls web, Executor executor) {}

    /**
     * This replica.
     *
     * @param holder its name in leases, which no other replica has
     * @param nanoClock for lengths of time
     * @param metrics where it counts
     */
    public record Self(String holder, LongSupplier nanoClock, FailoverMetrics metrics) {}

    /** @param wake makes the next sweep come at once */
    PrimaryRunner(SharedState shared, Reach reach, PrimaryTimings timings, Self self, Runnable wake) {
        this.store = shared.store();
        this.leases = shared.leases();
        this.replica = shared.replica();
        this.reach = reach;
        this.timings = timings;
        this.self = self;
        this.wake = wake;
        this.shareAt = self.nanoClock().getAsLong();
    }

    private record Seen(
            Instant now, Optional<ClusterPrimary.Pause> pausedEverywhere, Map<ClusterId, ClusterPrimary> primaries) {}

    /** Looks at every cluster once. Throws {@link StoreUnavailableException} when the store is away; nothing is done then. */
    void sweep() {
        Map<ClusterId, ClusterState.Members> wanted =
                new HashMap<>(replica.state().clusters());
        wanted.values()
                .removeIf(members -> members.cluster().settings().failover().isEmpty());
        held.entrySet().stream()
                .filter(mine -> !isKept(mine.getValue(), wanted.get(mine.getKey())))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::drop);
        Map<ClusterId, Held> mine = new HashMap<>();
        wanted.forEach((cluster, members) -> hold(members).ifPresent(kept -> mine.put(cluster, kept)));
        boolean hasTooMany = keepsMoreThanItsShare(wanted.size());
        if (mine.isEmpty()) {
            return;
        }
        Seen seen = store.read(view -> new Seen(
                view.now(),
                view.pauseEverywhere().map(PauseEverywhere::pause),
                view.primaries().stream().collect(Collectors.toMap(ClusterPrimary::cluster, Function.identity()))));
        mine.forEach((cluster, kept) -> tick(
                kept,
                new PrimaryKeeper.Known(
                        seen.now(),
                        seen.pausedEverywhere(),
                        Objects.requireNonNull(wanted.get(cluster)),
                        Optional.ofNullable(seen.primaries().get(cluster)))));
        if (hasTooMany) {
            giveOneAway(seen);
        }
    }

    /** Asked now and then; in between it is false. One cluster alone can't be shared. */
    private boolean keepsMoreThanItsShare(int clusters) {
        long now = self.nanoClock().getAsLong();
        if (clusters < 2 || now - shareAt < 0) {
            return false;
        }
        shareAt = now + renewalInterval().toNanos();
        // It runs out before those on clusters do: who takes over from the dead doesn't count them any more.
        presence = leases.acquire(
                PRESENCE + self.holder(),
                self.holder(),
                timings.leaseTimeToLive().dividedBy(2));
        int replicas = Math.max(1, leases.countHeld(PRESENCE));
        return held.size() > Math.ceilDiv(clusters, replicas);
    }

    /** One at rest, since nobody looks at it until another replica has taken it, which takes about a tick. */
    private void giveOneAway(Seen seen) {
        held.keySet().stream()
                .filter(cluster -> Optional.ofNullable(seen.primaries().get(cluster))
                        .filter(primary -> primary.record().phase() == FailoverPhase.STEADY)
                        .isPresent())
                .findAny()
                .ifPresent(cluster -> {
                    log.info("the primary of {} is left to another replica, which keeps fewer", cluster);
                    drop(cluster);
                    askAgainAt.put(cluster, shareAt);
                });
    }

    private Duration renewalInterval() {
        return timings.leaseTimeToLive().dividedBy(RENEWALS_PER_LEASE);
    }

    private void tick(Held mine, PrimaryKeeper.Known known) {
        ClusterId cluster = known.members().cluster().id();
        try {
            mine.keeper().tick(known, mine.lease());
        } catch (StaleVersionException | LeaseLostException e) {
            log.info("the primary of {} is kept elsewhere now: {}", cluster, e.getMessage());
            forget(cluster);
        } catch (StoreUnavailableException e) {
            throw e;
        } catch (RuntimeException e) {
            // A broken invariant stops this one cluster, and another replica may know better; the others go on.
            log.error("the primary of {} can't be kept here for the moment", cluster, e);
            drop(cluster);
            askAgainAt.put(
                    cluster,
                    self.nanoClock().getAsLong() + timings.leaseTimeToLive().toNanos());
        }
    }

    /** One that was deleted, and maybe declared anew as another kind, is not kept any more. */
    private static boolean isKept(Held mine, ClusterState.@Nullable Members members) {
        return members != null && mine.keeper().fits(members.cluster().settings());
    }

    private Optional<Held> hold(ClusterState.Members members) {
        ClusterId cluster = members.cluster().id();
        long now = self.nanoClock().getAsLong();
        Held mine = held.get(cluster);
        if (mine != null && now - mine.renewAt() < 0) {
            return Optional.of(mine);
        }
        if (mine == null && now - askAgainAt.getOrDefault(cluster, now) < 0) {
            return Optional.empty();
        }
        Optional<Lease> granted = leases.acquire("primary-" + cluster, self.holder(), timings.leaseTimeToLive());
        if (granted.isEmpty()) {
            forget(cluster);
            askAgainAt.put(cluster, now + timings.tickInterval().toNanos());
            return Optional.empty();
        }
        long renewAt = now + renewalInterval().toNanos();
        Held renewed = new Held(mine == null ? keeper(members) : mine.keeper(), granted.get(), renewAt);
        held.put(cluster, renewed);
        return Optional.of(renewed);
    }

    private PrimaryKeeper keeper(ClusterState.Members members) {
        ClusterId cluster = members.cluster().id();
        log.info("the primary of {} is kept here", cluster);
        return new PrimaryKeeper(
                cluster,
                store,
                driver(members.cluster()),
                new PrimaryKeeper.Beside(
                        new DueHooks(cluster, reach.web(), reach.executor(), self.nanoClock(), wake),
                        new ConsistencyChecks(
                                cluster, reach.agents(), reach.executor(), ConsistencyChecks.PAUSE, wake)),
                self.metrics());
    }

    /** Whether the lease on a cluster is held here. The only method that any thread may call. */
    boolean keeps(ClusterId cluster) {
        return held.containsKey(cluster);
    }

    private Driver driver(Cluster cluster) {
        if (cluster.settings().webhook().isPresent()) {
            return new WebhookDriver(cluster.id(), reach.web(), reach.executor(), self.nanoClock(), (action, done) -> {
                self.metrics().webhookEnded(cluster.id(), action.name(), done);
                wake.run();
            });
        }
        AgentWatch watch = new AgentWatch(cluster.id(), reach.agents(), timings.pollInterval(), self.nanoClock(), wake);
        return new PostgresDriver(
                watch, new AgentOrders(cluster.id(), reach.agents(), watch, reach.executor(), self.nanoClock()));
    }

    /** Gives all leases back, so that another replica goes on at once. */
    void release() {
        held.values().forEach(mine -> mine.keeper().close());
        held.values().forEach(mine -> leases.release(mine.lease()));
        held.clear();
        presence.ifPresent(leases::release);
    }

    private void drop(ClusterId cluster) {
        Optional.ofNullable(forget(cluster)).ifPresent(mine -> leases.release(mine.lease()));
    }

    private @Nullable Held forget(ClusterId cluster) {
        Held mine = held.remove(cluster);
        if (mine != null) {
            mine.keeper().close();
        }
        return mine;
    }
}
