package dev.holdfast.gateway.shutdown;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Shutdown settings of the gateway.
 *
 * @param shutdownDelay how long the gateway drains connections before it closes its ports; default 0 s
 */
@ConfigurationProperties("holdfast.gateway")
public record ShutdownSettings(@DefaultValue("0s") Duration shutdownDelay) {

    public ShutdownSettings {
        if (shutdownDelay.isNegative()) {
            throw new IllegalArgumentException(
                    "holdfast.gateway.shutdown-delay must not be negative (got " + shutdownDelay + ")");
        }
    }
}
