package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.region.model.deployment.Deployment;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** All inputs to a deployment decision. {@code now} is on the store clock. */
public record DeploymentSnapshot(Instant now, Deployment deployment, Map<RegionId, RegionState> regions) {

    /**
     * The state of one target region.
     *
     * @param nodes the desired number of serving instances
     * @param replicas all instances that are meant to be running
     * @param off whether a routing control keeps the application's traffic out of the region
     */
    public record RegionState(int nodes, List<Replica> replicas, boolean off, ReleaseEvidence evidence) {

        public RegionState {
            replicas = List.copyOf(replicas);
        }
    }

    public DeploymentSnapshot {
        regions = Map.copyOf(regions);
    }
}
