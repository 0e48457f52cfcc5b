package dev.holdfast.api.access;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * A scope that applies only to some clusters.
 *
 * @param scope one of {@code READ}, {@code OPERATE}, {@code ADMIN} and {@code HEARTBEAT}
 * @param clusterLabels labels that a cluster must all have; at least one
 */
public record Grant(Scope scope, Map<String, String> clusterLabels) {

    private static final Set<Scope> SCOPES = EnumSet.of(Scope.READ, Scope.OPERATE, Scope.ADMIN, Scope.HEARTBEAT);

    /** @throws IllegalArgumentException if the scope cannot be limited, or there is no label */
    public Grant {
        if (scope == null || !SCOPES.contains(scope)) {
            throw new IllegalArgumentException(
                    "a scope with cluster-labels must be read, operate, admin or heartbeat (got " + scope + ")");
        }
        if (clusterLabels == null || clusterLabels.isEmpty()) {
            throw new IllegalArgumentException("cluster-labels of a grant must not be empty");
        }
        clusterLabels = Map.copyOf(clusterLabels);
    }

    public boolean selects(Map<String, String> labels) {
        return labels.entrySet().containsAll(clusterLabels.entrySet());
    }
}
