package dev.holdfast.region.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.gateway.GatewayTrafficApi;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.ResourceAccessException;

class GatewayDiscoveryTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final NodeId NODE = new NodeId("shop-1");

    private final Map<String, GatewayTrafficApi> gateways = new HashMap<>();
    private final NodeTrafficPoller poller = new NodeTrafficPoller(() -> gateways, true, Runnable::run);

    private Set<NodeId> drained() {
        poller.poll(List.of(SHOP));
        return poller.drainedNodes(SHOP, List.of(NODE));
    }

    @Test
    void nothingIsDrainedWhileNoGatewayIsKnown() {
        assertThat(drained()).isEmpty();
        assertThat(poller.unroutedNodes(SHOP, List.of(NODE))).isEmpty();
    }

    @Test
    void waitsForAnUnreachableGatewayUntilItIsRemoved() {
        gateways.put("idle", _ -> List.of());
        gateways.put("terminating", _ -> {
            throw new ResourceAccessException("Connection refused");
        });
        assertThat(drained()).isEmpty();
        gateways.remove("terminating");
        assertThat(drained()).containsExactly(NODE);
    }
}
