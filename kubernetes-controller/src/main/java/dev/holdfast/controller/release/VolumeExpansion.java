package dev.holdfast.controller.release;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes the claim template of a StatefulSet, which is immutable, without restarting a pod. */
record VolumeExpansion(KubernetesClient client) {

    private static final Logger log = LoggerFactory.getLogger(VolumeExpansion.class);

    private static final String STORAGE = "storage";

    /**
     * Makes the desired StatefulSet applicable. If its claim template differs, enlarges the claims, and deletes the live
     * StatefulSet without its pods. A smaller size has no effect, so that a rollback is possible.
     *
     * @param desired gets the live claim template if it is to be applied over the live StatefulSet
     * @return whether the live StatefulSet was deleted, so that the desired one must be applied later
     * @throws KubernetesClientException also if the storage class does not allow the expansion
     */
    boolean adapt(StatefulSet desired, StatefulSet live, boolean dryRun) {
        PersistentVolumeClaim template =
                desired.getSpec().getVolumeClaimTemplates().stream().findFirst().orElse(null);
        if (template == null) {
            return false;
        }
        PersistentVolumeClaim current = live.getSpec().getVolumeClaimTemplates().getFirst();
        Quantity size = sizeOf(template);
        if (size.compareTo(sizeOf(current)) < 0) {
            template.getSpec().getResources().getRequests().put(STORAGE, sizeOf(current));
        }
        boolean isChanged = size.compareTo(sizeOf(current)) > 0
                || !Objects.equals(
                        template.getSpec().getStorageClassName(),
                        current.getSpec().getStorageClassName());
        // A pod that returns after hibernation or a scale-down finds its earlier claim.
        int first = isChanged ? 0 : live.getSpec().getReplicas();
        for (int ordinal = first; ordinal < desired.getSpec().getReplicas(); ordinal++) {
            enlarge(
                    "%s-%s-%d"
                            .formatted(
                                    template.getMetadata().getName(),
                                    live.getMetadata().getName(),
                                    ordinal),
                    size,
                    dryRun);
        }
        if (!isChanged) {
            return false;
        }
        if (dryRun) {
            desired.getSpec().setVolumeClaimTemplates(List.of(current));
            return false;
        }
        client.resource(live).withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
        return true;
    }

    private void enlarge(String name, Quantity size, boolean dryRun) {
        Resource<PersistentVolumeClaim> resource =
                client.persistentVolumeClaims().withName(name);
        PersistentVolumeClaim claim = resource.get();
        if (claim == null || sizeOf(claim).compareTo(size) >= 0) {
            return;
        }
        resource.patch(
                new PatchContext.Builder()
                        .withPatchType(PatchType.JSON_MERGE)
                        .withDryRun(dryRun ? List.of("All") : List.of())
                        .build(),
                "{\"spec\": {\"resources\": {\"requests\": {\"storage\": \"%s\"}}}}".formatted(size));
        if (!dryRun) {
            log.info("Enlarged the claim {} to {}", name, size);
        }
    }

    private static Quantity sizeOf(PersistentVolumeClaim claim) {
        return Objects.requireNonNull(
                claim.getSpec().getResources().getRequests().get(STORAGE));
    }
}
