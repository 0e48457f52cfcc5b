package dev.holdfast.agent.config;

import dev.holdfast.platform.client.Credentials;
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
 *     requests a switchover there before it stops, with {@code holdfast.access.service-token}; empty disables the switchover
 * @param timeout how long the shutdown waits for the switchover before it stops PostgreSQL anyway
 */
@ConfigurationProperties(ShutdownSwitchoverSettings.PREFIX)
@Validated
public record ShutdownSwitchoverSettings(
        Optional<URI> url,

        @DefaultValue("60s") @DurationMin(seconds = 1) @DurationMax(hours = 1)
        Duration timeout) {

    static final String PREFIX = "holdfast.agent.shutdown-switchover";

    public ShutdownSwitchoverSettings {
        if (url.isPresent() && !url.get().toString().matches("https?://.+")) {
            throw new IllegalArgumentException(PREFIX + ".url must be an http or https URL (got " + url.get() + ")");
        }
    }

    /** Fails at startup, because the first request is sent only when the agent stops. */
    void requireUsable(Credentials credentials) {
        if (credentials.token().get().orElse("").isBlank()) {
            throw new IllegalArgumentException("holdfast.access.service-token or service-token-file is required with "
                    + PREFIX + ".url; use a token with the scope agent");
        }
        if (credentials.tls().isPresent()
                && url.filter(base -> base.getScheme().equals("http")).isPresent()) {
            throw new IllegalArgumentException(
                    PREFIX + ".url must be an https URL when holdfast.tls.bundle is set (got " + url.get() + ")");
        }
    }
}
