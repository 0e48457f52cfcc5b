package dev.holdfast.region.store;

import dev.holdfast.platform.store.ResourceQuery;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.ForcedRestart;
import dev.holdfast.region.model.deployment.Host;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.model.deployment.PodSet;
import dev.holdfast.region.model.deployment.Scale;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.safety.SafetyRule;
import java.util.Comparator;
import java.util.List;

/** The resource types that region-service stores. */
public final class RegionResources {

    public static final ResourceType<SafetyRule> SAFETY_RULE = ResourceType.of(
            "safety-rule", SafetyRule.class, rule -> List.of(rule.id()), SafetyRule::version, SafetyRule::withVersion);

    public static final ResourceType<Evacuation> EVACUATION = ResourceType.of(
                    "evacuation",
                    Evacuation.class,
                    evacuation -> List.of(evacuation.region(), evacuation.number()),
                    Evacuation::version,
                    Evacuation::withVersion)
            .ownedByRegion(Evacuation::region);

    /** The API rejects the deletion of a region with hosts. Delete a host with {@link Workloads#deleteHost}. */
    public static final ResourceType<Host> HOST = ResourceType.of(
                    "host", Host.class, host -> List.of(host.id()), Host::version, Host::withVersion)
            .ownedByRegion(Host::region);

    public static final ResourceType<Application> APPLICATION = ResourceType.of(
                    "application",
                    Application.class,
                    application -> List.of(application.cluster()),
                    Application::version,
                    Application::withVersion)
            .ownedByCluster(Application::cluster);

    public static final ResourceType<Deployment> DEPLOYMENT = ResourceType.of(
                    "deployment",
                    Deployment.class,
                    deployment -> List.of(deployment.application(), deployment.number()),
                    Deployment::version,
                    Deployment::withVersion)
            .ownedBy(APPLICATION, deployment -> List.of(deployment.application()));

    public static final ResourceType<Scale> SCALE = ResourceType.of(
                    "scale",
                    Scale.class,
                    scale -> List.of(scale.application(), scale.region()),
                    Scale::version,
                    Scale::withVersion)
            .ownedBy(APPLICATION, scale -> List.of(scale.application()));

    public static final ResourceType<ForcedRestart> FORCED_RESTART = ResourceType.of(
                    "forced-restart",
                    ForcedRestart.class,
                    restart -> List.of(restart.application(), restart.region()),
                    ForcedRestart::version,
                    ForcedRestart::withVersion)
            .ownedBy(APPLICATION, restart -> List.of(restart.application()));

    /** Outlives its application until the process has exited. Store instances with {@link Workloads#putInstances}. */
    public static final ResourceType<Instance> INSTANCE = ResourceType.of(
            "instance", Instance.class, instance -> List.of(instance.node()), Instance::version, Instance::withVersion);

    /** Outlives its application until its Kubernetes objects have been deleted. */
    public static final ResourceType<PodSet> POD_SET = ResourceType.of(
            "pod-set",
            PodSet.class,
            pods -> List.of(pods.application(), pods.region(), pods.release()),
            PodSet::version,
            PodSet::withVersion);

    /** For each region. The evacuation controller reads all of them in every pass. */
    private static final int RETAINED_EVACUATIONS = 50;

    private RegionResources() {}

    /** Stores a new evacuation, and deletes the ended ones before the last 50 of its region. */
    public static Evacuation addEvacuation(StateChange change, Evacuation started) {
        change.deleteResources(change.resources(EVACUATION, ResourceQuery.withPrefix(started.region())).stream()
                .filter(earlier -> earlier.hasEnded() && earlier.number() <= started.number() - RETAINED_EVACUATIONS)
                .map(earlier -> EVACUATION.id(earlier.region(), earlier.number()))
                .toList());
        return change.put(EVACUATION, started);
    }

    /** Returns the evacuations of all regions, most recently changed first. */
    public static List<Evacuation> evacuations(StateView view) {
        return view.resources(EVACUATION).stream()
                .sorted(Comparator.comparing(Evacuation::version).reversed())
                .toList();
    }
}
