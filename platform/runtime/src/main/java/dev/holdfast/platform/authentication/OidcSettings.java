package dev.holdfast.platform.authentication;

import dev.holdfast.api.access.Allowances;
import dev.holdfast.api.access.Grant;
import dev.holdfast.api.access.Scope;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The OpenID Connect provider whose access tokens are accepted beside the static tokens. The gateways and the control
 * services need the same settings.
 *
 * @param issuer the provider's issuer URL, exactly as in the {@code iss} claim; without it, OpenID Connect is off
 * @param audience the value that a token's {@code aud} claim must contain
 * @param clientId the public client with which the console signs in; without it, the console asks for a token
 * @param loginScopes the OAuth scopes that the console requests
 * @param nameClaim the claim that names the caller in the journal; {@code sub} is used if a token lacks it
 * @param rolesClaim the claim that lists the caller's roles or groups. Dots select a nested claim, as in
 *     {@code realm_access.roles}
 * @param readRoles the values of that claim that grant the scope {@code read}
 * @param operateRoles the values of that claim that grant the scope {@code operate}
 * @param adminRoles the values of that claim that grant the scope {@code admin}
 * @param grants scopes that roles have only for some clusters
 */
@ConfigurationProperties("holdfast.access.oidc")
public record OidcSettings(
        Optional<URI> issuer,
        @DefaultValue("holdfast") String audience,
        Optional<String> clientId,
        @DefaultValue({"openid", "profile"}) List<String> loginScopes,
        @DefaultValue("preferred_username") String nameClaim,
        @DefaultValue("groups") String rolesClaim,
        @DefaultValue Set<String> readRoles,
        @DefaultValue Set<String> operateRoles,
        @DefaultValue Set<String> adminRoles,
        @DefaultValue List<RoleGrant> grants) {

    /**
     * A scope that a role has for some clusters.
     *
     * @param role a value of the roles claim
     * @param scope {@code read}, {@code operate} or {@code admin}
     * @param clusterLabels labels that a cluster must all have
     * @param allow the lists {@code networks}, {@code ports}, {@code directories} and {@code client-bundles}, with what
     *     the role may name in declarations
     */
    public record RoleGrant(
            String role,
            Scope scope,
            @DefaultValue Map<String, String> clusterLabels,
            @DefaultValue Allowances allow) {

        public RoleGrant {
            if (role == null || role.isBlank()) {
                throw new IllegalArgumentException("holdfast.access.oidc.grants[].role is required");
            }
            clusterLabels = new Grant(scope, clusterLabels, allow).clusterLabels();
        }
    }

    public OidcSettings {
        loginScopes = List.copyOf(loginScopes);
        readRoles = Set.copyOf(readRoles);
        operateRoles = Set.copyOf(operateRoles);
        adminRoles = Set.copyOf(adminRoles);
        grants = List.copyOf(grants);
        if (issuer.isPresent() && !isSecure(issuer.get())) {
            throw new IllegalArgumentException("holdfast.access.oidc.issuer must be an https URL, or an http URL of"
                    + " localhost (got " + issuer.get() + ")");
        }
        if (issuer.isPresent() && audience.isBlank()) {
            throw new IllegalArgumentException("holdfast.access.oidc.audience must not be empty");
        }
        if (issuer.isPresent()
                && readRoles.isEmpty()
                && operateRoles.isEmpty()
                && adminRoles.isEmpty()
                && grants.isEmpty()) {
            throw new IllegalArgumentException(
                    "holdfast.access.oidc needs read-roles, operate-roles, admin-roles or grants;"
                            + " without them, no user would have access");
        }
    }

    /** Whoever can change a response from the provider can issue tokens. */
    static boolean isSecure(URI url) {
        return url.getHost() != null
                && ("https".equals(url.getScheme())
                        || ("http".equals(url.getScheme())
                                && Set.of("localhost", "127.0.0.1", "[::1]").contains(url.getHost())));
    }

    List<Grant> grantsOf(Collection<?> roles) {
        return grants.stream()
                .filter(grant -> roles.contains(grant.role()))
                .map(grant -> new Grant(grant.scope(), grant.clusterLabels(), grant.allow()))
                .toList();
    }

    Set<Scope> scopesOf(Collection<?> roles) {
        return Map.of(Scope.READ, readRoles, Scope.OPERATE, operateRoles, Scope.ADMIN, adminRoles).entrySet().stream()
                .filter(granted -> granted.getValue().stream().anyMatch(roles::contains))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
