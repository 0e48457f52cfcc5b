package dev.holdfast.platform.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ControllerTest {
    private static final Duration LEASE = Duration.ofSeconds(3);
    private static final Duration RETRY = Duration.ofMillis(200);

    private final AtomicLong nanos = new AtomicLong();
    private final InMemoryClusterStateStore store =
            new InMemoryClusterStateStore(() -> Instant.EPOCH.plusNanos(nanos.get()));
    private final AtomicInteger leaseStatements = new AtomicInteger();

    @Test
    void failingKeyBacksOffWithoutDelayingOtherKeys() {
        Replica replica = new Replica("one", "a", "b", "c");
        replica.sharedLease = true;
        replica.action = (key, _) -> {
            if (key.equals("b")) {
                throw new IllegalStateException("broken");
            }
        };

        step(8, replica);

        // Attempts at 0, 200, 600 and 1400 ms.
        assertThat(replica.calls).filteredOn("b"::equals).hasSize(4);
        assertThat(replica.calls).filteredOn("a"::equals).hasSize(8);
        assertThat(replica.calls).filteredOn("c"::equals).hasSize(8);
        assertThat(replica.released).isEmpty();
    }

    @Test
    void failingKeyMovesToAnotherReplica() {
        Replica broken = new Replica("one", "a");
        Replica healthy = new Replica("two", "a");
        broken.action = (_, _) -> {
            throw new IllegalStateException("broken");
        };

        step(4, broken, healthy);

        assertThat(healthy.controller.owns("a")).isTrue();
        assertThat(broken.released).containsExactly("a");
    }

    @Test
    void reportsKeyAsStuckUntilItsReconciliationReturns() {
        Replica replica = new Replica("one", "a");
        Gauge stuck = replica.meters.get("holdfast.controller.keys.stuck").gauge();
        List<Double> readings = new ArrayList<>();
        replica.action = (_, _) -> {
            nanos.addAndGet(Duration.ofSeconds(29).toNanos());
            readings.add(stuck.value());
            nanos.addAndGet(Duration.ofSeconds(1).toNanos());
            readings.add(stuck.value());
        };

        step(1, replica);

        assertThat(readings).containsExactly(0.0, 1.0);
        assertThat(stuck.value()).isZero();
    }

    @Test
    void renewsAllLeasesWithOneStatement() {
        Replica replica = new Replica(
                "one", IntStream.range(0, 500).mapToObj(i -> "k" + i).toArray(String[]::new));

        step(15, replica);

        assertThat(leaseStatements).hasValue(3);
        assertThat(replica.calls).hasSize(15 * 500);
        assertThat(replica.leasesLost()).isZero();
    }

    @Test
    void anotherReplicaTakesOverOnlyAfterTheLeaseExpires() {
        Replica first = new Replica("one", "a");
        Replica second = new Replica("two", "a");
        step(1, first);

        step(14, second);
        assertThat(second.calls).isEmpty();
        step(1, second, first);

        assertThat(second.calls).containsExactly("a");
        assertThat(first.calls).containsExactly("a");
        assertThat(first.released).containsExactly("a");
        assertThat(first.leasesLost()).isEqualTo(1);
    }

    @Test
    void rejectsCommitOfReplicaThatPausedPastItsLease() {
        Replica paused = new Replica("one", "a");
        Replica second = new Replica("two", "a");
        AtomicBoolean written = new AtomicBoolean();
        paused.action = (_, context) -> {
            step(16, second);
            context.commit("tentative", _ -> true, _ -> "final", (_, _) -> written.set(true));
        };

        step(1, paused);

        assertThat(written).isFalse();
        assertThat(paused.controller.owns("a")).isFalse();
        step(1, paused);
        assertThat(paused.released).containsExactly("a");
    }

    @Test
    void commitsTheDecisionMadeInsideTheTransaction() {
        Replica replica = new Replica("one", "a");
        List<String> written = new ArrayList<>();
        List<String> results = new ArrayList<>();
        Predicate<String> hasChanges = decision -> !decision.equals("none");
        replica.action = (_, context) -> {
            results.add(context.commit("none", hasChanges, _ -> "unused", (_, decision) -> written.add(decision)));
            results.add(context.commit("stale", hasChanges, _ -> "none", (_, decision) -> written.add(decision)));
            results.add(context.commit("stale", hasChanges, _ -> "fresh", (_, decision) -> written.add(decision)));
        };

        step(1, replica);

        assertThat(results).containsExactly("none", "none", "fresh");
        assertThat(written).containsExactly("fresh");
    }

    @Test
    void storeOutageSuspendsKeysWithoutDiscardingTheirState() {
        Replica replica = new Replica("one", "a");
        step(1, replica);
        store.startOutage();

        step(30, replica);
        assertThat(replica.calls).hasSize(15);
        store.endOutage();
        step(1, replica);

        assertThat(replica.calls).hasSize(16);
        assertThat(replica.released).isEmpty();
    }

    @Test
    void releasesDeletedKeyAndItsLease() {
        Replica replica = new Replica("one", "a");
        step(1, replica);

        replica.keys.clear();
        step(1, replica);

        assertThat(replica.released).containsExactly("a");
        assertThat(store.acquire("a", "two", LEASE)).isPresent();
    }

    @Test
    void stopHandsKeysOverImmediately() {
        Replica first = new Replica("one", "a");
        Replica second = new Replica("two", "a");
        step(1, first, second);

        first.controller.stop();
        step(1, second);

        assertThat(first.released).containsExactly("a");
        assertThat(second.calls).containsExactly("a");
    }

    @Test
    void rebalancesKeysToReplicaThatStartsLater() {
        Replica first = new Replica("one", "a", "b", "c", "d");
        Replica second = new Replica("two", "a", "b", "c", "d");
        first.rebalance = true;
        second.rebalance = true;
        step(1, first);

        step(30, first, second);

        assertThat(first.keys).filteredOn(first.controller::owns).hasSize(2);
        assertThat(first.keys).allMatch(key -> first.controller.owns(key) != second.controller.owns(key));
        assertThat(first.leasesLost()).isZero();
    }

    @Test
    void leavesKeysToReplicasInOtherLocationsWhileThereAreAny() {
        List<Replica> replicas = Stream.of("east", "east", "west", "north")
                .map(location -> {
                    Replica replica = new Replica(UUID.randomUUID().toString(), "a", "b", "c", "d", "e", "f");
                    replica.rebalance = true;
                    replica.location = Optional.of(location);
                    replica.avoids = location.equals("east");
                    return replica;
                })
                .toList();
        Replica[] all = replicas.toArray(Replica[]::new);
        step(1, all[0]);

        step(150, all);
        replicas.forEach(replica -> replica.released.clear());
        step(50, all);

        assertThat(replicas)
                .extracting(replica ->
                        replica.keys.stream().filter(replica.controller::owns).count())
                .containsExactly(0L, 0L, 3L, 3L);
        assertThat(replicas).as("the keys stay where they are").allMatch(replica -> replica.released.isEmpty());

        step(50, all[0]);

        assertThat(all[0].keys).allMatch(all[0].controller::owns);
    }

    @Test
    void keepsAKeyThatBothARegionAndItsZoneWouldAvoid() {
        Replica inRegion = locatedReplica("east", true);
        Replica inZone = locatedReplica("east/a", true);

        step(50, inRegion, inZone);

        assertThat(List.of(inRegion, inZone)).anyMatch(replica -> replica.controller.owns("a"));
    }

    @Test
    void takesAnAvoidedKeyOnWhichTheOnlyReplicaElsewhereFails() {
        Replica near = locatedReplica("east", true);
        Replica broken = locatedReplica("west", false);
        step(50, near, broken);
        assertThat(broken.controller.owns("a")).isTrue();

        broken.action = (_, _) -> {
            throw new IllegalStateException("broken");
        };
        step(100, near, broken);
        near.calls.clear();
        step(100, near, broken);

        assertThat(near.calls).hasSize(100);
    }

    @Test
    void leavesNoShareOfTheKeysToAReplicaThatFails() {
        Replica working = new Replica("working", "a", "b");
        Replica broken = new Replica("broken", "a", "b");
        working.rebalance = true;
        broken.rebalance = true;
        broken.action = (_, _) -> {
            throw new IllegalStateException("broken");
        };
        step(300, working, broken);

        working.calls.clear();
        step(100, working, broken);

        assertThat(working.calls).hasSize(200);
    }

    private Replica locatedReplica(String location, boolean avoids) {
        Replica replica = new Replica(UUID.randomUUID().toString(), "a");
        replica.location = Optional.of(location);
        replica.avoids = avoids;
        return replica;
    }

    @Test
    void avoidsNoLocationWhileAReplicaHasNone() {
        Replica located = new Replica("one", "a", "b");
        Replica older = new Replica("two", "a", "b");
        located.location = Optional.of("east");
        located.avoids = true;
        located.rebalance = true;
        older.rebalance = true;

        step(50, located, older);

        assertThat(located.keys).filteredOn(located.controller::owns).hasSize(1);
    }

    @Test
    void takesOverOnlyFromAHolderThatHasMissedARenewal() {
        Replica holder = new Replica("one", "a");
        Replica other = new Replica("two", "a");
        step(1, holder, other);
        for (int i = 0; i < 20; i++) {
            other.controller.takeOver("a");
            step(1, holder, other);
        }
        assertThat(other.calls).isEmpty();

        for (int i = 0; i < 8; i++) {
            other.controller.takeOver("a");
            step(1, other);
        }

        assertThat(other.calls).as("after at most 2.4 s of a lease of 3 s").isNotEmpty();
    }

    @Test
    void extrapolatesTheStoreClockBetweenRenewals() {
        Replica replica = new Replica("one", "a");
        List<Instant> times = new ArrayList<>();
        replica.action = (_, context) -> times.add(context.now());

        step(2, replica);

        assertThat(times).containsExactly(Instant.EPOCH, Instant.EPOCH.plus(RETRY));
    }

    @Test
    void blockedKeyDelaysNoOtherKeyAndRunsAgainIfWokenMeanwhile() {
        Replica replica = new Replica("one", "blocked", "free");
        Semaphore unblock = new Semaphore(0);
        replica.action = (key, _) -> {
            if (key.equals("blocked")) {
                unblock.acquireUninterruptibly();
            }
        };
        replica.controller.start();
        try {
            await().until(() -> replica.calls.containsAll(List.of("blocked", "free")));
            int before = replica.calls.size();
            replica.controller.wake("blocked");
            replica.controller.wake("blocked");
            replica.controller.wake("free");
            await().until(() -> replica.calls.size() > before);
            assertThat(replica.calls).filteredOn("blocked"::equals).hasSize(1);

            unblock.release();
            await().untilAsserted(() ->
                    assertThat(replica.calls).filteredOn("blocked"::equals).hasSize(2));
        } finally {
            unblock.release(10);
            replica.controller.stop();
        }
    }

    @Test
    void discardsStateIfAnotherReplicaHeldTheLeaseBetweenTwoRenewals() {
        Replica paused = new Replica("one", "a");
        Replica second = new Replica("two", "a");
        step(1, paused);
        step(16, second);
        second.controller.stop();

        step(1, paused);

        assertThat(paused.calls).hasSize(2);
        assertThat(paused.released).containsExactly("a");
    }

    @Test
    void expectedFailureBacksOffAndKeepsTheLease() {
        Replica first = new Replica("one", "a");
        Replica second = new Replica("two", "a");
        List<Long> delays = new ArrayList<>();
        first.action = (_, context) -> delays.add(context.backOff().toMillis());

        step(3, first, second);

        assertThat(delays).containsExactly(200L, 400L, 800L);
        assertThat(second.calls).isEmpty();
    }

    @Test
    void keepsStateIfTheSameReplicaRegainsItsLeaseDuringACall() {
        Replica replica = new Replica("one", "a");
        AtomicBoolean written = new AtomicBoolean();
        replica.action = (_, context) -> {
            replica.action = (_, _) -> {};
            nanos.addAndGet(LEASE.plus(RETRY).toNanos());
            step(1, replica);
            context.commit("tentative", _ -> true, _ -> "final", (_, _) -> written.set(true));
        };

        step(2, replica);

        assertThat(written).isFalse();
        assertThat(replica.controller.owns("a")).isTrue();
        assertThat(replica.released).isEmpty();
    }

    @Test
    void onlyASuccessfulAttemptResetsTheFailureCount() {
        Replica replica = new Replica("one", "a");
        List<Integer> counts = new ArrayList<>();
        replica.action = (_, context) -> {
            counts.add(context.failureCount());
            switch (counts.size()) {
                case 1, 3 -> throw new IllegalStateException("broken");
                case 2 -> context.keepFailureCount();
                default -> {}
            }
        };

        step(10, replica);

        assertThat(counts).startsWith(0, 1, 1, 2, 0);
    }

    @Test
    void workerPerKeyRunsAllKeysWhileTheyBlock() {
        Replica replica =
                new Replica("one", IntStream.range(0, 20).mapToObj(i -> "k" + i).toArray(String[]::new));
        Semaphore unblock = new Semaphore(0);
        replica.action = (_, _) -> unblock.acquireUninterruptibly();
        Controller<String> controller = new ReconcilerRuntime(store, store, "one", nanos::get, replica.meters)
                .newController(new ControllerOptions("wide", ControllerOptions.WORKER_PER_KEY, LEASE, RETRY), replica);
        controller.start();
        try {
            await().until(() -> replica.calls.containsAll(replica.keys));
        } finally {
            unblock.release(1_000);
            controller.stop();
        }
    }

    @Test
    void sleepingControllerAcquiresLeaseOfKeyThatAppearsWithANewState() {
        try (ClusterStateReplica state = new ClusterStateReplica(
                store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory())) {
            Replica replica = new Replica("one");
            state.onChange(_ -> replica.keys.add("a"));
            replica.controller.refreshKeysOnChange(state);
            replica.controller.start();
            try {
                await().until(() -> replica.listings.get() > 0);
                state.start();
                store.change(change -> change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED)));

                await().until(() -> replica.calls.contains("a"));
            } finally {
                replica.controller.stop();
            }
        }
    }

    private void step(int times, Replica... replicas) {
        for (int i = 0; i < times; i++) {
            for (Replica replica : replicas) {
                replica.controller.runOnce();
            }
            nanos.addAndGet(RETRY.toNanos());
        }
    }

    private final class Replica implements Reconciler<String>, Leases {
        final Set<String> keys = ConcurrentHashMap.newKeySet();
        final AtomicInteger listings = new AtomicInteger();
        final List<String> calls = new CopyOnWriteArrayList<>();
        final List<String> released = new CopyOnWriteArrayList<>();
        final MeterRegistry meters = new SimpleMeterRegistry();
        final Controller<String> controller;
        BiConsumer<String, ReconcileContext> action = (_, _) -> {};
        boolean sharedLease;
        boolean rebalance;
        boolean avoids;
        Optional<String> location = Optional.empty();

        Replica(String holder, String... initialKeys) {
            keys.addAll(List.of(initialKeys));
            controller = new ReconcilerRuntime(store, this, holder, nanos::get, meters).newController(this);
        }

        @Override
        public ControllerOptions options() {
            return new ControllerOptions("test", 2, LEASE, RETRY);
        }

        double leasesLost() {
            return meters.get("holdfast.controller.leases.lost").counter().count();
        }

        @Override
        public Set<String> keys() {
            Set<String> current = Set.copyOf(keys);
            listings.incrementAndGet();
            return current;
        }

        @Override
        public Optional<String> leaseName(String key) {
            return Optional.of(sharedLease ? "all" : key);
        }

        @Override
        public Duration reconcile(String key, ReconcileContext context) {
            calls.add(key);
            action.accept(key, context);
            return Duration.ofHours(1);
        }

        @Override
        public void release(String key) {
            released.add(key);
        }

        @Override
        public Optional<String> location() {
            return location;
        }

        @Override
        public boolean avoidsLocation(String key) {
            return avoids;
        }

        @Override
        public boolean canRebalance(String key) {
            return rebalance;
        }

        @Override
        public List<Lease> acquireAll(Collection<String> names, String holder, Duration timeToLive) {
            leaseStatements.incrementAndGet();
            return store.acquireAll(names, holder, timeToLive);
        }

        @Override
        public void releaseAll(Collection<Lease> leases) {
            store.releaseAll(leases);
        }

        @Override
        public void expireEarly(Collection<String> names, Duration remaining) {
            store.expireEarly(names, remaining);
        }

        @Override
        public List<String> listHeld(String prefix) {
            return store.listHeld(prefix);
        }
    }
}
