package dev.holdfast.gateway.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.gateway.routing.RoutingTable;
import dev.holdfast.gateway.stage.StageClocks;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.traffic.ClusterTraffic;
import dev.holdfast.model.traffic.Fault;
import dev.holdfast.model.traffic.Route;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpStatusCode;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Tests that a fault expires regardless of the gateway's clocks and of state updates. */
class FaultInjectionTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
    private static final Duration LENGTH = Duration.ofMinutes(5);

    private Instant wall = NOON;
    private long nano;
    private int percentile;
    private final FaultInjection faults = new FaultInjection(
            new StageClocks(() -> wall, () -> nano, Schedulers.immediate()),
            () -> percentile,
            new SimpleMeterRegistry());

    private static ClusterState state(int percent) {
        ClusterSettings settings = ClusterSettings.DEFAULT.toBuilder()
                .routes(List.of(new Route("*", "/")))
                .drainTimeout(Duration.ZERO)
                .build();
        Fault fault = new Fault(Optional.empty(), Optional.of(503), percent, NOON, NOON.plus(LENGTH), "me");
        ClusterState.ClusterSnapshot snapshot = ClusterState.ClusterSnapshot.of(
                        new Cluster(SHOP, settings, new Revision(1)), List.of(), List.of(), Optional.empty())
                .withTraffic(Optional.of(ClusterTraffic.none(SHOP).withFault(Optional.of(fault))));
        return new ClusterState(new Revision(2), List.of(), Map.of(SHOP, snapshot));
    }

    private boolean isAborted() {
        RouteMatch match = Objects.requireNonNull(
                RoutingTable.of(state(100), RoutingTable.EMPTY).match("shop", "/"));
        MockServerWebExchange exchange = MockServerWebExchange.from(MockServerHttpRequest.get("/"));
        faults.handle(exchange, match, (same, route) -> Mono.empty()).block();
        return HttpStatusCode.valueOf(503).equals(exchange.getResponse().getStatusCode());
    }

    private void advanceClock(Duration time) {
        nano += time.toNanos();
    }

    @Test
    void expiresAtDeadline() {
        faults.accept(state(100));
        wall = NOON.plus(LENGTH).minusMillis(1);
        assertThat(isAborted()).isTrue();
        wall = NOON.plus(LENGTH);
        assertThat(isAborted()).isFalse();
    }

    @Test
    void expiresAfterDurationWhenWallClockIsBehind() {
        wall = NOON.minus(Duration.ofDays(1));
        faults.accept(state(100));
        advanceClock(LENGTH.minusMillis(1));
        faults.accept(state(100));
        assertThat(isAborted()).isTrue();
        advanceClock(Duration.ofMillis(1));
        assertThat(isAborted()).isFalse();
        faults.accept(state(100));
        assertThat(isAborted()).isFalse();
    }

    @Test
    void abortsConfiguredPercentage() {
        faults.accept(state(10));
        int aborted = 0;
        for (percentile = 0; percentile < 100; percentile++) {
            aborted += isAborted() ? 1 : 0;
        }
        assertThat(aborted).isEqualTo(10);
    }

    @Test
    void stopsWhenFaultIsRemoved() {
        faults.accept(state(100));
        faults.accept(ClusterState.EMPTY);
        assertThat(isAborted()).isFalse();
    }
}
