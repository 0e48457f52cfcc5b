package dev.holdfast.region.deployment.api;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.region.deployment.model.Host;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * The desired state of a machine that runs application instances.
 *
 * @param id optional; if present, it must match the ID in the path
 * @param agent {@code host:port} of the host's agent
 * @param address the address at which instances are reachable; default: the agent's address
 * @param firstPort the first of {@code capacity} ports that are assigned to instances; default 20000
 * @param capacity the maximum number of instances; default 10; 0 prevents new instances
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
