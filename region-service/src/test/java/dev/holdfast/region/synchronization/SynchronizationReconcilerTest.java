package dev.holdfast.region.synchronization;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.healthy;
import static dev.holdfast.model.StoreFixtures.node;
import static dev.holdfast.model.StoreFixtures.region;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.platform.store.RenewingLease;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests many nodes that join at the same time. */
@Timeout(60)
class SynchronizationReconcilerTest {

    private static final int NODES = 2 * SynchronizationReconciler.MARK_BATCH_SIZE + 1;

    private static final Duration TIME_TO_LIVE = Duration.ofSeconds(5);

    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> StoreFixtures.SOME_TIME);
    private final ClusterStateReplica replica = new ClusterStateReplica(
            store, ClusterState.EMPTY, Thread.ofVirtual().factory());
    private final SynchronizationHookClient hooks = new SynchronizationHookClient();
    private final AtomicLong nanos = new AtomicLong();

    @BeforeEach
    void declareJoiningNodes() {
        Revision declared = store.change(change -> {
            change.record(entry(EventType.CLUSTER_DECLARED));
            change.put(region("north", "a"));
            change.put(cluster("shop"));
            IntStream.range(0, NODES).forEach(i -> {
                change.put(node("node-" + i, "shop", "north", "a"));
                change.put(healthy("node-" + i));
            });
            return change.revision();
        });
        replica.start();
        await().until(() -> replica.state().revision().equals(declared));
    }

    @AfterEach
    void close() {
        replica.close();
        hooks.close();
    }

    @Test
    void marksNodesInBatchesWithOneEventEach() {
        Revision before = store.read(StateView::revision);

        newReconciler(store).reconcileAll();

        List<Node> nodes = store.read(StateView::nodes);
        assertThat(nodes).hasSize(NODES).allMatch(node -> node.synchronizedIn().equals(Optional.of(0L)));
        assertThat(nodes.stream().map(Node::version).distinct()).hasSize(3);
        assertThat(store.<Revision>read(StateView::revision).value() - before.value())
                .isEqualTo(NODES);
    }

    @Test
    void renewsItsLeaseBetweenBatches() {
        AtomicInteger renewals = new AtomicInteger();
        Leases slow = new DelegatingLeases(store) {
            @Override
            public Optional<Lease> acquire(String name, String holder, Duration timeToLive) {
                renewals.incrementAndGet();
                return super.acquire(name, holder, timeToLive);
            }
        };
        // Each clock read advances time by half of the lease duration.
        SynchronizationReconciler reconciler = newReconciler(
                slow, () -> nanos.addAndGet(TIME_TO_LIVE.dividedBy(2).toNanos()));

        reconciler.reconcileAll();

        assertThat(renewals).hasValueGreaterThanOrEqualTo(3);
        assertThat(store.<List<Node>>read(StateView::nodes))
                .allMatch(node -> node.synchronizedIn().isPresent());
    }

    @Test
    void stopsAtFirstBatchAfterLeaseLoss() {
        AtomicInteger acquisitions = new AtomicInteger();
        Leases lost = new DelegatingLeases(store) {
            @Override
            public Optional<Lease> acquire(String name, String holder, Duration timeToLive) {
                acquisitions.incrementAndGet();
                return Optional.of(new Lease(name, holder, 99, StoreFixtures.SOME_TIME));
            }
        };

        newReconciler(lost, nanos::get).reconcileAll();

        assertThat(acquisitions).hasValue(1);
        assertThat(store.<List<Node>>read(StateView::nodes))
                .allMatch(node -> node.synchronizedIn().isEmpty());
    }

    private SynchronizationReconciler newReconciler(Leases leases) {
        return newReconciler(leases, nanos::get);
    }

    private SynchronizationReconciler newReconciler(Leases leases, LongSupplier nanoClock) {
        RenewingLease lease = new RenewingLease(leases, "synchronization", "test", TIME_TO_LIVE, nanoClock);
        return new SynchronizationReconciler(
                replica,
                lease,
                hooks,
                new SynchronizationRecorder(store),
                Thread.ofVirtual().factory(),
                nanos::get);
    }

    private static class DelegatingLeases implements Leases {

        private final Leases leases;

        DelegatingLeases(Leases leases) {
            this.leases = leases;
        }

        @Override
        public Optional<Lease> acquire(String name, String holder, Duration timeToLive) {
            return leases.acquire(name, holder, timeToLive);
        }

        @Override
        public List<Lease> acquireAll(Collection<String> names, String holder, Duration timeToLive) {
            return names.stream()
                    .flatMap(name -> acquire(name, holder, timeToLive).stream())
                    .toList();
        }

        @Override
        public void releaseAll(Collection<Lease> released) {
            released.forEach(this::release);
        }

        @Override
        public void release(Lease lease) {
            leases.release(lease);
        }

        @Override
        public int countHeld(String prefix) {
            return leases.countHeld(prefix);
        }
    }
}
