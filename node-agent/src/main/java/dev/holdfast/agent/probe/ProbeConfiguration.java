package dev.holdfast.agent.probe;

import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.lease.PrimaryLease;
import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.agent.supervision.PauseDetector;
import dev.holdfast.agent.supervision.PostgresSupervisor;
import dev.holdfast.platform.web.ProblemWriter;
import java.util.function.LongSupplier;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import tools.jackson.databind.json.JsonMapper;

/** Serves the role probes ahead of the authentication filters. */
@Configuration(proxyBeanMethods = false)
class ProbeConfiguration {

    @Bean
    FilterRegistrationBean<ProbeFilter> probes(
            PostgresEngine engine,
            PostgresSupervisor supervisor,
            CommandExecutor executor,
            PauseDetector pauseDetector,
            PrimaryLease lease,
            LongSupplier nanoClock,
            Poller.Sleeper sleeper,
            JsonMapper mapper,
            ProblemWriter problems) {
        SyncStateCache syncState = new SyncStateCache(engine, executor, nanoClock);
        FilterRegistrationBean<ProbeFilter> registration = new FilterRegistrationBean<>(new ProbeFilter(
                supervisor, executor, pauseDetector, syncState, lease, nanoClock, sleeper, mapper, problems));
        registration.setOrder(Ordered.HIGHEST_PRECEDENCE + 1);
        return registration;
    }
}
