package dev.holdfast.gateway.balancing.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.gateway.balancing.activity.NodeActivity.ObservedFailure;
import dev.holdfast.gateway.balancing.ejection.OutlierDetector;
import dev.holdfast.gateway.routing.RoutingTable;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class NodeStatsRegistryTest {

    private static final NodeId GATEWAY = new NodeId("gateway-eu");

    private static final ObservedFailure EARLIER = new ObservedFailure(Instant.EPOCH, "reset");

    private static final ObservedFailure LATER = new ObservedFailure(Instant.EPOCH.plusSeconds(1), "timeout");

    private final NodeStatsRegistry nodes = new NodeStatsRegistry(
            new RoutingTableHolder(), new OutlierDetector(() -> Instant.EPOCH, () -> 0), node -> 0);

    private final NodeStats shop = nodes.of(GATEWAY, new ClusterId("shop"));

    private final NodeStats orders = nodes.of(GATEWAY, new ClusterId("orders"));

    @Test
    void tracksClustersSeparatelyOnSharedRegionalGateway() {
        assertThat(shop.tryBeginRequest(1)).isTrue();
        assertThat(shop.tryBeginRequest(1)).isFalse();
        assertThat(orders.tryBeginRequest(1)).isTrue();
        orders.markResponded(1);
        assertThat(shop.hasRespondedSince(0)).isFalse();
        assertThat(nodes.of(GATEWAY, shop.cluster())).isSameAs(shop);
    }

    @Test
    void aggregatesNodeStatsAcrossClusters() {
        shop.tryBeginRequest(1);
        orders.tryBeginRequest(1);
        assertThat(nodes.nodeView(GATEWAY).outstanding()).isEqualTo(2);
        shop.recordFailure(LATER);
        orders.recordFailure(EARLIER);
        assertThat(nodes.lastFailure(GATEWAY)).contains(LATER);
    }

    @Test
    void removesNodeAfterLastRequestCompletes() {
        shop.tryBeginRequest(1);
        assertThat(nodes.onTableChanged(RoutingTable.EMPTY)).isEmpty();
        assertThat(nodes.nodeView(GATEWAY).outstanding()).isEqualTo(1);
        shop.endRequest();
        assertThat(nodes.onTableChanged(RoutingTable.EMPTY)).containsExactly(GATEWAY);
        assertThat(nodes.onTableChanged(RoutingTable.EMPTY)).isEmpty();
    }
}
