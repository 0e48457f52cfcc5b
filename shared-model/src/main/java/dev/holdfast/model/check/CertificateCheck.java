package dev.holdfast.model.check;

import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Expiry thresholds for a node's certificate.
 *
 * @param degradedBefore remaining certificate lifetime below which the check is degraded. Disabled by default.
 * @param failedBefore remaining certificate lifetime below which the check fails. Disabled by default.
 */
public record CertificateCheck(
        Optional<@DurationMin(seconds = 1) @DurationMax(days = 3650) Duration> degradedBefore,
        Optional<@DurationMin(seconds = 1) @DurationMax(days = 3650) Duration> failedBefore) {}
