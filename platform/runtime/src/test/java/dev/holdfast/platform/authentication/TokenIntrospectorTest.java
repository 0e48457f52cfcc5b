package dev.holdfast.platform.authentication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import dev.holdfast.api.access.Allowances;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.testing.TestIssuer;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.oauth2.server.resource.InvalidBearerTokenException;
import org.springframework.security.oauth2.server.resource.introspection.BadOpaqueTokenException;

class TokenIntrospectorTest {

    @AutoClose
    private final TestIssuer issuer = new TestIssuer();

    private final TokenIntrospector tokens = introspector(issuer.url(), "groups");

    TokenIntrospectorTest() throws IOException {}

    @Test
    void mapsGroupsToScopesOfPeopleOnly() {
        assertThat(scopes(tokens, Map.of("groups", List.of("viewers")))).containsExactly("SCOPE_read");
        assertThat(scopes(tokens, Map.of("groups", List.of("viewers", "on-call"))))
                .containsExactlyInAnyOrder("SCOPE_read", "SCOPE_operate");
        assertThat(scopes(tokens, Map.of("groups", "admins"))).contains("SCOPE_admin");
        assertThat(scopes(tokens, Map.of("groups", "former admins"))).isEmpty();
        assertThat(scopes(tokens, Map.of("groups", List.of("service", "admin"), "scope", "admin node-control")))
                .isEmpty();
        assertThat(scopes(tokens, Map.of())).isEmpty();
    }

    @Test
    void readsNestedNamespacedAndScopeClaims() {
        assertThat(scopes(
                        introspector(issuer.url(), "realm_access.roles"),
                        Map.of("realm_access", Map.of("roles", List.of("viewers")))))
                .containsExactly("SCOPE_read");
        assertThat(scopes(
                        introspector(issuer.url(), "https://example.com/roles"),
                        Map.of("https://example.com/roles", List.of("viewers"))))
                .containsExactly("SCOPE_read");
        assertThat(scopes(introspector(issuer.url(), "scope"), Map.of("scope", "openid viewers")))
                .containsExactly("SCOPE_read");
    }

    @Test
    void namesUserSoThatHeadersCanCarryIt() {
        assertThat(tokens.introspect(issuer.token(Map.of("preferred_username", "zoë x@example.com")))
                        .getName())
                .isEqualTo("oidc:zo%C3%AB%20x@example.com");
        assertThat(tokens.introspect(issuer.token(Map.of("preferred_username", "")))
                        .getName())
                .isEqualTo("oidc:0001");
    }

    @Test
    void rejectsWrongClaims() {
        for (Map<String, ?> claims : List.<Map<String, ?>>of(
                Map.of("exp", 1_000_000),
                Map.of("exp", ""),
                Map.of("nbf", Instant.now().plusSeconds(600).getEpochSecond()),
                Map.of("aud", "another"),
                Map.of("aud", ""),
                Map.of("iss", "https://another.example"))) {
            assertThat(rejection(tokens, issuer.token(claims)).code())
                    .as("%s", claims)
                    .isEqualTo(ProblemCode.UNAUTHENTICATED);
        }
    }

    @Test
    void rejectsUnsignedAndForeignTokensWithoutReloadingKeysForEach() throws Exception {
        String unsigned = new PlainJWT(SignedJWT.parse(issuer.token(Map.of())).getJWTClaimsSet()).serialize();
        assertThat(rejection(tokens, unsigned).code()).isEqualTo(ProblemCode.UNAUTHENTICATED);
        assertThat(rejection(tokens, "not.a.token").code()).isEqualTo(ProblemCode.UNAUTHENTICATED);
        try (TestIssuer foreign = new TestIssuer()) {
            String token = foreign.token(Map.of("iss", issuer.url()));
            for (int i = 0; i < 100; i++) {
                assertThat(rejection(tokens, token).code()).isEqualTo(ProblemCode.UNAUTHENTICATED);
            }
        }
        assertThat(issuer.keyRequests()).isLessThan(20);
    }

    @Test
    void followsKeyRotationAndOutlastsProvider() {
        tokens.introspect(issuer.token(Map.of()));
        issuer.rotateKey();
        tokens.introspect(issuer.token(Map.of()));
        issuer.close();

        assertThat(tokens.introspect(issuer.token(Map.of())).getName()).isEqualTo("oidc:alice");
    }

    @Test
    void staticTokenWorksWhileProviderIsUnavailable() {
        issuer.close();

        assertThat(rejection(tokens, issuer.token(Map.of())).code().status()).isEqualTo(503);
        assertThat(tokens.mayBlock("static.token")).isFalse();
        assertThat(tokens.introspect("static.token").getName()).isEqualTo("emergency");
    }

    @Test
    void rejectsIssuerWithoutTls() {
        assertThatThrownBy(() -> introspector("http://id.example.com", "groups"))
                .hasMessageContaining("holdfast.access.oidc.issuer must be an https URL");
    }

    private static TokenIntrospector introspector(String issuer, String rolesClaim) {
        AccessSettings.Token emergency = new AccessSettings.Token(
                "emergency",
                Optional.of(TokenDirectory.sha256("static.token")),
                Optional.empty(),
                Set.of(Scope.ADMIN),
                Map.of(),
                Allowances.DEFAULT);
        return new TokenIntrospector(
                new TokenDirectory(new AccessSettings(List.of(emergency), Optional.empty(), Optional.empty())),
                Optional.empty(),
                new OidcSettings(
                        Optional.of(URI.create(issuer)),
                        "holdfast",
                        Optional.empty(),
                        List.of(),
                        "preferred_username",
                        rolesClaim,
                        Set.of("viewers"),
                        Set.of("on-call"),
                        Set.of("admins"),
                        List.of()));
    }

    private List<String> scopes(TokenIntrospector introspector, Map<String, ?> claims) {
        return introspector.introspect(issuer.token(claims)).getAuthorities().stream()
                .map(GrantedAuthority::getAuthority)
                .toList();
    }

    private static ProblemException rejection(TokenIntrospector introspector, String token) {
        BadOpaqueTokenException failure =
                catchThrowableOfType(BadOpaqueTokenException.class, () -> introspector.introspect(token));
        return TokenIntrospector.problemOf(
                new InvalidBearerTokenException("rejected", Objects.requireNonNull(failure, "the token was accepted")));
    }
}
