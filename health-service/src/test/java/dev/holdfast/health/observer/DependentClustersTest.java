package dev.holdfast.health.observer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.health.observer.SimulatedWorld.NodeBehavior;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a dependency chain: a page cluster depends on a shop cluster, which depends on a database. */
class DependentClustersTest {

    /** The delay with which changes reach observers, which batch them briefly. */
    private static final Duration FEED_INTERVAL = Duration.ofMillis(200);

    private boolean databaseIsDown;

    private SimulatedWorld world(long seed) {
        SimulatedWorld world = new SimulatedWorld(seed);
        world.declare("orders", HealthCheck.DEFAULT, 3);
        // Reaches its failure threshold within half a second, long before the database is detected as down.
        world.declare("shop", check("{'interval': '250ms', 'timeout': '200ms', 'dependsOn': ['orders']}"), 4);
        world.declare("page", check("{'dependsOn': ['shop']}"), 4);
        for (int node = 1; node <= 4; node++) {
            world.behaviors.put(new NodeId("orders-" + node), failsWithoutDatabase(ProbeOutcome.REFUSED));
            world.behaviors.put(new NodeId("shop-" + node), failsWithoutDatabase(ProbeOutcome.TIMEOUT));
            world.behaviors.put(new NodeId("page-" + node), failsWithoutDatabase(ProbeOutcome.UNEXPECTED_RESPONSE));
        }
        world.observers(3);
        advance(world, Duration.ofSeconds(5));
        world.assertAllHealthy();
        return world;
    }

    private NodeBehavior failsWithoutDatabase(ProbeOutcome withoutDatabase) {
        return (observer, now) -> databaseIsDown ? withoutDatabase : ProbeOutcome.SUCCESS;
    }

    private static void advance(SimulatedWorld world, Duration time) {
        for (long steps = time.dividedBy(FEED_INTERVAL); steps > 0; steps--) {
            world.advance(FEED_INTERVAL);
            world.applyTopology();
        }
    }

    private static HealthCheck check(String declared) {
        return HoldfastJson.jsonMapper().readValue(declared.replace('\'', '"'), HealthCheck.class);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void reportsOnlyDatabaseNodesWhenDatabaseFails(long seed) {
        SimulatedWorld world = world(seed);
        world.advance(Duration.ofMillis(new Random(seed).nextInt(1_000)));
        databaseIsDown = true;
        advance(world, Duration.ofMinutes(2));
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY))
                .hasSize(3)
                .allSatisfy(event -> assertThat(event.entry().cluster()).contains(new ClusterId("orders")));
        assertThat(world.replicas.values())
                .allSatisfy(replica -> assertThat(replica.runtime
                                .tracker()
                                .dependencyStatus(new ClusterId("page"))
                                .unavailable())
                        .contains(new ClusterId("orders")));

        databaseIsDown = false;
        advance(world, Duration.ofSeconds(10));
        world.assertAllHealthy();
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY)).hasSize(3);
        assertThat(world.events(EventType.OBSERVER_BECAME_ISOLATED)).isEmpty();
    }

    @Test
    void reportsNodeThatStillFailsAfterDatabaseRecovers() {
        SimulatedWorld world = world(11);
        databaseIsDown = true;
        advance(world, Duration.ofSeconds(30));
        databaseIsDown = false;
        world.behaviors.put(new NodeId("page-2"), (observer, now) -> ProbeOutcome.UNEXPECTED_RESPONSE);
        advance(world, Duration.ofSeconds(2));
        assertThat(world.health("page-2").status()).isEqualTo(HealthStatus.HEALTHY);
        advance(world, Duration.ofSeconds(10));
        assertThat(world.health("page-2").status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY)).hasSize(4);
    }

    @Test
    void reportsRefusedConnectionsWhileDependencyIsDown() {
        SimulatedWorld world = world(12);
        databaseIsDown = true;
        advance(world, Duration.ofSeconds(30));
        world.behaviors.put(new NodeId("page-2"), (observer, now) -> ProbeOutcome.REFUSED);
        advance(world, Duration.ofSeconds(5));
        assertThat(world.health("page-2").status()).isEqualTo(HealthStatus.UNHEALTHY);

        world.behaviors.put(new NodeId("page-2"), (observer, now) -> ProbeOutcome.SUCCESS);
        advance(world, Duration.ofSeconds(5));
        assertThat(world.health("page-2").status())
                .as("the node recovers while the database is still down")
                .isEqualTo(HealthStatus.HEALTHY);
    }

    @Test
    void reportsIndependentFailureAfterGracePeriod() {
        SimulatedWorld world = world(13);
        world.behaviors.put(new NodeId("shop-2"), (observer, now) -> ProbeOutcome.TIMEOUT);
        world.behaviors.put(new NodeId("page-2"), (observer, now) -> ProbeOutcome.UNEXPECTED_RESPONSE);
        advance(world, Duration.ofSeconds(10));
        assertThat(world.events(EventType.NODE_BECAME_UNHEALTHY))
                .extracting(event -> event.entry().node().orElseThrow())
                .containsExactly(new NodeId("shop-2"), new NodeId("page-2"));
    }
}
