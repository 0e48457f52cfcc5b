package dev.holdfast.gateway.balancing.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

class GatewayMetersTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final ClusterId BANK = new ClusterId("bank");

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final GatewayMeters meters = new GatewayMeters(registry);

    @Test
    void removesMetersOfDeletedCluster() {
        for (ClusterId cluster : new ClusterId[] {SHOP, BANK}) {
            meters.recordRequest(cluster, "no-response", 1);
            meters.recordRetry(cluster, "refused");
            meters.recordRetryBudgetExhausted(cluster);
            meters.recordPanicPick(cluster);
        }
        meters.remove(SHOP);
        assertThat(registry.getMeters())
                .hasSize(4)
                .allMatch(meter -> "bank".equals(meter.getId().getTag("cluster")));
    }

    @Test
    void removesLatencyHistogramOfDeletedClusterAndRestartsCountingWhenItReturns() {
        meters.recordLatency(SHOP, 1);

        meters.remove(SHOP);
        assertThat(registry.getMeters()).isEmpty();

        meters.recordLatency(SHOP, 1);
        assertThat(registry.get("holdfast.gateway.latency").timer().count()).isEqualTo(1);
    }

    @Test
    void removesMetersOfDeletedNodeAndRestartsCountingWhenItReturns() {
        NodeId node = new NodeId("node-1");
        meters.recordRequest(SHOP, node, "2xx", 1);
        meters.recordAttemptFailure(SHOP, node, "reset");
        meters.remove(node);
        assertThat(registry.getMeters()).isEmpty();
        meters.recordRequest(SHOP, node, "2xx", 1);
        assertThat(registry.get("holdfast.gateway.requests").timer().count()).isEqualTo(1);
    }
}
