package dev.holdfast.region.synchronization;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.healthy;
import static dev.holdfast.model.StoreFixtures.node;
import static dev.holdfast.model.StoreFixtures.region;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import dev.holdfast.platform.tls.ClientBundles;
import dev.holdfast.region.InstrumentedStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests many nodes that join at the same time. */
@Timeout(60)
class NodeJoinReconcilerTest {

    private static final int NODES = 2 * NodeJoinReconciler.MARK_BATCH_SIZE + 1;

    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> StoreFixtures.SOME_TIME);
    private final ClusterStateReplica replica = new ClusterStateReplica(
            store, ClusterState.EMPTY, Thread.ofVirtual().factory());
    private final SynchronizationHookClient hooks = new SynchronizationHookClient(ClientBundles.NONE);
    private final InstrumentedStore instrumented = new InstrumentedStore(store);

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
        store.setDistant(true);
        Revision before = store.read(StateView::revision);

        newController().runOnce();

        List<Node> nodes = store.read(StateView::nodes);
        assertThat(nodes).hasSize(NODES).allMatch(node -> node.synchronizedIn().equals(Optional.of(0L)));
        assertThat(nodes.stream().map(Node::version).distinct()).hasSize(3);
        assertThat(store.<Revision>read(StateView::revision).value() - before.value())
                .isEqualTo(NODES);
    }

    @Test
    void stopsAtFirstBatchAfterLeaseLoss() {
        Controller<ClusterId> controller = newController();
        instrumented.beforeCommit(_ -> {
            throw new StoreUnavailableException("simulated outage");
        });
        controller.runOnce();
        instrumented.beforeCommit(_ -> {});
        store.release(
                store.acquire("synchronization", "test", Duration.ofSeconds(5)).orElseThrow());
        assertThat(store.acquire("synchronization", "other", Duration.ofSeconds(5)))
                .isPresent();
        int before = instrumented.transactions();

        controller.runOnce();

        assertThat(instrumented.transactions()).isEqualTo(before + 1);
        assertThat(store.<List<Node>>read(StateView::nodes))
                .allMatch(node -> node.synchronizedIn().isEmpty());
    }

    private Controller<ClusterId> newController() {
        ReconcilerRuntime runtime =
                new ReconcilerRuntime(instrumented, store, "test", () -> 0, new SimpleMeterRegistry());
        return runtime.newController(
                new NodeJoinReconciler(() -> 0, replica, hooks, Thread::startVirtualThread), replica);
    }
}
