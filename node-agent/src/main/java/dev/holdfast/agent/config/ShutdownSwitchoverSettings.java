package dev.holdfast.agent.config;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Settings of the switchover that a primary requests before it stops with its agent.
 *
 * @param url base URL of failover-service. With {@code stop-with-agent}, a primary that has a connected standby
 *     requests a switchover there before it stops; empty disables the switchover
 * @param token bearer token with the scope {@code agent}; required with {@code url}
 * @param timeout how long the shutdown waits for the switchover before it stops PostgreSQL anyway
 */
@ConfigurationProperties(ShutdownSwitchoverSettings.PREFIX)
@Validated
public record ShutdownSwitchoverSettings(
        Optional<URI> url,
        Optional<String> token,

        @DefaultValue("60s") @DurationMin(seconds = 1) @DurationMax(hours = 1)
        Duration timeout) {

    static final String PREFIX = "holdfast.agent.shutdown-switchover";

    public ShutdownSwitchoverSettings {
        if (url.isPresent() && !url.get().toString().matches("https?://.+")) {
            throw new IllegalArgumentException(PREFIX + ".url must be an http or https URL (got " + url.get() + ")");
        }
        if (url.isPresent() && token.orElse("").isBlank()) {
            throw new IllegalArgumentException(
                    PREFIX + ".token is required with " + PREFIX + ".url; use a token with the scope agent");
        }
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "ShutdownSwitchoverSettings[url=" + url + ", timeout=" + timeout + "]";
    }
}
