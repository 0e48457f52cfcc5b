package dev.holdfast.health.dependency;

import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.HealthCheck;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Works out what each cluster's dependence on others means at a moment. */
public final class Dependencies {

    /** From an opinion that is due to the verdict in every observer's copy of the state. */
    private static final Duration ON_THE_WAY = Duration.ofSeconds(1);

    /** What takes longer to notice is noticed too late: nodes that are down themselves can't be left in doubt for ever. */
    static final Duration LONGEST_NOTICE = Duration.ofSeconds(10);

    /** Each cluster of a chain adds to the notice at least what is on the way, so that longer ones add nothing. */
    private static final int LONGEST_CHAIN = 10;

    private Dependencies() {}

    /** Has an entry for every cluster that depends on another. */
    public static Map<ClusterId, Dependence> of(ClusterState state) {
        Map<ClusterId, HealthCheck> dependents = new HashMap<>();
        state.clusters().forEach((id, members) -> {
            HealthCheck check = members.cluster().settings().check();
            if (!check.dependsOn().isEmpty()) {
                dependents.put(id, check);
            }
        });
        Map<ClusterId, Duration> notices = notices(state, dependents);
        Map<ClusterId, Dependence> dependences = new HashMap<>();
        notices.forEach((id, notice) -> dependences.put(id, new Dependence(state.lostDependencyOf(id), notice)));
        return Map.copyOf(dependences);
    }

    /** Those of a cluster rest on those of the clusters that it depends on, so each round is right for one more link of the chains. */
    private static Map<ClusterId, Duration> notices(ClusterState state, Map<ClusterId, HealthCheck> dependents) {
        Map<ClusterId, Duration> known = Map.of();
        for (int link = 0; link < LONGEST_CHAIN; link++) {
            Map<ClusterId, Duration> next = new HashMap<>();
            for (Map.Entry<ClusterId, HealthCheck> dependent : dependents.entrySet()) {
                next.put(dependent.getKey(), notice(dependent.getValue(), state, known));
            }
            if (next.equals(known)) {
                return known;
            }
            known = next;
        }
        return known;
    }

    private static Duration notice(HealthCheck dependent, ClusterState state, Map<ClusterId, Duration> known) {
        return dependent.dependsOn().stream()
                .flatMap(needed -> Optional.ofNullable(state.clusters().get(needed)).stream())
                .flatMap(needed -> {
                    Dependence inDoubt = Dependence.inDoubtFor(
                            known.getOrDefault(needed.cluster().id(), Duration.ZERO));
                    return needed.cluster()
                            .settings()
                            .check()
                            .everywhere()
                            .flatMap(check -> inDoubt.detection(check).stream());
                })
                .max(Comparator.naturalOrder())
                // The first check that failed may have set out before there was a reason to.
                .map(found -> found.plus(ON_THE_WAY).plus(dependent.timeout()))
                .map(notice -> notice.compareTo(LONGEST_NOTICE) < 0 ? notice : LONGEST_NOTICE)
                .orElse(Duration.ZERO);
    }
}
