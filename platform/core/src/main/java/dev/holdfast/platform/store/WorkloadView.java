package dev.holdfast.platform.store;

import dev.holdfast.model.deployment.Application;
import dev.holdfast.model.deployment.Deployment;
import dev.holdfast.model.deployment.Host;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.deployment.Instance;
import dev.holdfast.model.deployment.PodSet;
import dev.holdfast.model.deployment.Scale;
import dev.holdfast.model.topology.ClusterId;
import java.util.List;
import java.util.Optional;

/** A view of applications and their placement. Lists are ordered by ID unless stated otherwise. */
public interface WorkloadView {

    List<Host> hosts();

    Optional<Host> host(HostId id);

    List<Application> applications();

    Optional<Application> application(ClusterId id);

    /** Returns up to {@code limit} deployments with a number below {@code before}, newest first. */
    List<Deployment> deployments(ClusterId application, long before, int limit);

    Optional<Deployment> deployment(ClusterId application, long number);

    default Optional<Deployment> latestDeployment(ClusterId application) {
        return deployments(application, Long.MAX_VALUE, 1).stream().findFirst();
    }

    /** Returns the instance counts of the application's autoscaled regions, ordered by region. */
    List<Scale> scalesOf(ClusterId application);

    /** Returns the instances of all applications, including deleted applications. */
    List<Instance> instances();

    List<Instance> instancesOf(ClusterId application);

    /** Returns the pod sets of all applications, including deleted ones, ordered by application, region and release. */
    List<PodSet> podSets();

    default List<PodSet> podSetsOf(ClusterId application) {
        return podSets().stream()
                .filter(pods -> pods.application().equals(application))
                .toList();
    }
}
