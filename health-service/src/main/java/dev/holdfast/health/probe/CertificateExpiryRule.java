package dev.holdfast.health.probe;

import dev.holdfast.model.check.CertificateCheck;
import dev.holdfast.model.health.ProbeOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;

/** Degrades or fails a check when the node's certificate expires soon. */
final class CertificateExpiryRule {

    private CertificateExpiryRule() {}

    /** Returns the result of a successful check, adjusted for the certificate's expiry time. */
    static ProbeOutput evaluate(ProbeOutput success, CertificateCheck check, Instant expires, Instant now) {
        Duration remaining = Duration.between(now, expires);
        String detail = "%s; the certificate expires on %s".formatted(success.detail(), expires);
        Predicate<Duration> isCrossed = threshold -> remaining.compareTo(threshold) < 0;
        if (check.failedBefore().filter(isCrossed).isPresent()) {
            return ProbeOutput.unexpected(detail);
        }
        return check.degradedBefore().filter(isCrossed).isPresent()
                ? new ProbeOutput(ProbeOutcome.DEGRADED, detail)
                : success;
    }
}
