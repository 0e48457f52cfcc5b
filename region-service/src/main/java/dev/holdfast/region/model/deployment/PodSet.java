package dev.holdfast.region.model.deployment;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import java.util.Set;

/**
 * The running or desired Kubernetes instances of one release in a region.
 *
 * @param application application ID
 * @param region region ID
 * @param release number of the deployment that created it
 * @param replicas desired number of pods
 * @param draining draining nodes, which are removed first
 * @param version revision of the last change to this resource
 */
public record PodSet(
        ClusterId application, RegionId region, long release, int replicas, Set<NodeId> draining, Revision version) {

    public PodSet {
        draining = Set.copyOf(draining);
    }

    public PodSet with(int newReplicas, Set<NodeId> newDraining) {
        return new PodSet(application, region, release, newReplicas, newDraining, version);
    }

    public PodSet withVersion(Revision newVersion) {
        return new PodSet(application, region, release, replicas, draining, newVersion);
    }

    /** Returns the name of the pod set in Kubernetes. */
    public String name() {
        return application + "-" + release;
    }
}
