package dev.holdfast.controller.release;

import dev.holdfast.controller.api.HoldfastApi;
import dev.holdfast.controller.api.Progress;
import dev.holdfast.controller.rollout.PodRollouts;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a release through its steps. Each step runs only when the previous one is done, so a release that is rejected
 * leaves the databases as they are. Not thread-safe.
 *
 * <ol>
 *   <li>Check what would be removed, and have Kubernetes validate the objects.
 *   <li>Apply the objects of the store, and wait for the services.
 *   <li>Declare the manifests, after a switchover away from each primary that they remove.
 *   <li>Apply the other objects, and delete those that the release omits.
 * </ol>
 *
 * <p>Pods are replaced independently of these steps, according to the StatefulSets that have been applied.
 */
public final class ReleaseReconciler {

    private static final Logger log = LoggerFactory.getLogger(ReleaseReconciler.class);

    /** How often a release is examined that is in effect, or has failed. A change is noticed sooner. */
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(10);

    /** How often objects are applied again, which restores those that were deleted or changed by hand. */
    private static final Duration RESYNC_INTERVAL = Duration.ofMinutes(1);

    /** The ID with which {@code confirmRemovals} refers to the bundled store. */
    private static final String STORE_ID = "holdfast-store";

    /** The label of the pods that run region-service. */
    private static final String SERVES_REGION = "holdfast.dev/serves-region";

    private final KubernetesClient client;
    private final String image;
    private final InstantSource clock;
    private final Declarations declarations;
    private final PodRollouts rollouts;
    private final ReleaseStatus status;
    private final RecentStep prepared = new RecentStep();
    private final RecentStep applied = new RecentStep();
    private @Nullable Release idle;
    private Instant idleUntil = Instant.MIN;

    /** @param image the image that this controller runs */
    public ReleaseReconciler(KubernetesClient client, HoldfastApi api, String image, InstantSource clock) {
        this.client = client;
        this.image = image;
        this.clock = clock;
        this.declarations = new Declarations(api, clock);
        this.rollouts = new PodRollouts(client, api, clock);
        this.status = new ReleaseStatus(client, clock);
    }

    /**
     * Takes the steps that are possible now, and reports the result.
     *
     * @throws KubernetesClientException if the result cannot be reported
     */
    public void reconcileIfDue(Release release) {
        if (release.equals(idle) && clock.instant().isBefore(idleUntil)) {
            return;
        }
        Progress progress = status.report(release, tryReconcile(release));
        idle = progress.state() == Progress.State.WAITING ? null : release;
        idleUntil = clock.instant().plus(IDLE_INTERVAL);
    }

    private Progress tryReconcile(Release release) {
        try {
            return Progress.of(() -> reconcile(release));
        } catch (RuntimeException e) {
            log.error("Cannot process revision {}", release.settings().revision(), e);
            return Progress.failed("internal error: " + e);
        }
    }

    private Progress reconcile(Release release) {
        List<ConfigMap> owners = new ArrayList<>();
        for (String name : release.settings().owners()) {
            ConfigMap owner = client.configMaps().withName(name).get();
            if (owner == null || owner.isMarkedForDeletion()) {
                return Progress.waiting("the ConfigMap " + name + " is missing or being deleted");
            }
            owners.add(owner);
        }
        String prefix = owners.getFirst().getData().get("prefix");
        if (!release.prefix().equals(prefix)) {
            return Progress.failed("fullnameOverride must remain " + prefix + ", because node addresses contain it");
        }
        ObjectApplier applier =
                new ObjectApplier(client, owners, release.settings().writeStatus());
        Inventory inventory = new Inventory(client, applier, release);
        inventory.addRevision();
        // The services load a rotation even if the release is rejected, so the agents must too.
        ClusterTokens.update(client, release.settings().authSecret(), inventory.objects());
        List<StatefulSet> sets = findStatefulSets(inventory).stream()
                .map(applier::restoreReplicas)
                .toList();
        return awaitOwnRollout(release).then(() -> advance(release, sets, inventory, applier));
    }

    /**
     * The controller's own pod is the first to try a revision. An image, a Secret or a common pod setting with which it
     * cannot start thus changes nothing, and no version reads the release of another.
     */
    private Progress awaitOwnRollout(Release release) {
        Deployment controller =
                client.apps().deployments().withName(release.controller()).get();
        return image.equals(release.settings().controllerImage())
                        && isOfRevision(controller, release)
                        && ObjectApplier.isRolledOut(controller)
                ? Progress.DONE
                : Progress.waiting("the Deployment %s with the image %s is not rolled out"
                        .formatted(release.controller(), release.settings().controllerImage()));
    }

    private Progress advance(Release release, List<StatefulSet> before, Inventory inventory, ObjectApplier applier) {
        StatefulSet observers =
                client.apps().statefulSets().withName(release.observers()).get();
        List<Deployment> services = release.settings().services().stream()
                .map(name -> client.apps().deployments().withName(name).get())
                .toList();
        if (!isOfRevision(observers, release)
                || !services.stream().allMatch(service -> isOfRevision(service, release))) {
            return Progress.waiting("the services have not been applied");
        }
        Progress servicesRolledOut =
                services.stream().map(ReleaseReconciler::rolloutOf).reduce(Progress.DONE, Progress::and);

        Progress apiRolledOut = servicesRolledOut.and(rolloutOfHostedServices(observers));
        Progress converged = Progress.of(() -> DesiredState.read(
                client, release, desired -> converge(desired, before, inventory, applier, apiRolledOut)));

        // They are read again, because the previous step may have changed them.
        List<StatefulSet> sets = findStatefulSets(inventory);
        Progress pods = rollouts.advance(sets, observers, servicesRolledOut);
        if (!converged.isDone()) {
            return converged.and(pods);
        }
        // A new image can be the remedy for a parameter or an extension that the servers reject.
        return pods.isDone() || sets.stream().allMatch(PodRollouts::isUpdated)
                ? pods.and(Progress.of(() -> declarations.awaitEffect(release, pods.isDone())))
                : pods;
    }

    private Progress converge(
            DesiredState desired,
            List<StatefulSet> sets,
            Inventory inventory,
            ObjectApplier applier,
            Progress services) {
        // With the generations in the key, a template that was changed by hand is restored before it replaces a pod.
        String key = desired.digest()
                + sets.stream().map(set -> set.getMetadata().getGeneration()).toList();
        return prepared.run(key, () -> prepare(desired, sets, inventory, applier))
                .then(() -> applied.run(key, () -> services.then(() -> apply(desired, sets, inventory, applier))));
    }

    private Progress prepare(DesiredState desired, List<StatefulSet> sets, Inventory inventory, ObjectApplier applier) {
        inventory.add(desired);
        return sets.stream()
                .map(set -> checkRemoval(set, desired.replicasOf(set), inventory.confirmedRemovals()))
                .reduce(Progress.DONE, Progress::and)
                .then(() -> applier.validate(desired.objects()))
                .then(() -> applier.apply(desired.storeObjects()));
    }

    private Progress apply(DesiredState desired, List<StatefulSet> sets, Inventory inventory, ObjectApplier applier) {
        Progress removable = declarations
                .declare(desired, inventory)
                .then(() -> declarations.awaitRemovalOfNodes(desired.release(), stoppedClusters(sets)))
                .then(() -> applier.apply(desired.objects()))
                .then(() -> sets.stream()
                        .filter(set -> desired.replicasOf(set).isEmpty())
                        .flatMap(set -> PodRollouts.clusterOf(set).stream())
                        .map(declarations::awaitRemovalOfCluster)
                        .reduce(Progress.DONE, Progress::and));
        if (removable.isDone()) {
            Set<ObjectReference> kept = desired.references(client.getNamespace());
            inventory.objects().stream()
                    .filter(reference -> !kept.contains(reference))
                    .forEach(applier::delete);
            inventory.retain(desired);
        }
        return removable;
    }

    /**
     * The API checks omissions too, but cannot if the store has been lost, or if the values also replace the store.
     *
     * @param replicas those of the release; empty if it omits the StatefulSet
     */
    private static Progress checkRemoval(StatefulSet set, Optional<Integer> replicas, List<String> confirmed) {
        if (replicas.orElse(0) > 0) {
            return Progress.DONE;
        }
        if (PodRollouts.isStore(set) && !confirmed.contains(STORE_ID)) {
            return Progress.failed(
                    "the values would replace the store, and its data would not be moved; restore store.highlyAvailable"
                            + " and store.external, or list " + STORE_ID + " in confirmRemovals");
        }
        boolean isRunning = set.getSpec().getReplicas() > 0
                && set.getStatus() != null
                && Objects.requireNonNullElse(set.getStatus().getReadyReplicas(), 0) > 0;
        return PodRollouts.clusterOf(set)
                .filter(id -> isRunning && !confirmed.contains(id))
                .map(id -> Progress.failed(
                        "postgresClusters.%s is running, but is %s the values; restore it, or upgrade with %1$s in confirmRemovals"
                                .formatted(id, replicas.isEmpty() ? "missing from" : "hibernated in")))
                .orElse(Progress.DONE);
    }

    private static List<String> stoppedClusters(List<StatefulSet> sets) {
        return sets.stream()
                .filter(set -> set.getSpec().getReplicas() == 0)
                .flatMap(set -> PodRollouts.clusterOf(set).stream())
                .toList();
    }

    private List<StatefulSet> findStatefulSets(Inventory inventory) {
        return inventory.objects().stream()
                .filter(ObjectReference::isStatefulSet)
                .flatMap(reference -> Stream.ofNullable(
                        client.apps().statefulSets().withName(reference.name()).get()))
                .toList();
    }

    private static boolean isOfRevision(@Nullable HasMetadata object, Release release) {
        return object != null
                && release.settings()
                        .revision()
                        .equals(object.getMetadata().getAnnotations().get(Release.REVISION));
    }

    /** An older replica might reject a new field. Pods that cannot be scheduled matter only if an older one remains. */
    private static Progress rolloutOf(Deployment service) {
        return ObjectApplier.isRolledOut(service)
                ? Progress.DONE
                : Progress.waiting("the Deployment " + service.getMetadata().getName() + " is not rolled out");
    }

    /** In the compact layout, the pods of the observers also receive the declarations. */
    private static Progress rolloutOfHostedServices(StatefulSet observers) {
        boolean isCompact =
                observers.getSpec().getTemplate().getMetadata().getLabels().containsKey(SERVES_REGION);
        return !isCompact || PodRollouts.isUpdated(observers)
                ? Progress.DONE
                : Progress.waiting("the StatefulSet " + observers.getMetadata().getName() + " is not rolled out");
    }

    /** Skips a step that was recently done for the same key, and has not been tried for another since. */
    private final class RecentStep {

        private String lastKey = "";
        private Instant until = Instant.MIN;

        Progress run(String key, Supplier<Progress> step) {
            if (lastKey.equals(key) && clock.instant().isBefore(until)) {
                return Progress.DONE;
            }
            lastKey = "";
            Progress progress = step.get();
            if (progress.isDone()) {
                lastKey = key;
                until = clock.instant().plus(RESYNC_INTERVAL);
            }
            return progress;
        }
    }
}
