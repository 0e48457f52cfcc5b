package dev.holdfast.region.workload;

import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.region.model.deployment.ApplicationSettings;
import dev.holdfast.region.model.deployment.DeploymentId;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.model.deployment.PodSet;
import java.util.List;
import java.util.Optional;

/**
 * The API representation of an application.
 *
 * @param deployment the latest deployment; empty before the first one
 * @param instances the instances that run, or are about to run, on hosts
 * @param pods the pod sets that run, or are about to run, on Kubernetes; each pod is a node of the cluster
 */
public record ApplicationView(
        ClusterId id,
        ApplicationSettings declaration,
        Optional<DeploymentId> deployment,
        List<Instance> instances,
        List<PodSet> pods,
        Revision version) {}
