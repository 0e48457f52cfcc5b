package dev.holdfast.region.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.holdfast.api.RegionMatrixView;
import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.api.gateway.GatewayTrafficView;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.platform.store.FakeGateway;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.ResourceAccessException;

class RegionTrafficTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final RegionId EU = new RegionId("eu");
    private static final RegionId US = new RegionId("us");

    private final Map<String, GatewayTrafficView> reports = new HashMap<>();
    private long seconds;
    private Map<String, GatewayApi> gateways =
            Map.of("one", gateway("one"), "two", gateway("two"), "global", gateway("global"));
    private final RegionTraffic poller =
            new RegionTraffic(FakeGateway.clientOf(() -> gateways), () -> seconds * 1_000_000_000);

    private GatewayApi gateway(String name) {
        return FakeGateway.ofTraffic(() -> Optional.ofNullable(reports.get(name))
                .orElseThrow(() -> new ResourceAccessException(name + " is unreachable")));
    }

    private void report(String gateway, long responses, long errors) {
        reports.put(
                gateway,
                new GatewayTrafficView(
                        gateway.equals("global"),
                        Optional.of(gateway.equals("global") ? US : EU),
                        List.of(new GatewayTrafficView.Forwarded(
                                SHOP, EU, responses, errors, Duration.ofMillis(20 * responses))),
                        Map.of(),
                        List.of(new GatewayTrafficView.Distance(
                                US, Optional.of(Duration.ofMillis(responses)).filter(_ -> errors < 100), errors)),
                        Optional.empty()));
    }

    private void advanceAndPoll(long more) {
        seconds += more;
        poller.poll();
    }

    @Test
    void linkReportsLowestLatencyAndHighestLoss() {
        report("one", 30, 1);
        report("two", 20, 100);
        report("global", 1, 0);
        advanceAndPoll(0);
        assertThat(poller.links())
                .containsExactly(new RegionMatrixView.Link(EU, US, Optional.of(Duration.ofMillis(30)), 100));
        advanceAndPoll(11);
        reports.clear();
        advanceAndPoll(11);
        assertThat(poller.links()).isEmpty();
    }

    @Test
    void coverageRequiresTwoSamplesFromEveryGatewayThatIsNotLost() {
        report("one", 10, 0);
        report("global", 10, 0);
        advanceAndPoll(0);
        advanceAndPoll(1);
        assertThat(poller.trafficRates().coverage()).isEqualTo(TrafficRates.Coverage.INCOMPLETE);
        report("two", 10, 0);
        advanceAndPoll(1);
        assertThat(poller.trafficRates().coverage()).isEqualTo(TrafficRates.Coverage.INCOMPLETE);
        advanceAndPoll(1);
        assertThat(poller.trafficRates().coverage()).isEqualTo(TrafficRates.Coverage.COMPLETE);
        reports.remove("one");
        for (int i = 0; i < 60; i++) {
            advanceAndPoll(1);
        }
        assertThat(poller.trafficRates().coverage()).isEqualTo(TrafficRates.Coverage.INCOMPLETE);
        advanceAndPoll(1);
        assertThat(poller.trafficRates().coverage()).isEqualTo(TrafficRates.Coverage.COMPLETE_EXCEPT_LOST);
        reports.clear();
        for (int i = 0; i < 70; i++) {
            advanceAndPoll(1);
        }
        assertThat(poller.trafficRates().coverage()).isEqualTo(TrafficRates.Coverage.INCOMPLETE);
    }

    @Test
    void pollsIdleGatewaysRarelyUntilOneForwardsARequest() {
        List<Long> polledAt = new ArrayList<>();
        gateways = Map.of("one", FakeGateway.ofTraffic(() -> {
            polledAt.add(seconds);
            return gateway("one").traffic();
        }));
        for (; seconds < 10; seconds++) {
            report("one", seconds < 6 ? 1 : seconds, 0);
            poller.pollUnlessIdle();
        }

        assertThat(polledAt).containsExactly(0L, 1L, 4L, 7L, 8L, 9L);
    }

    @Test
    void countsRequestsOnceAcrossTwoGatewayTiers() {
        report("one", 1000, 0);
        report("two", 5000, 10);
        report("global", 9000, 10);
        advanceAndPoll(0);
        assertThat(poller.trafficRates().of(EU)).isEqualTo(ResponseRate.NONE);
        report("one", 1100, 0);
        report("two", 5300, 40);
        report("global", 9400, 210);
        advanceAndPoll(10);

        ResponseRate shop = poller.trafficRates().of(SHOP, EU);
        assertThat(shop.perSecond()).isCloseTo(40, within(0.01));
        assertThat(shop.meanLatency()).isEqualTo(Duration.ofMillis(20));
        assertThat(poller.trafficRates().of(EU).errorPercent()).isCloseTo(50, within(0.01));

        // One gateway has restarted, and the others have been unreachable for longer than the window.
        reports.clear();
        report("one", 30, 0);
        advanceAndPoll(11);
        advanceAndPoll(1);
        assertThat(poller.trafficRates().of(SHOP, EU).perSecond()).isLessThan(3);
        assertThat(poller.trafficRates().globalRates()).isEmpty();
    }

    @Test
    void trafficIsUnknownUntilAGatewayIsDiscovered() {
        gateways = Map.of();
        advanceAndPoll(1);
        assertThat(poller.trafficRates().coverage()).isEqualTo(TrafficRates.Coverage.INCOMPLETE);
    }

    @Test
    void followsAGatewayReplacementWithoutUnderestimatingTraffic() {
        gateways = Map.of("one", gateway("one"));
        report("one", 0, 0);
        advanceAndPoll(0);
        report("one", 100, 0);
        advanceAndPoll(1);

        gateways = Map.of("two", gateway("two"));
        advanceAndPoll(1);
        assertThat(poller.trafficRates().coverage()).isEqualTo(TrafficRates.Coverage.INCOMPLETE);
        report("two", 0, 0);
        advanceAndPoll(1);
        advanceAndPoll(1);
        assertThat(poller.trafficRates().coverage()).isEqualTo(TrafficRates.Coverage.COMPLETE);
        assertThat(poller.trafficRates().of(SHOP, EU).perSecond()).isCloseTo(100, within(0.01));
        advanceAndPoll(10);
        assertThat(poller.trafficRates().of(SHOP, EU).perSecond()).isZero();
    }
}
