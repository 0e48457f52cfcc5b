package dev.holdfast.platform.authentication;

import dev.holdfast.api.access.AcceptedToken;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.access.TokenHolder;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.oauth2.core.DefaultOAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.core.OAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.core.OAuth2TokenIntrospectionClaimNames;
import org.springframework.security.oauth2.server.resource.introspection.BadOpaqueTokenException;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenIntrospector;

/** Authenticates configured, derived and stored tokens and, if a provider is configured, OpenID Connect access tokens. Thread-safe. */
public final class TokenIntrospector implements OpaqueTokenIntrospector {

    private static final String HOLDER = "holder";
    private static final String CLUSTER = "cluster";
    private static final String REVOCATION = "revocation";

    private final TokenDirectory staticTokens;
    private final Optional<StoredTokens> storedTokens;
    private final Optional<OidcVerifier> oidc;

    /** @param storedTokens empty in an agent */
    public TokenIntrospector(TokenDirectory staticTokens, Optional<StoredTokens> storedTokens, OidcSettings oidc) {
        this.storedTokens = storedTokens;
        this.staticTokens = staticTokens;
        this.oidc = oidc.issuer().map(_ -> new OidcVerifier(oidc));
    }

    /** Returns whether {@link #introspect} may have to call another process. A configured token never depends on one. */
    public boolean mayBlock(String token) {
        return (oidc.isPresent() || token.startsWith(AcceptedToken.PREFIX))
                && staticTokens.lookup(token).isEmpty();
    }

    @Override
    public OAuth2AuthenticatedPrincipal introspect(String token) {
        Optional<String> cluster = staticTokens.findCluster(token);
        if (cluster.isPresent()) {
            TokenHolder agent = new TokenHolder("agent of " + cluster.get(), Set.of(Scope.AGENT), List.of());
            return principalOf(agent, Map.of(CLUSTER, cluster.get()));
        }
        try {
            return staticTokens
                    .lookup(token)
                    .map(holder -> principalOf(holder, Map.of()))
                    .or(() -> lookUpStored(token)
                            .map(holder -> principalOf(holder, Map.of(REVOCATION, newRevocationTest(token)))))
                    .or(() -> token.contains(".")
                            ? oidc.map(verifier -> principalOf(verifier.verify(token), Map.of()))
                            : Optional.empty())
                    .orElseThrow(() -> new BadOpaqueTokenException("unknown token"));
        } catch (ProblemException e) {
            throw new BadOpaqueTokenException("rejected token", e);
        }
    }

    private Optional<TokenHolder> lookUpStored(String token) {
        if (!token.startsWith(AcceptedToken.PREFIX)) {
            return Optional.empty();
        }
        return storedTokens.flatMap(stored -> stored.lookup(token));
    }

    private BooleanSupplier newRevocationTest(String token) {
        return () -> {
            try {
                return lookUpStored(token).isEmpty();
            } catch (ProblemException unverifiable) {
                return true;
            }
        };
    }

    /**
     * Returns a test, for a long response, of whether the caller's stored token is no longer accepted; empty for any other
     * kind of token. The test may block.
     */
    public static Optional<BooleanSupplier> revocationOf(@Nullable Authentication authentication) {
        return attributeOf(authentication, REVOCATION).map(BooleanSupplier.class::cast);
    }

    private static OAuth2AuthenticatedPrincipal principalOf(TokenHolder holder, Map<String, ?> extras) {
        Map<String, Object> attributes = new HashMap<>(extras);
        attributes.put(OAuth2TokenIntrospectionClaimNames.SUB, holder.name());
        attributes.put(HOLDER, holder);
        return new DefaultOAuth2AuthenticatedPrincipal(
                holder.name(), attributes, List.copyOf(AuthorityUtils.createAuthorityList(holder.authorities())));
    }

    /** Returns the ID of the cluster to which the token of an agent is limited; empty for any other caller. */
    public static Optional<String> clusterOf(@Nullable Authentication authentication) {
        return attributeOf(authentication, CLUSTER).map(String.class::cast);
    }

    /** Returns the holder of the token with which a request was authenticated; empty if it is anonymous. */
    public static Optional<TokenHolder> holderOf(@Nullable Authentication authentication) {
        return attributeOf(authentication, HOLDER).map(TokenHolder.class::cast);
    }

    private static Optional<Object> attributeOf(@Nullable Authentication authentication, String name) {
        return authentication != null && authentication.getPrincipal() instanceof OAuth2AuthenticatedPrincipal principal
                ? Optional.ofNullable(principal.getAttribute(name))
                : Optional.empty();
    }

    /** Returns the response to a request that could not be authenticated. */
    public static ProblemException problemOf(AuthenticationException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ProblemException problem) {
                return problem;
            }
        }
        return new ProblemException(
                ProblemCode.UNAUTHENTICATED, "Send a valid token in the header \"Authorization: Bearer TOKEN\".");
    }
}
