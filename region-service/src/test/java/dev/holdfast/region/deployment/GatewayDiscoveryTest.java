package dev.holdfast.region.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.store.FakeGateway;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.ResourceAccessException;

class GatewayDiscoveryTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final NodeId NODE = new NodeId("shop-1");

    private final Map<String, GatewayApi> gateways = new HashMap<>();
    private final NodeTraffic poller = new NodeTraffic(FakeGateway.clientOf(() -> gateways));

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
        gateways.put("idle", FakeGateway.ofNodes(_ -> List.of()));
        gateways.put("terminating", FakeGateway.ofNodes(_ -> {
            throw new ResourceAccessException("Connection refused");
        }));
        assertThat(drained()).isEmpty();
        gateways.remove("terminating");
        assertThat(drained()).containsExactly(NODE);
    }
}
