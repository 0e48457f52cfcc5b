package dev.holdfast.failover.liveness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.failover.liveness.LivenessMonitor.Replica;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.id.DnsLabel;
import dev.holdfast.platform.discovery.ServiceId;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LivenessMonitorTest {

    private static final Replica GATEWAY =
            new Replica("gateway-service", "gateways", URI.create("http://control-2:9000"));

    private Optional<String> failure = Optional.empty();
    private Duration now = Duration.ZERO;
    private final LivenessMonitor monitor =
            new LivenessMonitor(() -> Set.of(GATEWAY), _ -> failure, () -> now.toNanos());

    private List<Signal> checkAt(int second) {
        now = Duration.ofSeconds(second);
        monitor.check(GATEWAY);
        return monitor.signals();
    }

    @Test
    void namesAGatewayThatMissesTwoChecks() {
        assertThat(checkAt(0)).extracting(Signal::value).containsExactly(0L);
        failure = Optional.of("Connection refused");
        assertThat(checkAt(5)).extracting(Signal::value).containsExactly(0L);

        assertThat(checkAt(10)).singleElement().satisfies(signal -> {
            assertThat(signal.labels()).containsEntry("component", "gateway-control-2-9000");
            assertThat(signal.summary())
                    .startsWith("The gateway-service at http://control-2:9000 does not respond: Connection refused.");
        });

        failure = Optional.empty();
        assertThat(checkAt(15)).extracting(Signal::value).containsExactly(0L);
    }

    @Test
    void reportsAServiceWhoseOtherPodsAreNoLongerDiscovered() {
        RedundancySignals source = new RedundancySignals(
                List.of(ServiceId.GATEWAYS, ServiceId.REGION), service -> service == ServiceId.REGION ? 1 : 2);

        assertThat(source.signals())
                .extracting(signal -> signal.labels().get("component"), Signal::value)
                .containsExactly(tuple("gateway-replicas", 0L), tuple("region-replicas", 1L));
    }

    @Test
    void reportsNeitherHealthNorLossWhileAGatewayMayBeStarting() {
        failure = Optional.of("Connection refused");

        assertThat(checkAt(0)).isEmpty();
        assertThat(checkAt(55)).isEmpty();
        assertThat(checkAt(60)).extracting(Signal::value).containsExactly(1L);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://[fd00::1]:9000",
                "https://Gateway.example",
                "http://holdfast-gateway-0.holdfast-gateways.production.svc.cluster.local:9000"
            })
    void labelsEveryAddressSoThatASilenceCanMatchIt(URI address) {
        assertThat(new Replica("gateway-service", "gateways", address).component())
                .matches(DnsLabel.PATTERN);
    }
}
