package dev.holdfast.platform.authentication;

import dev.holdfast.api.access.TokenHolder;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.oauth2.core.DefaultOAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.core.OAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.core.OAuth2TokenIntrospectionClaimNames;
import org.springframework.security.oauth2.server.resource.introspection.BadOpaqueTokenException;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenIntrospector;

/** Authenticates static tokens and, if a provider is configured, OpenID Connect access tokens. Thread-safe. */
public final class TokenIntrospector implements OpaqueTokenIntrospector {

    private static final String HOLDER = "holder";

    private final TokenDirectory staticTokens;
    private final Optional<OidcVerifier> oidc;

    public TokenIntrospector(TokenDirectory staticTokens, OidcSettings oidc) {
        this.staticTokens = staticTokens;
        this.oidc = oidc.issuer().map(_ -> new OidcVerifier(oidc));
    }

    /** Returns whether {@link #introspect} may have to call the provider. A static token never depends on it. */
    public boolean mayBlock(String token) {
        return oidc.isPresent() && staticTokens.lookup(token).isEmpty();
    }

    @Override
    public OAuth2AuthenticatedPrincipal introspect(String token) {
        TokenHolder holder;
        try {
            holder = staticTokens
                    .lookup(token)
                    .or(() -> oidc.filter(_ -> token.contains(".")).map(verifier -> verifier.verify(token)))
                    .orElseThrow(() -> new BadOpaqueTokenException("unknown token"));
        } catch (ProblemException e) {
            throw new BadOpaqueTokenException("rejected token", e);
        }
        return new DefaultOAuth2AuthenticatedPrincipal(
                holder.name(),
                Map.of(OAuth2TokenIntrospectionClaimNames.SUB, holder.name(), HOLDER, holder),
                List.copyOf(AuthorityUtils.createAuthorityList(holder.authorities())));
    }

    /** Returns the holder of the token with which a request was authenticated; empty if it is anonymous. */
    public static Optional<TokenHolder> holderOf(@Nullable Authentication authentication) {
        return authentication != null && authentication.getPrincipal() instanceof OAuth2AuthenticatedPrincipal principal
                ? Optional.ofNullable(principal.<TokenHolder>getAttribute(HOLDER))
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
