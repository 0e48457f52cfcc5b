package dev.holdfast.controller.rollout;

import dev.holdfast.controller.api.Progress;
import dev.holdfast.controller.rollout.PodState.Phase;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Decides the next step of the rollout of one StatefulSet. */
final class RolloutDecider {

    private RolloutDecider() {}

    /** The next step. */
    sealed interface Step {}

    /** Delete a pod that serves nothing. */
    record Delete(PodState pod) implements Step {}

    /** Replace a pod that serves, if Holdfast agrees. All pods are ready. */
    record Replace(PodState pod) implements Step {}

    /** Change nothing. */
    record Report(Progress progress) implements Step {}

    /**
     * @param pods by ordinal
     * @param roles is called only if the decision depends on it, because a broken store must be repaired without the API
     */
    static Step decide(List<PodState> pods, Supplier<Roles> roles) {
        List<PodState> outdated =
                pods.reversed().stream().filter(PodState::outdated).toList();
        // The kubelet restarts a container in seconds, but its replacement might not start.
        boolean isInDoubt = pods.stream().anyMatch(pod -> !pod.outdated() && pod.phase() == Phase.NOT_RUNNING);
        Optional<PodState> useless = outdated.stream()
                .filter(pod -> pod.phase() == Phase.NOT_RUNNING && !isInDoubt)
                .findFirst()
                .or(() -> outdated.stream()
                        .filter(pod -> pod.phase() == Phase.UNREADY && isExpendable(pod, pods, roles.get()))
                        .findFirst());
        if (useless.isPresent()) {
            return new Delete(useless.get());
        }
        Progress readiness = pods.stream().map(RolloutDecider::readinessOf).reduce(Progress.DONE, Progress::and);
        if (!readiness.isDone() || outdated.isEmpty()) {
            return new Report(readiness);
        }
        Roles known = roles.get();
        return new Replace(outdated.stream()
                .filter(pod -> !known.isPrimary(pod))
                .findFirst()
                .orElse(outdated.getFirst()));
    }

    /** While the primary is down, its standbys are unready, but are needed more than ever. */
    private static boolean isExpendable(PodState pod, List<PodState> pods, Roles roles) {
        if (roles.primary().isEmpty() || roles.single()) {
            return true;
        }
        return roles.steady()
                && !roles.isPrimary(pod)
                && pods.stream()
                        .allMatch(other -> other.isReady()
                                || (other.outdated() && other.phase() != Phase.TERMINATING && !roles.isPrimary(other)));
    }

    private static Progress readinessOf(PodState pod) {
        String subject = "the pod " + pod.name();
        return switch (pod.phase()) {
            case READY -> Progress.DONE;
            case MISSING ->
                Progress.waiting(subject + " does not exist; if this lasts, see the events of its StatefulSet");
            case TERMINATING -> Progress.waiting(subject + " is terminating");
            case NOT_RUNNING, STARTING, UNREADY ->
                pod.failure()
                        .map(reason -> Progress.failed(subject + " cannot start, so no other is replaced: " + reason))
                        .orElseGet(() -> Progress.waiting(subject + " is not ready"
                                + pod.obstacle().map(reason -> ": " + reason).orElse("")));
        };
    }
}
