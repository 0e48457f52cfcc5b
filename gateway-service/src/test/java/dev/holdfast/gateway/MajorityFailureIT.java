package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.Ejection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a gateway that loses two of three nodes and receives no health verdict, as when the store is unreachable. */
class MajorityFailureIT {

    /** Enough to exhaust the default retry budget if every second request needs a retry. */
    private static final int REQUESTS = 200;

    @RegisterExtension
    static final SharedGateway SHARED = new SharedGateway();

    private final TestGateway gateway = SHARED.get();
    private final List<TestNode> nodes =
            List.of(new TestNode("node-1"), new TestNode("node-2"), new TestNode("node-3"));

    @AfterEach
    void stop() {
        nodes.forEach(TestNode::close);
    }

    @Test
    void failsRequestsThatExceedTheRetryBudget() {
        assertThat(statusesWith(TestSettings.with(Balancing.DEFAULT))).containsOnly(200, 502);
    }

    @Test
    void failsRequestsThatExceedTheRetryBudgetInPanicMode() {
        assertThat(statusesWith(withoutEjectionLimit(Balancing.DEFAULT))).containsOnly(200, 502);
    }

    @Test
    void servesAllRequestsWithinTheRetryBudget() {
        assertThat(statusesWith(TestSettings.withEjection(Ejection.DEFAULT))).containsOnly(200);
    }

    @Test
    void servesAllRequestsWithoutPanicModeAndEjectionLimit() {
        Balancing balancing = HoldfastJson.yamlMapper().readValue("panicThreshold: 0", Balancing.class);

        assertThat(statusesWith(withoutEjectionLimit(balancing))).containsOnly(200);
    }

    private static HttpClusterSpec withoutEjectionLimit(Balancing balancing) {
        Ejection ejection = HoldfastJson.yamlMapper().readValue("maxEjectionPercent: 100", Ejection.class);
        return TestSettings.with(balancing).with().ejection(ejection).build();
    }

    private List<Integer> statusesWith(HttpClusterSpec settings) {
        gateway.declare(settings, nodes);
        nodes.subList(0, 2).forEach(TestNode::kill);
        return Stream.generate(() -> gateway.get("/").statusCode())
                .limit(REQUESTS)
                .toList();
    }
}
