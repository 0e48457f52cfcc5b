package dev.holdfast.region.deployment.api;

import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.region.deployment.model.Host;

/**
 * The API representation of a host.
 *
 * @param instances the number of instances that run, or are about to run, on the host
 */
public record HostView(
        HostId id,
        RegionId region,
        ZoneId zone,
        Endpoint agent,
        String address,
        int firstPort,
        int capacity,
        int instances,
        Revision version) {

    public static HostView of(Host host, int instances) {
        return new HostView(
                host.id(),
                host.region(),
                host.zone(),
                host.agent(),
                host.address(),
                host.firstPort(),
                host.capacity(),
                instances,
                host.version());
    }
}
