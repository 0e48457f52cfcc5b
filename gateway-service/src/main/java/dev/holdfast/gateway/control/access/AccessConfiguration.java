package dev.holdfast.gateway.control.access;

import dev.holdfast.api.access.AccessSettings;
import dev.holdfast.api.access.RequiredScope;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.access.TokenDirectory;
import dev.holdfast.api.access.TokenHolder;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.gateway.control.problem.ProblemWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.authorization.ReactiveAuthorizationManager;
import org.springframework.security.config.annotation.web.reactive.EnableWebFluxSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity.HeaderSpec;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.oauth2.core.DefaultOAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.core.OAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.core.OAuth2TokenIntrospectionClaimNames;
import org.springframework.security.oauth2.server.resource.introspection.BadOpaqueTokenException;
import org.springframework.security.oauth2.server.resource.introspection.ReactiveOpaqueTokenIntrospector;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.security.web.server.ServerAuthenticationEntryPoint;
import org.springframework.security.web.server.authorization.AuthorizationContext;
import org.springframework.security.web.server.authorization.ServerAccessDeniedHandler;
import org.springframework.security.web.server.context.NoOpServerSecurityContextRepository;
import org.springframework.security.web.server.header.ReferrerPolicyServerHttpHeadersWriter.ReferrerPolicy;
import org.springframework.security.web.server.header.XFrameOptionsServerHttpHeadersWriter.Mode;
import org.springframework.security.web.server.savedrequest.NoOpServerRequestCache;
import reactor.core.publisher.Mono;

/**
 * Requires a bearer token with the {@link RequiredScope} for every request, except for static pages. These contain no
 * installation data and prompt for the token themselves.
 */
@Configuration(proxyBeanMethods = false)
@EnableWebFluxSecurity
@EnableConfigurationProperties(AccessSettings.class)
public class AccessConfiguration {

    /** Forbids external and inline content, except for the data: images that Swagger UI embeds in its style sheets. */
    private static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self';"
            + " img-src 'self' data:; font-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none';"
            + " frame-ancestors 'none'";

    /** Static resources that are served without a token. */
    private static final String[] PUBLIC_PATHS = {
        "/",
        "/index.html",
        "/console/**",
        "/webjars/bootstrap/**",
        "/webjars/lit-html/**",
        "/webjars/uplot/**",
        "/favicon.svg",
        "/favicon.ico",
        "/swagger-ui.html",
        "/runbooks/*.md",
        "/swagger-ui/**"
    };

    @Bean
    TokenDirectory tokenDirectory(AccessSettings settings) {
        return new TokenDirectory(settings);
    }

    @Bean
    ReactiveOpaqueTokenIntrospector staticTokens(TokenDirectory tokens) {
        return token -> Mono.justOrEmpty(tokens.lookup(token))
                .map(AccessConfiguration::toPrincipal)
                .switchIfEmpty(Mono.error(() -> new BadOpaqueTokenException("unknown token")))
                .cast(OAuth2AuthenticatedPrincipal.class);
    }

    @Bean
    SecurityWebFilterChain controlPort(ServerHttpSecurity http, ProblemWriter problems) {
        ServerAuthenticationEntryPoint unauthenticated = unauthenticatedEntryPoint(problems);
        ServerAccessDeniedHandler forbidden = accessDeniedHandler(problems);
        return http.authorizeExchange(exchanges -> exchanges
                        .pathMatchers(HttpMethod.GET, PUBLIC_PATHS)
                        .permitAll()
                        .anyExchange()
                        .access(byRequiredScope()))
                .oauth2ResourceServer(server -> server.opaqueToken(tokens -> {})
                        .authenticationEntryPoint(unauthenticated)
                        .accessDeniedHandler(forbidden))
                .exceptionHandling(handling ->
                        handling.authenticationEntryPoint(unauthenticated).accessDeniedHandler(forbidden))
                .headers(AccessConfiguration::addSecurityHeaders)
                .securityContextRepository(NoOpServerSecurityContextRepository.getInstance())
                // Cookies are never accepted as credentials, so cross-site request forgery is not possible.
                .csrf(ServerHttpSecurity.CsrfSpec::disable)
                .requestCache(cache -> cache.requestCache(NoOpServerRequestCache.getInstance()))
                .logout(ServerHttpSecurity.LogoutSpec::disable)
                .build();
    }

    private static void addSecurityHeaders(HeaderSpec headers) {
        headers.contentSecurityPolicy(policy -> policy.policyDirectives(CONTENT_SECURITY_POLICY))
                .referrerPolicy(policy -> policy.policy(ReferrerPolicy.NO_REFERRER))
                .frameOptions(options -> options.mode(Mode.DENY));
    }

    private static ReactiveAuthorizationManager<AuthorizationContext> byRequiredScope() {
        return (authentication, context) -> {
            ServerHttpRequest request = context.getExchange().getRequest();
            return authentication
                    .map(caller -> AuthorityUtils.authorityListToSet(caller.getAuthorities()))
                    .defaultIfEmpty(Set.of())
                    .map(granted ->
                            RequiredScope.isSatisfied(request.getMethod().name(), path(request), granted))
                    .map(AuthorizationDecision::new);
        };
    }

    /** Returns the same path as handler mapping uses, so that no header or context path can disguise it. */
    private static String path(ServerHttpRequest request) {
        return request.getPath().pathWithinApplication().value();
    }

    private static ServerAuthenticationEntryPoint unauthenticatedEntryPoint(ProblemWriter problems) {
        return (exchange, failure) -> {
            exchange.getResponse().getHeaders().set(HttpHeaders.WWW_AUTHENTICATE, "Bearer");
            String detail = "Send a valid token in the header \"Authorization: Bearer TOKEN\".";
            return problems.write(exchange, ProblemCode.UNAUTHENTICATED, detail, List.of());
        };
    }

    private static ServerAccessDeniedHandler accessDeniedHandler(ProblemWriter problems) {
        return (exchange, denied) -> {
            ServerHttpRequest request = exchange.getRequest();
            String scope = RequiredScope.of(request.getMethod().name(), path(request))
                    .orElse(Scope.READ)
                    .id();
            String detail = "%s %s requires a token with the %s scope."
                    .formatted(request.getMethod(), request.getPath().value(), scope);
            return problems.write(exchange, ProblemCode.FORBIDDEN, detail, List.of());
        };
    }

    private static DefaultOAuth2AuthenticatedPrincipal toPrincipal(TokenHolder holder) {
        return new DefaultOAuth2AuthenticatedPrincipal(
                holder.name(),
                Map.of(OAuth2TokenIntrospectionClaimNames.SUB, holder.name()),
                List.copyOf(AuthorityUtils.createAuthorityList(holder.authorities())));
    }
}
