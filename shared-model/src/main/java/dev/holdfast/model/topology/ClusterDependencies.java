package dev.holdfast.model.topology;

import dev.holdfast.model.id.ClusterId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Function;

/** Resolves the transitive health check dependencies of clusters. */
public final class ClusterDependencies {

    private ClusterDependencies() {}

    /**
     * Returns all direct and transitive dependencies of {@code cluster}, nearest first. The cluster itself is excluded,
     * even in a cycle.
     *
     * @param declared returns the direct dependencies of a cluster
     */
    public static SequencedSet<ClusterId> of(ClusterId cluster, Function<ClusterId, List<ClusterId>> declared) {
        SequencedSet<ClusterId> found = new LinkedHashSet<>();
        Deque<ClusterId> next = new ArrayDeque<>(List.of(cluster));
        while (!next.isEmpty()) {
            declared.apply(next.removeFirst()).stream().filter(found::add).forEach(next::add);
        }
        found.remove(cluster);
        return found;
    }
}
