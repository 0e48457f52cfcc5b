package dev.holdfast.agent.config;

import java.net.URI;
import java.util.Optional;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings with which the agent reports the zone of its node.
 *
 * @param url base URL of region-service, which is called with {@code holdfast.access.service-token}; empty disables the
 *     report
 * @param id the zone in which the node runs. With {@code url}, an empty zone is reported as a problem of the node
 */
@ConfigurationProperties(ZoneSettings.PREFIX)
public record ZoneSettings(
        Optional<URI> url, @DefaultValue("") String id) {

    static final String PREFIX = "holdfast.agent.zone";

    public ZoneSettings {
        if (url.isPresent() && !url.get().toString().matches("https?://.+")) {
            throw new IllegalArgumentException(PREFIX + ".url must be an http or https URL (got " + url.get() + ")");
        }
    }
}
