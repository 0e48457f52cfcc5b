package dev.holdfast.health.probe;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.signal.SignalSource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Remembers when the certificates that health checks have seen expire. Thread-safe. */
final class CertificateSignals implements SignalSource {

    /** Another observer may take over a node, and this one would then miss the renewal of its certificate. */
    private static final int VALID_FOR_CHECKS = 3;

    private static final Duration MIN_VALIDITY = Duration.ofMinutes(1);

    private record SeenCertificate(CertificateValidity validity, Instant outdatedAt) {}

    private final InstantSource clock;
    private final Map<NodeId, SeenCertificate> certificates = new ConcurrentHashMap<>();

    CertificateSignals(InstantSource clock) {
        this.clock = clock;
    }

    void record(CheckTarget target, CertificateValidity certificate) {
        Duration validity =
                target.check().interval().multipliedBy(VALID_FOR_CHECKS).plus(MIN_VALIDITY);
        certificates.put(
                target.node(), new SeenCertificate(certificate, clock.instant().plus(validity)));
    }

    @Override
    public List<Signal> signals() {
        Instant now = clock.instant();
        certificates.values().removeIf(seen -> seen.outdatedAt().isBefore(now));
        List<Signal> signals = new ArrayList<>();
        certificates.forEach((node, seen) -> signals.add(new Signal(
                AlertType.CERTIFICATE_EXPIRING,
                Map.of(Signal.NODE, node.value()),
                seen.validity().scaledDaysLeft(now),
                "The certificate of node %s is valid until %s."
                        .formatted(node, seen.validity().until()))));
        return signals;
    }
}
