package dev.holdfast.region.deployment.api;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.region.model.deployment.Host;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * The desired state of a machine that runs application instances.
 *
 * @param id host ID. Optional; must match the path.
 * @param region region ID
 * @param zone zone ID within the region
 * @param agent address of the host's agent, as {@code host:port}
 * @param address host name or IP address of the instances. Defaults to the agent's host.
 * @param firstPort first of {@code capacity} consecutive ports assigned to instances. Defaults to {@code 20000}.
 * @param capacity maximum number of instances. 0 prevents new ones. Defaults to {@code 10}.
 */
public record HostSpec(
        Optional<HostId> id,
        @NotNull RegionId region,
        @NotNull ZoneId zone,
        @NotNull Endpoint agent,
        Optional<@Size(min = 1, max = 253) String> address,
        @Min(1) @Max(65_535) Integer firstPort,
        @Min(0) @Max(1000) Integer capacity) {

    public HostSpec {
        firstPort = requireNonNullElse(firstPort, 20_000);
        capacity = requireNonNullElse(capacity, 10);
    }

    public static HostSpec of(Host host) {
        return new HostSpec(
                Optional.of(host.id()),
                host.region(),
                host.zone(),
                host.agent(),
                Optional.of(host.address()),
                host.firstPort(),
                host.capacity());
    }
}
