package dev.holdfast.gateway.forwarding.warmup;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the JVM warm-up.
 *
 * @param warmUpDuration maximum time spent warming up the JVM on simulated node failures before the data port opens; 0s
 *     disables the warm-up
 */
@ConfigurationProperties("holdfast.gateway")
public record WarmUpSettings(@DefaultValue("10s") Duration warmUpDuration) {

    public WarmUpSettings {
        if (warmUpDuration.isNegative()) {
            throw new IllegalArgumentException(
                    "holdfast.gateway.warm-up-duration must not be negative (got " + warmUpDuration + ")");
        }
    }
}
