package dev.holdfast.region.model.deployment;

import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;

/**
 * A machine whose agent runs application instances.
 *
 * @param agent the address of the agent
 * @param address the host name or IP address at which instances are reachable, without brackets
 * @param firstPort the first of {@code capacity} ports; each instance is assigned one
 * @param capacity the maximum number of instances; 0 prevents new instances and keeps existing ones
 * @param version the revision of the last change; {@link Revision#NONE} until it is stored
 */
public record Host(
        HostId id,
        RegionId region,
        ZoneId zone,
        Endpoint agent,
        String address,
        int firstPort,
        int capacity,
        Revision version) {

    public Host withVersion(Revision newVersion) {
        return new Host(id, region, zone, agent, address, firstPort, capacity, newVersion);
    }
}
