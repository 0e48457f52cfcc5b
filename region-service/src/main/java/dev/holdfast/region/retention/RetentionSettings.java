package dev.holdfast.region.retention;

import java.time.Duration;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Retention periods for historical data in the store.
 *
 * @param interval how often expired data is pruned
 * @param journal retention of journal events
 * @param idempotencyKeys retention of idempotency keys
 * @param operations retention of finished operations and expired leases
 */
@ConfigurationProperties("holdfast.region.retention")
public record RetentionSettings(
        @DefaultValue("1h") Duration interval,
        @DefaultValue("30d") Duration journal,
        @DefaultValue("24h") Duration idempotencyKeys,
        @DefaultValue("90d") Duration operations) {

    private static final Duration MIN_INTERVAL = Duration.ofMinutes(1);

    public RetentionSettings {
        if (interval.compareTo(MIN_INTERVAL) < 0) {
            throw new IllegalArgumentException(
                    "holdfast.region.retention.interval must be at least 1m (got " + interval + ")");
        }
        if (!Stream.of(journal, idempotencyKeys, operations).allMatch(Duration::isPositive)) {
            throw new IllegalArgumentException(
                    "holdfast.region.retention.journal, " + "idempotency-keys and operations must be positive");
        }
    }
}
