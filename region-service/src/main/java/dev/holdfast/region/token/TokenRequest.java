package dev.holdfast.region.token;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.api.access.Allowances;
import dev.holdfast.api.access.Scope;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * A token to create.
 *
 * @param id name of the token, which the journal records as the actor
 * @param scopes any of {@code READ}, {@code OPERATE}, {@code ADMIN} and {@code HEARTBEAT}
 * @param clusterLabels limits the scopes to the clusters that have all of these labels. Defaults to no limit.
 * @param allow what the token may name in declarations. Requires {@code clusterLabels}.
 * @param expiresIn from one second to ten years. Defaults to 90 days.
 */
record TokenRequest(
        @NotNull @Pattern(regexp = ID, message = "must be up to 63 lowercase letters, digits and hyphens")
        String id,

        @NotEmpty Set<@NotNull Scope> scopes,
        @Size(max = 20) Map<@Size(min = 1, max = 63) String, @NotNull @Size(max = 63) String> clusterLabels,
        Allowances allow,
        Duration expiresIn) {

    static final String ID = "[a-z0-9][a-z0-9-]{0,62}";

    TokenRequest {
        clusterLabels = requireNonNullElse(clusterLabels, Map.of());
        allow = requireNonNullElse(allow, Allowances.DEFAULT);
        expiresIn = requireNonNullElse(expiresIn, Duration.ofDays(90));
    }
}
