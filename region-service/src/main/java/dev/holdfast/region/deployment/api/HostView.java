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
 * @param id host ID
 * @param region region ID
 * @param zone zone ID within the region
 * @param agent address of the host's agent, as {@code host:port}
 * @param address host name or IP address of the instances
 * @param firstPort first port assigned to instances
 * @param capacity maximum number of instances
 * @param instances number of running and pending instances
 * @param version revision of the last change to this resource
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
