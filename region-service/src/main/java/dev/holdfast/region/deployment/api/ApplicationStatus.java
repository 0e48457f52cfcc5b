package dev.holdfast.region.deployment.api;

import static dev.holdfast.api.Condition.READY;
import static dev.holdfast.api.Condition.Status.FALSE;
import static dev.holdfast.api.Condition.Status.TRUE;
import static dev.holdfast.api.Condition.Status.UNKNOWN;

import dev.holdfast.api.Condition;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentId;
import dev.holdfast.region.model.deployment.DeploymentState;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.status.CurrentHealth;
import dev.holdfast.region.status.TopologyStatus;
import dev.holdfast.region.store.Workloads;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The observed state of an application.
 *
 * @param observedVersion the version from which this status was computed; changes other than instance counts
 *     take effect only with the next deployment
 * @param conditions {@code READY}: whether each region has its desired number of healthy instances. {@code DEPLOYED}:
 *     whether the latest deployment has succeeded
 * @param paused why its instances and pods are left as they are; absent unless it is paused
 * @param deployment the latest deployment; absent before the first one
 * @param instances the instances that run, or are about to run, on hosts
 * @param pods the pod sets that run, or are about to run, on Kubernetes; each pod is a node of the cluster
 */
public record ApplicationStatus(
        Revision observedVersion,
        List<Condition> conditions,
        Optional<String> paused,
        Optional<DeploymentId> deployment,
        List<InstanceView> instances,
        List<PodSetView> pods) {

    private static final String DEPLOYED = "DEPLOYED";

    /**
     * An instance on a host.
     *
     * @param node the node that the instance is in the application's cluster
     * @param release the number of its deployment
     * @param region the region of the host
     * @param host the host that runs it
     * @param port the port on which it listens
     * @param state the desired state
     * @param since when the desired state last changed
     */
    public record InstanceView(
            NodeId node, long release, RegionId region, HostId host, int port, Instance.State state, Instant since) {}

    /**
     * The pods of one release in a region.
     *
     * @param region the region of the Kubernetes cluster
     * @param release the number of their deployment
     * @param replicas the desired number of pods
     */
    public record PodSetView(RegionId region, long release, int replicas) {}

    static ApplicationStatus of(StateView view, Application application) {
        ClusterId id = application.cluster();
        Optional<Deployment> latest = Workloads.latestDeployment(view, id);
        // The store deletes an application together with its cluster.
        ClusterSnapshot cluster =
                CurrentHealth.of(view).apply(view.clusterSnapshot(id).orElseThrow());
        return new ApplicationStatus(
                application.version(),
                List.of(
                        ready(application.settings().withScales(Workloads.scalesOf(view, id)), cluster),
                        deployed(latest)),
                application.paused(),
                latest.map(Deployment::id),
                Workloads.instancesOf(view, id).stream()
                        .map(each -> new InstanceView(
                                each.node(),
                                each.release(),
                                each.region(),
                                each.host(),
                                each.port(),
                                each.state(),
                                each.since()))
                        .toList(),
                Workloads.podSetsOf(view, id).stream()
                        .map(each -> new PodSetView(each.region(), each.release(), each.replicas()))
                        .toList());
    }

    /** Ignores routing controls, because an evacuated region still runs its instances. */
    private static Condition ready(ApplicationSpec desired, ClusterSnapshot cluster) {
        List<Node> routable = cluster.nodes().stream()
                .filter(node -> node.releaseNumber().isPresent() && cluster.couldTakeTraffic(node))
                .toList();
        List<RegionId> lacking = regionsWithTooFew(desired, routable);
        if (!lacking.isEmpty()) {
            return new Condition(READY, FALSE, "INSTANCES_MISSING", "Too few instances are ready in " + lacking + ".");
        }
        if (routable.isEmpty()) {
            return new Condition(READY, FALSE, "SCALED_TO_ZERO", "No instance is desired in any region.");
        }
        List<Node> healthy = routable.stream()
                .filter(node -> TopologyStatus.healthOf(node, cluster.health()) == HealthStatus.HEALTHY)
                .toList();
        return !healthy.isEmpty() && regionsWithTooFew(desired, healthy).isEmpty()
                ? new Condition(READY, TRUE, "INSTANCES_READY", "Each region has its desired number of instances.")
                : new Condition(READY, UNKNOWN, "HEALTH_UNKNOWN", "Too few instances have a current verdict.");
    }

    private static List<RegionId> regionsWithTooFew(ApplicationSpec desired, List<Node> nodes) {
        Map<RegionId, Long> counts = nodes.stream().collect(Collectors.groupingBy(Node::region, Collectors.counting()));
        return desired.regions().keySet().stream()
                .filter(region -> counts.getOrDefault(region, 0L) < desired.nodeCountIn(region))
                .sorted()
                .toList();
    }

    private static Condition deployed(Optional<Deployment> latest) {
        return latest.map(deployment -> new Condition(
                        DEPLOYED,
                        deployment.state() == DeploymentState.SUCCEEDED ? TRUE : FALSE,
                        deployment.state().name(),
                        "Deployment " + deployment.id() + " is in state " + deployment.state() + "."))
                .orElseGet(() -> new Condition(DEPLOYED, FALSE, "NO_DEPLOYMENT", "No deployment has been started."));
    }
}
