package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.gateway.routing.TestClusters;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.topology.AdminState;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the use of inactive spares by a gateway, while no control service activates them. */
@Tag("system")
class SparesIT {

    /** More than the retry budget allows, so the failed nodes must also be ejected. */
    private static final int REQUESTS = 60;

    @RegisterExtension
    static final SharedGateway SHARED = new SharedGateway();

    private final TestGateway gateway = SHARED.get();
    private final List<TestNode> nodes =
            List.of(new TestNode("node-1"), new TestNode("node-2"), new TestNode("node-3"));
    private final TestNode first = nodes.getFirst();
    private final TestNode spare = new TestNode("spare");

    @AfterEach
    void stop() {
        nodes.forEach(TestNode::close);
        spare.close();
    }

    private void declare(int regular) {
        gateway.declare(TestClusters.withSpares(), nodes.subList(0, regular));
        gateway.addSpare(spare);
    }

    private void assertAllServedBy(String prefix) {
        for (int i = 0; i < REQUESTS; i++) {
            assertThat(gateway.get("/").body()).as("request %d", i).startsWith(prefix);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void spareServesWhenAllNodesAreDead(int regular) {
        declare(regular);
        nodes.forEach(TestNode::kill);

        assertThat(gateway.post("/", "order").body()).startsWith("spare POST");
        assertAllServedBy("spare ");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void spareServesWhenAllNodesReturn503(int regular) {
        declare(regular);
        nodes.forEach(node -> node.setBehavior(TestNode.status(503)));

        assertAllServedBy("spare ");
    }

    @Test
    void spareServesWhenTheNodeHangs() {
        declare(1);
        first.setBehavior(TestNode.hanging());

        assertThat(gateway.get("/").body()).startsWith("spare ");
    }

    @Test
    void spareServesOnlyWhileTheNodeIsUnhealthyOrOutOfService() {
        declare(1);

        gateway.setHealth(first, HealthStatus.UNHEALTHY);
        assertThat(gateway.get("/").body()).startsWith("spare ");
        gateway.setHealth(first, HealthStatus.HEALTHY);
        assertThat(gateway.get("/").body()).startsWith("node-1 ");
        gateway.setAdminState(first, AdminState.MAINTENANCE);
        assertThat(gateway.get("/").body()).startsWith("spare ");
    }

    @Test
    void spareStaysIdleWhileAnotherNodeServes() {
        declare(2);
        first.kill();

        assertAllServedBy("node-2 ");
        assertThat(spare.requestCount()).isZero();
    }

    @Test
    void spareThatNeedsAWebhookReceivesNothing() {
        gateway.declare(
                StoreFixtures.withWebhook(
                        TestClusters.withSpares(), TestClusters.service().webhook()),
                List.of(first));
        gateway.addSpare(spare);
        first.kill();

        assertThat(gateway.get("/").statusCode()).isEqualTo(502);
        gateway.setHealth(first, HealthStatus.UNHEALTHY);
        assertThat(gateway.get("/").statusCode()).isEqualTo(502);
        assertThat(spare.requestCount()).isZero();
    }
}
