package dev.holdfast.region.deployment;

import java.time.Duration;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for deployment execution.
 *
 * @param interval how often hosts and gateways are polled and deployments are reconciled
 * @param connectTimeout connect timeout for calls to hosts and gateways
 * @param responseTimeout response timeout for calls to hosts and gateways
 * @param hostLostAfter how long a host can be unreachable before its unhealthy instances are replaced elsewhere
 */
@ConfigurationProperties("holdfast.region.deployments")
public record DeploymentSettings(
        @DefaultValue("1s") Duration interval,
        @DefaultValue("500ms") Duration connectTimeout,
        @DefaultValue("2s") Duration responseTimeout,
        @DefaultValue("30s") Duration hostLostAfter) {

    public DeploymentSettings {
        if (!Stream.of(interval, connectTimeout, responseTimeout, hostLostAfter).allMatch(Duration::isPositive)) {
            throw new IllegalArgumentException("holdfast.region.deployments.interval, connect-timeout, "
                    + "response-timeout and host-lost-after must be positive");
        }
    }
}
