package dev.holdfast.platform.web;

import dev.holdfast.api.access.RequiredScope;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.platform.authentication.OidcSettings;
import dev.holdfast.platform.authentication.StoredTokens;
import dev.holdfast.platform.authentication.TokenDirectory;
import dev.holdfast.platform.authentication.TokenIntrospector;
import dev.holdfast.platform.client.CredentialsConfiguration;
import dev.holdfast.platform.tls.InternalTlsSettings;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.server.ConfigurableWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpHeaders;
import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.authorization.AuthorizationManager;
import org.springframework.security.config.ObjectPostProcessor;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenIntrospector;
import org.springframework.security.oauth2.server.resource.web.authentication.BearerTokenAuthenticationFilter;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.AccessDeniedHandler;
import org.springframework.security.web.access.intercept.RequestAuthorizationContext;
import org.springframework.security.web.header.HeaderWriterFilter;

/** Enables TLS, and requires a bearer token with the scope that {@link RequiredScope} specifies for each request. */
@Configuration(proxyBeanMethods = false)
@Import(CredentialsConfiguration.class)
@EnableConfigurationProperties(OidcSettings.class)
class SecurityConfiguration {

    @Bean
    WebServerFactoryCustomizer<ConfigurableWebServerFactory> internalTls(InternalTlsSettings tls) {
        return factory -> {
            if (tls.enabled()) {
                Ssl ssl = Ssl.forBundle(tls.bundle());
                // Kubernetes and load balancers probe without a certificate, so the handshake cannot require one.
                ssl.setClientAuth(
                        tls.requireClientCertificate() || tls.hasCommonNames()
                                ? Ssl.ClientAuth.WANT
                                : Ssl.ClientAuth.NONE);
                factory.setSsl(ssl);
            }
        };
    }

    @Bean
    OpaqueTokenIntrospector tokenIntrospector(TokenDirectory tokens, Optional<StoredTokens> stored, OidcSettings oidc) {
        return new TokenIntrospector(tokens, stored, oidc);
    }

    @Bean
    SecurityFilterChain controlApi(
            HttpSecurity http,
            ProblemWriter problems,
            InternalTlsSettings tls,
            ApplicationEventPublisher events,
            Optional<GrantEnforcement> grants)
            throws Exception {
        if (tls.requireClientCertificate()) {
            http.addFilterBefore(new ClientCertificateFilter(problems), BearerTokenAuthenticationFilter.class);
        }
        if (tls.hasCommonNames()) {
            http.addFilterAfter(new CommonNameFilter(tls, problems), BearerTokenAuthenticationFilter.class);
        }
        AccessDeniedHandler forbidden = (request, response, e) -> {
            String message = missingScopeMessage(request.getMethod(), request.getRequestURI());
            AccessDenial.report(events, request, message);
            problems.write(response, ProblemCode.FORBIDDEN, message);
        };
        return http.authorizeHttpRequests(requests -> requests.anyRequest().access(byRequiredScope(grants.isPresent())))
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
                .headers(headers -> headers.addObjectPostProcessor(new EagerHeaders()))
                .build();
    }

    /**
     * Sets the security headers before the handler runs. Spring Security 7.1.2 otherwise sets them afterward, while the
     * thread of an event stream may be sending the same response, which then has a malformed header.
     *
     * @see <a href="https://github.com/spring-projects/spring-security/issues/15510">Spring Security 15510</a>
     */
    private static final class EagerHeaders implements ObjectPostProcessor<HeaderWriterFilter> {

        @Override
        public <F extends HeaderWriterFilter> F postProcess(F filter) {
            filter.setShouldWriteHeadersEagerly(true);
            return filter;
        }
    }

    private static AuthorizationManager<RequestAuthorizationContext> byRequiredScope(boolean enforcesGrants) {
        return (authentication, context) -> {
            String method = context.getRequest().getMethod();
            String path = context.getRequest().getRequestURI();
            if (isOutsideOwnCluster(authentication.get(), path)) {
                return new AuthorizationDecision(false);
            }
            return new AuthorizationDecision(RequiredScope.isSatisfied(
                            method,
                            path,
                            AuthorityUtils.authorityListToSet(
                                    authentication.get().getAuthorities()))
                    || (enforcesGrants
                            && path.startsWith("/api/v1/")
                            && TokenIntrospector.holderOf(authentication.get())
                                    .filter(holder ->
                                            !holder.clustersFor(method, path).selectsNothing())
                                    .isPresent()));
        };
    }

    private static boolean isOutsideOwnCluster(@Nullable Authentication caller, String path) {
        return TokenIntrospector.clusterOf(caller)
                .filter(cluster -> !path.startsWith("/api/v1/clusters/" + cluster + "/"))
                .isPresent();
    }

    private static String missingScopeMessage(String method, String path) {
        if (isOutsideOwnCluster(SecurityContextHolder.getContext().getAuthentication(), path)) {
            return "An agent's token is valid only for its own cluster.";
        }
        String scope = RequiredScope.of(method, path).map(Scope::id).orElse("read");
        return "%s %s requires a token with the scope %s.".formatted(method, path, scope);
    }
}
