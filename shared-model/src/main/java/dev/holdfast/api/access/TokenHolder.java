package dev.holdfast.api.access;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The name and permissions of a token's holder.
 *
 * @param name name that the journal records
 * @param scopes scopes that apply to everything
 * @param grants scopes that apply only to clusters with certain labels
 */
public record TokenHolder(String name, Set<Scope> scopes, List<Grant> grants) {

    public TokenHolder {
        scopes = Set.copyOf(scopes);
        grants = List.copyOf(grants);
    }

    /**
     * Returns a holder whose scopes apply to everything, or, if there are labels, to the clusters that have them.
     *
     * @throws IllegalArgumentException if there are labels, and a scope that cannot be limited
     */
    public static TokenHolder of(String name, Set<Scope> scopes, Map<String, String> clusterLabels, Allowances allow) {
        if (clusterLabels.isEmpty()) {
            return new TokenHolder(name, scopes, List.of());
        }
        return new TokenHolder(
                name,
                Set.of(),
                scopes.stream()
                        .sorted()
                        .map(scope -> new Grant(scope, clusterLabels, allow))
                        .toList());
    }

    public boolean allows(Scope required) {
        return scopes.stream().anyMatch(scope -> scope.includes(required));
    }

    /** Returns the authorities of all granted and implied scopes that apply to everything. */
    public List<String> authorities() {
        return Arrays.stream(Scope.values())
                .filter(this::allows)
                .map(Scope::authority)
                .toList();
    }

    /** Returns the clusters for which the holder may send the request. */
    public ClusterSelection clustersFor(String method, String rawPath) {
        if (RequiredScope.isSatisfied(method, rawPath, authorities())) {
            return ClusterSelection.ALL;
        }
        return select(grant -> RequiredScope.isSatisfied(
                method, rawPath, new TokenHolder(name, Set.of(grant.scope()), List.of()).authorities()));
    }

    /** Returns the clusters for which the holder has the scope. */
    public ClusterSelection clustersWith(Scope required) {
        return allows(required)
                ? ClusterSelection.ALL
                : select(grant -> grant.scope().includes(required));
    }

    private ClusterSelection select(Predicate<Grant> filter) {
        return new ClusterSelection(false, grants.stream().filter(filter).toList());
    }
}
