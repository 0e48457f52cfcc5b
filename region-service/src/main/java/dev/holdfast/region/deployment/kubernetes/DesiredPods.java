package dev.holdfast.region.deployment.kubernetes;

import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.model.deployment.InstanceSettings;
import dev.holdfast.region.model.deployment.PodSet;
import dev.holdfast.region.model.deployment.Release;
import java.util.Optional;

/**
 * The desired Kubernetes state of one release in one region.
 *
 * @param spec how to run the pods; empty if the release is not found; its pods are then left alone until their count is 0
 */
public record DesiredPods(PodSet pods, Optional<Spec> spec) {

    /**
     * The inputs from which the manifests are generated.
     *
     * @param instances the environment and resources that the release has in the region
     * @param autoscalerMinReplicas the minimum replica count while Kubernetes autoscales the release; otherwise empty
     */
    public record Spec(
            Release release,
            InstanceSettings instances,
            ApplicationSpec application,
            ClusterSpec cluster,
            Optional<Integer> autoscalerMinReplicas) {}
}
