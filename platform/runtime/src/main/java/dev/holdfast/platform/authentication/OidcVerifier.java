package dev.holdfast.platform.authentication;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jose.util.Resource;
import com.nimbusds.jose.util.ResourceRetriever;
import dev.holdfast.api.access.TokenHolder;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.oauth2.core.DelegatingOAuth2TokenValidator;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtAudienceValidator;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.JwtIssuerValidator;
import org.springframework.security.oauth2.jwt.JwtTimestampValidator;
import org.springframework.security.oauth2.jwt.JwtValidationException;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.web.util.UriUtils;

/**
 * Verifies JWT access tokens with the keys that the provider publishes (OpenID Connect Discovery 1.0). The keys are
 * loaded on first use, so the provider need not be available at startup. Thread-safe.
 */
final class OidcVerifier {

    private static final Logger log = LoggerFactory.getLogger(OidcVerifier.class);

    private static final ProblemType PROVIDER_UNAVAILABLE =
            ProblemType.of(503, "identity-provider-unavailable", "The identity provider is unavailable");

    private static final int TIMEOUT_MILLIS = 3000;
    private static final int MAX_RESPONSE_BYTES = 512 << 10;
    private static final int MAX_NAME_LENGTH = 150;

    /** The provider may have failed along with the region that an operator is trying to evacuate. */
    private static final Duration OUTAGE_TOLERANCE = Duration.ofDays(1);

    /** Anyone can send a token with an unknown key ID, each of which would otherwise cause a request to the provider. */
    private static final Duration MIN_RELOAD_INTERVAL = Duration.ofSeconds(10);

    private final OidcSettings settings;
    private final String issuer;
    private final ResourceRetriever http =
            new DefaultResourceRetriever(TIMEOUT_MILLIS, TIMEOUT_MILLIS, MAX_RESPONSE_BYTES);
    private final JWKSource<SecurityContext> keys;
    private final NimbusJwtDecoder decoder;

    OidcVerifier(OidcSettings settings) {
        this.settings = settings;
        this.issuer = settings.issuer().orElseThrow().toString();
        this.keys = JWKSourceBuilder.create(discoveryUrl(issuer), this::loadKeys)
                .refreshAheadCache(false)
                .rateLimited(MIN_RELOAD_INTERVAL.toMillis())
                .outageTolerant(OUTAGE_TOLERANCE.toMillis())
                .build();
        this.decoder = NimbusJwtDecoder.withJwkSource(keys)
                .jwsAlgorithms(algorithms -> algorithms.addAll(List.of(SignatureAlgorithm.values())))
                .build();
        JwtTimestampValidator timestamps = new JwtTimestampValidator(Duration.ofSeconds(30));
        timestamps.setAllowEmptyExpiryClaim(false);
        decoder.setJwtValidator(new DelegatingOAuth2TokenValidator<>(
                timestamps, new JwtIssuerValidator(issuer), new JwtAudienceValidator(settings.audience())));
    }

    /**
     * Returns the token's holder, who may have no scope. May block while the keys are loaded.
     *
     * @throws ProblemException if the token is invalid, or no keys are available
     */
    TokenHolder verify(String token) {
        Jwt jwt;
        try {
            jwt = decoder.decode(token);
        } catch (JwtValidationException e) {
            // The signature is valid, so the caller may learn which claim is not.
            String reasons =
                    e.getErrors().stream().map(error -> error.getDescription()).collect(Collectors.joining("; "));
            throw new ProblemException(
                    ProblemCode.UNAUTHENTICATED,
                    "The token must be unexpired, from the issuer %s and for the audience %s: %s."
                            .formatted(issuer, settings.audience(), reasons));
        } catch (JwtException e) {
            if (!(e instanceof BadJwtException) && !hasKeys()) {
                throw new ProblemException(
                        PROVIDER_UNAVAILABLE,
                        "The signing keys of " + issuer + " cannot be loaded. Retry, or use a static token.");
            }
            throw new ProblemException(
                    ProblemCode.UNAUTHENTICATED,
                    isEdDsa(token)
                            ? "The token is signed with EdDSA, which is not supported. Have the provider use RS256, PS256 or ES256."
                            : "The token is not signed by the identity provider.");
        }
        return new TokenHolder(nameOf(jwt), settings.scopesOf(rolesOf(jwt)), settings.grantsOf(rolesOf(jwt)));
    }

    private static boolean isEdDsa(String token) {
        try {
            return JWSAlgorithm.Family.ED.contains(
                    JWSObject.parse(token).getHeader().getAlgorithm());
        } catch (ParseException e) {
            return false;
        }
    }

    /** The prefix separates users from static tokens. The name is sent in headers, so it is encoded as ASCII. */
    private String nameOf(Jwt jwt) {
        Object name = jwt.getClaims().getOrDefault(settings.nameClaim(), jwt.getSubject());
        if (!(name instanceof String text) || text.isBlank()) {
            throw new ProblemException(
                    ProblemCode.UNAUTHENTICATED, "The token must have the claim " + settings.nameClaim() + " or sub.");
        }
        String encoded = UriUtils.encodePath(text, StandardCharsets.UTF_8);
        return "oidc:" + encoded.substring(0, Math.min(encoded.length(), MAX_NAME_LENGTH));
    }

    private Collection<?> rolesOf(Jwt jwt) {
        // Some providers name their claims by URL, which has dots too.
        Object value = jwt.getClaims().get(settings.rolesClaim());
        if (value == null) {
            value = jwt.getClaims();
            for (String name : settings.rolesClaim().split("\\.", -1)) {
                value = value instanceof Map<?, ?> nested ? nested.get(name) : null;
            }
        }
        if (value instanceof String text) {
            // A group's name may have spaces, which separate values only in these claims (RFC 8693, section 4.2).
            return Set.of("scope", "scp").contains(settings.rolesClaim()) ? List.of(text.split(" ")) : List.of(text);
        }
        return value instanceof Collection<?> roles ? roles : List.of();
    }

    private boolean hasKeys() {
        try {
            return !keys.get(new JWKSelector(new JWKMatcher.Builder().build()), null)
                    .isEmpty();
        } catch (KeySourceException e) {
            return false;
        }
    }

    /** Runs behind the cache and the rate limit, which therefore cover the discovery as well. */
    private Resource loadKeys(URL discovery) throws IOException {
        try {
            Map<String, Object> metadata =
                    JSONObjectUtils.parse(http.retrieveResource(discovery).getContent());
            if (!issuer.equals(metadata.get("issuer"))) {
                throw new IOException("holdfast.access.oidc.issuer must be " + metadata.get("issuer")
                        + ", as the provider reports it");
            }
            URI location = JSONObjectUtils.getURI(metadata, "jwks_uri");
            if (location == null || !OidcSettings.isSecure(location)) {
                throw new IOException("the provider's jwks_uri must be an https URL (got " + location + ")");
            }
            return http.retrieveResource(location.toURL());
        } catch (IOException | ParseException e) {
            log.warn("Cannot load the signing keys of {}: {}", issuer, e.toString());
            throw new IOException(e);
        }
    }

    private static URL discoveryUrl(String issuer) {
        try {
            return URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration")
                    .toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException("holdfast.access.oidc.issuer must be a URL (got " + issuer + ")", e);
        }
    }
}
