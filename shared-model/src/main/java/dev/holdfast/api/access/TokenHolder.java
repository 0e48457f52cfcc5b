package dev.holdfast.api.access;

import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** The name and scopes of a token's holder. */
public record TokenHolder(String name, Set<Scope> scopes) {

    public TokenHolder {
        scopes = Set.copyOf(scopes);
    }

    public boolean allows(Scope required) {
        return scopes.stream().anyMatch(scope -> scope.includes(required));
    }

    /** Returns the authorities of all granted and implied scopes. */
    public List<String> authorities() {
        return Arrays.stream(Scope.values())
                .filter(this::allows)
                .map(Scope::authority)
                .toList();
    }
}
