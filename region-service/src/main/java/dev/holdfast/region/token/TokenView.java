package dev.holdfast.region.token;

import dev.holdfast.api.access.Allowances;
import dev.holdfast.api.access.Grant;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.access.TokenHolder;
import dev.holdfast.platform.access.StoredToken;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A stored token.
 *
 * @param id name of the token
 * @param scopes what it permits
 * @param clusterLabels labels that a cluster must all have; empty if the scopes apply to everything
 * @param allow what it may name in declarations, if it has cluster labels
 * @param createdAt when it was created
 * @param createdBy who created it
 * @param expiresAt when it stops being accepted
 * @param expired whether that time has passed
 * @param value the bearer token. Only the response that creates it has this field.
 */
record TokenView(
        String id,
        List<Scope> scopes,
        Map<String, String> clusterLabels,
        Optional<Allowances> allow,
        Instant createdAt,
        String createdBy,
        Instant expiresAt,
        boolean expired,
        Optional<String> value) {

    static TokenView of(StoredToken token, Instant now, Optional<String> value) {
        TokenHolder holder = token.holder();
        Optional<Grant> grant = holder.grants().stream().findFirst();
        return new TokenView(
                holder.name(),
                Stream.concat(holder.scopes().stream(), holder.grants().stream().map(Grant::scope))
                        .sorted()
                        .toList(),
                new TreeMap<>(grant.map(Grant::clusterLabels).orElse(Map.of())),
                grant.map(Grant::allow),
                token.createdAt(),
                token.createdBy(),
                token.expiresAt(),
                token.hasExpired(now),
                value);
    }

    /** Omits the value. */
    @Override
    public String toString() {
        return "TokenView[" + id + "]";
    }
}
