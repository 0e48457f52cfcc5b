package dev.holdfast.gateway.forwarding.cache;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Memory limits of the gateway's response cache.
 *
 * @param size total size of the cached responses of all clusters. In-flight responses may use the same amount again
 * @param maxEntrySize size of the largest response that is cached, up to 1023MB
 */
@ConfigurationProperties("holdfast.gateway.cache")
public record CacheLimits(
        @DefaultValue("64MB") DataSize size,
        @DefaultValue("1MB") DataSize maxEntrySize) {

    public CacheLimits {
        if (maxEntrySize.toBytes() < 1 || maxEntrySize.toBytes() > Integer.MAX_VALUE / 2) {
            throw new IllegalArgumentException(
                    "holdfast.gateway.cache.max-entry-size must be between 1B and 1023MB (got " + maxEntrySize + ")");
        }
        if (size.compareTo(maxEntrySize) < 0) {
            throw new IllegalArgumentException("holdfast.gateway.cache.size must be at least max-entry-size (got "
                    + size + ", " + maxEntrySize + ")");
        }
    }
}
