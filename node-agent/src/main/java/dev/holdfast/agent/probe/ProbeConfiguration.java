package dev.holdfast.agent.probe;

import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import java.util.function.LongSupplier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.web.SecurityFilterChain;

/** Permits unauthenticated access to the probe endpoints, because load balancers have no tokens. */
@Configuration(proxyBeanMethods = false)
class ProbeConfiguration {

    private static final String[] PATHS = {
        "/",
        "/primary",
        "/master",
        "/leader",
        "/read-write",
        "/standby-leader",
        "/standby_leader",
        "/replica",
        "/read-only",
        "/read-only-sync",
        "/read-only-quorum",
        "/sync",
        "/synchronous",
        "/quorum",
        "/async",
        "/asynchronous",
        "/health",
        "/liveness",
        "/readiness"
    };

    @Bean
    @Order(0)
    SecurityFilterChain probes(HttpSecurity http) throws Exception {
        return http.securityMatcher(PATHS)
                .authorizeHttpRequests(requests -> requests.anyRequest().permitAll())
                .sessionManagement(sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                .csrf(AbstractHttpConfigurer::disable)
                .requestCache(AbstractHttpConfigurer::disable)
                .build();
    }

    @Bean
    SyncStateCache syncStateCache(PostgresEngine engine, CommandExecutor executor, LongSupplier nanoClock) {
        return new SyncStateCache(engine, executor, nanoClock);
    }
}
