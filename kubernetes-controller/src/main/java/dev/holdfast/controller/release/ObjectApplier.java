package dev.holdfast.controller.release;

import dev.holdfast.controller.api.Progress;
import dev.holdfast.controller.rollout.PodRollouts;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates, changes and deletes the Kubernetes objects of a release, and no others. */
final class ObjectApplier {

    private static final Logger log = LoggerFactory.getLogger(ObjectApplier.class);

    /** The fields come from the chart, and Helm must be able to take them back in a rollback to version 0.1.0. */
    private static final String FIELD_MANAGER = "helm";

    /** The annotation of a StatefulSet with the number of pods that was last accepted. */
    private static final String REPLICAS = "holdfast.dev/replicas";

    private static final String INSTANCE_LABEL = "app.kubernetes.io/instance";

    /** Keeps a tool that recognizes the release's labels, or once applied the object, from pruning it. */
    private static final Map<String, String> ANNOTATIONS = Map.of(
            "helm.sh/resource-policy", "keep",
            "argocd.argoproj.io/sync-options", "Prune=false",
            "argocd.argoproj.io/compare-options", "IgnoreExtraneous");

    private static final int UNPROCESSABLE_CONTENT = 422;

    private final KubernetesClient client;
    private final Map<String, String> labels;
    private final List<OwnerReference> owners;
    private final VolumeExpansion volumes;

    /**
     * @param owners Kubernetes deletes the objects in the release's namespace when all of these are gone. The first
     *     provides the release's labels.
     * @param blockOwnerDeletion whether the foreground deletion of an owner waits for the objects
     */
    ObjectApplier(KubernetesClient client, List<ConfigMap> owners, boolean blockOwnerDeletion) {
        this.client = client;
        this.labels = owners.getFirst().getMetadata().getLabels().entrySet().stream()
                .filter(label -> label.getKey().startsWith("app.kubernetes.io/"))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        this.owners = owners.stream()
                .map(owner -> referenceTo(owner, blockOwnerDeletion))
                .toList();
        this.volumes = new VolumeExpansion(client);
    }

    static OwnerReference referenceTo(HasMetadata owner, boolean blockOwnerDeletion) {
        return new OwnerReferenceBuilder()
                .withApiVersion(owner.getApiVersion())
                .withKind(owner.getKind())
                .withName(owner.getMetadata().getName())
                .withUid(owner.getMetadata().getUid())
                .withBlockOwnerDeletion(blockOwnerDeletion ? true : null)
                .build();
    }

    /** Returns the metadata for an object that the chart does not render. */
    ObjectMeta newMetadata(String namespace, String name) {
        return new ObjectMetaBuilder()
                .withNamespace(namespace)
                .withName(name)
                .withLabels(labels)
                .build();
    }

    /** Has the API server validate the objects, and changes nothing. */
    Progress validate(List<HasMetadata> objects) {
        // A binding is rejected while its Role does not exist.
        return forEach(
                objects.stream()
                        .filter(object -> !object.getKind().equals("RoleBinding"))
                        .toList(),
                true);
    }

    /** Applies the objects in order. Those that follow the SQL gateways wait until these are rolled out. */
    Progress apply(List<HasMetadata> objects) {
        return forEach(objects, false);
    }

    private Progress forEach(List<HasMetadata> objects, boolean dryRun) {
        Progress progress = Progress.DONE;
        for (HasMetadata object : objects) {
            progress = progress.then(
                    () -> apply(object, dryRun).about(ObjectReference.of(object).toString()));
        }
        return progress;
    }

    private Progress apply(HasMetadata desired, boolean dryRun) {
        HasMetadata live = client.resource(desired).get();
        if (live != null && DesiredState.mustNotOverwrite(desired)) {
            return Progress.DONE;
        }
        if (live != null && !isOfRelease(live)) {
            return Progress.failed("it exists, and does not belong to this release");
        }
        if (live != null && live.isMarkedForDeletion()) {
            return Progress.waiting("it is being deleted");
        }
        HasMetadata object = client.getKubernetesSerialization().clone(desired);
        if (object instanceof StatefulSet set) {
            set.getMetadata()
                    .getAnnotations()
                    .put(REPLICAS, set.getSpec().getReplicas().toString());
        }
        if (object instanceof Secret secret && live instanceof Secret existing) {
            // The type is immutable, and differs if the Secret was first rendered without access to the cluster.
            secret.setType(existing.getType());
        }
        try {
            if (object instanceof StatefulSet set && live instanceof StatefulSet existing) {
                allowStrategy(set, existing);
            }
            if (object instanceof StatefulSet set
                    && live instanceof StatefulSet existing
                    && volumes.adapt(set, existing, dryRun)) {
                return Progress.waiting("it is being created again with another claim template");
            }
            if (live != null && !dryRun) {
                takeOverFields(live);
            }
            HasMetadata applied = put(object, dryRun);
            if (!dryRun && live == null) {
                log.info("Created {}", ObjectReference.of(applied));
            }
            return dryRun || isRolledOut(applied) ? Progress.DONE : Progress.waiting("it is not rolled out");
        } catch (KubernetesClientException e) {
            if (isInvalid(e)) {
                return Progress.failed(Progress.describe(e));
            }
            throw e;
        }
    }

    /** Undoes {@code kubectl scale}. Needs neither the API nor a release that it accepts. Returns the result. */
    StatefulSet restoreReplicas(StatefulSet live) {
        String accepted = live.getMetadata().getAnnotations().get(REPLICAS);
        if (accepted == null || accepted.equals(live.getSpec().getReplicas().toString())) {
            return live;
        }
        log.info("Scaling {} back to {}", ObjectReference.of(live), accepted);
        return client.resource(live)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"resourceVersion\": \"%s\"}, \"spec\": {\"replicas\": %s}}"
                                .formatted(live.getMetadata().getResourceVersion(), accepted));
    }

    /** Server-side apply would keep the default of version 0.1.0, which is invalid with another type. */
    private void allowStrategy(StatefulSet desired, StatefulSet live) {
        if (desired.getSpec().getUpdateStrategy() != null
                && live.getSpec().getUpdateStrategy().getRollingUpdate() != null) {
            client.resource(live)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"spec\": {\"updateStrategy\": {\"rollingUpdate\": null}}}");
        }
    }

    /**
     * Returns whether a workload that replaces its own pods has none with an earlier template, and an available one unless
     * it is scaled to zero. True for other objects.
     */
    static boolean isRolledOut(HasMetadata object) {
        return switch (object) {
            case Deployment deployment ->
                deployment.getStatus() != null
                        && deployment
                                .getMetadata()
                                .getGeneration()
                                .equals(deployment.getStatus().getObservedGeneration())
                        && count(deployment.getStatus().getAvailableReplicas())
                                >= Math.min(1, deployment.getSpec().getReplicas())
                        && count(deployment.getStatus().getReplicas())
                                == count(deployment.getStatus().getUpdatedReplicas());
            case StatefulSet set
            when !set.getSpec().getUpdateStrategy().getType().equals("OnDelete") ->
                PodRollouts.isUpdated(set)
                        && set.getSpec().getReplicas() == count(set.getStatus().getReadyReplicas());
            default -> true;
        };
    }

    /** Kubernetes omits the counts of a status that are zero. */
    private static int count(@Nullable Integer pods) {
        return Objects.requireNonNullElse(pods, 0);
    }

    /** Kubernetes 1.34 reports an unknown field with status 500, and a rejection by an admission controller with 403. */
    private static boolean isInvalid(KubernetesClientException error) {
        String message = Progress.describe(error);
        return error.getCode() == HttpURLConnection.HTTP_BAD_REQUEST
                || error.getCode() == UNPROCESSABLE_CONTENT
                || (error.getCode() == HttpURLConnection.HTTP_FORBIDDEN && !message.contains("cannot "))
                || message.contains("failed to create typed patch object");
    }

    /** Applies an object without any check, and returns the result. */
    <T extends HasMetadata> T put(T object) {
        return put(object, false);
    }

    private <T extends HasMetadata> T put(T object, boolean dryRun) {
        ObjectMeta metadata = object.getMetadata();
        ANNOTATIONS.forEach(metadata.getAnnotations()::putIfAbsent);
        if (metadata.getNamespace().equals(client.getNamespace())
                && metadata.getOwnerReferences().isEmpty()
                && !DesiredState.outlivesRelease(object)) {
            metadata.setOwnerReferences(owners);
        }
        return client.resource(object)
                .patch(new PatchContext.Builder()
                        .withPatchType(PatchType.SERVER_SIDE_APPLY)
                        .withFieldManager(FIELD_MANAGER)
                        .withForce(true)
                        .withDryRun(dryRun ? List.of("All") : List.of())
                        .build());
    }

    /**
     * Takes over the fields of the tool that created the object in version 0.1.0. Server-side apply would otherwise keep
     * each of them after the chart has dropped it, such as the port of a removed listener.
     */
    private void takeOverFields(HasMetadata live) {
        List<ManagedFieldsEntry> entries = live.getMetadata().getManagedFields();
        if (entries.stream()
                .anyMatch(entry -> FIELD_MANAGER.equals(entry.getManager()) && "Apply".equals(entry.getOperation()))) {
            return;
        }
        KubernetesSerialization json = client.getKubernetesSerialization();
        IntStream.range(0, entries.size())
                .filter(index -> json.asJson(entries.get(index).getFieldsV1()).contains("\"f:" + INSTANCE_LABEL + "\""))
                .findFirst()
                .ifPresent(index -> client.resource(live).patch(PatchContext.of(PatchType.JSON), """
                        [{"op": "replace", "path": "/metadata/resourceVersion", "value": "%s"},
                         {"op": "replace", "path": "/metadata/managedFields/%d/manager", "value": "%s"},
                         {"op": "replace", "path": "/metadata/managedFields/%2$d/operation", "value": "Apply"}]""".formatted(
                                live.getMetadata().getResourceVersion(), index, FIELD_MANAGER)));
    }

    /** Deletes the object if it exists and belongs to the release. */
    void delete(ObjectReference reference) {
        try {
            GenericKubernetesResource live = reference.in(client).get();
            if (live != null && isOfRelease(live)) {
                reference
                        .in(client)
                        .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                        .delete();
                log.info("Deleted {}", reference);
            }
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN
                    || reference.namespace().equals(client.getNamespace())) {
                throw e;
            }
            // The permission was deleted together with the namespace.
            log.warn("Cannot delete {}: {}", reference, Progress.describe(e));
        }
    }

    private boolean isOfRelease(HasMetadata object) {
        return Objects.equals(object.getMetadata().getLabels().get(INSTANCE_LABEL), labels.get(INSTANCE_LABEL));
    }
}
