package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.traffic.Route;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a gateway with the default settings that loses all but one of five nodes. */
class MajorityFailureIT {

    /** Enough to exhaust the default retry budget if every second request needs a retry. */
    private static final int REQUESTS = 200;

    @RegisterExtension
    static final SharedGateway SHARED = new SharedGateway("--holdfast.gateway.upstream.connect-timeout=1s");

    private final TestGateway gateway = SHARED.get();
    private final List<TestNode> nodes = IntStream.rangeClosed(1, 5)
            .mapToObj(number -> new TestNode("node-" + number))
            .toList();
    private final List<TestNode> lost = nodes.subList(0, 4);
    private final TestNode survivor = nodes.getLast();

    @BeforeEach
    void declare() {
        gateway.declare(HttpClusterSpec.DEFAULT.withRoutes(List.of(new Route("*", "/"))), nodes);
        assertThat(statuses(20)).containsOnly(200);
    }

    @AfterEach
    void stop() {
        nodes.forEach(TestNode::close);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void servesAllRequestsWhenNodesAreKilled(boolean hasVerdicts) {
        lost.forEach(TestNode::kill);
        if (hasVerdicts) {
            lost.forEach(node -> gateway.setHealth(node, HealthStatus.UNHEALTHY));
        }

        assertThat(gateway.post("/", "order").statusCode()).isEqualTo(200);
        assertThat(statuses(REQUESTS)).containsOnly(200);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void servesAllRequestsWhenNodesAreUnplugged() throws IOException {
        for (TestNode node : lost) {
            node.unplug();
        }

        assertThat(statuses(REQUESTS)).containsOnly(200);
        await().until(() ->
                gateway.get("/").statusCode() == 200 && lost.stream().allMatch(this::isEjected));
    }

    @Test
    void usesANodeAgainAsSoonAsItAcceptsConnections() {
        lost.forEach(TestNode::kill);
        assertThat(statuses(10)).containsOnly(200);

        lost.getFirst().restart();

        await().until(() -> gateway.get("/").body().startsWith("node-1 "));
    }

    @ParameterizedTest
    @ValueSource(ints = {500, 503})
    void ejectsAllNodesThatRespondWithErrors(int status) {
        lost.forEach(node -> node.setBehavior(TestNode.status(status)));

        await().atMost(Duration.ofSeconds(30))
                .until(() -> !statuses(50).isEmpty() && lost.stream().allMatch(this::isEjected));
        assertThat(statuses(20)).containsOnly(200);
    }

    @Test
    void stillUsesUnhealthyNodesThatServeRequests() {
        lost.forEach(node -> gateway.setHealth(node, HealthStatus.UNHEALTHY));
        lost.getFirst().kill();
        int before = survivor.requestCount();

        assertThat(statuses(100)).containsOnly(200);
        assertThat(survivor.requestCount() - before).isBetween(20, 30);
    }

    @Test
    void sendsAnOverloadedSurvivorEachRequestOnlyOnce() {
        lost.forEach(TestNode::kill);
        survivor.setBehavior(TestNode.status(503));
        assertThat(statuses(10)).isNotEmpty();
        int before = survivor.requestCount();

        assertThat(statuses(REQUESTS)).containsOnly(503);
        assertThat(survivor.requestCount() - before).isEqualTo(REQUESTS);
    }

    /** Each node sheds what exceeds its capacity, in bursts. Ejecting all but one would leave a fifth of the capacity. */
    @Test
    void doesNotConcentrateAnOverloadOnTheLastNode() {
        int capacity = 15;
        List<AtomicInteger> loads = nodes.stream().map(_ -> new AtomicInteger()).toList();
        for (int i = 0; i < nodes.size(); i++) {
            AtomicInteger load = loads.get(i);
            int own = capacity + 2 * i;
            nodes.get(i)
                    .setBehavior((request, response) -> response.status(load.incrementAndGet() > own ? 503 : 200)
                            .send());
        }
        int before = TestNode.requestCount(nodes);
        int rounds = 10;
        int perRound = 120;
        for (int round = 0; round < rounds; round++) {
            loads.forEach(load -> load.set(0));
            assertThat(statuses(perRound)).contains(200, 503);
        }

        assertThat(nodes.stream().filter(this::isEjected)).hasSizeLessThanOrEqualTo(3);
        assertThat(TestNode.requestCount(nodes) - before).isLessThan(rounds * perRound * 3 / 2);
    }

    private boolean isEjected(TestNode node) {
        return gateway.activity()
                .nodeView(new NodeId(node.name()))
                .ejectedUntil()
                .isPresent();
    }

    private List<Integer> statuses(int count) {
        return Stream.generate(() -> gateway.get("/").statusCode()).limit(count).toList();
    }
}
