package dev.holdfast.region.deployment.kubernetes;

import dev.holdfast.model.id.NodeId;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateRunning;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of the application's container in a pod. Injected sidecars are ignored.
 *
 * @param application the value of the pod's application label
 * @param restarts how many times the container has exited unexpectedly; at least 1 if the kubelet has evicted the pod
 * @param runningSince when the container started; empty if it is not running or the pod is terminating
 * @param failure why the kubelet cannot start the container, such as {@code ErrImagePull}, and its message
 */
public record PodState(
        String name, String application, int restarts, Optional<Instant> runningSince, Optional<String> failure) {

    static PodState of(Pod pod) {
        Optional<PodStatus> status = Optional.ofNullable(pod.getStatus());
        Optional<ContainerStatus> container = status.stream()
                .flatMap(each -> each.getContainerStatuses().stream())
                .filter(each -> ReleaseManifests.CONTAINER_NAME.equals(each.getName()))
                .findFirst();
        boolean terminating = pod.getMetadata().getDeletionTimestamp() != null;
        boolean exited = container.filter(PodState::hasExited).isPresent()
                || status.map(PodStatus::getPhase).filter("Failed"::equals).isPresent();
        // The kubelet increments restartCount only when it starts the next container.
        int restarts = container.map(ContainerStatus::getRestartCount).orElse(0) + (exited && !terminating ? 1 : 0);
        Optional<Instant> runningSince = !terminating && !exited
                ? container
                        .map(ContainerStatus::getState)
                        .map(ContainerState::getRunning)
                        .map(ContainerStateRunning::getStartedAt)
                        .map(Instant::parse)
                : Optional.empty();
        return new PodState(
                pod.getMetadata().getName(),
                pod.getMetadata().getLabels().getOrDefault(KubernetesLabels.APPLICATION, ""),
                restarts,
                runningSince,
                container
                        .map(ContainerStatus::getState)
                        .map(ContainerState::getWaiting)
                        // A container that is merely being created has no message.
                        .filter(waiting -> waiting.getMessage() != null)
                        .map(waiting -> waiting.getReason() + ": " + waiting.getMessage()));
    }

    private static boolean hasExited(ContainerStatus container) {
        Optional<ContainerState> state = Optional.ofNullable(container.getState());
        boolean ranBefore = Optional.ofNullable(container.getLastState())
                .map(ContainerState::getTerminated)
                .isPresent();
        return state.map(ContainerState::getTerminated).isPresent()
                || (ranBefore && state.map(ContainerState::getWaiting).isPresent());
    }

    public NodeId node() {
        return KubernetesLabels.nodeIdForPod(name);
    }
}
