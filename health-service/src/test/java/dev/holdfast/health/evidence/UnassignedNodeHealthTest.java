package dev.holdfast.health.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.NodeHealthView;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.health.observer.IdleObserver;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests how an observer explains a node that is assigned only to other observers. */
class UnassignedNodeHealthTest {

    private static final ClusterId SHOP = new ClusterId("shop");

    private static final NodeId NODE = new NodeId("shop-1");

    private Instant now = StoreFixtures.SOME_TIME;
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> now);
    private final NodeHealthController controller = new NodeHealthController(store, IdleObserver.on(store));

    UnassignedNodeHealthTest() {
        HealthCheck check = HoldfastJson.jsonMapper()
                .readValue("{\"flapDamping\": {\"limit\": 2, \"recoveryPeriod\": \"3m\"}}", HealthCheck.class);
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(SHOP));
            change.put(StoreFixtures.region("eu", "a"));
            change.put(new Cluster(
                    SHOP, HttpClusterSpec.DEFAULT.with().check(check).build(), Revision.NONE));
            return change.put(StoreFixtures.node(NODE.value(), SHOP.value(), "eu", "a"));
        });
    }

    /** A DOWN opinion from the fixture records two DOWN transitions. */
    private void publishOpinion(String observer, Opinion opinion) {
        store.heartbeat(new ObserverId(observer), "zone-a", 3);
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.NODE_BECAME_UNHEALTHY).about(SHOP, NODE));
            change.put(StoreFixtures.opinion(observer, NODE.value(), opinion));
            return opinion;
        });
    }

    @Test
    void reportsFlapDampingFromOtherObservers() {
        publishOpinion("health-2", Opinion.DOWN);
        publishOpinion("health-3", Opinion.DOWN);
        NodeHealthView view = controller.health(NODE);
        assertThat(view.dampedUntil()).contains(now.plus(Duration.ofMinutes(3)));
        assertThat(view.rule())
                .contains("the node went DOWN 2 times within 600 s, so it must pass every check for 180 s");
    }

    @Test
    void reportsNoDampingWhenQuorumIsUp() {
        publishOpinion("health-2", Opinion.DOWN);
        publishOpinion("health-3", Opinion.UP);
        publishOpinion("health-4", Opinion.UP);
        assertThat(controller.health(NODE).dampedUntil()).isEmpty();
    }

    @Test
    void ignoresOpinionOfLostObserver() {
        publishOpinion("health-2", Opinion.DOWN);
        now = now.plus(InMemoryClusterStateStore.OBSERVER_TTL).plusSeconds(1);
        publishOpinion("health-3", Opinion.UP);
        publishOpinion("health-4", Opinion.UP);
        assertThat(controller.health(NODE).dampedUntil()).isEmpty();
    }
}
