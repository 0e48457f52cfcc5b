package dev.holdfast.platform.web;

import dev.holdfast.api.access.AccessSettings;
import dev.holdfast.api.access.RequiredScope;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.access.TokenDirectory;
import dev.holdfast.api.access.TokenHolder;
import dev.holdfast.api.problem.ProblemCode;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpHeaders;
import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.authorization.AuthorizationManager;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.oauth2.core.DefaultOAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.core.OAuth2TokenIntrospectionClaimNames;
import org.springframework.security.oauth2.server.resource.introspection.BadOpaqueTokenException;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenIntrospector;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.AccessDeniedHandler;
import org.springframework.security.web.access.intercept.RequestAuthorizationContext;

/** Requires a bearer token with the scope that {@link RequiredScope} specifies for each request. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(AccessSettings.class)
class SecurityConfiguration {

    @Bean
    TokenDirectory tokenDirectory(AccessSettings settings) {
        return new TokenDirectory(settings);
    }

    @Bean
    OpaqueTokenIntrospector staticTokens(TokenDirectory tokens) {
        return token -> tokens.lookup(token)
                .map(SecurityConfiguration::toPrincipal)
                .orElseThrow(() -> new BadOpaqueTokenException("unknown token"));
    }

    @Bean
    SecurityFilterChain controlApi(HttpSecurity http, ProblemWriter problems) throws Exception {
        AccessDeniedHandler forbidden = (request, response, e) -> problems.write(
                response, ProblemCode.FORBIDDEN, missingScopeMessage(request.getMethod(), request.getRequestURI()));
        return http.authorizeHttpRequests(requests -> requests.anyRequest().access(byRequiredScope()))
                .oauth2ResourceServer(server -> server.opaqueToken(tokens -> {})
                        .authenticationEntryPoint((request, response, e) -> {
                            response.setHeader(HttpHeaders.WWW_AUTHENTICATE, "Bearer");
                            problems.write(
                                    response,
                                    ProblemCode.UNAUTHENTICATED,
                                    "Send the header \"Authorization: Bearer TOKEN\" with a valid token.");
                        })
                        .accessDeniedHandler(forbidden))
                .exceptionHandling(handling -> handling.accessDeniedHandler(forbidden))
                .sessionManagement(sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                // Cookies are never used for authentication, so CSRF protection is unnecessary.
                .csrf(AbstractHttpConfigurer::disable)
                .requestCache(AbstractHttpConfigurer::disable)
                .logout(AbstractHttpConfigurer::disable)
                .build();
    }

    private static AuthorizationManager<RequestAuthorizationContext> byRequiredScope() {
        return (authentication, context) -> new AuthorizationDecision(RequiredScope.isSatisfied(
                context.getRequest().getMethod(),
                context.getRequest().getRequestURI(),
                AuthorityUtils.authorityListToSet(authentication.get().getAuthorities())));
    }

    private static String missingScopeMessage(String method, String path) {
        String scope = RequiredScope.of(method, path).map(Scope::id).orElse("read");
        return "%s %s requires a token with the scope %s.".formatted(method, path, scope);
    }

    private static DefaultOAuth2AuthenticatedPrincipal toPrincipal(TokenHolder holder) {
        return new DefaultOAuth2AuthenticatedPrincipal(
                holder.name(),
                Map.of(OAuth2TokenIntrospectionClaimNames.SUB, holder.name()),
                List.copyOf(AuthorityUtils.createAuthorityList(holder.authorities())));
    }
}
