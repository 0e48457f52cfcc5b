package dev.holdfast.region.evacuation.decision;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.region.load.RegionLoads;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.safety.ControlSetting;
import java.time.Instant;
import java.util.List;

/**
 * All inputs to an evacuation decision.
 *
 * @param now the current time on the store clock
 * @param control the current routing control setting of the region
 * @param health the health of the region
 * @param otherRegionHealthy whether another region is on and healthy
 * @param loads the loads that determine whether the other regions can absorb more traffic
 * @param unreadyApplications applications whose instances are not yet ready where the traffic moves next
 * @param primaries clusters whose primary is in the region and can move to another region
 * @param blockedPrimaries clusters whose primary is in the region and has standbys elsewhere, but none that it can
 *     move to now
 * @param dependentClusters clusters that are available only if the region is on
 */
public record EvacuationSnapshot(
        Instant now,
        Evacuation evacuation,
        ControlSetting control,
        RegionHealth health,
        boolean otherRegionHealthy,
        RegionLoads loads,
        List<ClusterId> unreadyApplications,
        List<ClusterId> primaries,
        List<ClusterId> blockedPrimaries,
        List<ClusterId> dependentClusters) {

    public EvacuationSnapshot {
        unreadyApplications = List.copyOf(unreadyApplications);
        primaries = List.copyOf(primaries);
        blockedPrimaries = List.copyOf(blockedPrimaries);
        dependentClusters = List.copyOf(dependentClusters);
    }
}
