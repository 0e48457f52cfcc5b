package dev.holdfast.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Node;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeViewTest {

    private static NodeView view(boolean degraded) {
        Node node = StoreFixtures.node("node-1", "shop", "north", "a");
        NodeHealth good = StoreFixtures.healthy("node-1");
        NodeHealth verdict = new NodeHealth(
                good.node(),
                good.status(),
                good.decided(),
                good.incarnation(),
                good.since(),
                good.reason(),
                good.version(),
                degraded);
        return NodeView.of(
                node,
                ClusterState.ClusterSnapshot.of(
                        StoreFixtures.cluster("shop"), List.of(node), List.of(verdict), Optional.empty()));
    }

    @Test
    void showsWhetherANodeIsDegraded() {
        assertThat(view(false).degraded()).isFalse();
        assertThat(view(true).degraded()).isTrue();
    }

    @Test
    void parsesResponseFromOlderVersion() {
        String json = HoldfastJson.jsonMapper().writeValueAsString(view(false));
        assertThat(HoldfastJson.jsonMapper().readValue(json.replace("\"degraded\":false,", ""), NodeView.class))
                .isEqualTo(view(false));
    }
}
