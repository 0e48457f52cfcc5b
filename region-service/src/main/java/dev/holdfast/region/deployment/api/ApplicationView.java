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
 * @param id application ID, which is also the ID of its cluster
 * @param declaration declared settings
 * @param paused why Holdfast leaves the instances and pods as they are. Absent unless the application is paused.
 * @param deployment ID of the latest deployment. Absent before the first.
 * @param instances running and pending instances on hosts
 * @param pods running and pending pod sets in Kubernetes
 * @param version revision of the last change to this resource
 */
public record ApplicationView(
        ClusterId id,
        ApplicationSpec declaration,
        Optional<String> paused,
        Optional<DeploymentId> deployment,
        List<Instance> instances,
        List<PodSet> pods,
        Revision version) {}
