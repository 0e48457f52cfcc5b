package dev.holdfast.health.probe;

import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.platform.client.AdaptiveTimeout;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Extends the timeouts of nodes that are distant or busy, for checks that
 * {@linkplain HealthCheck#hasAdaptiveTimeout allow it}. Times are in nanoseconds of one monotonic clock. Thread-safe.
 */
final class CheckTimeouts {

    private record Key(Endpoint address, Duration declared) {}

    /** Has only the nodes that were slow recently. */
    private final Map<Key, AdaptiveTimeout> extended = new ConcurrentHashMap<>();

    Duration get(CheckTarget target, long now) {
        AdaptiveTimeout timeout = target.check().hasAdaptiveTimeout() ? extended.get(keyOf(target)) : null;
        return timeout == null ? target.check().timeout() : timeout.get(now);
    }

    void recordResponse(CheckTarget target, long startedAt, long now) {
        HealthCheck check = target.check();
        if (now - startedAt <= check.timeout().toNanos() / 2) {
            return;
        }
        Key key = keyOf(target);
        if (!extended.containsKey(key)) {
            extended.entrySet()
                    .removeIf(entry ->
                            entry.getValue().get(now).equals(entry.getKey().declared()));
        }
        extended.computeIfAbsent(key, _ -> new AdaptiveTimeout(check.timeout(), check.maxTimeout()))
                .recordResponse(startedAt, now);
    }

    private static Key keyOf(CheckTarget target) {
        return new Key(target.checkAddress(), target.check().timeout());
    }
}
