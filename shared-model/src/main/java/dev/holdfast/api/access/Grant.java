package dev.holdfast.api.access;

import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A scope that applies only to some clusters.
 *
 * @param scope one of {@code READ}, {@code OPERATE}, {@code ADMIN} and {@code HEARTBEAT}
 * @param clusterLabels labels that a cluster must all have; at least one
 * @param allow what the holder may name in the declarations of those clusters
 */
public record Grant(Scope scope, Map<String, String> clusterLabels, Allowances allow) {

    /** The scopes of people and of their programs, which can be limited. */
    public static final Set<Scope> SCOPES = Set.of(Scope.READ, Scope.OPERATE, Scope.ADMIN, Scope.HEARTBEAT);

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
        allow = Objects.requireNonNullElse(allow, Allowances.DEFAULT);
    }

    public boolean selects(Map<String, String> labels) {
        return labels.entrySet().containsAll(clusterLabels.entrySet());
    }
}
