package dev.holdfast.region.deployment.kubernetes;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.platform.secret.SecretFileException;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.region.deployment.decision.ObservedPods;
import dev.holdfast.region.model.deployment.PodSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the desired workloads to the Kubernetes cluster of each region and caches the observed state. Never blocks
 * the caller. Each pass compares against the live objects, so another replica can take over without any handoff.
 */
public final class KubernetesDeployer implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(KubernetesDeployer.class);

    private static final String FIELD_MANAGER = "holdfast";

    /** On scale-down, Kubernetes deletes the pods with the lowest deletion cost first. */
    private static final String LOW_DELETION_COST_PATCH = """
            {"metadata": {"annotations": {"controller.kubernetes.io/pod-deletion-cost": "-1000"}}}""";

    /** Older observations are ignored, because another replica can have made changes since. */
    private static final Duration MAX_OBSERVATION_AGE = Duration.ofSeconds(10);

    /** Pods are far more numerous than Deployments, so they are not listed in every pass. */
    private static final Duration POD_LIST_INTERVAL = Duration.ofSeconds(3);

    private final Map<RegionId, Target> targets;
    private final Executor executor;
    private final SecretFiles secrets;
    private final LongSupplier nanoClock;
    private final Set<RegionId> unconfiguredRegions = ConcurrentHashMap.newKeySet();

    /** A release of an application. */
    private record ReleaseKey(ClusterId application, long release) {

        static ReleaseKey of(PodSet pods) {
            return new ReleaseKey(pods.application(), pods.release());
        }
    }

    /** The pod state observed in one pass. */
    private record Observation(Map<ReleaseKey, ObservedPods> pods, long observedAtNanos) {}

    /** The pods of all applications in a region; none if the request failed. */
    private record PodListing(List<PodState> pods, long listedAtNanos) {
        boolean isNewerThan(Duration age, long now) {
            return now - listedAtNanos < age.toNanos();
        }
    }

    /** The Kubernetes cluster of a region. */
    private static final class Target {

        private final KubernetesClient client;
        private final AtomicBoolean busy = new AtomicBoolean();
        private final Map<String, String> errors = new ConcurrentHashMap<>();
        private volatile Observation observation = new Observation(Map.of(), 0);
        private volatile Optional<PodListing> listing = Optional.empty();

        Target(KubernetesClient client) {
            this.client = client;
        }

        String namespace() {
            return Objects.requireNonNullElse(client.getNamespace(), "default");
        }

        /** Logs an error when it first appears or changes, and logs recovery. An empty string means no error. */
        void logOnChange(String subject, String error) {
            String before = error.isEmpty() ? errors.remove(subject) : errors.put(subject, error);
            if (error.isEmpty() && before != null) {
                log.info("{}: recovered", subject);
            } else if (!error.isEmpty() && !error.equals(before)) {
                log.warn("{}: {}", subject, error);
            }
        }
    }

    /** @param clients one client per region; closed when this object is closed */
    public KubernetesDeployer(
            Map<RegionId, KubernetesClient> clients, Executor executor, LongSupplier nanoClock, SecretFiles secrets) {
        this.targets = clients.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> new Target(each.getValue())));
        this.executor = executor;
        this.secrets = secrets;
        this.nanoClock = nanoClock;
    }

    /** Regions that have a Kubernetes cluster. */
    public Set<RegionId> regions() {
        return targets.keySet();
    }

    /**
     * Starts reconciling each region that has no pass in flight.
     *
     * @param desired the complete desired state of all applications
     * @param restarts the pods to replace, each with the restart count at which it was found unhealthy
     * @param holdsLease whether this replica still holds the lease; checked before each change
     */
    public void submit(Collection<DesiredPods> desired, Map<NodeId, Integer> restarts, BooleanSupplier holdsLease) {
        warnAboutUnconfiguredRegions(desired);
        targets.forEach((region, target) -> {
            List<DesiredPods> inRegion = desired.stream()
                    .filter(each -> each.pods().region().equals(region))
                    .toList();
            if (inRegion.isEmpty()) {
                target.observation = new Observation(Map.of(), nanoClock.getAsLong());
            } else if (target.busy.compareAndSet(false, true)) {
                executor.execute(() -> {
                    try {
                        reconcile(region, target, inRegion, holdsLease);
                        reconcilePods(region, target, restarts, holdsLease);
                    } finally {
                        target.busy.set(false);
                    }
                });
            }
        });
    }

    /** Warns once per region for as long as the condition lasts. */
    private void warnAboutUnconfiguredRegions(Collection<DesiredPods> desired) {
        Set<RegionId> unconfigured = desired.stream()
                .map(each -> each.pods().region())
                .filter(region -> !targets.containsKey(region))
                .collect(Collectors.toSet());
        unconfiguredRegions.retainAll(unconfigured);
        unconfigured.stream()
                .filter(unconfiguredRegions::add)
                .forEach(region -> log.warn(
                        "cannot manage pods in region {}: holdfast.region.kubernetes.regions.{} is not set",
                        region,
                        region));
    }

    /** Returns the last observed state of the releases of an application, by region. */
    public Map<RegionId, Map<Long, ObservedPods>> observedPods(ClusterId application) {
        Map<RegionId, Map<Long, ObservedPods>> observed = new HashMap<>();
        long now = nanoClock.getAsLong();
        targets.forEach((region, target) -> {
            Observation observation = target.observation;
            if (now - observation.observedAtNanos() <= MAX_OBSERVATION_AGE.toNanos()) {
                observation.pods().forEach((key, pods) -> {
                    if (key.application().equals(application)) {
                        observed.computeIfAbsent(region, _ -> new HashMap<>()).put(key.release(), pods);
                    }
                });
            }
        });
        return observed;
    }

    /** Returns the last observed pods of an application. Omits regions whose API does not respond. */
    public List<PodState> podStates(ClusterId application) {
        long now = nanoClock.getAsLong();
        return targets.values().stream()
                .flatMap(target -> target.listing.stream())
                .filter(listing -> listing.isNewerThan(MAX_OBSERVATION_AGE, now))
                .flatMap(listing -> listing.pods().stream())
                .filter(pod -> pod.application().equals(application.value()))
                .toList();
    }

    /** Lists the pods and deletes the hung ones, which their ReplicaSet then replaces. */
    private void reconcilePods(
            RegionId region, Target target, Map<NodeId, Integer> restarts, BooleanSupplier holdsLease) {
        long now = nanoClock.getAsLong();
        if (target.listing
                .filter(last -> last.isNewerThan(POD_LIST_INTERVAL, now))
                .isPresent()) {
            return;
        }
        String subject = "pods in region " + region;
        try {
            // Resource version 0 is served from the API server's cache instead of etcd.
            List<Pod> pods = target.client
                    .pods()
                    .inNamespace(target.namespace())
                    .withLabel(KubernetesLabels.APPLICATION)
                    .list(new ListOptionsBuilder().withResourceVersion("0").build())
                    .getItems();
            target.listing =
                    Optional.of(new PodListing(pods.stream().map(PodState::of).toList(), nanoClock.getAsLong()));
            target.logOnChange(subject, "");
        } catch (KubernetesClientException e) {
            target.listing = Optional.of(new PodListing(List.of(), nanoClock.getAsLong()));
            target.logOnChange(subject, "request failed: " + e.getMessage());
        }
        target.listing.stream()
                .flatMap(listing -> listing.pods().stream())
                .filter(pod ->
                        pod.runningSince().isPresent() && Objects.equals(restarts.get(pod.node()), pod.restarts()))
                .forEach(pod -> {
                    if (holdsLease.getAsBoolean()) {
                        deletePod(region, target, pod);
                    }
                });
    }

    private static void deletePod(RegionId region, Target target, PodState pod) {
        String subject = "deletion of unhealthy pods in region " + region;
        try {
            target.client
                    .pods()
                    .inNamespace(target.namespace())
                    .withName(pod.name())
                    .delete();
            target.logOnChange(subject, "");
        } catch (KubernetesClientException e) {
            target.logOnChange(subject, "request failed: " + e.getMessage());
        }
    }

    private void reconcile(RegionId region, Target target, List<DesiredPods> desired, BooleanSupplier holdsLease) {
        String api = "Kubernetes API of region " + region;
        try {
            Map<ReleaseKey, Deployment> existing = new HashMap<>();
            target.client
                    .apps()
                    .deployments()
                    .inNamespace(target.namespace())
                    .withLabels(KubernetesLabels.MANAGED_BY_HOLDFAST)
                    .list()
                    .getItems()
                    .forEach(deployment -> releaseKey(deployment).ifPresent(key -> existing.put(key, deployment)));
            target.logOnChange(api, "");
            Map<ReleaseKey, ObservedPods> observed = new HashMap<>();
            for (DesiredPods each : desired) {
                ReleaseKey key = ReleaseKey.of(each.pods());
                String subject = each.pods().name() + " in region " + region;
                // If applying fails, the listed replica count is still valid. An absence is not: the Deployment can
                // have been created before the failure.
                Optional.ofNullable(existing.get(key))
                        .ifPresent(listed -> observed.put(
                                key, new ObservedPods(true, listed.getSpec().getReplicas(), Set.of())));
                try {
                    if (!holdsLease.getAsBoolean()) {
                        return;
                    }
                    observed.put(key, reconcile(target, each, Optional.ofNullable(existing.get(key))));
                    target.logOnChange(subject, "");
                } catch (KubernetesClientException | UndeployableReleaseException | SecretFileException e) {
                    target.logOnChange(subject, String.valueOf(e.getMessage()));
                } catch (RuntimeException e) {
                    // An unexpected failure in one release must not block the others.
                    target.logOnChange(subject, e.toString());
                }
            }
            target.observation = new Observation(Map.copyOf(observed), nanoClock.getAsLong());
        } catch (KubernetesClientException e) {
            // Earlier observations might no longer be valid.
            target.observation = new Observation(Map.of(), nanoClock.getAsLong());
            target.logOnChange(api, "request failed: " + e.getMessage());
        }
    }

    private static Optional<ReleaseKey> releaseKey(Deployment deployment) {
        Map<String, String> labels = deployment.getMetadata().getLabels();
        String application = labels.get(KubernetesLabels.APPLICATION);
        String release = labels.get(KubernetesLabels.RELEASE);
        if (application == null || release == null || !release.matches("[0-9]{1,18}")) {
            return Optional.empty();
        }
        try {
            return Optional.of(new ReleaseKey(new ClusterId(application), Long.parseLong(release)));
        } catch (IllegalArgumentException e) {
            // The label was changed externally and is not a valid application ID.
            return Optional.empty();
        }
    }

    private ObservedPods reconcile(Target target, DesiredPods desired, Optional<Deployment> existing) {
        PodSet pods = desired.pods();
        if (pods.replicas() == 0) {
            existing.ifPresent(deployment -> target.client.resource(deployment).delete());
            return new ObservedPods(existing.isPresent(), 0, Set.of());
        }
        int running =
                existing.map(deployment -> deployment.getSpec().getReplicas()).orElse(0);
        if (desired.spec().isEmpty()) {
            return new ObservedPods(existing.isPresent(), running, Set.of());
        }
        DesiredPods.Spec spec = desired.spec().get();
        ReleaseManifests manifests = ReleaseManifests.of(pods, spec, secrets);
        int replicas = spec.autoscalerMinReplicas().isPresent() && running > 0 ? running : pods.replicas();
        boolean changed = existing.map(deployment -> deployment.getMetadata().getAnnotations())
                .filter(annotations -> manifests.digest().equals(annotations.get(ReleaseManifests.DIGEST_ANNOTATION)))
                .isEmpty();
        if (replicas < running) {
            markForDeletionFirst(target, pods);
        }
        if (changed || replicas != running) {
            apply(target, pods, manifests, replicas);
            if (spec.autoscalerMinReplicas().isEmpty()) {
                deleteAutoscaler(target, pods);
            }
        }
        return new ObservedPods(true, replicas, survivingDrainedNodes(target, pods, existing));
    }

    private static void apply(Target target, PodSet pods, ReleaseManifests manifests, int replicas) {
        Deployment applied = apply(target, pods, manifests.deployment(replicas));
        for (HasMetadata other : manifests.others()) {
            HasMetadata owned = Serialization.clone(other);
            // Kubernetes garbage-collects these objects together with the Deployment.
            owned.getMetadata()
                    .setOwnerReferences(List.of(new OwnerReferenceBuilder()
                            .withApiVersion(applied.getApiVersion())
                            .withKind(applied.getKind())
                            .withName(applied.getMetadata().getName())
                            .withUid(applied.getMetadata().getUid())
                            .build()));
            apply(target, pods, owned);
        }
        apply(target, pods, manifests.deploymentWithDigest(replicas));
    }

    /** A deployment in progress controls the replica count itself. */
    private static void deleteAutoscaler(Target target, PodSet pods) {
        target.client
                .autoscaling()
                .v2()
                .horizontalPodAutoscalers()
                .inNamespace(target.namespace())
                .withLabels(KubernetesLabels.MANAGED_BY_HOLDFAST)
                .withLabels(KubernetesLabels.forRelease(pods))
                .delete();
    }

    /** Applies an object, but never modifies one that Holdfast does not manage or that belongs to another release. */
    private static <T extends HasMetadata> T apply(Target target, PodSet pods, T object) {
        var resource = target.client.resource(object).inNamespace(target.namespace());
        T existing = resource.get();
        if (existing != null) {
            requireOwned(target, pods, existing);
        }
        return resource.fieldManager(FIELD_MANAGER).forceConflicts().serverSideApply();
    }

    private static void requireOwned(Target target, PodSet pods, HasMetadata existing) {
        Map<String, String> labels =
                Optional.ofNullable(existing.getMetadata().getLabels()).orElse(Map.of());
        String name = existing.getKind() + " " + existing.getMetadata().getName();
        if (!labels.entrySet().containsAll(KubernetesLabels.MANAGED_BY_HOLDFAST.entrySet())) {
            throw new UndeployableReleaseException(
                    "%s already exists in namespace %s and is not managed by Holdfast; rename or delete it"
                            .formatted(name, target.namespace()));
        }
        if (!labels.entrySet().containsAll(KubernetesLabels.forRelease(pods).entrySet())) {
            throw new UndeployableReleaseException(
                    "%s belongs to another release; rename or delete it".formatted(name));
        }
    }

    private static List<Pod> nonTerminatingPods(Target target, PodSet pods) {
        return target
                .client
                .pods()
                .inNamespace(target.namespace())
                .withLabels(KubernetesLabels.forRelease(pods))
                .list()
                .getItems()
                .stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .toList();
    }

    private static void markForDeletionFirst(Target target, PodSet pods) {
        if (pods.draining().isEmpty()) {
            return;
        }
        nonTerminatingPods(target, pods).stream()
                .map(pod -> pod.getMetadata().getName())
                .filter(name -> pods.draining().contains(KubernetesLabels.nodeIdForPod(name)))
                .forEach(name -> target.client
                        .pods()
                        .inNamespace(target.namespace())
                        .withName(name)
                        .patch(PatchContext.of(PatchType.JSON_MERGE), LOW_DELETION_COST_PATCH));
    }

    /** Returns the draining nodes whose pods still run although the scale-down has completed. */
    private static Set<NodeId> survivingDrainedNodes(Target target, PodSet pods, Optional<Deployment> existing) {
        if (pods.draining().isEmpty() || existing.isEmpty() || !isSettled(existing.get(), pods.replicas())) {
            return Set.of();
        }
        Set<NodeId> surviving = new HashSet<>(pods.draining());
        surviving.retainAll(nonTerminatingPods(target, pods).stream()
                .map(pod -> KubernetesLabels.nodeIdForPod(pod.getMetadata().getName()))
                .collect(Collectors.toSet()));
        return Collections.unmodifiableSet(surviving);
    }

    private static boolean isSettled(Deployment deployment, int replicas) {
        var status = deployment.getStatus();
        return status != null
                && Objects.equals(
                        status.getObservedGeneration(), deployment.getMetadata().getGeneration())
                && Objects.equals(status.getReplicas(), replicas)
                && deployment.getSpec().getReplicas() == replicas;
    }

    @Override
    public void close() {
        targets.values().forEach(target -> target.client.close());
    }
}
