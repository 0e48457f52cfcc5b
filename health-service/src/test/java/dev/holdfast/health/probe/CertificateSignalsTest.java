package dev.holdfast.health.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.traffic.NodeTls;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class CertificateSignalsTest {

    private Instant now = Instant.parse("2026-03-01T00:00:00Z");

    @Test
    void reportsDaysLeftUntilNodeIsNoLongerChecked() {
        CertificateSignals signals = new CertificateSignals(() -> now);
        CheckTarget target = new CheckTarget(
                new NodeId("shop-1"),
                new ClusterId("shop"),
                new Endpoint("127.0.0.1", 443),
                HealthCheck.DEFAULT,
                NodeTls.DEFAULT);
        signals.record(target, new CertificateValidity(Instant.EPOCH, now.plus(Duration.ofHours(100))));
        assertThat(signals.signals()).extracting(Signal::value).containsExactly(4L);

        now = now.plus(Duration.ofMinutes(5));
        assertThat(signals.signals()).isEmpty();
    }
}
