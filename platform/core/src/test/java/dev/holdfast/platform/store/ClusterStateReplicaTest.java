package dev.holdfast.platform.store;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.healthy;
import static dev.holdfast.model.StoreFixtures.node;
import static dev.holdfast.model.StoreFixtures.region;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ClusterStateReplicaTest {

    private static final ClusterId SHOP = new ClusterId("shop");

    private static final ClusterId CART = new ClusterId("cart");

    private volatile Instant now = StoreFixtures.SOME_TIME;
    private final InMemoryClusterStateStore memoryStore = new InMemoryClusterStateStore(() -> now);
    private final RecordingStore recording = new RecordingStore(memoryStore);
    private final ClusterStateReplica replica = new ClusterStateReplica(
            recording, ClusterState.EMPTY, Thread.ofVirtual().factory());

    @AfterEach
    void close() {
        replica.close();
    }

    @Test
    void reloadsFullStateAfterImport() {
        declare("shop", "node-1");
        replica.start();
        await().until(replica::isConnected);

        memoryStore.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED));
            change.beginImport(new Revision(1_000));
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED));
            return change.put(StoreFixtures.cluster("cart"));
        });

        await().until(() -> replica.state().revision().equals(new Revision(1_001)));
        assertThat(replica.state().clusters()).containsOnlyKeys(SHOP, CART);
    }

    @Test
    void startsWithInitialStateThenLoadsFullState() {
        declare("shop", "node-1");
        ClusterState saved = new ClusterState(new Revision(99), List.of(), java.util.Map.of());
        try (ClusterStateReplica restarted =
                new ClusterStateReplica(memoryStore, saved, Thread.ofVirtual().factory())) {
            assertThat(restarted.state()).isSameAs(saved);
            assertThat(restarted.isConnected()).isFalse();

            restarted.start();

            await().until(() -> restarted.state().equals(memoryStore.read(ClusterStateReplica::readAll)));
            await().until(restarted::isConnected);
        }
    }

    @Test
    void batchesRapidChanges() {
        List<ClusterState> published = new CopyOnWriteArrayList<>();
        try (ClusterStateReplica batching = new ClusterStateReplica(
                memoryStore, ClusterState.EMPTY, Thread.ofVirtual().factory(), Duration.ofMillis(500))) {
            batching.onChange(published::add);
            batching.start();
            await().until(batching::isConnected);
            for (int number = 1; number <= 20; number++) {
                declare("cluster-" + number, "node-" + number);
            }
            await().until(() -> batching.state().equals(memoryStore.read(ClusterStateReplica::readAll)));
        }
        assertThat(published).hasSizeLessThan(20);
    }

    @Test
    void followsEveryKindOfChange() {
        replica.start();
        declare("shop", "node-1", "node-2");
        awaitInSync();

        change(change -> {
            change.record(entry(EventType.NODE_BECAME_HEALTHY).about(SHOP, new NodeId("node-1")));
            change.put(healthy("node-1"));
        });
        awaitInSync();
        assertThat(replica.state().clusters().get(SHOP))
                .satisfies(clusterSnapshot -> assertThat(clusterSnapshot.healthOf(new NodeId("node-1")))
                        .isPresent());

        change(change -> {
            change.record(entry(EventType.NODE_DELETED).about(SHOP, new NodeId("node-2")));
            change.delete(new NodeId("node-2"));
        });
        awaitInSync();
        change(change -> {
            change.record(entry(EventType.CLUSTER_DELETED).about(SHOP));
            change.delete(SHOP);
        });
        awaitInSync();
        assertThat(replica.state().clusters()).isEmpty();
        change(change -> {
            change.record(entry(EventType.REGION_DELETED).about(new RegionId("north")));
            change.delete(new RegionId("north"));
        });
        awaitInSync();
        assertThat(replica.state().regions()).isEmpty();

        ClusterPrimary.Pause pause = new ClusterPrimary.Pause("ann", "network work", now);
        change(change -> {
            change.record(entry(EventType.FAILOVER_PAUSED));
            change.put(new GlobalPause(pause, Revision.NONE));
        });
        awaitInSync();
        assertThat(replica.state().globalPause()).contains(pause);
        change(change -> {
            change.record(entry(EventType.FAILOVER_RESUMED));
            change.deleteGlobalPause();
        });
        awaitInSync();
        assertThat(replica.state().globalPause()).isEmpty();
    }

    @Test
    void followsRoutingControlsWhenClusterIsRecreated() {
        declare("shop", "node-1");
        replica.start();
        awaitInSync();
        RegionId north = new RegionId("north");
        change(change -> {
            change.record(entry(EventType.ROUTING_CONTROL_CHANGED).about(north).about(SHOP));
            change.put(StoreFixtures.disabledControl("north/shop"));
        });
        awaitInSync();
        assertThat(disabledRegionsOfShop()).containsExactly(north);

        change(change -> {
            change.record(entry(EventType.CLUSTER_DELETED).about(SHOP));
            change.delete(SHOP);
            change.record(entry(EventType.CLUSTER_DECLARED).about(SHOP));
            change.put(cluster("shop"));
        });
        awaitInSync();
        assertThat(disabledRegionsOfShop()).isEmpty();

        change(change -> {
            change.record(entry(EventType.ROUTING_CONTROL_CHANGED).about(north));
            change.put(StoreFixtures.disabledControl("north"));
        });
        awaitInSync();
        assertThat(replica.state().off().regions()).containsExactly(north);
        assertThat(disabledRegionsOfShop()).containsExactly(north);
    }

    @Test
    void readsOnlyWhatChanged() {
        declare("shop", "node-1");
        declare("cart", "node-2");
        replica.start();
        awaitInSync();
        recording.calls.clear();

        change(change -> {
            change.record(entry(EventType.NODE_BECAME_HEALTHY).about(CART, new NodeId("node-2")));
            change.put(healthy("node-2"));
        });

        awaitInSync();
        assertThat(recording.calls)
                .contains("cluster(cart)", "nodesOf(cart)", "healthOf(cart)")
                .noneMatch(calls -> calls.contains("shop") || calls.endsWith("s()") || calls.equals("health()"));
    }

    @Test
    void notifiesListenersInOrderDespiteFailingListener() {
        List<Revision> notified = new CopyOnWriteArrayList<>();
        replica.onChange(state -> {
            throw new IllegalStateException("injected failure");
        });
        replica.onChange(state -> notified.add(state.revision()));
        replica.start();

        for (int i = 0; i < 20; i++) {
            declare("cluster-" + i, "node-" + i);
        }

        awaitInSync();
        assertThat(notified)
                .isSorted()
                .doesNotHaveDuplicates()
                .endsWith(memoryStore.<Revision>read(view -> view.revision()));
    }

    @Test
    void keepsStateDuringStoreOutageThenCatchesUp() {
        declare("shop", "node-1");
        replica.start();
        awaitInSync();
        ClusterState previous = replica.state();

        memoryStore.startOutage();
        await().until(() -> !replica.isConnected());
        assertThat(replica.state()).isSameAs(previous);

        memoryStore.endOutage();
        declare("cart", "node-2");
        await().until(replica::isConnected);
        awaitInSync();
    }

    @Test
    void reloadsFullStateAfterFallingBehindJournalRetention() {
        declare("shop", "node-1");
        replica.start();
        awaitInSync();
        recording.runWithReadsBlocked(() -> {
            declare("cart", "node-2");
            now = now.plus(Duration.ofHours(2));
            declare("till", "node-3");
            memoryStore.prune(Duration.ofHours(1), Duration.ofHours(1), Duration.ofHours(1));
            recording.calls.clear();
        });

        awaitInSync();

        assertThat(replica.state().clusters()).hasSize(3);
        assertThat(recording.calls).contains("clusters()", "nodes()", "health()");
    }

    @Test
    void reloadsFullStateAfterLossyStoreFailoverWithinOnePoll() {
        declare("shop", "node-1");
        declare("cart", "node-2");
        replica.start();
        awaitInSync();
        InMemoryClusterStateStore standby = new InMemoryClusterStateStore(() -> now);
        declareIn(standby, "shop", "node-1");
        declareIn(standby, "till", "node-3");
        declareIn(standby, "blog", "node-4");

        recording.switchTo(standby);

        ClusterState stored = standby.read(ClusterStateReplica::readAll);
        assertThat(stored.revision()).isGreaterThan(replica.state().revision());
        await().untilAsserted(() -> assertThat(replica.state()).isEqualTo(stored));
    }

    @Test
    void closesDuringStoreOutage() {
        replica.start();
        memoryStore.startOutage();

        replica.close();

        assertThat(replica.state()).isEqualTo(ClusterState.EMPTY);
    }

    private Set<RegionId> disabledRegionsOfShop() {
        return Objects.requireNonNull(replica.state().clusters().get(SHOP), "cluster shop must be declared")
                .off();
    }

    private void awaitInSync() {
        ClusterState stored = memoryStore.read(ClusterStateReplica::readAll);
        await().untilAsserted(() -> assertThat(replica.state()).isEqualTo(stored));
    }

    private void declare(String cluster, String... nodes) {
        declareIn(memoryStore, cluster, nodes);
    }

    private static void declareIn(ClusterStateStore store, String cluster, String... nodes) {
        store.change(change -> {
            if (change.regions().isEmpty()) {
                change.record(entry(EventType.REGION_DECLARED).about(new RegionId("north")));
                change.put(region("north", "a"));
            }
            change.record(entry(EventType.CLUSTER_DECLARED).about(new ClusterId(cluster)));
            change.put(cluster(cluster));
            for (String node : nodes) {
                change.put(node(node, cluster, "north", "a"));
            }
            return true;
        });
    }

    private void change(Consumer<StateChange> work) {
        memoryStore.change(change -> {
            work.accept(change);
            return true;
        });
    }

    /** Records the calls to its views, and can block readers temporarily. */
    private static final class RecordingStore implements ClusterStateStore {

        private volatile ClusterStateStore store;
        private volatile long switchCount;
        private final ConcurrentLinkedQueue<String> calls = new ConcurrentLinkedQueue<>();

        RecordingStore(ClusterStateStore store) {
            this.store = store;
        }

        /** Switches to {@code other} without failing any call. */
        synchronized void switchTo(ClusterStateStore other) {
            store = other;
            switchCount++;
        }

        synchronized void runWithReadsBlocked(Runnable action) {
            action.run();
        }

        @Override
        public synchronized <T> T read(Function<? super StateView, ? extends T> query) {
            return store.read(view -> query.apply(recordingView(view)));
        }

        private StateView recordingView(StateView view) {
            return (StateView) Proxy.newProxyInstance(
                    StateView.class.getClassLoader(), new Class<?>[] {StateView.class}, (proxy, method, arguments) -> {
                        if (method.isDefault()) {
                            return InvocationHandler.invokeDefault(proxy, method, arguments);
                        }
                        Object[] given = arguments == null ? new Object[0] : arguments;
                        calls.add(method.getName() + "(" + (given.length == 1 ? given[0] : "") + ")");
                        try {
                            return method.invoke(view, given);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
        }

        @Override
        public <T> T change(Function<? super StateChange, ? extends T> work) {
            return store.change(work);
        }

        @Override
        public <T> T dryRun(Function<? super StateChange, ? extends T> work) {
            return store.dryRun(work);
        }

        @Override
        public Revision awaitChangeAfter(Revision previous, Duration atMost) throws InterruptedException {
            return store.awaitChangeAfter(previous, atMost);
        }

        @Override
        public long connectionCount() {
            return store.connectionCount() + switchCount;
        }
    }
}
