package dev.holdfast.controller.rollout;

import dev.holdfast.controller.api.Progress;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Pulls the new images of a StatefulSet with only one pod, which has no standby to try them on. A temporary pod does that
 * on the same Kubernetes node, so a missing image stops nothing, and the download does not add to the outage.
 */
record ImagePull(KubernetesClient client, StatefulSet set) {

    private static final String REVISION = "holdfast.dev/template-revision";

    private static final Map<String, Quantity> RESOURCES =
            Map.of("cpu", new Quantity("50m"), "memory", new Quantity("32Mi"));

    /** Is done if the pod that serves may be replaced, as far as its images are concerned. */
    Progress await(PodState serving) {
        if (set.getSpec().getReplicas() != 1) {
            return Progress.DONE;
        }
        Pod pull = resource().get();
        if (pull == null) {
            return start(client.pods().withName(serving.name()).require());
        }
        if (!set.getStatus()
                .getUpdateRevision()
                .equals(pull.getMetadata().getAnnotations().get(REVISION))) {
            resource().delete();
            return waiting();
        }
        // It also ends if a sidecar's image lacks the command, or if the kubelet has no room for it.
        if (!pull.getStatus().getPhase().equals("Pending")) {
            return Progress.DONE;
        }
        return PodState.failureOf(pull)
                .map(reason -> Progress.failed("the pod " + serving.name() + " is not replaced: " + reason))
                .orElseGet(this::waiting);
    }

    /** Deletes the temporary pod, for example after a rollback. */
    void cancel() {
        if (set.getSpec().getReplicas() == 1 && resource().get() != null) {
            resource().delete();
        }
    }

    private Progress start(Pod serving) {
        PodSpec template = set.getSpec().getTemplate().getSpec();
        List<String> present =
                containersOf(serving.getSpec()).map(Container::getImage).toList();
        List<Container> containers = containersOf(template)
                .filter(container -> !present.contains(container.getImage()))
                .map(ImagePull::exitingAtOnce)
                .toList();
        if (containers.isEmpty()) {
            return Progress.DONE;
        }
        // It has no labels, so that no Service or disruption budget selects it.
        client.resource(new PodBuilder()
                        .withNewMetadata()
                        .withName(name())
                        .addToAnnotations(REVISION, set.getStatus().getUpdateRevision())
                        .addNewOwnerReference()
                        .withApiVersion("v1")
                        .withKind("Pod")
                        .withName(serving.getMetadata().getName())
                        .withUid(serving.getMetadata().getUid())
                        .endOwnerReference()
                        .endMetadata()
                        .withNewSpec()
                        .withNodeName(serving.getSpec().getNodeName())
                        .withTolerations(template.getTolerations())
                        .withServiceAccountName(template.getServiceAccountName())
                        .withAutomountServiceAccountToken(false)
                        .withImagePullSecrets(template.getImagePullSecrets())
                        .withSecurityContext(template.getSecurityContext())
                        .withRestartPolicy("Never")
                        .withContainers(containers)
                        .endSpec()
                        .build())
                .serverSideApply();
        return waiting();
    }

    private static Stream<Container> containersOf(PodSpec pod) {
        return Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream());
    }

    private static Container exitingAtOnce(Container container) {
        return new ContainerBuilder()
                .withName(container.getName())
                .withImage(container.getImage())
                .withImagePullPolicy(container.getImagePullPolicy())
                .withSecurityContext(container.getSecurityContext())
                .withCommand("true")
                .withNewResources()
                .withLimits(RESOURCES)
                .endResources()
                .build();
    }

    private Progress waiting() {
        return Progress.waiting("the pod " + name() + " is pulling the new images");
    }

    private PodResource resource() {
        return client.pods().withName(name());
    }

    private String name() {
        return set.getMetadata().getName() + "-pull";
    }
}
