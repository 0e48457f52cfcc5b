package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.topology.Balancing;
import dev.holdfast.model.topology.BalancingPolicy;
import dev.holdfast.model.topology.CacheSettings;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.Ejection;
import dev.holdfast.model.topology.Limits;
import dev.holdfast.model.topology.MirrorSettings;
import dev.holdfast.model.topology.Priority;
import dev.holdfast.model.topology.RateLimit;
import dev.holdfast.model.topology.Route;
import dev.holdfast.model.topology.StickyCookie;
import dev.holdfast.model.traffic.ClusterTraffic;
import dev.holdfast.model.traffic.Fault;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;

/** Whatever two things a cluster declares, its users get their answers, and each does what it is for. */
@Tag("system")
class CombinationsIT {

    private static final ClusterId NEXT = new ClusterId("shop-next");

    /** More requests than the limits below allow at once: one that was never counted out would soon be missed. */
    private static final int PAGES = 5;

    private static final Limits LIMITS = new Limits(Optional.of(2), Optional.of(3), true);

    private static final List<TestNode> NODES = List.of(new TestNode("node-1"), new TestNode("node-2"));
    private static final TestNode COPIED_TO = new TestNode("next-1");

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static TestGateway gateway;

    enum Feature {
        CACHE,
        MIRROR,
        LIMITS,
        STICKY_COOKIE,
        ROUTE,
        /** A node fails, so that requests are tried again and it is ejected. */
        FAILING_NODE,
        FAULT;

        ClusterSettings.Builder in(ClusterSettings.Builder settings) {
            return switch (this) {
                case CACHE -> settings.cache(Optional.of(CacheSettings.DEFAULT));
                case MIRROR -> settings.mirror(Optional.of(new MirrorSettings(NEXT, 100)));
                case LIMITS -> settings.limits(CombinationsIT.LIMITS);
                case STICKY_COOKIE ->
                    settings.balancing(new Balancing(
                            BalancingPolicy.WEIGHTED_ROUND_ROBIN,
                            Optional.empty(),
                            0,
                            false,
                            Duration.ZERO,
                            Optional.of(new StickyCookie("shop-node", Optional.empty()))));
                case ROUTE ->
                    settings.routes(List.of(new Route(
                            "*",
                            "/",
                            Map.of("version", "v1"),
                            Priority.HIGH,
                            Optional.of(new RateLimit(1000, Duration.ofSeconds(1), 1000, Optional.empty())))));
                case FAILING_NODE ->
                    settings.ejection(new Ejection(2, Duration.ofMinutes(1), Duration.ofMinutes(5), 50));
                case FAULT -> settings;
            };
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) {
        gateway = TestGateway.start(folder);
        gateway.declare(Settings.patient(false), NODES);
        gateway.declare(NEXT, Settings.withoutRoutes().change().limits(LIMITS).build(), List.of(COPIED_TO));
        NODES.forEach(node -> gateway.label(node, Map.of("version", "v1")));
    }

    @AfterAll
    static void stop() {
        gateway.close();
        NODES.forEach(TestNode::close);
        COPIED_TO.close();
    }

    static Stream<Set<Feature>> pairs() {
        return Stream.of(Feature.values())
                .flatMap(one -> Stream.of(Feature.values())
                        .filter(other -> other.compareTo(one) > 0)
                        .map(other -> EnumSet.of(one, other)));
    }

    /** Delays every request a little, or none. */
    private static void order(boolean fault) {
        gateway.store().change(change -> {
            change.record(
                    JournalEntry.of(EventType.FAULT_INJECTED, "test", "ordered").about(TestGateway.SHOP));
            Fault delay = new Fault(
                    Optional.of(Duration.ofMillis(1)),
                    Optional.empty(),
                    100,
                    change.now(),
                    change.now().plus(Duration.ofHours(1)),
                    "test");
            ClusterTraffic stored =
                    change.traffic(TestGateway.SHOP).orElseGet(() -> ClusterTraffic.none(TestGateway.SHOP));
            return change.put(stored.withFault(fault ? Optional.of(delay) : Optional.empty()));
        });
        gateway.awaitTable();
    }

    /** Which ends its ejection. */
    @AfterEach
    void takeTheFailingNodeBack() {
        gateway.judge(NODES.getFirst(), HealthStatus.UNHEALTHY);
        gateway.judge(NODES.getFirst(), HealthStatus.HEALTHY);
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void eachDoesWhatItIsForBesideTheOther(Set<Feature> features) {
        ClusterSettings.Builder declared = Settings.patient(false).change();
        for (Feature feature : features) {
            declared = feature.in(declared);
        }
        gateway.redeclare(declared.build());
        order(features.contains(Feature.FAULT));
        NODES.forEach(node -> node.behave((request, response) -> request.receive()
                .then(response.header("Cache-Control", "max-age=60")
                        .sendString(Mono.just("page"))
                        .then())));
        if (features.contains(Feature.FAILING_NODE)) {
            NODES.getFirst().behave(TestNode.status(503));
        }
        int copies = COPIED_TO.arrivals();

        for (int i = 0; i < PAGES; i++) {
            String path = "/" + features.hashCode() + "/" + i;
            HttpResponse<String> first = gateway.get(path);
            assertThat(first.statusCode()).isEqualTo(200);
            assertThat(first.headers().firstValue("Set-Cookie").isPresent())
                    .isEqualTo(features.contains(Feature.STICKY_COOKIE));
            HttpResponse<String> second = gateway.get(path);
            assertThat(second.body()).isEqualTo("page");
            if (features.contains(Feature.CACHE)) {
                assertThat(second.headers().firstValue("Cache-Status").orElseThrow())
                        .contains("hit");
                assertThat(second.headers().firstValue("Set-Cookie")).isEmpty();
            }
        }
        assertThat(gateway.post("/order", "two apples").statusCode()).isEqualTo(200);
        if (features.contains(Feature.MIRROR)) {
            await().until(() -> COPIED_TO.arrivals() >= copies + PAGES);
        }
        await().until(() -> gateway.outstanding(NODES) == 0);
    }
}
