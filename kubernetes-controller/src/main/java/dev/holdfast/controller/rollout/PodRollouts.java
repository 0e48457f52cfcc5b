package dev.holdfast.controller.rollout;

import dev.holdfast.controller.api.HoldfastApi;
import dev.holdfast.controller.api.Progress;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the pods of StatefulSets with the update strategy {@code OnDelete}. The store comes first, then the observers,
 * and then the databases, because a switchover needs the other two.
 */
public final class PodRollouts {

    private static final Logger log = LoggerFactory.getLogger(PodRollouts.class);

    /** A node's ID is this annotation of its StatefulSet, a hyphen, and the pod's ordinal. */
    private static final String NODE_PREFIX = "holdfast.dev/node-prefix";

    private static final String DATABASE_PREFIX = "pg-";

    private final KubernetesClient client;
    private final HoldfastApi api;
    private final InstantSource clock;

    public PodRollouts(KubernetesClient client, HoldfastApi api, InstantSource clock) {
        this.client = client;
        this.api = api;
        this.clock = clock;
    }

    /** Returns the label with which the chart tells the parts of a release apart. */
    public static String componentOf(HasMetadata object) {
        return object.getMetadata().getLabels().getOrDefault("app.kubernetes.io/component", "");
    }

    public static boolean isStore(StatefulSet set) {
        return componentOf(set).startsWith("store");
    }

    /** Returns the ID of the PostgreSQL cluster that the StatefulSet runs, unless that is the store. */
    public static Optional<String> clusterOf(StatefulSet set) {
        String component = componentOf(set);
        return component.startsWith(DATABASE_PREFIX)
                ? Optional.of(component.substring(DATABASE_PREFIX.length()))
                : Optional.empty();
    }

    /** Returns whether the StatefulSet has no pod with an earlier template. */
    public static boolean isUpdated(StatefulSet set) {
        return isObserved(set)
                && set.getStatus()
                        .getReplicas()
                        .equals(Objects.requireNonNullElse(set.getStatus().getUpdatedReplicas(), 0));
    }

    private static boolean isObserved(StatefulSet set) {
        return set.getStatus() != null
                && set.getMetadata().getGeneration().equals(set.getStatus().getObservedGeneration());
    }

    /**
     * Takes the next step for each StatefulSet. Is done when all pods are updated and ready.
     *
     * @param sets those of the store and the databases; others are ignored
     * @param services whether the services are rolled out. The store does not wait for that, because they may need it.
     */
    public Progress advance(List<StatefulSet> sets, StatefulSet observers, Progress services) {
        Progress store = Progress.DONE;
        for (StatefulSet set : sets.stream().filter(PodRollouts::isStore).toList()) {
            boolean hasAgents = set.getMetadata().getAnnotations().containsKey(NODE_PREFIX);
            store = store.and(advance(set, hasAgents ? new StoreQuorum(api) : Quorum.WITHOUT_ROLES, Progress.DONE));
        }
        Progress controlPlane = store.and(services);
        controlPlane = controlPlane.and(advance(observers, Quorum.WITHOUT_ROLES, controlPlane));
        Progress databases = Progress.DONE;
        for (StatefulSet set : sets) {
            Optional<String> cluster = clusterOf(set);
            if (cluster.isPresent()) {
                String revision = isObserved(set) ? set.getStatus().getUpdateRevision() : "";
                databases = databases.and(
                        advance(set, new DatabaseQuorum(api, cluster.get(), revision, clock), controlPlane));
            }
        }
        return controlPlane.and(databases);
    }

    /** @param prerequisite must be done before a pod that serves is replaced */
    private Progress advance(StatefulSet set, Quorum quorum, Progress prerequisite) {
        if (!isObserved(set) || set.getStatus().getReplicas() > set.getSpec().getReplicas()) {
            return Progress.waiting("the StatefulSet " + set.getMetadata().getName() + " is being changed");
        }
        // One from version 0.1.0 replaces its pods by itself, until a release has been accepted.
        if (!set.getSpec().getUpdateStrategy().getType().equals("OnDelete")) {
            return Progress.DONE;
        }
        return Progress.of(() -> {
            List<PodState> pods = observe(set);
            Progress requests = Progress.of(() -> quorum.complete(pods));
            ImagePull images = new ImagePull(client, set);
            if (pods.stream().noneMatch(PodState::outdated)) {
                images.cancel();
            }
            return switch (RolloutDecider.decide(pods, quorum::roles)) {
                case RolloutDecider.Report(Progress progress) -> progress.and(requests);
                case RolloutDecider.Delete(PodState pod) -> delete(pod);
                case RolloutDecider.Replace(PodState pod) ->
                    prerequisite
                            .then(() -> images.await(pod))
                            .then(() -> quorum.request(pod))
                            .then(() -> evict(pod));
            };
        });
    }

    private List<PodState> observe(StatefulSet set) {
        String prefix = set.getMetadata().getAnnotations().getOrDefault(NODE_PREFIX, "");
        return IntStream.range(0, set.getSpec().getReplicas())
                .mapToObj(ordinal -> {
                    String name = set.getMetadata().getName() + "-" + ordinal;
                    Pod pod = client.pods().withName(name).get();
                    return PodState.of(
                            name, prefix + "-" + ordinal, pod, set.getStatus().getUpdateRevision(), clock.instant());
                })
                .toList();
    }

    /** Fails if the pod has changed since it was observed, because it may have started. */
    private Progress delete(PodState pod) {
        client.pods().withName(pod.name()).lockResourceVersion(pod.version()).delete();
        log.info("Deleted the pod {}, which has an earlier template and serves nothing", pod.name());
        return Progress.waiting("the pod " + pod.name() + " is terminating");
    }

    /** Unlike a deletion, an eviction cannot coincide with that of another pod by the drain of a Kubernetes node. */
    private Progress evict(PodState pod) {
        boolean evicted = client.pods()
                .withName(pod.name())
                .evict(new EvictionBuilder()
                        .withNewMetadata()
                        .withName(pod.name())
                        .withNamespace(client.getNamespace())
                        .endMetadata()
                        .withDeleteOptions(new DeleteOptionsBuilder()
                                .withNewPreconditions(null, pod.uid())
                                .build())
                        .build());
        if (!evicted) {
            return Progress.waiting("a disruption budget does not allow the eviction of the pod " + pod.name());
        }
        log.info("Evicted the pod {}, which has an earlier template", pod.name());
        return Progress.waiting("the pod " + pod.name() + " is terminating");
    }
}
