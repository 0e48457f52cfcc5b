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

/** What a view of the cluster state knows of applications and where they run. Lists are ordered by id unless they say otherwise. */
public interface WorkloadView {

    List<Host> hosts();

    Optional<Host> host(HostId id);

    List<Application> applications();

    Optional<Application> application(ClusterId id);

    /** The application's deployments with a number below {@code before}, newest first, at most {@code limit}. */
    List<Deployment> deployments(ClusterId application, long before, int limit);

    Optional<Deployment> deployment(ClusterId application, long number);

    default Optional<Deployment> newestDeployment(ClusterId application) {
        return deployments(application, Long.MAX_VALUE, 1).stream().findFirst();
    }

    /** How many instances serve where their number follows the load, by region. */
    List<Scale> scalesOf(ClusterId application);

    /** Of all applications, also of those that are gone. */
    List<Instance> instances();

    List<Instance> instancesOf(ClusterId application);

    /** What Kubernetes runs, of all applications, also of those that are gone; by application, region and release. */
    List<PodSet> podSets();

    default List<PodSet> podSetsOf(ClusterId application) {
        return podSets().stream()
                .filter(pods -> pods.application().equals(application))
                .toList();
    }
}
