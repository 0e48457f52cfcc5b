package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.BalancingPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** Tests that LEAST_REQUEST sends few requests to slow or failing nodes. */
class LatencyBalancingIT {

    private static final int REQUESTS = 60;

    private final List<TestNode> nodes =
            List.of(new TestNode("node-1"), new TestNode("node-2"), new TestNode("node-3"));
    private TestGateway gateway;

    @BeforeEach
    void start(@TempDir Path directory) {
        gateway = TestGateway.start(directory);
        var settings = TestSettings.with(new Balancing(BalancingPolicy.LEAST_REQUEST, Optional.empty(), 50));
        // The first request of a JVM can take seconds, which would count as the latency of a node under test.
        try (TestNode first = new TestNode("warm-up")) {
            gateway.declare(settings, List.of(first));
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
            gateway.deleteClusters();
        }
        gateway.declare(settings, nodes);
    }

    @AfterEach
    void stop() {
        gateway.close();
        nodes.forEach(TestNode::close);
    }

    @Test
    void slowNodeReceivesFewRequests() {
        TestNode slow = nodes.getFirst();
        slow.setBehavior((request, response) ->
                Mono.delay(Duration.ofMillis(400)).thenMany(slow.responding().apply(request, response)));
        for (int i = 0; i < REQUESTS; i++) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        }
        assertThat(slow.requestCount()).isLessThan(REQUESTS / nodes.size() / 2);
    }

    @Test
    @Tag("system")
    void fastFailingNodeIsNotTreatedAsFast() {
        TestNode failing = nodes.getFirst();
        failing.setBehavior(TestNode.status(503));
        for (int i = 0; i < REQUESTS; i++) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        }
        // Five consecutive failures would eject the node.
        assertThat(failing.requestCount()).isLessThan(5);
    }
}
