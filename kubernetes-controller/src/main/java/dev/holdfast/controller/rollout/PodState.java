package dev.holdfast.controller.rollout;

import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a rollout needs to know about one pod of a StatefulSet.
 *
 * @param node the ID of the node that it runs
 * @param uid empty if it does not exist
 * @param version its resource version
 * @param outdated whether it has an earlier template
 * @param failure why it cannot start, if Kubernetes has a reason
 * @param obstacle what it waits for, such as a Kubernetes node or a Secret
 */
record PodState(
        String name,
        String node,
        String uid,
        String version,
        Phase phase,
        boolean outdated,
        Optional<String> failure,
        Optional<String> obstacle) {

    /** A probe can fail for a moment while the server still replicates. */
    private static final Duration UNREADY_AFTER = Duration.ofSeconds(30);

    private static final Set<String> NORMAL_WAITS =
            Set.of("ContainerCreating", "PodInitializing", "CreateContainerConfigError");

    private static final int MAX_DETAIL_LENGTH = 400;

    /** The phases that a rollout tells apart. */
    enum Phase {
        MISSING,
        TERMINATING,
        /** Its main container is not running, so it serves nothing. */
        NOT_RUNNING,
        /** It is running, and has not been ready for a short time. */
        STARTING,
        /** It is running, and has not been ready for long. */
        UNREADY,
        READY
    }

    /** @param revision the StatefulSet's {@code updateRevision} */
    static PodState of(String name, String node, @Nullable Pod pod, String revision, Instant now) {
        return pod == null
                ? new PodState(name, node, "", "", Phase.MISSING, false, Optional.empty(), Optional.empty())
                : new PodState(
                        name,
                        node,
                        pod.getMetadata().getUid(),
                        pod.getMetadata().getResourceVersion(),
                        phaseOf(pod, now),
                        !revision.equals(pod.getMetadata().getLabels().get("controller-revision-hash")),
                        failureOf(pod),
                        obstacleOf(pod));
    }

    boolean isReady() {
        return phase == Phase.READY;
    }

    private static Phase phaseOf(Pod pod, Instant now) {
        if (pod.isMarkedForDeletion()) {
            return Phase.TERMINATING;
        }
        String main = pod.getSpec().getContainers().getFirst().getName();
        if (pod.getStatus().getContainerStatuses().stream()
                .noneMatch(container ->
                        container.getName().equals(main) && container.getState().getRunning() != null)) {
            return Phase.NOT_RUNNING;
        }
        return condition(pod, "Ready")
                .map(ready -> ready.getStatus().equals("True")
                        ? Phase.READY
                        : now.isBefore(Instant.parse(ready.getLastTransitionTime())
                                        .plus(UNREADY_AFTER))
                                ? Phase.STARTING
                                : Phase.UNREADY)
                .orElse(Phase.STARTING);
    }

    static Optional<String> failureOf(Pod pod) {
        return Stream.concat(
                        pod.getStatus().getInitContainerStatuses().stream(),
                        pod.getStatus().getContainerStatuses().stream())
                .flatMap(container -> failureOf(container).stream())
                .findFirst();
    }

    private static Optional<String> obstacleOf(Pod pod) {
        return condition(pod, "PodScheduled")
                .map(PodCondition::getMessage)
                .or(() -> pod.getStatus().getContainerStatuses().stream()
                        .flatMap(container ->
                                Stream.ofNullable(container.getState().getWaiting()))
                        .flatMap(waiting -> Stream.ofNullable(waiting.getMessage()))
                        .findFirst());
    }

    /** A container that keeps exiting alternates between running, terminated and waiting. */
    private static Optional<String> failureOf(ContainerStatus container) {
        var exit = container.getLastState() == null
                ? null
                : container.getLastState().getTerminated();
        ContainerStateWaiting waiting = container.getState().getWaiting();
        // An init container that has succeeded is ready.
        if (exit != null
                && !container.getReady()
                && container.getState().getRunning() == null
                && exit.getExitCode() != 0) {
            String output = Objects.requireNonNullElse(exit.getMessage(), exit.getReason())
                    .strip();
            return Optional.of("the container %s exits with status %d: %s"
                    .formatted(
                            container.getName(),
                            exit.getExitCode(),
                            output.substring(Math.max(0, output.length() - MAX_DETAIL_LENGTH))));
        }
        return waiting == null || waiting.getReason() == null || NORMAL_WAITS.contains(waiting.getReason())
                ? Optional.empty()
                : Optional.of(waiting.getReason() + ": " + waiting.getMessage());
    }

    private static Optional<PodCondition> condition(Pod pod, String type) {
        return pod.getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals(type))
                .findFirst();
    }
}
