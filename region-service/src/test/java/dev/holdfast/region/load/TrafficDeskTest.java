package dev.holdfast.region.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.holdfast.api.GatewayTrafficView;
import dev.holdfast.api.RegionMatrixView;
import dev.holdfast.api.RegionTrafficApi;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.RegionId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.ResourceAccessException;

class TrafficDeskTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final RegionId EU = new RegionId("eu");
    private static final RegionId US = new RegionId("us");

    private final Map<String, GatewayTrafficView> told = new HashMap<>();
    private long seconds;
    private Map<String, RegionTrafficApi> gateways =
            Map.of("one", gateway("one"), "two", gateway("two"), "global", gateway("global"));
    private final TrafficDesk desk =
            new TrafficDesk(() -> gateways, true, Runnable::run, () -> seconds * 1_000_000_000);

    private RegionTrafficApi gateway(String name) {
        return () -> Optional.ofNullable(told.get(name))
                .orElseThrow(() -> new ResourceAccessException(name + " doesn't answer"));
    }

    private void tell(String gateway, long answers, long errors) {
        told.put(
                gateway,
                new GatewayTrafficView(
                        gateway.equals("global"),
                        Optional.of(gateway.equals("global") ? US : EU),
                        List.of(new GatewayTrafficView.Led(SHOP, EU, answers, errors, Duration.ofMillis(20 * answers))),
                        List.of(new GatewayTrafficView.Distance(
                                US, Optional.of(Duration.ofMillis(answers)).filter(_ -> errors < 100), errors))));
    }

    private void pass(long more) {
        seconds += more;
        desk.ask();
    }

    @Test
    void aLinkIsAsGoodAsItsBestGatewayAndAsLossyAsItsWorst() {
        tell("one", 30, 1);
        tell("two", 20, 100);
        tell("global", 1, 0);
        pass(0);
        assertThat(desk.links())
                .containsExactly(new RegionMatrixView.Link(EU, US, Optional.of(Duration.ofMillis(30)), 100));
        pass(11);
        told.clear();
        pass(11);
        assertThat(desk.links()).isEmpty();
    }

    @Test
    void theLoadIsKnownWhenEveryGatewayHasToldItTwiceAndWhoIsSilentForAMinuteIsLost() {
        tell("one", 10, 0);
        tell("global", 10, 0);
        pass(0);
        pass(1);
        assertThat(desk.traffic().told()).isEqualTo(Traffic.Told.TOO_FEW);
        tell("two", 10, 0);
        pass(1);
        assertThat(desk.traffic().told()).isEqualTo(Traffic.Told.TOO_FEW);
        pass(1);
        assertThat(desk.traffic().told()).isEqualTo(Traffic.Told.ALL);
        told.remove("one");
        for (int i = 0; i < 60; i++) {
            pass(1);
        }
        assertThat(desk.traffic().told()).isEqualTo(Traffic.Told.TOO_FEW);
        pass(1);
        assertThat(desk.traffic().told()).isEqualTo(Traffic.Told.ALL_BUT_LOST);
        told.clear();
        for (int i = 0; i < 70; i++) {
            pass(1);
        }
        assertThat(desk.traffic().told()).isEqualTo(Traffic.Told.TOO_FEW);
    }

    @Test
    void requestsAreCountedOnceThoughTwoTiersOfGatewaysLeadThem() {
        tell("one", 1000, 0);
        tell("two", 5000, 10);
        tell("global", 9000, 10);
        pass(0);
        assertThat(desk.traffic().of(EU)).isEqualTo(Rate.NONE);
        tell("one", 1100, 0);
        tell("two", 5300, 40);
        tell("global", 9400, 210);
        pass(10);

        Rate shop = desk.traffic().of(SHOP, EU);
        assertThat(shop.perSecond()).isCloseTo(40, within(0.01));
        assertThat(shop.latency()).isEqualTo(Duration.ofMillis(20));
        assertThat(desk.traffic().of(EU).errorPercent()).isCloseTo(50, within(0.01));

        // One has begun anew, the others are silent for longer than anybody remembers.
        told.clear();
        tell("one", 30, 0);
        pass(11);
        pass(1);
        assertThat(desk.traffic().of(SHOP, EU).perSecond()).isLessThan(3);
        assertThat(desk.traffic().seenGlobally()).isEmpty();
    }

    @Test
    void trafficIsUnknownUntilAGatewayIsDiscovered() {
        gateways = Map.of();
        pass(1);
        assertThat(desk.traffic().told()).isEqualTo(Traffic.Told.TOO_FEW);
    }

    @Test
    void followsAGatewayReplacementWithoutUnderestimatingTraffic() {
        gateways = Map.of("one", gateway("one"));
        tell("one", 0, 0);
        pass(0);
        tell("one", 100, 0);
        pass(1);

        gateways = Map.of("two", gateway("two"));
        pass(1);
        assertThat(desk.traffic().told()).isEqualTo(Traffic.Told.TOO_FEW);
        tell("two", 0, 0);
        pass(1);
        pass(1);
        assertThat(desk.traffic().told()).isEqualTo(Traffic.Told.ALL);
        assertThat(desk.traffic().of(SHOP, EU).perSecond()).isCloseTo(100, within(0.01));
        pass(10);
        assertThat(desk.traffic().of(SHOP, EU).perSecond()).isZero();
    }
}
