package dev.holdfast.gateway.shutdown;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Shutdown settings of the gateway.
 *
 * @param shutdownDelay how long the gateway keeps serving after SIGTERM, while it fails its readiness probe and asks
 *     HTTP clients to reconnect. Set it longer than a load balancer needs to remove an unready gateway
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
