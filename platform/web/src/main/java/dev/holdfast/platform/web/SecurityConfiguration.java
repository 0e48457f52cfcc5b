package dev.holdfast.platform.web;

import dev.holdfast.api.access.AccessSettings;
import dev.holdfast.api.access.OidcSettings;
import dev.holdfast.api.access.RequiredScope;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.access.TokenDirectory;
import dev.holdfast.api.access.TokenIntrospector;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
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
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenIntrospector;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.AccessDeniedHandler;
import org.springframework.security.web.access.intercept.RequestAuthorizationContext;

/** Requires a bearer token with the scope that {@link RequiredScope} specifies for each request. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({AccessSettings.class, OidcSettings.class})
class SecurityConfiguration {

    @Bean
    TokenDirectory tokenDirectory(AccessSettings settings) {
        return new TokenDirectory(settings);
    }

    @Bean
    OpaqueTokenIntrospector tokenIntrospector(TokenDirectory tokens, OidcSettings oidc) {
        return new TokenIntrospector(tokens, oidc);
    }

    @Bean
    SecurityFilterChain controlApi(HttpSecurity http, ProblemWriter problems) throws Exception {
        AccessDeniedHandler forbidden = (request, response, e) -> problems.write(
                response, ProblemCode.FORBIDDEN, missingScopeMessage(request.getMethod(), request.getRequestURI()));
        return http.authorizeHttpRequests(requests -> requests.anyRequest().access(byRequiredScope()))
                .oauth2ResourceServer(server -> server.opaqueToken(tokens -> {})
                        .authenticationEntryPoint((request, response, e) -> {
                            response.setHeader(HttpHeaders.WWW_AUTHENTICATE, "Bearer");
                            ProblemException problem = TokenIntrospector.problemOf(e);
                            problems.write(response, problem.code(), problem.detail());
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
}
