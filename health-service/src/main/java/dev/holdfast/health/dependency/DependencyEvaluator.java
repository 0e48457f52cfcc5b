package dev.holdfast.health.dependency;

import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.state.ClusterState;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Computes the current dependency status of each cluster. */
public final class DependencyEvaluator {

    /** Time from an opinion change until the verdict is in every observer's copy of the state. */
    private static final Duration PROPAGATION_DELAY = Duration.ofSeconds(1);

    /** Caps the grace period, because nodes that have failed on their own must be reported eventually. */
    static final Duration MAX_GRACE_PERIOD = Duration.ofSeconds(10);

    /** Each cluster in a chain adds at least the propagation delay, so longer chains are already at the cap. */
    private static final int MAX_CHAIN_LENGTH = 10;

    private DependencyEvaluator() {}

    /** Returns an entry for every cluster that has dependencies. */
    public static Map<ClusterId, DependencyStatus> evaluate(ClusterState state) {
        Map<ClusterId, HealthCheck> dependents = new HashMap<>();
        state.clusters().forEach((id, snapshot) -> {
            HealthCheck check = snapshot.cluster().spec().check();
            if (!check.dependsOn().isEmpty()) {
                dependents.put(id, check);
            }
        });
        Map<ClusterId, Duration> gracePeriods = gracePeriods(state, dependents);
        Map<ClusterId, DependencyStatus> statuses = new HashMap<>();
        gracePeriods.forEach((id, gracePeriod) ->
                statuses.put(id, new DependencyStatus(state.unavailableDependencyOf(id), gracePeriod)));
        return Map.copyOf(statuses);
    }

    /** A grace period depends on those of the dependencies, so each iteration resolves one link of a chain. */
    private static Map<ClusterId, Duration> gracePeriods(ClusterState state, Map<ClusterId, HealthCheck> dependents) {
        Map<ClusterId, Duration> known = Map.of();
        for (int link = 0; link < MAX_CHAIN_LENGTH; link++) {
            Map<ClusterId, Duration> next = new HashMap<>();
            for (Map.Entry<ClusterId, HealthCheck> dependent : dependents.entrySet()) {
                next.put(dependent.getKey(), gracePeriod(dependent.getValue(), state, known));
            }
            if (next.equals(known)) {
                return known;
            }
            known = next;
        }
        return known;
    }

    private static Duration gracePeriod(HealthCheck dependent, ClusterState state, Map<ClusterId, Duration> known) {
        return dependent.dependsOn().stream()
                .flatMap(dependency -> Optional.ofNullable(state.clusters().get(dependency)).stream())
                .flatMap(dependency -> {
                    DependencyStatus status = DependencyStatus.withGracePeriod(
                            known.getOrDefault(dependency.cluster().id(), Duration.ZERO));
                    HealthCheck check = dependency.cluster().spec().check();
                    return check.regionalVariants().flatMap(variant -> status.detectionTime(variant).stream());
                })
                .max(Comparator.naturalOrder())
                // The first failed check may have started before the dependency failed.
                .map(detectionTime -> detectionTime.plus(PROPAGATION_DELAY).plus(dependent.timeout()))
                .map(gracePeriod -> gracePeriod.compareTo(MAX_GRACE_PERIOD) < 0 ? gracePeriod : MAX_GRACE_PERIOD)
                .orElse(Duration.ZERO);
    }
}
