package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.id.NodeId;
import java.util.Set;

/**
 * The observed Kubernetes state of one release in one region.
 *
 * @param exists whether Kubernetes has any objects for the release
 * @param replicas the replica count that is set in Kubernetes
 * @param survivingNodes nodes that were marked for removal but survived because other pods were terminated instead
 */
public record ObservedPods(boolean exists, int replicas, Set<NodeId> survivingNodes) {

    public static final ObservedPods ABSENT = new ObservedPods(false, 0, Set.of());

    public ObservedPods {
        survivingNodes = Set.copyOf(survivingNodes);
    }
}
