package dev.holdfast.health.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.NodeHealthView;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.health.observer.IdleObserver;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.HealthCheck;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** What an observer tells of a node that only others watch. */
class NodesOfOthersTest {

    private static final ClusterId SHOP = new ClusterId("shop");

    private static final NodeId NODE = new NodeId("shop-1");

    private Instant now = StoreFixtures.SOME_TIME;
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> now);
    private final NodeHealthController controller = new NodeHealthController(store, IdleObserver.on(store));

    NodesOfOthersTest() {
        HealthCheck check = HoldfastJson.jsonMapper()
                .readValue("{\"flapDamping\": {\"limit\": 2, \"proof\": \"3m\"}}", HealthCheck.class);
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(SHOP));
            change.put(StoreFixtures.region("eu", "a"));
            change.put(new Cluster(
                    SHOP, ClusterSettings.DEFAULT.change().check(check).build(), Revision.NONE));
            return change.put(StoreFixtures.node(NODE.value(), SHOP.value(), "eu", "a"));
        });
    }

    /** Held DOWN, it has fallen twice. */
    private void hold(String observer, Opinion opinion) {
        store.heartbeat(new ObserverId(observer), "zone-a", 3);
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.NODE_BECAME_UNHEALTHY).about(SHOP, NODE));
            change.put(StoreFixtures.opinion(observer, NODE.value(), opinion));
            return opinion;
        });
    }

    @Test
    void oneThatFellTooOftenSaysSoAllTheSame() {
        hold("health-2", Opinion.DOWN);
        hold("health-3", Opinion.DOWN);
        NodeHealthView told = controller.health(NODE);
        assertThat(told.dampedUntil()).contains(now.plus(Duration.ofMinutes(3)));
        assertThat(told.rule())
                .contains("it turned DOWN 2 times within 600 s, so it has to answer every check for 180 s");
    }

    @Test
    void oneThatEnoughObserversHoldUpHasNothingToProve() {
        hold("health-2", Opinion.DOWN);
        hold("health-3", Opinion.UP);
        hold("health-4", Opinion.UP);
        assertThat(controller.health(NODE).dampedUntil()).isEmpty();
    }

    @Test
    void whatALostObserverHeldOfItSaysNothing() {
        hold("health-2", Opinion.DOWN);
        now = now.plus(InMemoryClusterStateStore.OBSERVER_TTL).plusSeconds(1);
        hold("health-3", Opinion.UP);
        hold("health-4", Opinion.UP);
        assertThat(controller.health(NODE).dampedUntil()).isEmpty();
    }
}
