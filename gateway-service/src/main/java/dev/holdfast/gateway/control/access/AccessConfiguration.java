package dev.holdfast.gateway.control.access;

import dev.holdfast.api.VisibleText;
import dev.holdfast.api.access.ClusterSelection;
import dev.holdfast.api.access.RequiredScope;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.access.TokenHolder;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.gateway.control.apiproxy.UpstreamService;
import dev.holdfast.gateway.control.problem.ReactiveProblemWriter;
import dev.holdfast.platform.authentication.OidcSettings;
import dev.holdfast.platform.authentication.StoredTokens;
import dev.holdfast.platform.authentication.TokenDirectory;
import dev.holdfast.platform.authentication.TokenIntrospector;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.tls.InternalTlsSettings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.server.ConfigurableWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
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
import reactor.core.scheduler.Schedulers;

/**
 * Requires a bearer token with the {@link RequiredScope} for every request, except for static pages. These contain no
 * installation data and prompt for the token themselves.
 */
@Configuration(proxyBeanMethods = false)
@EnableWebFluxSecurity
@EnableConfigurationProperties(OidcSettings.class)
public class AccessConfiguration {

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
        "/webjars/marked/**",
        "/runbooks/*.md",
        "/getting-started/*.md",
        "/guides/*.md",
        "/concepts/*.md",
        "/reference/*.md",
        LoginController.PATH,
        "/swagger-ui/**"
    };

    /** The gateway's own endpoints that limit their responses to the caller's clusters. */
    private static final Pattern CHECKED_PATHS = Pattern.compile(
            "/api/v1/(caller|diagnosis|status(/stream)?|gateway/(traffic|outcomes|nodes(/[^/]+)?|clusters/[^/]+(/nodes)?))");

    private static final Logger log = LoggerFactory.getLogger(AccessConfiguration.class);

    /** Asks for no client certificate, because browsers would prompt for one. */
    @Bean
    WebServerFactoryCustomizer<ConfigurableWebServerFactory> internalTls(InternalTlsSettings tls) {
        return factory -> {
            if (tls.enabled()) {
                factory.setSsl(Ssl.forBundle(tls.bundle()));
            }
        };
    }

    @Bean
    ReactiveOpaqueTokenIntrospector tokenIntrospector(
            TokenDirectory tokens, ServiceDirectory services, Credentials credentials, OidcSettings oidc) {
        StoredTokens stored = new StoredTokens(new AcceptedTokenReader(services, credentials)::read, System::nanoTime);
        TokenIntrospector introspector = new TokenIntrospector(tokens, Optional.of(stored), oidc);
        return token -> Mono.fromCallable(() -> introspector.introspect(token))
                .subscribeOn(introspector.mayBlock(token) ? Schedulers.boundedElastic() : Schedulers.immediate());
    }

    @Bean
    SecurityWebFilterChain controlPort(ServerHttpSecurity http, ReactiveProblemWriter problems, OidcSettings oidc) {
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
                .headers(headers -> addSecurityHeaders(headers, oidc))
                .securityContextRepository(NoOpServerSecurityContextRepository.getInstance())
                // Cookies are never accepted as credentials, so cross-site request forgery is not possible.
                .csrf(ServerHttpSecurity.CsrfSpec::disable)
                .requestCache(cache -> cache.requestCache(NoOpServerRequestCache.getInstance()))
                .logout(ServerHttpSecurity.LogoutSpec::disable)
                .build();
    }

    private static void addSecurityHeaders(HeaderSpec headers, OidcSettings oidc) {
        // The console exchanges its authorization code at the provider.
        String provider = oidc.issuer()
                .map(issuer -> " " + issuer.getScheme() + "://" + issuer.getRawAuthority())
                .orElse("");
        // Forbids external and inline content, except for the data: images that Swagger UI embeds in its style sheets.
        String directives = "default-src 'none'; script-src 'self'; style-src 'self';"
                + " img-src 'self' data:; font-src 'self'; connect-src 'self'" + provider
                + "; base-uri 'none'; form-action 'none';"
                + " frame-ancestors 'none'";
        headers.contentSecurityPolicy(policy -> policy.policyDirectives(directives))
                .referrerPolicy(policy -> policy.policy(ReferrerPolicy.NO_REFERRER))
                .frameOptions(options -> options.mode(Mode.DENY));
    }

    private static ReactiveAuthorizationManager<AuthorizationContext> byRequiredScope() {
        return (authentication, context) -> {
            ServerHttpRequest request = context.getExchange().getRequest();
            String method = request.getMethod().name();
            return authentication
                    .flatMap(caller -> Mono.justOrEmpty(TokenIntrospector.holderOf(caller)))
                    .map(holder -> admits(holder, method, path(request)))
                    .defaultIfEmpty(RequiredScope.isSatisfied(method, path(request), Set.of()))
                    .map(AuthorizationDecision::new);
        };
    }

    /**
     * The services know the cluster of each resource, and have the journal. They therefore decide on grants, and on the
     * changes of every user who may read something.
     */
    private static boolean admits(TokenHolder holder, String method, String path) {
        ClusterSelection clusters = holder.clustersFor(method, path);
        if (clusters.all()) {
            return true;
        }
        if (UpstreamService.forPath(path).isPresent()) {
            return !clusters.selectsNothing()
                    || (!method.equals("GET")
                            && !holder.clustersWith(Scope.READ).selectsNothing());
        }
        return !clusters.selectsNothing() && CHECKED_PATHS.matcher(path).matches();
    }

    /** Returns the same path as handler mapping uses, so that no header or context path can disguise it. */
    private static String path(ServerHttpRequest request) {
        return request.getPath().pathWithinApplication().value();
    }

    private static ServerAuthenticationEntryPoint unauthenticatedEntryPoint(ReactiveProblemWriter problems) {
        return (exchange, failure) -> {
            exchange.getResponse().getHeaders().set(HttpHeaders.WWW_AUTHENTICATE, "Bearer");
            ProblemException problem = TokenIntrospector.problemOf(failure);
            return problems.write(exchange, problem.code(), problem.detail(), List.of());
        };
    }

    private static ServerAccessDeniedHandler accessDeniedHandler(ReactiveProblemWriter problems) {
        return (exchange, denied) -> {
            ServerHttpRequest request = exchange.getRequest();
            String scope = RequiredScope.of(request.getMethod().name(), path(request))
                    .orElse(Scope.READ)
                    .id();
            String detail = "%s %s requires a token with the %s scope."
                    .formatted(request.getMethod(), request.getPath().value(), scope);
            return exchange.getPrincipal()
                    .doOnNext(caller -> log.warn(
                            "Denied {} {} to {}",
                            request.getMethod(),
                            VisibleText.sanitize(path(request), 200),
                            caller.getName()))
                    .then(problems.write(exchange, ProblemCode.FORBIDDEN, detail, List.of()));
        };
    }
}
