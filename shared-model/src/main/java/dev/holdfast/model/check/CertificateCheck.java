package dev.holdfast.model.check;

import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Expiry thresholds for a node's certificate.
 *
 * @param degradedBefore the check is degraded if less validity than this remains; default: disabled
 * @param failedBefore the check fails if less validity than this remains; default: disabled
 */
public record CertificateCheck(
        Optional<@DurationMin(seconds = 1) @DurationMax(days = 3650) Duration> degradedBefore,
        Optional<@DurationMin(seconds = 1) @DurationMax(days = 3650) Duration> failedBefore) {}
