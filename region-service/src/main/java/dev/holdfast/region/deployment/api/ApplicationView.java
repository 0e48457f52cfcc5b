package dev.holdfast.region.deployment.api;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.region.deployment.model.ApplicationSpec;
import dev.holdfast.region.deployment.model.DeploymentId;
import dev.holdfast.region.deployment.model.Instance;
import dev.holdfast.region.deployment.model.PodSet;
import java.util.List;
import java.util.Optional;

/**
 * The API representation of an application.
 *
 * @param paused why its instances and pods are left as they are; empty unless it is paused
 * @param deployment the latest deployment; empty before the first one
 * @param instances the instances that run, or are about to run, on hosts
 * @param pods the pod sets that run, or are about to run, on Kubernetes; each pod is a node of the cluster
 */
public record ApplicationView(
        ClusterId id,
        ApplicationSpec declaration,
        Optional<String> paused,
        Optional<DeploymentId> deployment,
        List<Instance> instances,
        List<PodSet> pods,
        Revision version) {}
